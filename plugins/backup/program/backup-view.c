/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include "backup-bus.h"
#include "backup-view.h"
#include "mount-table.h"

static const char *
get_marker (BackupTask *task)
{
  return backup_task_format (task, "%s/snapshot", task->directory);
}

static const char *
get_mount_point (BackupTask *task)
{
  return backup_task_format (task, "%s/mount", task->directory);
}

/* Returns the input of the volume's verbs, with its type, or NULL if the group has no volume. */
static GVariant *
build_request (BackupTask *task, GVariant *manifest)
{
  GVariant *volume = backup_task_get_map (task, manifest, "volume", "a{sv}");

  if (g_variant_n_children (volume) == 0)
    return NULL;
  return backup_task_hold (
    task, g_variant_new_parsed ("{'type': <%s>, 'VolumeName': <%s>, 'size': <%s>, 'unit': <%s>}",
                                cluster_lookup_text (volume, "type"), cluster_lookup_text (volume, "name"),
                                cluster_lookup_text (task->settings, "SnapshotSize"),
                                (char *) backup_task_keep (task, backup_job_build_unit (task->id))));
}

static GVariant *
ask_volume (BackupTask *task, GVariant *request, const char *verb, GError **error)
{
  return backup_bus_control (task, cluster_lookup_text (request, "type"), NULL, verb, request, error);
}

static gboolean
bind (const char *source, const char *target, GError **error)
{
  return mount (source, target, NULL, MS_BIND, NULL) == 0 || backup_fail_on_path (error, target);
}

/* Mounts of the machine still end here when they end there, so that this process holds no disk of another group. */
static gboolean
make_namespace (int flags, GError **error)
{
  return (unshare (CLONE_NEWNS | flags) == 0 && mount (NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) == 0)
         || backup_fail_on_path (error, "unshare");
}

/* Removes the mounts of the volume's @device, and returns them in their order. */
static GPtrArray *
detach_volume (GPtrArray *table, dev_t device)
{
  GPtrArray *mounts = g_ptr_array_new ();

  for (guint i = table->len; i-- > 0;)
    {
      MountEntry *entry = table->pdata[i];

      if (entry->device == device && umount2 (entry->target, MNT_DETACH | UMOUNT_NOFOLLOW) == 0)
        g_ptr_array_insert (mounts, 0, entry);
    }
  return mounts;
}

/* The mount replays the journal, so the snapshot itself is writable. */
static gboolean
mount_snapshot (BackupTask *task, GVariant *request, GError **error)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS), mounts = NULL;
  GVariant *plan = ask_volume (task, request, "plan-snapshot", error), *snapshot = NULL;
  const char *place = get_mount_point (task);
  guint64 device = 0;

  if (plan == NULL
      || !backup_task_call (task, CLUSTER_ARGV ("sync", "--file-system", cluster_lookup_text (plan, "mount-point")),
                            error))
    return FALSE;
  g_variant_lookup (plan, "mounted-device", "t", &device);
  mounts = detach_volume (table, device);
  if (backup_make_directory (place, error) && backup_write_dictionary (get_marker (task), request, error))
    snapshot = ask_volume (task, request, "take-snapshot", error);
  if (snapshot == NULL)
    return FALSE;
  if (mount (cluster_lookup_text (snapshot, "device"), place, "ext4", MS_RDONLY | MS_NOSUID | MS_NODEV,
             "errors=continue")
      != 0)
    return backup_fail_on_path (error, cluster_lookup_text (snapshot, "device"));
  for (guint i = 0; i < mounts->len; i++)
    {
      const MountEntry *entry = mounts->pdata[i];

      if (!bind (backup_task_keep (task, g_strconcat (place, entry->root, NULL)), entry->target, error))
        return FALSE;
    }
  return TRUE;
}

/* Returns the device of each data directory. Those of the volume must be on the snapshot. */
static GVariant *
identify_data (BackupTask *task, GVariant *manifest, GError **error)
{
  g_autoptr (GVariantBuilder) devices = g_variant_builder_new (G_VARIANT_TYPE ("at"));
  struct stat snapshot = { 0 }, info;

  stat (get_mount_point (task), &snapshot);
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  {
    const char *path = cluster_lookup_text (*data, "path");

    if (stat (path, &info) != 0)
      backup_fail_on_path (error, path);
    else if (g_str_equal (cluster_lookup_text (*data, "kind"), "volume") && info.st_dev != snapshot.st_dev)
      backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                   _ ("%s is not on the volume. For the reason, run: cluster problems"), path);
    else
      {
        g_variant_builder_add (devices, "t", (guint64) info.st_dev);
        continue;
      }
    return NULL;
  }
  return backup_task_hold (task, g_variant_builder_end (devices));
}

