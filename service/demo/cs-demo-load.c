/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <math.h>

#include "cs-demo-load.h"

/* The load of a simulated machine or guest is a sum of waves, so its counters can be computed for any time. */

static const struct
{
  double period_s;
  double height;
} waves[] = { { 2900, 0.07 }, { 610, 0.04 }, { 170, 0.02 }, { 47, 0.015 } };

/* Each @seed has a load of its own. @reading brings the size, and gets the rest. */
gboolean
cs_demo_load_read (guint seed, gint64 started_us, gint64 time_us, CsReading *reading)
{
  double run_s = (double) (time_us - started_us) / G_USEC_PER_SEC, busy_s = (0.16 + 0.06 * (seed % 4)) * run_s;

  if (time_us < started_us)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (waves); i++)
    {
      double speed = 2 * G_PI / (waves[i].period_s * (1 + 0.13 * (seed % 5)));

      busy_s += waves[i].height / speed * (1 - cos (speed * run_s));
    }
  reading->started_us = started_us;
  reading->busy_us = (guint64) (busy_s * reading->n_cpus * G_USEC_PER_SEC);
  reading->memory_used =
    (guint64) ((double) reading->memory_total * (0.4 + 0.09 * (seed % 3) + 0.03 * sin (run_s / 700)));
  return TRUE;
}
