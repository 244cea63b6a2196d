/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-bus.h"
#include "backup-catalog.h"
#include "backup-contents.h"
#include "backup-definition.h"
#include "backup-install.h"
#include "backup-owners.h"
#include "backup-restore.h"
#include "backup-verbs.h"

#define KEPT_FILES "/var/backups/cluster/before-restore-"
#define CRON_PACKAGES CLUSTER_ARGV ("cron", "cronie", "systemd-cron", "bcron")

static GVariant *
examine (BackupRestore *self, GVariant *node, GError **error)
{
  GVariantBuilder names = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  GVariantIter iter;
  const char *name;

  g_variant_iter_init (&iter, backup_task_get_map (self->task, self->manifest, "packages", "a{ss}"));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    g_variant_builder_add (&names, "s", name);
  for (const char *const *cron = CRON_PACKAGES; *cron != NULL; cron++)
    g_variant_builder_add (&names, "s", *cron);
  return backup_bus_control (self->task, BACKUP_TYPE, node, "examine",
                             g_variant_new_parsed ("{'packages': %v}", g_variant_builder_end (&names)), error);
}

static gboolean
lacks_cron (BackupRestore *self, GVariant *installed)
{
  gboolean has_jobs = FALSE;

  for (const char *const *cron = CRON_PACKAGES; *cron != NULL; cron++)
    if (g_variant_lookup (installed, *cron, "&s", NULL))
      return FALSE;
  BACKUP_EACH_ENTRY (resource, self->task, self->manifest, "resources")
  has_jobs |= *backup_task_list_entries (self->task, *resource, "cron-jobs") != NULL;
  return has_jobs;
}

/* An older server may be unable to read the data. */
static void
check_packages (BackupRestore *self, const char *node, GVariant *facts, GString *commands)
{
  GVariant *installed = backup_task_get_map (self->task, facts, "packages", "a{ss}");
  const char *name, *version, *found;
  GVariantIter iter;

  g_variant_iter_init (&iter, backup_task_get_map (self->task, self->manifest, "packages", "a{ss}"));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &version))
    if (!g_variant_lookup (installed, name, "&s", &found))
      g_string_append_printf (commands, "%s %s", commands->len == 0 ? "apt install" : "",
                              backup_task_quote (self->task, name));
    else if (!g_str_equal (found, version))
      backup_task_add (self->task, "warnings", _ ("Node “%s” has version %s of %s, and the backup was made with %s"),
                       node, found, name, version);
  if (lacks_cron (self, installed))
    g_string_append (commands, commands->len == 0 ? "apt install cron" : " cron");
}

/* Returns this node, and the others that will have the data. Any node may get the disk of a new group. */
static GVariant **
list_nodes (BackupRestore *self)
{
  GVariant *here = backup_bus_get_local_node (self->task);
  GPtrArray *nodes = g_ptr_array_new ();
  gboolean has_disk = FALSE;

  BACKUP_EACH_ENTRY (data, self->task, self->manifest, "data")
  has_disk |= g_str_equal (cluster_lookup_text (*data, "kind"), "disk");
  g_ptr_array_add (nodes, here);
  if (has_disk && backup_bus_find (self->task, "Group", "Name", self->task->group) == NULL)
    {
      BACKUP_EACH_ENTRY (node, self->task, self->task->objects, "Node")
      if (!g_variant_equal (*node, here) && cluster_lookup_flag (*node, "CanHost")
          && g_str_equal (cluster_lookup_text (*node, "State"), "up"))
        g_ptr_array_add (nodes, *node);
    }
  else if (self->second != NULL)
    g_ptr_array_add (nodes, self->second);
  g_ptr_array_add (nodes, NULL);
  return backup_task_keep (self->task, g_ptr_array_free (nodes, FALSE));
}

static void
add_lack (GString *lacks, GVariant *node, const char *commands)
{
  if (commands != NULL && *commands != '\0')
    g_string_append_printf (lacks, "%s[%s] %s", lacks->len > 0 ? " " : "", cluster_lookup_text (node, "Name"),
                            commands);
}

static gboolean
check_lacks (GString *lacks, GError **error)
{
  return lacks->len == 0
         || backup_fail (
           error, CLUSTER_ERROR_INVALID_STATE,
           _ ("Packages or accounts are missing. Run the commands on each node, and repeat the restore: %s"),
           lacks->str);
}

