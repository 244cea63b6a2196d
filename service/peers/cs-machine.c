/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "cs-machine.h"

#define BOOT_ID_FILE "/proc/sys/kernel/random/boot_id"

/* When process 1 began, in ticks since the kernel did; -1: it cannot be read. */
static gint64
read_init_start (void)
{
  ClusterProcStat status;

  return cluster_proc_stat_read (1, &status) ? (gint64) status.start_time : -1;
}

/**
 * cs_machine_dup_boot_id:
 *
 * A machine in a container is started anew without its kernel, whose boot id is what the service is shown there: what tells is when process 1
 * began. On other machines that is within the first minute, and the kernel's id is taken as it is.
 *
 * Returns: (transfer full): another one after each start of the machine
 */
char *
cs_machine_dup_boot_id (void)
{
  g_autofree char *text = NULL;
  gint64 start = read_init_start ();

  if (!g_file_get_contents (BOOT_ID_FILE, &text, NULL, NULL))
    return g_strdup ("unknown");
  g_strstrip (text);
  return start > 60 * sysconf (_SC_CLK_TCK) ? g_strdup_printf ("%s/%" PRIi64, text, start) : g_steal_pointer (&text);
}

/**
 * cs_machine_get_start:
 *
 * Returns: when this machine, or the container that it is, was started: CLOCK_BOOTTIME in microseconds; -1: that is not known
 */
gint64
cs_machine_get_start (void)
{
  gint64 start = read_init_start ();

  return start >= 0 ? start * G_USEC_PER_SEC / sysconf (_SC_CLK_TCK) : -1;
}
