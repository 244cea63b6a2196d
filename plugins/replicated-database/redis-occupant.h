/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Looks into a Redis server that the cluster has not taken over. */

#include "replica-server.h"

/* An operation of the driver */
gboolean redis_occupant_exists (ReplicaServer *server);
