/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-bus.h"
#include "backup-databases.h"
#include "backup-group.h"
#include "backup-install.h"
#include "backup-restic.h"
#include "backup-restore.h"
#include "backup-verbs.h"
#include "cluster-volume-record.h"
#include "mount-table.h"

/* Restores the data of a whole group. The files are restored first, while the group still runs. A new volume then
 * imports them, so the present one is never written. */

static gboolean
has_volume (const BackupRestore *self)
{
  return g_variant_n_children (self->volume) > 0;
}

static const char *
get_volume_name (BackupRestore *self)
{
  g_autofree char *stem =
    g_strcanon (g_strndup (self->task->group, 24), G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-", '_');

  return backup_task_format (self->task, "%s%s-%s", g_ascii_isalnum (*stem) ? "" : "v", stem, self->stamp);
}

/* Returns an empty string if it is not set. */
static const char *
get_attribute (BackupTask *task, const char *node, const char *name, GError **error)
{
  GVariant *list = backup_bus_call (
    task, BACKUP_CLUSTER_PATH, "Cluster", "ListAttributes",
    g_variant_new_parsed ("({'node': <%s>, 'name': <%s>, 'linearizable': <true>},)", node, name), error);

  if (list == NULL)
    return NULL;
  return g_variant_n_children (list) > 0
           ? cluster_lookup_text (backup_task_hold (task, g_variant_get_child_value (list, 0)), "value")
           : "";
}

static gboolean
check_pool (BackupRestore *self, GVariant *node, const char *size, gboolean is_noted, GError **error)
{
  BackupTask *task = self->task;
  const char *pool = get_attribute (task, cluster_lookup_text (node, "Name"), CLUSTER_VOLUME_POOL, error);
  GVariant *reply;

  if (pool == NULL)
    return FALSE;
  reply = backup_bus_control (
    task, cluster_lookup_text (self->volume, "type"), node, "check-pool",
    g_variant_new_parsed ("{'VolumeName': <%s>, 'Size': <%s>, 'pool': <%s>}", get_volume_name (self), size, pool),
    error);
  if (reply == NULL)
    g_prefix_error (error, _ ("Cannot create a volume of %s (--size changes that): "), size);
  else if (is_noted && *cluster_lookup_text (reply, "reservation") != '\0')
    backup_task_add (task, "notes", _ ("%s (on %s)"), cluster_lookup_text (reply, "reservation"),
                     cluster_lookup_text (node, "Name"));
  return reply != NULL;
}

static const char *
get_size (BackupRestore *self)
{
  const char *size = cluster_lookup_text (self->task->input, "size");

  return *size != '\0' ? size : cluster_lookup_text (self->volume, "size");
}

/* @present is the group's volume now, or NULL. */
static gboolean
plan_volume (BackupRestore *self, GVariant *present, GError **error)
{
  BackupTask *task = self->task;
  const char **owners = present != NULL ? backup_task_list_texts (task, present, "PossibleOwners")
                                        : backup_task_keep (task, g_new0 (const char *, 1));
  const char *named = cluster_lookup_text (task->input, "second-node");
  GVariant *here = backup_bus_get_local_node (task);

  BACKUP_EACH_ENTRY (node, task, task->objects, "Node")
  if (self->second == NULL && !g_variant_equal (*node, here) && cluster_lookup_flag (*node, "CanHost")
      && g_str_equal (cluster_lookup_text (*node, "State"), "up")
      && (*named == '\0' || g_str_equal (named, cluster_lookup_text (*node, "Name")))
      && (*owners == NULL || g_strv_contains (owners, backup_bus_get_path (*node, "path"))))
    self->second = *node;
  if (self->second == NULL || (*owners != NULL && !g_strv_contains (owners, backup_bus_get_path (here, "path"))))
    return backup_fail (
      error, CLUSTER_ERROR_INVALID_STATE, "%s",
      _ (
        "The volume needs two nodes that are up and may have it. Name them with --node and --second-node, or restore the files with --to"));
  backup_task_add (task, "notes", _ ("Copy the data to the new volume “%s” of %s on %s, %s"), get_volume_name (self),
                   get_size (self), cluster_lookup_text (here, "Name"), cluster_lookup_text (self->second, "Name"));
  if (present != NULL)
    backup_task_add (
      task, "notes", _ ("Keep the present volume until you run: cluster volume delete %s"),
      cluster_lookup_text (backup_task_get_map (task, present, "PrivateProperties", "a{sv}"), "VolumeName"));
  return check_pool (self, here, get_size (self), TRUE, error)
         && check_pool (self, self->second, get_size (self), TRUE, error);
}

/* A directory that the volume has gained since would be left empty on the node's own disk. */
static gboolean
check_directories (BackupRestore *self, GVariant *present, GError **error)
{
  BACKUP_EACH_TEXT (directory, self->task, backup_task_get_map (self->task, present, "PrivateProperties", "a{sv}"),
                    "Directories")
  {
    gboolean is_saved = FALSE;

    BACKUP_EACH_ENTRY (data, self->task, self->manifest, "data")
    is_saved |= g_str_equal (cluster_lookup_text (*data, "directory"), *directory)
                && g_str_equal (cluster_lookup_text (*data, "kind"), "volume");
    if (!is_saved)
      return backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                          _ ("The volume has gained %s since this backup. Restore the files with --to"), *directory);
  }
  return TRUE;
}