/* Leaves out the accounts that @here gets from a directory service, which gives all nodes the same. */
static const char **
keep_local (BackupTask *task, GVariant *here, const char *const *accounts, const char *const *more)
{
  GPtrArray *local = g_ptr_array_new ();

  for (guint i = 0; i < 2; i++)
    for (const char *const *account = i == 0 ? accounts : more; *account != NULL; account++)
      if (g_variant_lookup (here, *account, "u", NULL)
          || !g_variant_lookup (backup_owners_look_up (task, here, NULL, CLUSTER_ARGV (*account)), *account, "u", NULL))
        g_ptr_array_add (local, (char *) *account);
  g_ptr_array_add (local, NULL);
  return backup_task_keep (task, g_ptr_array_free (local, FALSE));
}

/* Returns the accounts of each node. @shared and @units need the same IDs on all. */
static GVariant **
check_accounts (BackupRestore *self,
                const char *const *owners,
                const char *const *shared,
                const char *const *units,
                GError **error)
{
  BackupTask *task = self->task;
  GVariant **nodes = list_nodes (self), **accounts = list_nodes (self);
  g_autoptr (GString) lacks = g_string_new (NULL);
  const char **commands;

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      GVariant *facts = examine (self, nodes[i], error);

      if (facts == NULL)
        return NULL;
      accounts[i] = backup_task_get_map (task, facts, "accounts", "a{su}");
    }
  commands = backup_owners_suggest (task, backup_task_get_map (task, self->manifest, "accounts", "a{su}"), accounts,
                                    keep_local (task, *accounts, owners, CLUSTER_ARGV (NULL)),
                                    keep_local (task, *accounts, shared, units));
  for (guint i = 0; nodes[i] != NULL; i++)
    add_lack (lacks, nodes[i], commands[i]);
  return check_lacks (lacks, error) ? accounts : NULL;
}

static gboolean
check_named_accounts (BackupRestore *self, const char *const *units, GError **error)
{
  return check_accounts (self, backup_task_list_texts (self->task, self->manifest, "owners"),
                         backup_task_list_texts (self->task, self->manifest, "shared-owners"), units, error)
         != NULL;
}

/* The packages create most accounts, so they come first. */
static gboolean
check_nodes (BackupRestore *self, GError **error)
{
  g_autoptr (GString) lacks = g_string_new (NULL);

  for (GVariant **node = list_nodes (self); *node != NULL; node++)
    {
      g_autoptr (GString) commands = g_string_new (NULL);
      GVariant *facts = examine (self, *node, error);

      if (facts == NULL)
        return FALSE;
      check_packages (self, cluster_lookup_text (*node, "Name"), facts, commands);
      add_lack (lacks, *node, commands->str);
    }
  return check_lacks (lacks, error)
         && check_named_accounts (self, backup_task_list_texts (self->task, self->manifest, "needed-accounts"), error);
}

static void
plan_files (BackupRestore *self)
{
  BackupTask *task = self->task;
  const char **replaced = backup_install_list_replaced (task, self->manifest),
             **programs = backup_task_list_texts (task, self->manifest, "programs");

  backup_task_add (task, "notes", "%s", _ ("Stop its services, and add the files that they lack"));
  if (*replaced != NULL)
    backup_task_add (task, "notes", _ ("Replace %s. The present files are kept in %s"),
                     (char *) backup_task_keep (task, g_strjoinv (", ", (char **) replaced)),
                     backup_task_format (task, KEPT_FILES "%s", self->stamp));
  if (*programs != NULL)
    backup_task_add (task, "notes", _ ("Install these programs on %s. Copy them to the other nodes yourself: %s"),
                     cluster_lookup_text (backup_bus_get_local_node (task), "Name"),
                     (char *) backup_task_keep (task, g_strjoinv (", ", (char **) programs)));
}

/* The new addresses replace the old ones in their order. They are always asked for, because the old cluster may still
 * have its own. */