gboolean
backup_view_plan (BackupTask *task, GVariant *manifest, GError **error)
{
  GVariant *request = build_request (task, manifest);
  GVariant *plan = request != NULL ? ask_volume (task, request, "plan-snapshot", error) : NULL;
  guint64 bytes = 0;

  if (plan == NULL)
    return request == NULL;
  g_variant_lookup (plan, "size-bytes", "t", &bytes);
  backup_task_add (task, "notes", _ ("Give the snapshot %s of the volume's pool, for the changes during a backup"),
                   backup_task_format_size (task, bytes));
  if (*cluster_lookup_text (plan, "reservation") != '\0')
    backup_task_add (task, "notes", "%s", cluster_lookup_text (plan, "reservation"));
  return TRUE;
}

gboolean
backup_view_open (const char *contents, GError **error)
{
  return backup_make_directory (BACKUP_CONTENTS, error) && backup_make_directory (contents, error)
         && make_namespace (0, error) && bind (contents, BACKUP_CONTENTS, error);
}

GVariant *
backup_view_enter (BackupTask *task, GVariant *manifest, GError **error)
{
  GVariant *request = build_request (task, manifest);

  if (request != NULL)
    backup_task_show (task, _ ("Taking a snapshot"), -1);
  if (request != NULL && !mount_snapshot (task, request, error))
    return NULL;
  return identify_data (task, manifest, error);
}

gboolean
backup_view_check (BackupTask *task, GVariant *manifest, GVariant *view, GError **error)
{
  GVariant *request = build_request (task, manifest), *now;

  if (request != NULL && ask_volume (task, request, "check-snapshot", error) == NULL)
    return FALSE;
  now = identify_data (task, manifest, error);
  return now != NULL
         && (g_variant_equal (now, view)
             || backup_fail (error, CLUSTER_ERROR_FAILED, "%s", _ ("A disk was unmounted during the backup")));
}

void
backup_view_leave (BackupTask *task)
{
  GVariant *request = backup_task_hold (task, backup_read_dictionary (get_marker (task), NULL));
  g_autoptr (MountEntry) snapshot = mount_table_find_target (get_mount_point (task));
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS), mounts = NULL;
  g_autoptr (GError) error = NULL;

  if (snapshot != NULL)
    mounts = detach_volume (table, snapshot->device);
  if (request == NULL)
    return;
  if (backup_bus_load (task, &error) && ask_volume (task, request, "drop-snapshot", &error) != NULL)
    unlink (get_marker (task));
  else
    g_printerr ("%s\n", error->message);
}

gboolean
backup_view_isolate (BackupTask *task, GVariant *manifest, const char *root, GError **error)
{
  static const char *const emptied[] = { "/run", "/tmp", "/var/tmp", "/var/log", "/dev/shm" };
  struct mount_attr read_only = { .attr_set = MOUNT_ATTR_RDONLY }, writable = { .attr_clr = MOUNT_ATTR_RDONLY };
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();

  if (!make_namespace (CLONE_NEWNET | CLONE_NEWIPC, error) || !bind (root, root, error))
    return FALSE;
  if (mount_setattr (AT_FDCWD, "/", AT_RECURSIVE, &read_only, sizeof read_only) != 0
      || mount_setattr (AT_FDCWD, root, 0, &writable, sizeof writable) != 0)
    return backup_fail_on_path (error, root);
  for (guint i = 0; i < G_N_ELEMENTS (emptied); i++)
    if (mount ("scratch", emptied[i], "tmpfs", 0, "mode=1777") != 0)
      return backup_fail_on_path (error, emptied[i]);
  BACKUP_EACH_TEXT (path, task, manifest, "configuration")
  if (g_file_test (*path, G_FILE_TEST_IS_DIR) && !g_file_test (*path, G_FILE_TEST_IS_SYMLINK))
    g_ptr_array_add (paths, (char *) *path);
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  g_ptr_array_add (paths, (char *) cluster_lookup_text (*data, "path"));
  for (guint i = 0; i < paths->len; i++)
    {
      const char *path = paths->pdata[i];

      /* A new cluster lacks some. */
      g_mkdir_with_parents (path, 0755);
      if (g_file_test (path, G_FILE_TEST_EXISTS) && !bind (backup_task_format (task, "%s%s", root, path), path, error))
        return FALSE;
    }
  return TRUE;
}
