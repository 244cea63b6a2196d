/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-multipath.h"
#include "cluster-process.h"
#include "cluster-reach.h"
#include "cluster-resource-health.h"
#include "mount-choices.h"
#include "mount-durability.h"
#include "mount-hand-back.h"
#include "mount-hidden.h"
#include "mount-nesting.h"
#include "mount-note.h"
#include "mount-paths.h"
#include "mount-probe.h"
#include "mount-repair.h"
#include "mount-review.h"
#include "mount-server.h"
#include "mount-source.h"
#include "mount-stop.h"
#include "mount-table.h"
#include "mount-tool.h"
#include "mount-users.h"

/* What the callback of the event source needs; it lives as long as the source. */
typedef struct
{
  ClusterResource *resource;
  char *mount_point;
  gboolean is_read_only;
  int fd;
} MountWatch;

static gpointer
file_system_open (ClusterResource  *resource,
                  GError          **error)
{
  /* The time for mount_server_check(). Everything else is in the kernel's table. */
  return g_new0 (gint64, 1);
}

static void
file_system_close (ClusterResource *resource)
{
  g_free (cluster_resource_get_instance (resource));
}

static ClusterResourceResult
get_source_result (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  return CLUSTER_RESOURCE_FAILED;
}

/* Returns: (nullable): what is wrong with the mount now */
static char *
find_fault (ClusterResource *resource,
            const char      *mount_point,
            gboolean         is_read_only)
{
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_autoptr(GError) error = NULL;
  g_auto(MountSource) source = { 0 };
  gboolean is_block = mount_note_read (resource, &source);
  const MountEntry *entry = mount_table_get_own (table, mount_point, source.path, is_block);

  if (entry == NULL && mount_table_get_own (table, mount_point, NULL, FALSE) != NULL)
    return g_strdup_printf (_("'%s' now has a different file system mounted on it instead of '%s'"), mount_point, source.path);
  if (entry == NULL)
    return g_strdup_printf (_("the file system on '%s' is no longer mounted"), mount_point);
  if (!mount_nesting_check_visible (table, entry, &error))
    return g_strdup (error->message);
  if (entry->is_shut_down)
    return g_strdup_printf (_("the kernel shut down the file system on '%s' after an error; for details, run: journalctl -k"), mount_point);
  if (entry->is_read_only && !is_read_only)
    return g_strdup_printf (_("the file system on '%s' became read-only, probably after an error; for details, run: journalctl -k"), mount_point);
  return NULL;
}

static gboolean
table_changed_cb (int          fd,
                  GIOCondition condition,
                  gpointer     user_data)
{
  MountWatch *watch = user_data;
  g_autofree char *fault = find_fault (watch->resource, watch->mount_point, watch->is_read_only);

  if (fault == NULL)
    return G_SOURCE_CONTINUE;
  cluster_resource_signal_failure (watch->resource, "%s", fault);
  return G_SOURCE_REMOVE;
}

static void
watch_free (gpointer data)
{
  MountWatch *watch = data;

  close (watch->fd);
  g_free (watch->mount_point);
  g_free (watch);
}

/* The kernel marks the table as having "an error" and "priority data" each time it has changed: proc(5). */
static gboolean
watch_table (ClusterResource     *resource,
             const MountOptions  *options,
             GError             **error)
{
  g_autoptr(GSource) source = NULL;
  MountWatch *watch;
  int fd = open ("/proc/self/mountinfo", O_RDONLY | O_CLOEXEC);

  if (fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot open /proc/self/mountinfo: %s; check the sandbox settings of the resource monitor"),
                   g_strerror (errno));
      return FALSE;
    }
  watch = g_new0 (MountWatch, 1);
  watch->resource = resource;
  watch->mount_point = g_strdup (options->mount_point);
  watch->is_read_only = options->is_read_only;
  watch->fd = fd;
  source = g_unix_fd_source_new (fd, G_IO_PRI | G_IO_ERR);
  g_source_set_callback (source, G_SOURCE_FUNC (table_changed_cb), watch, watch_free);
  cluster_resource_add_source (resource, source);
  return TRUE;
}

