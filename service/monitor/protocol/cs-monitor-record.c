/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cs-monitor-record.h"

#define GROUP "Monitor"
#define INSTANCE_MAX 96

static char *
dup_path (const char *run_dir,
          const char *instance,
          const char *suffix)
{
  g_autofree char *file = g_strconcat (instance, suffix, NULL);

  return g_build_filename (run_dir, "monitor", file, NULL);
}

/**
 * cs_monitor_dup_own_directory:
 * @run_dir: directory of sockets and records
 * @instance: name of a monitor
 *
 * Returns: (transfer full): where a monitor keeps records that runs as another user than the service and so cannot write to @run_dir
 */
char *
cs_monitor_dup_own_directory (const char *run_dir,
                              const char *instance)
{
  g_autofree char *file = g_strconcat (instance, ".d", NULL);

  return g_build_filename (run_dir, "monitor", file, NULL);
}

/**
 * cs_monitor_instance_is_valid:
 * @instance: a name
 *
 * Returns: whether it can name a monitor: also as part of a unit's and a file's name
 */
gboolean
cs_monitor_instance_is_valid (const char *instance)
{
  gsize length = strlen (instance);

  return length > 0 && length <= INSTANCE_MAX && strspn (instance, "abcdefghijklmnopqrstuvwxyz0123456789-") == length;
}

/**
 * cs_process_get_start_time:
 * @pid: number of a process
 * @start_time: (out): when it began, in clock ticks since the boot
 *
 * Returns: %FALSE when there is no such process, or it is a zombie
 */
gboolean
cs_process_get_start_time (int      pid,
                           guint64 *start_time)
{
  ClusterProcStat status;

  if (!cluster_proc_stat_read (pid, &status) || status.state == 'Z' || status.state == 'X')
    return FALSE;
  *start_time = status.start_time;
  return TRUE;
}

/**
 * cs_monitor_record_new:
 * @instance: name of the monitor
 * @descriptor: name of its descriptor
 * @type_dir: where descriptors are
 * @resource_id: (nullable): the one resource it is for
 *
 * Returns: (transfer full): a record without a process
 */
CsMonitorRecord *
cs_monitor_record_new (const char *instance,
                       const char *descriptor,
                       const char *type_dir,
                       const char *resource_id)
{
  CsMonitorRecord *self = g_new0 (CsMonitorRecord, 1);

  self->instance = g_strdup (instance);
  self->descriptor = g_strdup (descriptor);
  self->type_dir = g_strdup (type_dir);
  self->resource_id = g_strdup (resource_id);
  return self;
}

/**
 * cs_monitor_record_read:
 * @run_dir: directory of sockets and records
 * @instance: name of the monitor
 * @error: %CLUSTER_ERROR_FAILED: there is no such record, or it is damaged
 *
 * Returns: (transfer full): the record
 */
CsMonitorRecord *
cs_monitor_record_read (const char  *run_dir,
                        const char  *instance,
                        GError     **error)
{
  g_autofree char *path = dup_path (run_dir, instance, ".conf");
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autofree char *descriptor = NULL;
  g_autofree char *type_dir = NULL;
  g_autofree char *resource_id = NULL;
  g_autoptr(GError) local_error = NULL;
  CsMonitorRecord *self;

  if (!cs_monitor_instance_is_valid (instance) || !g_key_file_load_from_file (file, path, G_KEY_FILE_NONE, &local_error))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot read the state file of resource monitor '%s': %s"), instance,
                   local_error != NULL ? local_error->message : _("invalid monitor name"));
      return NULL;
    }
  descriptor = g_key_file_get_string (file, GROUP, "Descriptor", NULL);
  type_dir = g_key_file_get_string (file, GROUP, "TypeDirectory", NULL);
  resource_id = g_key_file_get_string (file, GROUP, "Resource", NULL);
  if (descriptor == NULL || type_dir == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' does not specify a module to load; remove the file"), path);
      return NULL;
    }
  self = cs_monitor_record_new (instance, descriptor, type_dir, resource_id);
  self->pid = g_key_file_get_integer (file, GROUP, "Pid", NULL);
  self->start_time = g_key_file_get_uint64 (file, GROUP, "StartTime", NULL);
  return self;
}

/**
 * cs_monitor_record_write:
 * @self: a record
 * @run_dir: directory of sockets and records; its folder `monitor` exists
 * @error: from g_file_set_contents_full()
 *
 * Writes the file; the old or the new text is there at any time. No fsync: the directory does not outlive the machine.
 *
 * Returns: whether it was written
 */
