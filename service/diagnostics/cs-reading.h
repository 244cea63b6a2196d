/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The counters of a machine or of one process. Times are CLOCK_BOOTTIME. */
typedef struct
{
  gint64 started_us;
  guint64 busy_us; /* processor time, summed over all processors */
  guint n_cpus;    /* of the machine */
  guint64 memory_used;
  guint64 memory_total; /* of the machine */
} CsReading;

/* Gives the reading of a simulated machine (@pid 0) or process at any time. Returns FALSE if it did not run then. */
typedef gboolean (*CsReadingFunc) (guint pid, gint64 time_us, CsReading *reading, gpointer user_data);

gint64 cs_reading_get_time (void);
gboolean cs_reading_take_machine (const char *proc, CsReading *reading);
gboolean cs_reading_take_process (guint pid, CsReading *reading);

G_END_DECLS