static const char *
get_suffix (BackupRestore *self)
{
  return backup_task_format (self->task, ".before-cluster-restore-%s", self->stamp);
}

/* Returns the command that restores this backup, once the group exists. */
static const char *
build_command (BackupRestore *self)
{
  GVariant *named = backup_task_get_map (self->task, self->task->input, "settings", "a{sv}");
  const char *repository = cluster_lookup_text (named, "Repository");

  return backup_task_format (
    self->task, "cluster backup restore %s%s%s --id=%.8s", backup_task_quote (self->task, self->task->group),
    *repository != '\0' ? " --repository=" : "", *repository != '\0' ? backup_task_quote (self->task, repository) : "",
    cluster_lookup_text (self->backup, "id"));
}

/* Returns @dump for the instance that the group has now, or NULL if that is the database of another group. */
static GVariant *
adapt_dump (BackupRestore *self, GVariant *group, GVariant *dump)
{
  BackupTask *task = self->task;
  const char *name = cluster_lookup_text (dump, "resource"), *instance = cluster_lookup_text (dump, "instance");
  GVariant *resource = backup_bus_find (task, "Resource", "Name", name), *settings;
  guint version = 0;

  BACKUP_EACH_ENTRY (saved, task, self->manifest, "resources")
  if (group == NULL && g_str_equal (cluster_lookup_text (*saved, "name"), name))
    return dump;
  if (group == NULL || resource == NULL
      || !g_str_equal (backup_bus_get_path (resource, "Group"), backup_bus_get_path (group, "path")))
    return NULL;
  settings = backup_task_get_map (task, resource, "PrivateProperties", "a{sv}");
  g_variant_lookup (settings, "Version", "u", &version);
  if (*cluster_lookup_text (settings, "Instance") != '\0')
    instance = cluster_lookup_text (settings, "Instance");
  return backup_task_merge (task, dump,
                            g_variant_new_parsed ("{'version': <%u>, 'instance': <%s>}", version, instance));
}

