/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "cs-reading.h"

/* Source: proc(5). None of these files waits for the process or for a disk. */

#define TICK_US (G_USEC_PER_SEC / sysconf (_SC_CLK_TCK))

static char *
read_file (const char *proc, const char *name)
{
  g_autofree char *path = g_build_filename (proc, name, NULL);
  char *text = NULL;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    return NULL;
  return g_steal_pointer (&text);
}

static guint64
ticks_to_us (const char *ticks)
{
  return g_ascii_strtoull (ticks, NULL, 10) * TICK_US;
}

static gboolean
find_bytes (const char *meminfo, const char *key, guint64 *bytes)
{
  const char *line = meminfo != NULL ? strstr (meminfo, key) : NULL;

  if (line != NULL)
    *bytes = g_ascii_strtoull (line + strlen (key), NULL, 10) * 1024;
  return line != NULL;
}

/* Waiting for I/O and stolen time are not busy. The time of guests is part of the user time. */
static gboolean
read_processors (const char *proc, CsReading *reading)
{
  g_autofree char *text = read_file (proc, "stat");
  g_auto (GStrv) fields = text != NULL && g_str_has_prefix (text, "cpu  ") ? g_strsplit (text + 5, " ", 8) : NULL;

  if (fields == NULL || g_strv_length (fields) < 8)
    return FALSE;
  reading->busy_us = ticks_to_us (fields[0]) + ticks_to_us (fields[1]) + ticks_to_us (fields[2])
                     + ticks_to_us (fields[5]) + ticks_to_us (fields[6]);
  reading->n_cpus = 0;
  for (const char *line = text; (line = strstr (line, "\ncpu")) != NULL; line++)
    reading->n_cpus++;
  return reading->n_cpus > 0;
}

gint64
cs_reading_get_time (void)
{
  struct timespec now;

  clock_gettime (CLOCK_BOOTTIME, &now);
  return now.tv_sec * G_USEC_PER_SEC + now.tv_nsec / 1000;
}

/* Memory that the kernel can reclaim, such as the page cache, is not used. A container starts with its process 1. */
gboolean
cs_reading_take_machine (const char *proc, CsReading *reading)
{
  g_autofree char *meminfo = read_file (proc, "meminfo");
  guint64 available;

  if (!cs_reading_take_process (1, reading))
    reading->started_us = 0;
  if (!read_processors (proc, reading) || !find_bytes (meminfo, "MemTotal:", &reading->memory_total)
      || !find_bytes (meminfo, "MemAvailable:", &available))
    return FALSE;
  reading->memory_used = reading->memory_total - MIN (available, reading->memory_total);
  return TRUE;
}

/* Leaves the machine's fields of @reading as they are. */
gboolean
cs_reading_take_process (guint pid, CsReading *reading)
{
  ClusterProcStat status;

  if (!cluster_proc_stat_read ((pid_t) pid, &status))
    return FALSE;
  reading->started_us = (gint64) (status.start_time * TICK_US);
  reading->busy_us = status.own_time * TICK_US;
  reading->memory_used = status.resident_pages * sysconf (_SC_PAGESIZE);
  return TRUE;
}