/* Returns whether ext4 has recorded errors since the last fsck. */
static gboolean
report_errors (ClusterResource *resource,
               const char      *mount_point)
{
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *entry = mount_table_get_own (table, mount_point, NULL, FALSE);
  dev_t device = entry != NULL ? entry->device : 0;
  g_autofree char *link = g_strdup_printf ("/sys/dev/block/%u:%u", major (device), minor (device));
  g_autofree char *target = g_file_read_link (link, NULL), *name = g_path_get_basename (target != NULL ? target : "");
  g_autofree char *path = g_strdup_printf ("/sys/fs/ext4/%s/errors_count", name), *count = NULL, *message = NULL;

  if (g_file_get_contents (path, &count, NULL, NULL) && g_ascii_strtoull (count, NULL, 10) > 0)
    message = g_strdup_printf (_("the file system on '%s' has errors and needs fsck; for details, run: journalctl -k"), mount_point);
  cluster_resource_set_degraded (resource, "file-system-errors", message, NULL);
  return message != NULL;
}

static gboolean
file_system_is_alive (ClusterResource  *resource,
                      GError          **error)
{
  g_autoptr(MountOptions) options = mount_options_read (resource, error);
  g_autofree char *fault = options != NULL ? find_fault (resource, options->mount_point, options->is_read_only) : NULL;

  if (options == NULL)
    return FALSE;
  /* Some kernels, such as Debian's 6.1, still show "rw" after an error has made ext4 read-only. */
  options->is_written |= report_errors (resource, options->mount_point);
  if (fault == NULL)
    return mount_server_check (resource, options, cluster_resource_get_instance (resource), error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s", fault);
  return FALSE;
}

static gboolean
make_mount_point (const MountOptions  *options,
                  GError             **error)
{
  if (g_file_test (options->mount_point, G_FILE_TEST_IS_DIR))
    return TRUE;
  if (!options->is_created)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("mount point '%s' does not exist on this node; create the directory or set CreateMountPoint to true"),
                 options->mount_point);
  else if (g_mkdir_with_parents (options->mount_point, 0755) < 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("cannot create mount point '%s': %s; choose a different MountPoint"),
                 options->mount_point, g_strerror (errno));
  else
    return TRUE;
  return FALSE;
}

/* The kernel's table has the real path. To follow links at each check and stop could wait for a server, or lead elsewhere by then. */
static gboolean
check_links (const MountOptions  *options,
             GError             **error)
{
  g_autofree char *real = realpath (options->mount_point, NULL);

  if (real == NULL || g_str_equal (real, options->mount_point))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%s' contains a symbolic link on this node; set MountPoint to '%s'"),
               options->mount_point, real);
  return FALSE;
}

/* A server that was started without the disk would write into what is mounted over its files: PostgreSQL overwrites pg_control there when it stops. */
static gboolean
check_covered (const MountOptions  *options,
               GError             **error)
{
  g_autoptr(GArray) users = mount_users_list_covered (options->mount_point, FALSE);
  g_autofree char *text = mount_users_describe (users);

  if (users->len == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
               _("%s is already running and using files in '%s' on this node, and could corrupt a file system mounted there; stop it, and let only the cluster start it"),
               text, options->mount_point);
  return FALSE;
}

/* A monitor outside the host's namespace mounts what nobody else can see. */
static void
check_namespace (ClusterResource *resource)
{
  struct stat own;
  struct stat first;

  if (stat ("/proc/self/ns/mnt", &own) == 0 && stat ("/proc/1/ns/mnt", &first) == 0 && (own.st_ino != first.st_ino || own.st_dev != first.st_dev))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _("the resource monitor runs in a private mount namespace, so other processes cannot see its mounts; check the sandbox settings of its unit"));
}