static gboolean
pair_addresses (BackupRestore *self, GHashTable *pairs, GError **error)
{
  const char **given = backup_task_list_texts (self->task, self->task->input, "addresses");
  g_autoptr (GString) options = g_string_new (NULL);
  gboolean is_paired = TRUE;

  BACKUP_EACH_ENTRY (resource, self->task, self->manifest, "resources")
  {
    const char *old = cluster_lookup_text (*resource, "address");
    g_autofree char *host = *given != NULL ? g_strndup (*given, strcspn (*given, "/")) : NULL;

    if (*old == '\0')
      continue;
    g_string_append_printf (options, " --address=%s", old);
    is_paired &= host != NULL;
    if (host != NULL && (!g_hostname_is_ip_address (host) || !g_regex_match_simple ("^[^/]+(/\\d+)?\\z", *given, 0, 0)))
      return backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not an IP address"), *given);
    if (host == NULL)
      continue;
    backup_task_add (self->task, "notes", _ ("Use the address %s for %s"), *given, old);
    g_hash_table_insert (pairs, (char *) old, (char *) *given++);
  }
  return (is_paired && *given == NULL)
         || (options->len == 0
               ? backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
                              _ ("The group has no address. Leave out --address"))
               : backup_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                              _ ("Name an address for each that the group had. To keep them, add:%s"), options->str));
}

static gboolean
import (BackupTask *task, const char *definition, gboolean is_plan, GError **error)
{
  return backup_bus_call (
           task, BACKUP_CLUSTER_PATH, "Cluster", "Import",
           g_variant_new_parsed ("(%s, {'merge': <true>, 'plan': <%b>, 'reason': <'cluster backup restore'>})",
                                 definition, is_plan),
           error)
         != NULL;
}

/* Only the nodes use the password of a replicated database, so a new one serves as well. */
static const char *
add_passwords (BackupTask *task, const char *definition, GError **error)
{
  g_autoptr (GRegex) comment = g_regex_new ("^# ReplicationPassword .*", G_REGEX_MULTILINE, 0, NULL);
  const char *password = backup_setup_make_password (task, error);

  if (password == NULL)
    return NULL;
  return backup_task_keep (
    task, g_regex_replace_literal (comment, definition, -1, 0,
                                   backup_task_format (task, "ReplicationPassword = %s", password), 0, error));
}

gboolean
backup_rebuild_check_owners (BackupRestore *self, GError **error)
{
  return check_named_accounts (self, CLUSTER_ARGV (NULL), error);
}

gboolean
backup_rebuild_map_owners (BackupRestore *self, GError **error)
{
  BackupTask *task = self->task;
  g_autoptr (GHashTable) all = backup_owners_new_set (), shared = backup_owners_new_set ();
  GVariant *then = backup_task_get_map (task, self->manifest, "accounts", "a{su}"), **accounts;

  backup_contents_scan_owners (task, self->manifest, self->root, all, shared);
  accounts = check_accounts (self, backup_owners_name (task, all, then), backup_owners_name (task, shared, then),
                             CLUSTER_ARGV (NULL), error);
  return accounts != NULL && backup_owners_adopt (task, self->root, all, self->manifest, accounts, error);
}

const char *
backup_rebuild_plan (BackupRestore *self, GError **error)
{
  BackupTask *task = self->task;
  g_autoptr (GHashTable) addresses = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) omitted = g_ptr_array_new_with_free_func (g_free);
  const char *owners =
    backup_task_format (task, "%s, %s", cluster_lookup_text (backup_bus_get_local_node (task), "Name"),
                        self->second != NULL ? cluster_lookup_text (self->second, "Name") : "");
  const char *definition = add_passwords (task, cluster_lookup_text (self->manifest, "definition"), error);

  backup_task_add (task, "notes", _ ("Create group “%s”, as cluster “%s” had it"), task->group,
                   cluster_lookup_text (self->manifest, "cluster"));
  if (definition == NULL || !check_nodes (self, error) || !pair_addresses (self, addresses, error))
    return NULL;
  /* The import would change a resource of the same name. */
  BACKUP_EACH_ENTRY (resource, task, self->manifest, "resources")
  if (backup_bus_find (task, "Resource", "Name", cluster_lookup_text (*resource, "name")) != NULL)
    {
      backup_fail (error, CLUSTER_ERROR_EXISTS, _ ("Another group has a resource named “%s”. Rename it"),
                   cluster_lookup_text (*resource, "name"));
      return NULL;
    }
  definition = backup_task_keep (task, backup_definition_detach (definition, addresses, owners, omitted));
  for (guint i = 0; i < omitted->len; i++)
    backup_task_add (task, "warnings", _ ("A secret or a dependency is not restored, so set it again: %s"),
                     (char *) omitted->pdata[i]);
  plan_files (self);
  backup_task_add (task, "notes", "%s", _ ("Continue the backups in this repository. The earlier ones are not pruned"));
  return import (task, definition, TRUE, error) ? definition : NULL;
}

