/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "replica-lag.h"

gint64
replica_lag_measure (ReplicaLag *self, guint64 generation, guint64 primary, guint64 replayed, gint64 now)
{
  guint step = self->count == REPLICA_LAG_SAMPLES ? 2 : 1, kept = 0;

  if (generation != self->generation)
    self->is_exact = FALSE;
  else if (self->count > 0 && self->samples[0].position <= replayed)
    self->is_exact = TRUE;
  self->is_exact |= primary <= replayed;
  /* A full list merges neighbors, which can only overstate the lag. */
  for (guint i = 0; i < self->count && generation == self->generation; i += step)
    if (self->samples[i + step - 1].position > replayed)
      {
        self->samples[kept].seen_at = self->samples[i].seen_at;
        self->samples[kept++].position = self->samples[i + step - 1].position;
      }
  if (primary > (kept > 0 ? self->samples[kept - 1].position : replayed))
    {
      self->samples[kept].seen_at = now;
      self->samples[kept++].position = primary;
    }
  self->generation = generation;
  self->count = kept;
  return kept > 0 ? now - self->samples[0].seen_at : 0;
}

gboolean
replica_lag_is_within (const ReplicaLag *self, gint64 lag, gint64 limit, gboolean was_within)
{
  return was_within ? lag <= limit : self->is_exact && lag <= limit / 2;
}