/* Other applications may use the database of another group, so a person decides about it. */
static void
plan_dumps (BackupRestore *self, GVariant *group)
{
  BackupTask *task = self->task;
  GVariantBuilder dumps = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  BACKUP_EACH_ENTRY (dump, task, self->manifest, "dumps")
  {
    const char *name = cluster_lookup_text (*dump, "resource"), *file = cluster_lookup_text (*dump, "file");
    GVariant *own = adapt_dump (self, group, *dump);

    if (own == NULL)
      {
        backup_task_add (
          task, "warnings",
          _ (
            "The database “%s” belongs to another group, and is not restored. To load its dump into an empty database, run on that primary: %s"),
          name,
          backup_task_format (
            task, "%s " BACKUP_CONTENTS "/%s --to=/root/dump-%.8s && runuser -u postgres -- psql </root/dump-%.8s/%s",
            build_command (self), backup_task_quote (task, file), cluster_lookup_text (self->backup, "id"),
            cluster_lookup_text (self->backup, "id"), backup_task_quote (task, file)));
        continue;
      }
    g_variant_builder_add_value (&dumps, own);
    backup_task_add (
      task, "notes",
      _ (
        "Load the dump of “%s”, and make %s its primary. Each node keeps its present data directory under another name"),
      name, cluster_lookup_text (backup_bus_get_local_node (task), "Name"));
  }
  self->dumps = backup_task_hold (task, g_variant_builder_end (&dumps));
  self->manifest = backup_task_merge (task, self->manifest, g_variant_new_parsed ("{'dumps': %v}", self->dumps));
}

static gboolean
plan_data (BackupRestore *self, GVariant *group, GError **error)
{
  BackupTask *task = self->task;
  GVariant *present = group != NULL ? backup_bus_find_volume (task, group) : NULL;
  gboolean is_restorable = group == NULL || (present != NULL) == has_volume (self);
  gboolean is_clone = strstr (cluster_lookup_text (self->manifest, "definition"), "\nClone = ") != NULL;

  if (!backup_install_check_nesting (task, self->manifest, build_command (self), error))
    return FALSE;
  plan_dumps (self, group);
  BACKUP_EACH_ENTRY (data, task, self->manifest, "data")
  {
    const char *path = cluster_lookup_text (*data, "path"), *kind = cluster_lookup_text (*data, "kind");
    g_autoptr (MountEntry) mount = mount_table_find_target (path);
    gboolean is_disk = g_str_equal (kind, "disk");

    if (g_str_equal (kind, "volume"))
      continue;
    /* The return to the earlier volume only renames directories. The replicas of Redis would keep their data. */
    is_restorable &= has_volume (self) ? mount == NULL && !is_disk : !is_clone || !g_str_equal (kind, "local");
    if (is_disk && group == NULL)
      backup_task_add (
        task, "warnings",
        _ (
          "The disk for %s is mounted, so the old cluster must no longer use it. It gets the files if it is empty. Otherwise, run afterwards: %s"),
        path, build_command (self));
    else
      backup_task_add (task, "notes", _ ("Replace %s on %s. Its present files are kept in %s%s"), path,
                       cluster_lookup_text (backup_bus_get_local_node (task), "Name"), path, get_suffix (self));
  }
  if (!is_restorable)
    return backup_fail (
      error, CLUSTER_ERROR_UNSUPPORTED,
      _ (
        "The cluster does not replace the data of replicated Redis, of a disk beside a volume, or of a group whose storage has changed. "
        "To get the files and put them in place yourself, run: %s --to=/root/restored"),
      build_command (self));
  return !has_volume (self)
         || ((present == NULL || check_directories (self, present, error)) && plan_volume (self, present, error));
}

/* Applies @verb of the replicated database of @dump to @node. */
static gboolean
control_database (BackupTask *task, GVariant *dump, const char *verb, GVariant *node, GError **error)
{
  GVariant *resource = backup_bus_find (task, "Resource", "Name", cluster_lookup_text (dump, "resource"));

  if (resource == NULL)
    return backup_fail (error, CLUSTER_ERROR_CONFLICT, _ ("Group “%s” has changed. Repeat the command"), task->group);
  return backup_bus_call (task, backup_bus_get_path (resource, "path"), "Resource", "Control",
                          g_variant_new_parsed ("(%s, {'node': <%s>}, {'node': <%o>})", verb,
                                                cluster_lookup_text (node, "Name"),
                                                backup_bus_get_path (backup_bus_get_local_node (task), "path")),
                          error)
         != NULL;
}

