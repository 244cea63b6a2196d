/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/random.h>

#include "backup-bus.h"
#include "backup-catalog.h"
#include "backup-contents.h"
#include "backup-restic.h"
#include "backup-verbs.h"
#include "backup-view.h"
#include "mount-table.h"

/* Creates or changes the backup resource of a group, and its repository. */

#define LEVEL 7
#define PASSWORD_LENGTH 29

/* Whether the group's data lets it run on @node */
static gboolean
may_host (BackupTask *task, GVariant *group, GVariant *node)
{
  for (GVariant **each = backup_bus_list_resources (task, group); *each != NULL; each++)
    {
      const char **owners = backup_task_list_texts (task, *each, "PossibleOwners");
      GVariant *settings = backup_task_get_map (task, *each, "PrivateProperties", "a{sv}");

      if ((*owners != NULL && !g_strv_contains (owners, backup_bus_get_path (node, "path")))
          || *backup_task_list_texts (task, settings, "LocalData") != NULL)
        return FALSE;
    }
  return cluster_lookup_flag (node, "CanHost");
}

/* Returns the other nodes that the group can move to. */
static GVariant **
list_standbys (BackupTask *task, GVariant *group)
{
  GPtrArray *nodes = g_ptr_array_new ();

  BACKUP_EACH_ENTRY (node, task, task->objects, "Node")
  if (!g_variant_equal (*node, backup_bus_get_local_node (task)) && may_host (task, group, *node))
    g_ptr_array_add (nodes, *node);
  g_ptr_array_add (nodes, NULL);
  return backup_task_keep (task, g_ptr_array_free (nodes, FALSE));
}

static gboolean
check_directory (BackupTask *task, GVariant *group, GVariant *manifest, const char *repository, GError **error)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS),
                        saved = backup_contents_list_paths (task, manifest);
  const char *path = g_str_has_prefix (repository, "local:") ? repository + strlen ("local:") : repository, *type = "";

  if (path == repository && g_regex_match_simple ("^[a-z0-9]+:", repository, 0, 0))
    return TRUE;
  if (*path != '/')
    return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
                        _ ("Name the repository as restic does, such as sftp:HOST:/PATH, or with an absolute path"));
  for (guint i = 0; i < saved->len; i++)
    if (mount_path_is_within (path, saved->pdata[i]))
      return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("The repository cannot be in %s, which is saved"),
                          (char *) saved->pdata[i]);
  for (guint i = 0; i < table->len; i++)
    if (mount_path_is_within (path, ((MountEntry *) table->pdata[i])->target))
      type = ((MountEntry *) table->pdata[i])->type;
  if (g_regex_match_simple ("^(nfs|cifs|smb|ceph|fuse\\.|9p|virtiofs|autofs)", type, 0, 0))
    return TRUE;
  backup_task_add (task, "warnings", "%s",
                   _ ("The repository is on this node's own disk, so it is lost with the node"));
  return *list_standbys (task, group) == NULL
         || backup_fail (
           error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
           _ (
             "Only this node has that directory, and the group can move. Use a repository that all nodes reach, such as sftp:HOST:/PATH"));
}

static gboolean
check_restic (BackupTask *task, GVariant *node, GError **error)
{
  GVariant *facts = backup_bus_control (task, BACKUP_TYPE, node, "examine", g_variant_new ("a{sv}", NULL), NULL);

  return facts == NULL || cluster_lookup_flag (facts, "has-restic")
         || backup_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("Node “%s” lacks restic. Run there: apt install restic"),
                         cluster_lookup_text (node, "Name"));
}

