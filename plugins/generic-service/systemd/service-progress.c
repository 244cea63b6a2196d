/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <time.h>

#include "cluster-package-lock.h"
#include "service-command.h"
#include "service-family.h"
#include "service-progress.h"
#include "service-unit.h"

#define SAMPLE_US G_TIME_SPAN_SECOND
/* A hung server, and a command that polls it, do less than this between two samples. */
#define DISK_BYTES_MIN 65536
#define PROCESSOR_NS_MIN 100000000

/* Whether a stop command is running whose work is done elsewhere, so that it cannot be measured. */
static gboolean
awaits_command (const ServiceProgress *self, const ServiceMember *member, gboolean has_limit)
{
  gint64 began = (gint64) service_member_get_time (member, "ActiveExitTimestampMonotonic");
  gint64 patience_us = cluster_resource_get_pending_timeout_ms (self->resource) * G_TIME_SPAN_MILLISECOND;

  return (has_limit || self->sampled_at - began < patience_us) && service_command_get_process (member) != 0
         && (self->is_forced || service_command_is_essential (member));
}

static guint64
read_processor_ns (guint pid)
{
  struct timespec used;
  clockid_t clock;

  if (clock_getcpuclockid ((pid_t) pid, &clock) != 0 || clock_gettime (clock, &used) != 0)
    return 0;
  return (guint64) used.tv_sec * G_USEC_PER_SEC * 1000 + used.tv_nsec;
}

/* An endless loop uses the processor too, so that counts only if TimeoutStopSec= would end it. */
static void
add_member (ServiceProgress *self, const ServiceMember *member)
{
  g_autoptr (GArray) pids = service_member_list_processes (member, NULL);
  gboolean has_limit = service_member_get_stop_timeout (member) != G_MAXUINT64;

  if (awaits_command (self, member, has_limit))
    self->advanced_at = self->sampled_at;
  for (guint i = 0; i < pids->len; i++)
    {
      guint pid = g_array_index (pids, guint, i);

      self->disk_bytes += service_member_read_process (pid, "io", "\nread_bytes:");
      self->disk_bytes += service_member_read_process (pid, "io", "\nwrite_bytes:");
      self->disk_bytes += service_member_read_process (pid, "io", "\nwchar:"); /* not every file system counts those */
      self->processor_ns += has_limit ? read_processor_ns (pid) : 0;
    }
}

/* Returns whether the stop has advanced since the last call. It asks systemd at most once a second, and not in the
 * first second. */
gboolean
service_progress_sample (ServiceProgress *self)
{
  const ServiceProgress before = *self;
  gint64 now = g_get_monotonic_time ();
  g_autofree char *name = NULL, *unit = NULL;
  g_autoptr (GPtrArray) family = NULL;

  if (self->sampled_at == 0)
    self->sampled_at = now;
  if (now - self->sampled_at < SAMPLE_US)
    return FALSE;
  name = cluster_resource_dup_string (self->resource, "ServiceName");
  unit = service_unit_parse_name (name, NULL);
  family = unit != NULL ? service_family_read (self->resource, unit, NULL) : NULL;
  self->sampled_at = now;
  if (family == NULL)
    return FALSE;
  self->disk_bytes = self->processor_ns = 0;
  for (guint i = 0; i < family->len; i++)
    if (g_str_equal (service_member_get_string (family->pdata[i], "ActiveState"), "deactivating"))
      add_member (self, family->pdata[i]);
  if (self->disk_bytes >= before.disk_bytes + DISK_BYTES_MIN
      || self->processor_ns >= before.processor_ns + PROCESSOR_NS_MIN)
    self->advanced_at = now;
  return self->advanced_at == now;
}

/* dpkg-reconfigure runs a package's scripts without dpkg's lock. Testing debconf's lock would make it fail. */
gboolean
service_progress_is_dpkg_running (void)
{
  g_autoptr (GDir) processes = NULL;
  const char *pid;

  if (cluster_package_lock_is_held (CLUSTER_DPKG_LOCK))
    return TRUE;
  processes = g_dir_open ("/proc", 0, NULL);
  while (processes != NULL && (pid = g_dir_read_name (processes)) != NULL)
    {
      g_autofree char *path = g_build_filename ("/proc", pid, "comm", NULL), *name = NULL;

      if (g_ascii_isdigit (*pid) && g_file_get_contents (path, &name, NULL, NULL)
          && g_str_equal (name, "dpkg-reconfigur\n"))
        return TRUE;
    }
  return FALSE;
}