static gboolean
install_dumps (BackupRestore *self, GError **error)
{
  BackupTask *task = self->task;

  BACKUP_EACH_ENTRY (dump, task, self->manifest, "dumps")
  {
    const char *data =
      backup_task_format (task, "%s" BACKUP_CONTENTS "/%s.data", self->root, cluster_lookup_text (*dump, "file"));

    if (!backup_task_call (task,
                           CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "install", data,
                                         cluster_lookup_text (*dump, "instance"), get_suffix (self)),
                           error)
        || !control_database (task, *dump, "force-promote", backup_bus_get_local_node (task), error))
      return FALSE;
  }
  return TRUE;
}

/* The other nodes set their data aside, and copy this node's. The database refuses the primary and a node without an
 * instance, and reports a replica that remains with its command. */
static void
rebuild_replicas (BackupRestore *self)
{
  BACKUP_EACH_ENTRY (dump, self->task, self->manifest, "dumps")
  BACKUP_EACH_ENTRY (node, self->task, self->task->objects, "Node")
  control_database (self->task, *dump, "rebuild", *node, NULL);
}

static GVariant *
find_volume (BackupTask *task, GError **error)
{
  GVariant *group = backup_bus_get_group (task, FALSE, error),
           *volume = group != NULL ? backup_bus_find_volume (task, group) : NULL;

  if (group != NULL && volume == NULL)
    backup_fail (error, CLUSTER_ERROR_CONFLICT, _ ("Group “%s” has changed. Repeat the command"), task->group);
  return volume;
}

static gboolean
switch_volume (BackupRestore *self, GError **error)
{
  BackupTask *task = self->task;
  g_autoptr (GVariantBuilder) sources = g_variant_builder_new (G_VARIANT_TYPE ("a{ss}")),
                              directories = g_variant_builder_new (G_VARIANT_TYPE_STRING_ARRAY);
  GVariant *volume = find_volume (task, error);

  if (volume == NULL)
    return FALSE;
  /* The promotion scores of the earlier volume would let the engine promote the empty one. */
  BACKUP_EACH_ENTRY (node, task, task->objects, "Node")
  backup_bus_call (task, BACKUP_CLUSTER_PATH, "Cluster", "DeleteAttribute",
                   g_variant_new ("(ssa{sv})", cluster_lookup_text (*node, "Name"),
                                  backup_task_format (task, "master-%s", cluster_lookup_text (volume, "Name")), NULL),
                   NULL);
  BACKUP_EACH_ENTRY (data, task, self->manifest, "data")
  if (g_str_equal (cluster_lookup_text (*data, "kind"), "volume"))
    {
      g_variant_builder_add (directories, "s", cluster_lookup_text (*data, "directory"));
      g_variant_builder_add (sources, "{ss}", cluster_lookup_text (*data, "directory"),
                             backup_task_format (task, "%s%s", self->root, cluster_lookup_text (*data, "path")));
    }
  return backup_bus_change (
    task, volume, "SetPrivateProperties",
    g_variant_new_parsed (
      "{'VolumeName': <%s>, 'Size': <%s>, 'Port': <@u 0>, 'Source': <%s>, 'Directories': %v, 'ImportFrom': %v}",
      get_volume_name (self), get_size (self), cluster_lookup_text (backup_bus_get_local_node (task), "Name"),
      g_variant_builder_end (directories), g_variant_builder_end (sources)),
    error);
}

static gboolean
set_volume (BackupTask *task, GVariant *settings, GError **error)
{
  GVariant *volume = find_volume (task, error);

  settings = backup_task_merge (task, settings, g_variant_new_parsed ("{'ImportFrom': <@a{ss} {}>}"));
  return volume != NULL && backup_bus_change (task, volume, "SetPrivateProperties", settings, error);
}