/* Returns: %CLUSTER_RESOURCE_DONE when it is mounted, by this call or already */
static ClusterResourceResult
mount_it (ClusterResource     *resource,
          const MountOptions  *options,
          const MountSource   *source,
          GError             **error)
{
  g_autoptr(MountEntry) entry = mount_table_find_target (options->mount_point);
  ClusterResourceResult result = CLUSTER_RESOURCE_DONE;
  g_auto(GStrv) hidden = NULL;

  if (entry != NULL && mount_entry_is_of (entry, source->path))
    {
      cluster_resource_log (resource, G_LOG_LEVEL_INFO, _("'%s' is already mounted on '%s'; adopting the mount"), source->path, options->mount_point);
      mount_note_write (resource, source);
      return CLUSTER_RESOURCE_DONE;
    }
  if (entry != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("'%s' is already mounted on '%s'; unmount it or choose a different mount point"), entry->source,
                   options->mount_point);
      return CLUSTER_RESOURCE_FAILED;
    }
  if (!mount_source_claim (source, error) || !mount_nesting_check_hides_nothing (options->mount_point, error))
    return CLUSTER_RESOURCE_FAILED;
  mount_note_write (resource, source);
  if (source->is_block)
    result = mount_repair_run (resource, options, source->path, error);
  if (result != CLUSTER_RESOURCE_DONE)
    return result;
  if (!make_mount_point (options, error) || !check_links (options, error) || !check_covered (options, error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  check_namespace (resource);
  hidden = mount_hidden_list (resource, options->mount_point);
  cluster_resource_report (resource, G_MAXINT, _("mounting '%s' on '%s'"), source->path, options->mount_point); /* above all of fsck */
  if (!mount_tool_mount (resource, options, source->path, error))
    return CLUSTER_RESOURCE_FAILED;
  if (!mount_nesting_check_hides_nothing (options->mount_point, error))
    result = CLUSTER_RESOURCE_FAILED;
  else if (!mount_hidden_check (resource, hidden, error))
    result = CLUSTER_RESOURCE_NOT_ON_ANY_NODE; /* another node would start without the data too */
  if (result != CLUSTER_RESOURCE_DONE)
    mount_stop (resource, options, TRUE, NULL);
  return result;
}

static ClusterResourceResult
file_system_online (ClusterResource  *resource,
                    GError          **error)
{
  g_autoptr(MountOptions) options = mount_options_read (resource, error);
  g_auto(MountSource) source = { 0 };
  g_autoptr(GError) problem = NULL;
  ClusterResourceResult result;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (!mount_source_find (options, &source, &problem) || (source.is_block && !cluster_multipath_is_reachable (source.path, &problem)))
    {
      result = get_source_result (problem);
      g_propagate_error (error, g_steal_pointer (&problem));
      return result;
    }
  if (source.is_block)
    cluster_multipath_restore_queueing (resource, source.path);
  result = mount_it (resource, options, &source, error);
  if (result != CLUSTER_RESOURCE_DONE)
    return result;
  if (mount_options_has (options, "bind"))
    mount_durability_extend (resource, options->mount_point);
  else
    mount_durability_start (resource, options->mount_point, NULL);
  mount_paths_watch (resource);
  /* Terminate may have looked for the mount just before it was there. What happened before the watch began is seen by the check. */
  if (!g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error) && watch_table (resource, options, error)
      && file_system_is_alive (resource, error))
    return CLUSTER_RESOURCE_DONE;
  mount_stop (resource, options, TRUE, NULL);
  return CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
file_system_offline (ClusterResource  *resource,
                     GError          **error)
{
  g_autoptr(MountOptions) options = mount_options_read (resource, NULL);

  if (options != NULL && !mount_paths_wait (resource, options, NULL) && !g_cancellable_is_cancelled (cluster_resource_get_cancellable (resource)))
    mount_paths_fail_queued_io (resource);
  /* With properties that cannot be understood it was never online. */
  if (options != NULL && !mount_stop (resource, options, FALSE, error))
    return CLUSTER_RESOURCE_FAILED;
  /* The daemon of a file system in user space ends when it is unmounted; if not, it is of no use any more. */
  cluster_process_tree_kill (resource);
  return CLUSTER_RESOURCE_DONE;
}

static void
file_system_terminate (ClusterResource *resource)
{
  g_autoptr(MountOptions) options = mount_options_read (resource, NULL);
  g_autoptr(GError) error = NULL;

  mount_paths_fail_queued_io (resource);
  /* The kernel goes on with a mount or a write of fsck when the program is killed, as it does while it replays a journal. */
  if (!cluster_resource_was_started (resource))
    {
      cluster_process_tree_kill (resource);
      if (!cluster_process_tree_is_empty (resource))
        {
          cluster_resource_signal_remains (resource, "%s", _("mount or fsck was killed but is still blocked on the device"));
          return;
        }
    }
  if (options != NULL && !mount_stop (resource, options, TRUE, &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
  cluster_process_tree_kill (resource);
}

static ClusterResourceResult
file_system_type_control (const char  *type_name,
                          const char  *verb,
                          GVariant    *input,
                          GVariant   **output,
                          GError     **error)
{
  static const struct
  {
    const char *verb;
    ClusterResourceResult (*run) (GVariant *input, GVariant **output, GError **error);
  } verbs[] = {
    { "check", mount_choices_check },
    { CLUSTER_REACH_VERB, cluster_multipath_control_reach },
    { "choices", mount_choices_list },
    { "plan-takeover", mount_review_plan },
    { "validate", mount_choices_validate },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (verb, verbs[i].verb))
      return verbs[i].run (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "Device", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Device to mount: a path, UUID=…, LABEL=… or server:/export") },
  { "MountPoint", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Directory to mount the file system on") },
  { "FileSystemType", "s", "''", 0, 0, NULL, NULL, RESTART, N_("File system type, such as ext4 or nfs; detected if empty") },
  { "Options", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Comma-separated mount options") },
  { "FsckPolicy", "s", "'auto'", 0, 0, MOUNT_FSCK_POLICIES, NULL, 0, N_("File system check before mounting: as at boot (auto), none (never) or full (force)") },
  { "CreateMountPoint", "b", "true", 0, 0, NULL, NULL, 0, N_("Create the mount point if it does not exist") },
  { "HideExistingFiles", "b", "false", 0, 0, NULL, NULL, 0, N_("Allow the first mount to hide data in the mount point that the file system lacks") },
  { "KillUsers", "s", "'kill'", 0, 0, MOUNT_KILL_USERS, NULL, 0, N_("How to stop processes that block the unmount: not at all (none), SIGTERM (term), or SIGTERM and then SIGKILL "
                                                                    "(kill)") },
  { "StopTimeoutMs", "u", G_STRINGIFY (MOUNT_STOP_MS), 0, 86400000, NULL, "ms", 0, N_("Time allowed for processes that block the unmount to exit") },
  { "LazyUnmount", "b", "false", 0, 0, NULL, NULL, 0, N_("Detach a busy file system as a last resort. Writes can continue, so never use this with a shared disk") },
  { "WriteCheck", "b", "false", 0, 0, NULL, NULL, 0, N_("Write a small file during each IsAlive check") },
  { "CheckTimeoutMs", "u", G_STRINGIFY (MOUNT_CHECK_MS), 1, 3600000, NULL, "ms", 0, N_("Timeout for a periodic check") },
  MOUNT_DURABILITY_PROPERTY,
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "file-system",
  .display_name = N_("File System"),
  .description = N_("A file system that is mounted on the node that owns the group"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_STORAGE,
  .properties = properties,
  /* The mount table sends no event when the kernel shuts a file system down, and a server's check may not touch its files. */
  .is_alive_poll_ms = 10000,
  .open = file_system_open,
  .close = file_system_close,
  .online = file_system_online,
  .offline = file_system_offline,
  .probe = mount_probe,
  .review = mount_review,
  .terminate = file_system_terminate,
  .is_alive = file_system_is_alive,
  .resource_control = mount_hand_back_control,
  .resource_type_control = file_system_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
