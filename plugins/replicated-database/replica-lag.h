/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Measures lag in time from the primary's positions. Unlike the time of the last replayed commit, the result is 0 while
 * the primary is idle, and does not depend on another node's clock. */

#include <glib.h>

#define REPLICA_LAG_SAMPLES 256

/* Zeroed memory is a valid start. */
typedef struct
{
  guint64 generation;
  guint count;
  gboolean is_exact; /* the replica has reached a sample; until then, it may be much further behind than measured */
  struct
  {
    guint64 position;
    gint64 seen_at;
  } samples[REPLICA_LAG_SAMPLES]; /* the primary's positions that the replica has not reached, oldest first */
} ReplicaLag;

/* Returns how long ago the primary was first seen beyond @replayed, or 0. */
gint64 replica_lag_measure (ReplicaLag *self, guint64 generation, guint64 primary, guint64 replayed, gint64 now);
/* Whether the replica is within @limit after a measurement of @lag. One that was not must have caught up to half of
 * the limit, so that the answer does not flap. */
gboolean replica_lag_is_within (const ReplicaLag *self, gint64 lag, gint64 limit, gboolean was_within);
