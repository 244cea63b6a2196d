/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The main header of libcluster, the Cluster API. */

#include "cluster-alert.h"
#include "cluster-attributes.h"
#include "cluster-client.h"
#include "cluster-cluster.h"
#include "cluster-database.h"
#include "cluster-error.h"
#include "cluster-event.h"
#include "cluster-fence-device.h"
#include "cluster-group.h"
#include "cluster-job.h"
#include "cluster-network-interface.h"
#include "cluster-network.h"
#include "cluster-node.h"
#include "cluster-object.h"
#include "cluster-outage.h"
#include "cluster-outcome.h"
#include "cluster-problem.h"
#include "cluster-quorum.h"
#include "cluster-remote.h"
#include "cluster-resource-object.h"
#include "cluster-resource-type.h"
#include "cluster-setup.h"
#include "cluster-transaction.h"
#include "cluster-watch.h"
