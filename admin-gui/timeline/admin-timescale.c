/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-timescale.h"

/* Closer, there is nothing more to see. */
#define LENGTH_MIN_US (10 * G_TIME_SPAN_SECOND)
/* So much of the width is left before what is shown comes to its edge. */
#define MARGIN 0.1

/* Puts the part of that length where it is allowed to be. */
static void
place (AdminTimescale *self,
       gint64          from_us,
       gint64          length_us)
{
  gint64 longest_us = MAX (LENGTH_MIN_US, self->last_us - self->first_us);

  length_us = CLAMP (length_us, LENGTH_MIN_US, longest_us);
  self->from_us = MAX (MIN (from_us, self->last_us - length_us), MIN (self->first_us, self->last_us - length_us));
  self->to_us = self->from_us + length_us;
}

/**
 * admin_timescale_zoom:
 * @self: a scale
 * @factor: above 1: closer
 * @around_us: the time that stays where it is
 */
void
admin_timescale_zoom (AdminTimescale *self,
                      double          factor,
                      gint64          around_us)
{
  double share = admin_timescale_get_place (self, around_us);
  gint64 length_us = (gint64) CLAMP ((double) (self->to_us - self->from_us) / factor, (double) LENGTH_MIN_US, (double) (G_MAXINT64 / 4));

  length_us = MIN (length_us, MAX (LENGTH_MIN_US, self->last_us - self->first_us));
  place (self, around_us - (gint64) (share * (double) length_us), length_us);
}

/**
 * admin_timescale_pan:
 * @self: a scale
 * @share: of its length; below 0: to the past
 */
void
admin_timescale_pan (AdminTimescale *self,
                     double          share)
{
  gint64 length_us = self->to_us - self->from_us;

  place (self, self->from_us + (gint64) (share * (double) length_us), length_us);
}

/**
 * admin_timescale_show:
 * @self: a scale
 * @time_us: what is to be seen
 *
 * Moves as little as is needed.
 */
void
admin_timescale_show (AdminTimescale *self,
                      gint64          time_us)
{
  gint64 length_us = self->to_us - self->from_us, margin_us = (gint64) (MARGIN * (double) length_us);

  if (time_us < self->from_us + margin_us)
    place (self, time_us - margin_us, length_us);
  else if (time_us > self->to_us - margin_us)
    place (self, time_us + margin_us - length_us, length_us);
}

/**
 * admin_timescale_set_last:
 * @self: a scale
 * @last_us: now
 *
 * Time goes on; who looks at now goes along.
 */
void
admin_timescale_set_last (AdminTimescale *self,
                          gint64          last_us)
{
  gboolean is_at_end = self->to_us >= self->last_us;

  self->last_us = last_us;
  if (is_at_end)
    place (self, last_us - (self->to_us - self->from_us), self->to_us - self->from_us);
}

/**
 * admin_timescale_get_place:
 * @self: a scale
 * @time_us: a time
 *
 * Returns: where it is: 0 at the beginning of the part that is shown, 1 at its end
 */
double
admin_timescale_get_place (const AdminTimescale *self,
                           gint64                time_us)
{
  return (double) (time_us - self->from_us) / (double) (self->to_us - self->from_us);
}

/**
 * admin_timescale_choose_step:
 * @self: a scale
 * @n_steps: so many there is room for
 *
 * Returns: a length of time that people count in, of which there are no more than that
 */
gint64
admin_timescale_choose_step (const AdminTimescale *self,
                             guint                 n_steps)
{
  static const gint64 seconds[] = { 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 10800, 21600, 43200, 86400, 172800, 604800, 2592000, 7776000 };
  gint64 least_us = (self->to_us - self->from_us) / MAX (1, n_steps);

  for (guint i = 0; i < G_N_ELEMENTS (seconds); i++)
    if (seconds[i] * G_USEC_PER_SEC >= least_us)
      return seconds[i] * G_USEC_PER_SEC;
  return least_us;
}

/**
 * admin_timescale_first_step:
 * @self: a scale
 * @step_us: as chosen
 * @offset_us: how far local time is ahead of UTC
 *
 * Returns: the first whole step of local time that is shown
 */
gint64
admin_timescale_first_step (const AdminTimescale *self,
                            gint64                step_us,
                            gint64                offset_us)
{
  return (self->from_us + offset_us + step_us - 1) / step_us * step_us - offset_us;
}