static gboolean
plan_backups (BackupTask *task, GVariant *group, GError **error)
{
  const char *repository = cluster_lookup_text (task->settings, "Repository"),
             *command = cluster_lookup_text (task->settings, "Command");
  GVariant *manifest = backup_contents_survey (task, group, error);

  if (manifest == NULL)
    return FALSE;
  if (!g_str_equal (cluster_lookup_text (task->settings, "Schedule"), "never"))
    backup_task_add (task, "notes", _ ("Make a backup of “%s” now, and then on the schedule “%s”"), task->group,
                     cluster_lookup_text (task->settings, "Schedule"));
  backup_contents_describe (task, manifest);
  if (!backup_view_plan (task, manifest, error))
    return FALSE;
  if (*command != '\0')
    {
      backup_task_add (task, "notes", "%s",
                       _ ("Let your command store them. The cluster neither prunes nor rehearses those backups"));
      return TRUE;
    }
  backup_task_add (task, "notes", _ ("Keep these backups: %s"), cluster_lookup_text (task->settings, "Keep"));
  backup_task_add (task, "notes", _ ("Rehearse the restore on the schedule “%s”"),
                   cluster_lookup_text (task->settings, "TestSchedule"));
  for (GVariant **node = list_standbys (task, group); *node != NULL; node++)
    if (!check_restic (task, *node, error))
      return FALSE;
  return check_restic (task, backup_bus_get_local_node (task), error)
         && check_directory (task, group, manifest, repository, error);
}

/* It has about 120 bits, and is easy to copy to paper. */
const char *
backup_setup_make_password (BackupTask *task, GError **error)
{
  static const char letters[] = "abcdefghijkmnpqrstuvwxyz23456789";
  char *password = backup_task_keep (task, g_malloc0 (PASSWORD_LENGTH + 1));

  if (getrandom (password, PASSWORD_LENGTH, 0) != PASSWORD_LENGTH)
    {
      backup_fail_on_path (error, "getrandom");
      return NULL;
    }
  for (guint i = 0; i < PASSWORD_LENGTH; i++)
    password[i] = (char) (i % 6 == 5 ? '-' : letters[(guchar) password[i] % (sizeof letters - 1)]);
  return password;
}

static gboolean
differs (BackupTask *task, GVariant *before, const char *key)
{
  return !g_str_equal (cluster_lookup_text (before, key), cluster_lookup_text (task->settings, key));
}

/* The old password stays valid, because earlier copies of it must still open the repository. */
static gboolean
add_password (BackupTask *task, GVariant *before, GError **error)
{
  const char *password = backup_restic_resolve_password (task, cluster_lookup_text (task->settings, "Password"), error);
  const char *file = backup_task_format (task, "%s/password", task->directory);
  GVariant *after = task->settings;
  gboolean is_added;

  task->settings = before;
  is_added = password != NULL && g_file_set_contents_full (file, password, -1, G_FILE_SET_CONTENTS_NONE, 0600, error)
             && backup_restic_run (task, CLUSTER_ARGV ("key", "add", "--new-password-file", file), error) != NULL;
  task->settings = after;
  unlink (file);
  return is_added;
}

/* restic 0.14 has one exit code for a missing repository, an unreachable one and a wrong password. But `init` refuses
 * a repository that exists. */
static gboolean
open_repository (BackupTask *task, GVariant *before, GError **error)
{
  const char *password = cluster_lookup_text (task->settings, "Password");
  gboolean is_generated = *password == '\0';
  gboolean is_known =
    !is_generated && *cluster_lookup_text (before, "Series") != '\0' && !differs (task, before, "Repository");
  g_autoptr (GError) cause = NULL, second = NULL;

  backup_task_show (task, _ ("Opening the repository"), -1);
  if (!is_generated && backup_restic_run (task, CLUSTER_ARGV ("cat", "config", "--no-lock"), &cause) != NULL)
    return TRUE;
  if (is_known && differs (task, before, "Password") && add_password (task, before, NULL))
    return TRUE;
  /* Its disk may only be unmounted, and would hide a new repository when it returns. */
  if (is_known)
    return backup_fail (
      error, CLUSTER_ERROR_FAILED,
      _ ("The repository cannot be opened: %s. If it is lost, delete the resource “%s”, and set up the backups again"),
      cause->message, task->resource);
  if (is_generated && (password = backup_setup_make_password (task, error)) == NULL)
    return FALSE;
  task->settings = backup_task_merge (task, task->settings, g_variant_new_parsed ("{'Password': <%s>}", password));
  if (backup_restic_run (task, CLUSTER_ARGV ("init"), &second) == NULL)
    return backup_fail (error, CLUSTER_ERROR_FAILED,
                        is_generated
                          ? _ ("The repository cannot be created: %s. If it exists, give its password with --password")
                          : _ ("The repository can be neither opened nor created: %s"),
                        (cause != NULL ? cause : second)->message);
  if (is_generated)
    g_variant_dict_insert (task->status, "password", "s", password);
  return TRUE;
}

