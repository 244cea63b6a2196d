/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminTimescale:
 * @from_us: the time at the beginning, in microseconds UTC
 * @to_us: that at the end
 * @first_us: nothing before it can be seen
 * @last_us: nothing after it: now
 *
 * The part of time that a timeline shows.
 */
typedef struct
{
  gint64 from_us;
  gint64 to_us;
  gint64 first_us;
  gint64 last_us;
} AdminTimescale;

void     admin_timescale_zoom        (AdminTimescale       *self,
                                      double                factor,
                                      gint64                around_us);
void     admin_timescale_pan         (AdminTimescale       *self,
                                      double                share);
void     admin_timescale_show        (AdminTimescale       *self,
                                      gint64                time_us);
void     admin_timescale_set_last    (AdminTimescale       *self,
                                      gint64                last_us);
double   admin_timescale_get_place   (const AdminTimescale *self,
                                      gint64                time_us);
gint64   admin_timescale_choose_step (const AdminTimescale *self,
                                      guint                 n_steps);
gint64   admin_timescale_first_step  (const AdminTimescale *self,
                                      gint64                step_us,
                                      gint64                offset_us);

G_END_DECLS