/* Whether the import of the volume @name has ended, so that it may have served. @if_unknown is for a failed call. */
static gboolean
is_ready (BackupTask *task, const char *name, gboolean if_unknown)
{
  const char *text = get_attribute (task, "", backup_task_format (task, CLUSTER_VOLUME_RECORD_PREFIX "%s", name), NULL);
  g_autoptr (ClusterVolumeRecord) record = cluster_volume_record_new (text);

  return text != NULL ? record->is_ready : if_unknown;
}

/* After a failed import. @before is the properties of the group's earlier volume, or NULL if the group is new. */
static void
retreat (BackupRestore *self, GVariant *before, GError **error)
{
  BackupTask *task = self->task;
  g_autoptr (GError) cause = NULL;
  GVariant *group;

  task->is_interrupted = FALSE;
  if (!backup_group_bring (task, "offline", &cause) || is_ready (task, get_volume_name (self), TRUE)
      || !backup_install_revert_data (task, self->manifest, self->root, get_suffix (self), &cause))
    g_prefix_error (error, "%s", _ ("The restore failed, and the group may be offline. "));
  else if (before == NULL && (group = backup_bus_get_group (task, FALSE, NULL)) != NULL)
    backup_bus_call (task, backup_bus_get_path (group, "path"), "Group", "Delete",
                     g_variant_new_parsed ("({'destroy': <true>},)"), NULL);
  /* An unfinished volume would import the node's own, empty directories. */
  else if (before == NULL || !is_ready (task, cluster_lookup_text (before, "VolumeName"), FALSE))
    g_prefix_error (error, "%s", _ ("The restore failed, and the group may be offline. "));
  else if (set_volume (task, before, &cause) && backup_group_bring (task, "online", &cause))
    g_prefix_error (error, "%s", _ ("The restore failed, and the group runs on its earlier volume again. "));
  else
    g_prefix_error (error, _ ("The restore failed, and the group has not returned to its volume “%s” (%s). "),
                    cluster_lookup_text (before, "VolumeName"), cause->message);
}

/* The group's first start must be on this node, which has the files. */
static gboolean
start (BackupRestore *self, gboolean is_new, GError **error)
{
  BackupTask *task = self->task;
  GVariant *group = backup_bus_get_group (task, FALSE, error);
  const char *here = backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode");

  if (group == NULL
      || (!cluster_lookup_flag (group, "Clone") && !g_str_equal (backup_bus_get_path (group, "OwnerNode"), here)
          && !backup_bus_change (task, group, "Move", g_variant_new_object_path (here), error)))
    return FALSE;
  return (has_volume (self) || backup_group_mount_disks (task, group, is_new, error))
         && backup_install_data (task, self->manifest, self->root, get_suffix (self), error)
         && install_dumps (self, error) && (!has_volume (self) || switch_volume (self, error))
         && backup_group_bring (task, "online", error);
}

/* The group still runs meanwhile. */
static gboolean
fetch (BackupRestore *self, GError **error)
{
  BackupTask *task = self->task;
  gboolean has_dumps =
    g_variant_n_children (self->dumps) > 0 || *backup_task_list_texts (task, self->manifest, "mariadb") != NULL;

  return backup_make_directory (self->root, error)
         && backup_restic_restore (task, self->backup, CLUSTER_ARGV (NULL), self->root, self->bytes, FALSE, error)
         && backup_rebuild_map_owners (self, error)
         && (!has_dumps
             || (backup_write_dictionary (backup_task_format (task, "%s" BACKUP_MANIFEST, self->root), self->manifest,
                                          error)
                 && backup_rehearsal_load (task, FALSE, error) != NULL));
}