/* Each node needs its own access, such as an SSH key. */
static void
try_from (BackupTask *task, GVariant *node)
{
  g_autoptr (GError) error = NULL;
  GVariant *job = backup_bus_control (task, BACKUP_TYPE, node, "list",
                                      g_variant_new_parsed ("{'settings': %v}", task->settings), &error);
  GVariant *status = job;

  while (status != NULL && !cluster_lookup_flag (status, "done") && !task->is_interrupted)
    status = backup_bus_control (task, BACKUP_TYPE, node, "follow", job, &error);
  if (status == NULL || *cluster_lookup_text (status, "error") != '\0')
    backup_task_add (
      task, "warnings", _ ("Node “%s” cannot open the repository, so the backups will fail while it has the group: %s"),
      cluster_lookup_text (node, "Name"), status != NULL ? cluster_lookup_text (status, "error") : error->message);
}

/* The options --path and --env add to the list @key. A variable replaces the one with its name. */
static void
keep_entries (BackupTask *task, GVariant *before, const char *key, const char *name_end)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  const char **given = backup_task_list_texts (task, task->settings, key);
  g_auto (GStrv) all = NULL;

  BACKUP_EACH_TEXT (old, task, before, key)
  {
    gboolean is_replaced = FALSE;

    for (guint i = 0; given[i] != NULL; i++)
      is_replaced |= strncmp (*old, given[i], strcspn (*old, name_end) + 1) == 0;
    if (!is_replaced)
      g_strv_builder_add (builder, *old);
  }
  g_strv_builder_addv (builder, given);
  all = g_strv_builder_end (builder);
  task->settings = backup_task_merge (task, task->settings, g_variant_new_parsed ("{%s: <%^as>}", key, all));
}

/* Only what has changed is stored, so that a password "secret:NAME" stays in its file. */
static GVariant *
list_changes (BackupTask *task, GVariant *before)
{
  g_auto (GVariantDict) changes = G_VARIANT_DICT_INIT (NULL);
  GVariantIter iter;
  const char *key;
  GVariant *value;

  for (g_variant_iter_init (&iter, task->settings); g_variant_iter_loop (&iter, "{&sv}", &key, &value);)
    {
      GVariant *old = backup_task_hold (task, g_variant_lookup_value (before, key, NULL));

      if (old == NULL || !g_variant_equal (old, value))
        g_variant_dict_insert_value (&changes, key, value);
    }
  return backup_task_hold (task, g_variant_dict_end (&changes));
}

static gboolean
check_level (BackupTask *task, GError **error)
{
  guint level = 0;

  g_variant_lookup (backup_bus_get_cluster (task), "ProtocolLevel", "u", &level);
  return level >= LEVEL
         || backup_fail (error, CLUSTER_ERROR_INCOMPATIBLE, "%s",
                         _ ("Backups need release 0.6 on all nodes. Finish the upgrade first"));
}

gboolean
backup_setup_store (BackupTask *task, GVariant *group, GVariant *settings, GError **error)
{
  GVariant *resource = backup_bus_find_backup (task, group), *result;
  const char *name = backup_task_format (task, "%s-backup", task->group);

  if (resource != NULL)
    return backup_bus_change (task, resource, "SetPrivateProperties", settings, error)
           && backup_bus_change (task, resource, "Online", NULL, error);
  for (guint i = 2; backup_bus_find (task, "Resource", "Name", name) != NULL; i++)
    name = backup_task_format (task, "%s-backup-%u", task->group, i);
  result = backup_bus_call (
    task, backup_bus_get_path (group, "path"), "Group", "CreateResource",
    g_variant_new_parsed (
      "(%s, %s, {'PrimaryOnly': <%b>, 'RestartAction': <'restart'>, 'SafeWithoutFencing': <'auto'>}, %@a{sv}, @a{sv} {})",
      name, BACKUP_TYPE, cluster_lookup_flag (group, "Clone"), settings),
    error);
  return result != NULL
         && backup_bus_call (task, backup_bus_get_path (result, "object"), "Resource", "Online",
                             g_variant_new ("(a{sv})", NULL), error)
              != NULL;
}

