/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "replica-server.h"

/* Reports a running server whose program or libraries were replaced, and asks the cluster to restart it. */
void upgrade_review_run (const ReplicaDriver *driver, ClusterResource *resource, ClusterReview *review);
