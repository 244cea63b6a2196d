/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gunixfdlist.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process-cgroup.h"
#include "cluster-process-output.h"
#include "cluster-process.h"
#include "cs-entry-hand-back.h"
#include "cs-entry-points.h"

/* The processes that a module has started end with the monitor, which also reads their output. So systemd gets both. */

#define CALL_TIMEOUT_MS 10000
/* Processes fork and exit while they are moved. */
#define MOVE_US (10 * G_TIME_SPAN_SECOND)
#define PAUSE_US (20 * G_TIME_SPAN_MILLISECOND)

static gboolean
call_systemd (GDBusConnection *bus, const char *method, GVariant *arguments, GUnixFDList *fds, GError **error)
{
  g_autoptr (GVariant) reply = g_dbus_connection_call_with_unix_fd_list_sync (
    bus, "org.freedesktop.systemd1", "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager", method, arguments,
    NULL, G_DBUS_CALL_FLAGS_NONE, CALL_TIMEOUT_MS, fds, NULL, NULL, error);

  return reply != NULL;
}

/* The reader has no default dependencies, so that it outlasts the writers at a shutdown. It exits with the last one. */
static gboolean
start_reader (GDBusConnection *bus, ClusterResource *resource, int fd, GError **error)
{
  g_autofree char *unit = g_strdup_printf ("handed-back-output-%08x.service", g_random_int ());
  g_autoptr (GUnixFDList) fds = g_unix_fd_list_new ();

  if (fd < 0)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("cannot open the output of its processes"));
  return fd >= 0 && g_unix_fd_list_append (fds, fd, error) == 0
         && call_systemd (
           bus, "StartTransientUnit",
           g_variant_new_parsed (
             "(%s, 'fail', [('StandardInputFileDescriptor', <handle 0>), ('StandardOutput', <'journal'>), ('SyslogIdentifier', <%s>), "
             "('DefaultDependencies', <false>), ('CollectMode', <'inactive-or-failed'>), "
             "('ExecStart', <[('/bin/cat', ['cat'], true)]>)], @a(sa(sv)) [])",
             unit, cluster_resource_get_name (resource)),
           fds, error);
}

static gboolean
forward_output (GDBusConnection *bus, ClusterResource *resource, GError **error)
{
  g_autoptr (GArray) fds = cluster_process_output_reopen (resource);
  gboolean is_done = TRUE;

  for (guint i = 0; i < fds->len; i++)
    {
      int fd = g_array_index (fds, int, i);

      is_done = is_done && start_reader (bus, resource, fd, error);
      if (fd >= 0)
        close (fd);
    }
  return is_done;
}

static gboolean
move_processes (GDBusConnection *bus, ClusterResource *resource, const char *scope, GError **error)
{
  g_autoptr (GError) problem = NULL;

  for (gint64 end = g_get_monotonic_time () + MOVE_US; g_get_monotonic_time () < end; g_usleep (PAUSE_US))
    {
      g_autoptr (GArray) pids = cluster_process_cgroup_list (cluster_resource_get_id (resource));
      g_autoptr (GVariant) list = NULL;

      if (pids->len == 0)
        return TRUE;
      list =
        g_variant_ref_sink (g_variant_new_fixed_array (G_VARIANT_TYPE_UINT32, pids->data, pids->len, sizeof (pid_t)));
      g_clear_error (&problem);
      if (!call_systemd (bus, "AttachProcessesToUnit", g_variant_new ("(ss@au)", scope, "", list), NULL, NULL))
        call_systemd (bus, "StartTransientUnit",
                      g_variant_new_parsed (
                        "(%s, 'fail', [('PIDs', %v), ('Description', <%s>), ('Delegate', <true>), ('TasksMax', <%t>), "
                        "('After', <['network.target', 'local-fs.target', 'remote-fs.target']>), "
                        "('CollectMode', <'inactive-or-failed'>)], @a(sa(sv)) [])",
                        scope, list, cluster_resource_get_name (resource), G_MAXUINT64),
                      NULL, &problem);
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("systemd did not take over its processes: %s"),
               problem != NULL ? problem->message : g_strerror (ETIMEDOUT));
  return FALSE;
}

static void
release_processes (CsCall *call, gboolean is_plan)
{
  ClusterResource *resource = call->instance->resource;
  g_autofree char *scope = g_strdup_printf ("handed-back-%.16s.scope", cluster_resource_get_id (resource));
  g_autoptr (GDBusConnection) bus = NULL;

  if (geteuid () != 0 || cluster_process_cgroup_get_kind () == CLUSTER_PROCESS_CGROUP_NONE
      || !g_file_test ("/run/systemd/system", G_FILE_TEST_IS_DIR))
    g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                         _ ("its processes can leave the cluster only if systemd runs their resource monitor as root"));
  else
    bus = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, &call->error);
  if (bus == NULL || is_plan || !forward_output (bus, resource, &call->error)
      || !move_processes (bus, resource, scope, &call->error) || cluster_hand_back_has (call->output, "has-unit"))
    return;
  cluster_hand_back_add (&call->output, "notes",
                         _ ("its processes log to the journal. To stop them, run: systemctl stop %s"), scope);
  g_variant_ref_sink (call->output);
}

/* Runs the control verb "hand-back". A repeated call gets the module's first reply. */
void
cs_entry_hand_back (CsCall *call)
{
  CsInstance *instance = call->instance;
  gboolean is_plan = cluster_hand_back_has (call->input, "plan");

  if (instance->handed_back != NULL)
    call->output = g_variant_ref (instance->handed_back);
  else
    cs_entry_control (call);
  if (call->error != NULL)
    return;
  if (call->output == NULL)
    call->output = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  if (!is_plan && instance->handed_back == NULL)
    g_atomic_pointer_set (&instance->handed_back, g_variant_ref (call->output));
  if (!cluster_process_tree_is_empty (instance->resource))
    release_processes (call, is_plan);
}