static gboolean
carry_out (BackupRestore *self, GVariant *group, const char *definition, GError **error)
{
  BackupTask *task = self->task;
  GVariant *present = group != NULL ? backup_bus_find_volume (task, group) : NULL;
  GVariant *before = present != NULL ? backup_task_get_map (task, present, "PrivateProperties", "a{sv}") : NULL;
  /* A restore on a new cluster that was killed has left its group without a backup resource. */
  gboolean is_new = definition != NULL
                    || (*task->resource == '\0' && before != NULL
                        && g_variant_n_children (backup_task_get_map (task, before, "ImportFrom", "a{ss}")) > 0);
  gboolean is_online;

  /* The restored files may have taken the room of the pool file. */
  if (!fetch (self, error)
      || (has_volume (self) && !check_pool (self, backup_bus_get_local_node (task), get_size (self), FALSE, error))
      || (definition != NULL && !backup_rebuild_create (self, definition, error)))
    return FALSE;
  is_online =
    (definition != NULL || backup_group_bring (task, "offline", error)) && start (self, definition != NULL, error);
  /* Once the restored data may have served, it stays. */
  if (!is_online && has_volume (self) && !is_ready (task, get_volume_name (self), TRUE))
    {
      retreat (self, before, error);
      return FALSE;
    }
  if (is_online && definition == NULL)
    rebuild_replicas (self);
  if (has_volume (self))
    set_volume (task, backup_task_hold (task, g_variant_new ("a{sv}", NULL)), NULL);
  if (is_new && backup_bus_load (task, NULL))
    backup_rebuild_complete (self);
  if (!is_online && !has_volume (self))
    {
      g_autoptr (GError) cause = g_steal_pointer (error);

      backup_fail (error, cause->domain == CLUSTER_ERROR ? cause->code : CLUSTER_ERROR_FAILED,
                   _ ("%s. The group is not online. To replace its data and keep the present files, run: %s"),
                   cause->message, build_command (self));
    }
  return is_online;
}

gboolean
backup_restore_group (BackupTask *task, GError **error)
{
  BackupRestore self = { task, backup_restic_choose (task, error),
                         .stamp =
                           task->is_plan ? "DATE-TIME" : backup_task_format_time (task, time (NULL), "%y%m%d-%H%M%S"),
                         .root = task->scratch };
  const char *definition = NULL, *when;
  GVariant *group;
  gint64 saved_at = 0;

  if (self.backup == NULL || (self.manifest = backup_restic_read_manifest (task, self.backup, error)) == NULL
      || !backup_bus_load (task, error))
    return FALSE;
  self.volume = backup_task_get_map (task, self.manifest, "volume", "a{sv}");
  task->group = *task->resource != '\0' ? task->group : cluster_lookup_text (self.manifest, "group");
  group = backup_bus_find (task, "Group", "Name", task->group);
  g_variant_lookup (self.backup, "time", "x", &saved_at);
  when = backup_task_format_time (task, saved_at, "%F %R");
  g_variant_dict_insert (task->status, "group", "s", task->group);
  if (!backup_restic_check_room (task, self.backup, BACKUP_SCRATCH, &self.bytes, error))
    return FALSE;
  backup_task_add (task, "notes", _ ("Restore %s from the backup %.8s of %s"),
                   backup_task_format_size (task, self.bytes), cluster_lookup_text (self.backup, "id"), when);
  if (group != NULL)
    backup_task_add (task, "notes",
                     _ ("Stop “%s”, and start it on the restored data. Its configuration stays as it is"), task->group);
  if (group != NULL && !has_volume (&self) && !g_str_equal (backup_bus_get_path (group, "OwnerNode"), "/")
      && !g_str_equal (backup_bus_get_path (group, "OwnerNode"),
                       backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode")))
    return backup_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("Group “%s” is on another node. Name that with --node"),
                        task->group);
  if (!plan_data (&self, group, error)
      || (group == NULL ? (definition = backup_rebuild_plan (&self, error)) == NULL
                        : !backup_rebuild_check_owners (&self, error)))
    return FALSE;
  return task->is_plan
         || (carry_out (&self, group, definition, error)
             && backup_task_succeed (task, _ ("Group “%s” is online with the data of %s."), task->group, when));
}
