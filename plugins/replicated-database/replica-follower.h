/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What an instance does while it is not the primary. */

#include "replica-instance.h"

/* One round: follows or rejoins the primary, or stands for election if there is none. May block for a whole copy. */
gboolean replica_follower_step (ReplicaInstance *self, GError **error);
/* Starts the server if its data belongs to this database, and joins the current generation if that needs no rewind.
 * Sets @is_running if @own was read. */
gboolean replica_follower_refresh (ReplicaInstance *self, ReplicaReading *own, gboolean *is_running, GError **error);