/* A new package has started its server, with empty data. */
static gboolean
stop_units (BackupRestore *self, GError **error)
{
  BACKUP_EACH_ENTRY (resource, self->task, self->manifest, "resources")
  {
    const char *unit = cluster_lookup_text (*resource, "unit");

    if (*unit != '\0'
        && backup_task_call (self->task, CLUSTER_ARGV ("systemctl", "--quiet", "is-active", "--", unit), NULL)
        && !backup_task_call (self->task, CLUSTER_ARGV ("systemctl", "stop", "--", unit), error))
      return FALSE;
  }
  return TRUE;
}

static gboolean
add_cron_jobs (BackupRestore *self, GVariant *saved, GVariant *resource, GError **error)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new ();

  if (!backup_install_cron_jobs (self->task, saved, files, error))
    return FALSE;
  if (files->len == 0)
    return TRUE;
  BACKUP_EACH_TEXT (entry, self->task, backup_task_get_map (self->task, resource, "PrivateProperties", "a{sv}"),
                    "CronJobs")
  g_ptr_array_add (files, (char *) *entry);
  return backup_bus_change (
    self->task, resource, "SetPrivateProperties",
    g_variant_new_parsed ("{'CronJobs': %v}", g_variant_new_strv ((const char *const *) files->pdata, files->len)),
    error);
}

gboolean
backup_rebuild_create (BackupRestore *self, const char *definition, GError **error)
{
  backup_task_show (self->task, _ ("Creating the group"), -1);
  return stop_units (self, error)
         && backup_install_configuration (self->task, self->manifest, self->root,
                                          backup_task_format (self->task, KEPT_FILES "%s", self->stamp), error)
         && import (self->task, definition, FALSE, error);
}

static gboolean
complete_resource (BackupRestore *self, GVariant *saved, GError **error)
{
  BackupTask *task = self->task;
  GVariant *resource = backup_bus_find (task, "Resource", "Name", cluster_lookup_text (saved, "name"));

  if (resource == NULL || !add_cron_jobs (self, saved, resource, error))
    return resource == NULL;
  BACKUP_EACH_TEXT (path, task, saved, "checkpoints")
  if (!backup_bus_change (task, resource, "AddCheckpoint", g_variant_new_string (*path), error))
    return FALSE;
  return (*backup_task_list_texts (task, resource, "ConfigurationPaths") == NULL
          && *cluster_lookup_text (saved, "unit") == '\0')
         || backup_bus_change (task, resource, "Sync", NULL, error);
}

void
backup_rebuild_complete (BackupRestore *self)
{
  BackupTask *task = self->task;
  GVariant *settings =
             backup_task_merge (task, task->settings, backup_task_get_map (task, self->manifest, "settings", "a{sv}")),
           *group;
  g_autoptr (GError) error = NULL;

  backup_task_show (task, _ ("Copying the configuration to the other nodes"), -1);
  BACKUP_EACH_ENTRY (saved, task, self->manifest, "resources")
  if (!complete_resource (self, *saved, &error))
    {
      backup_task_add (task, "warnings", _ ("The other nodes may lack files of “%s”: %s"),
                       cluster_lookup_text (*saved, "name"), error->message);
      g_clear_error (&error);
    }
  settings = backup_task_merge (task, settings,
                                g_variant_new_parsed ("{'Series': <%s>, 'PasswordIsKept': <true>}",
                                                      backup_task_keep (task, backup_series_new (task->group))));
  group = backup_bus_get_group (task, FALSE, &error);
  if (group == NULL || !backup_setup_store (task, group, settings, &error))
    backup_task_add (task, "warnings", _ ("The group has no backups: %s"), error->message);
}