gboolean
backup_setup_set (BackupTask *task, GError **error)
{
  GVariant *group = backup_bus_get_group (task, TRUE, error), *before = task->settings;
  gboolean is_external, has_command, has_restic;

  task->settings = backup_restic_apply_input (task);
  keep_entries (task, before, "Paths", "");
  if (!differs (task, before, "Repository"))
    keep_entries (task, before, "Environment", "=");
  is_external = cluster_lookup_flag (task->settings, "External");
  has_command = !is_external && *cluster_lookup_text (task->settings, "Command") != '\0';
  has_restic = !is_external && !has_command && *cluster_lookup_text (task->settings, "Repository") != '\0';
  if (group == NULL || !check_level (task, error)
      || backup_bus_control (task, BACKUP_TYPE, NULL, "validate", task->settings, error) == NULL)
    return FALSE;
  if (*task->resource == '\0' && backup_bus_find_backup (task, group) != NULL)
    return backup_fail (error, CLUSTER_ERROR_CONFLICT, _ ("Group “%s” has changed. Repeat the command"), task->group);
  if (!has_command && !has_restic)
    backup_task_add (task, "notes", _ ("Record that another tool makes the backups of “%s”"), task->group);
  else if (!plan_backups (task, group, error))
    return FALSE;
  if (*cluster_lookup_text (before, "Repository") != '\0' && differs (task, before, "Repository"))
    backup_task_add (task, "warnings", "%s",
                     _ ("The cluster forgets the password of the earlier repository. Its backups need your copy"));
  if (task->is_plan || (has_restic && !open_repository (task, before, error)))
    return task->is_plan;
  if (has_restic && *cluster_lookup_text (task->settings, "Series") == '\0')
    task->settings = backup_task_merge (
      task, task->settings,
      g_variant_new_parsed ("{'Series': <%s>}", backup_task_keep (task, backup_series_new (task->group))));
  if (differs (task, before, "Repository") || differs (task, before, "Password"))
    task->settings = backup_task_merge (task, task->settings, g_variant_new_parsed ("{'PasswordIsKept': <false>}"));
  if (!backup_setup_store (task, group, list_changes (task, before), error))
    return FALSE;
  for (GVariant **node = list_standbys (task, group); has_restic && *node != NULL; node++)
    try_from (task, *node);
  if (has_restic && !cluster_lookup_flag (task->settings, "PasswordIsKept"))
    return backup_task_succeed (
      task,
      _ (
        "The backups are set up. Keep the repository's address and password outside the cluster, and then run: cluster backup confirm %s"),
      backup_task_quote (task, task->group));
  return backup_task_succeed (task, "%s", _ ("The backups are set up."));
}

/* The copy must really open the repository. */
gboolean
backup_setup_confirm (BackupTask *task, GError **error)
{
  GVariant *changes = backup_task_get_map (task, task->input, "settings", "a{sv}"),
           *group = backup_bus_get_group (task, FALSE, error);
  GVariant *resource = group != NULL ? backup_bus_find_backup (task, group) : NULL;

  task->settings = backup_task_merge (
    task, task->settings, g_variant_new_parsed ("{'Password': <%s>}", cluster_lookup_text (changes, "Password")));
  if (group != NULL && resource == NULL)
    return backup_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("Group “%s” has no backups"), task->group);
  return resource != NULL && backup_restic_run (task, CLUSTER_ARGV ("cat", "config", "--no-lock"), error) != NULL
         && (task->is_plan
             || backup_bus_change (task, resource, "SetPrivateProperties",
                                   g_variant_new_parsed ("{'PasswordIsKept': <true>}"), error))
         && backup_task_succeed (task, "%s", _ ("That password opens the repository."));
}