gboolean
cs_monitor_record_write (const CsMonitorRecord  *self,
                         const char             *run_dir,
                         GError                **error)
{
  g_autofree char *path = dup_path (run_dir, self->instance, ".conf");
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autofree char *text = NULL;
  gsize length;

  g_key_file_set_string (file, GROUP, "Descriptor", self->descriptor);
  g_key_file_set_string (file, GROUP, "TypeDirectory", self->type_dir);
  if (self->resource_id != NULL)
    g_key_file_set_string (file, GROUP, "Resource", self->resource_id);
  if (self->pid > 0)
    {
      g_key_file_set_integer (file, GROUP, "Pid", self->pid);
      g_key_file_set_uint64 (file, GROUP, "StartTime", self->start_time);
    }
  text = g_key_file_to_data (file, &length, NULL);
  return g_file_set_contents_full (path, text, length, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}

/**
 * cs_monitor_record_remove:
 * @self: a record
 * @run_dir: directory of sockets and records
 *
 * Removes the file: nothing of the monitor is left.
 */
void
cs_monitor_record_remove (const CsMonitorRecord *self,
                          const char            *run_dir)
{
  g_autofree char *path = dup_path (run_dir, self->instance, ".conf");
  g_autofree char *held = dup_path (run_dir, self->instance, ".held");

  g_unlink (held);
  g_unlink (path);
}

/**
 * cs_monitor_record_note_resource:
 * @self: a record
 * @run_dir: directory of sockets and records
 * @resource_id: a resource that is about to be given to the monitor
 *
 * Writes down that the monitor may have processes of the resource, for a clusterd that finds it dead. Appends a line to a small file.
 */
void
cs_monitor_record_note_resource (const CsMonitorRecord *self,
                                 const char            *run_dir,
                                 const char            *resource_id)
{
  g_autofree char *path = dup_path (run_dir, self->instance, ".held");
  g_autofree char *line = g_strconcat (resource_id, "\n", NULL);
  int fd = open (path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);

  if (fd < 0 || write (fd, line, strlen (line)) < 0)
    g_warning (_("cannot write '%s': %s; if the resource monitor crashes, some of its processes may not be found afterward"), path, g_strerror (errno));
  if (fd >= 0)
    close (fd);
}

/**
 * cs_monitor_record_forget_resource:
 * @self: a record
 * @run_dir: directory of sockets and records
 * @resource_id: a resource of which the monitor has no process, and will have none
 *
 * Undoes cs_monitor_record_note_resource().
 */
void
cs_monitor_record_forget_resource (const CsMonitorRecord *self,
                                   const char            *run_dir,
                                   const char            *resource_id)
{
  g_autofree char *path = dup_path (run_dir, self->instance, ".held");
  g_auto(GStrv) noted = cs_monitor_record_list_noted (run_dir, self->instance);
  g_autoptr(GString) kept = g_string_new (NULL);
  g_autoptr(GError) error = NULL;

  for (guint i = 0; noted[i] != NULL; i++)
    if (*noted[i] != '\0' && !g_str_equal (noted[i], resource_id))
      g_string_append_printf (kept, "%s\n", noted[i]);
  if (!g_file_set_contents_full (path, kept->str, kept->len, G_FILE_SET_CONTENTS_CONSISTENT, 0644, &error))
    g_warning ("%s", error->message);
}

/**
 * cs_monitor_record_list_noted:
 * @run_dir: directory of sockets and records
 * @instance: name of a monitor
 *
 * Returns: (transfer full): ids of the resources it may have processes of; some may be there twice
 */
GStrv
cs_monitor_record_list_noted (const char *run_dir,
                              const char *instance)
{
  g_autofree char *path = dup_path (run_dir, instance, ".held");
  g_autofree char *text = NULL;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    return g_new0 (char *, 1);
  return g_strsplit (text, "\n", -1);
}

/**
 * cs_monitor_record_is_running:
 * @self: a record
 *
 * Returns: whether the very process that was recorded still runs
 */
gboolean
cs_monitor_record_is_running (const CsMonitorRecord *self)
{
  guint64 start_time;

  return cs_process_get_start_time (self->pid, &start_time) && start_time == self->start_time;
}

/**
 * cs_monitor_record_free:
 * @self: (transfer full): a record
 *
 * Frees @self; the file stays.
 */
void
cs_monitor_record_free (CsMonitorRecord *self)
{
  g_free (self->instance);
  g_free (self->descriptor);
  g_free (self->type_dir);
  g_free (self->resource_id);
  g_free (self);
}
