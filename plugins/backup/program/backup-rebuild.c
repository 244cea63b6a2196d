/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "backup-bus.h"
#include "backup-catalog.h"
#include "backup-definition.h"
#include "backup-install.h"
#include "backup-restore.h"
#include "backup-verbs.h"

#define KEPT_FILES "/var/backups/cluster/before-restore-"

static GVariant *
examine (BackupRestore *self, GVariant *node, GError **error)
{
  GVariantBuilder names = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  GVariantIter iter;
  const char *name;

  g_variant_iter_init (&iter, backup_task_get_map (self->task, self->manifest, "packages", "a{ss}"));
  while (g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    g_variant_builder_add (&names, "s", name);
  return backup_bus_control (self->task, BACKUP_TYPE, node, "examine",
                             g_variant_new_parsed ("{'packages': %v}", g_variant_builder_end (&names)), error);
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
}

/* The files of a volume need the same owners on both nodes, so the second node must agree with @here. */
static void
check_accounts (BackupRestore *self, GVariant *here, GVariant *facts, GString *commands)
{
  GVariant *present = backup_task_get_map (self->task, facts, "accounts", "a{su}"),
           *wanted = backup_task_get_map (self->task, here, "accounts", "a{su}");
  const char **needed = backup_task_list_texts (self->task, self->manifest, "needed-accounts");

  for (guint is_user = 0; is_user < 2; is_user++)
    for (const char **account = needed; *account != NULL; account++)
      {
        const char *name = backup_task_quote (self->task, strchr (*account, ':') + 1),
                   *kind = is_user ? "user" : "group";
        guint id = 0, found;

        if (!g_str_has_prefix (*account, kind))
          continue;
        if (!g_variant_lookup (wanted, *account, "u", &id))
          g_variant_lookup (backup_task_get_map (self->task, self->manifest, "accounts", "a{su}"), *account, "u", &id);
        if (!g_variant_lookup (present, *account, "u", &found))
          g_string_append_printf (commands, "%s%sadd --system --%cid %u %s%s", commands->len > 0 ? "; " : "", kind,
                                  *kind, id,
                                  is_user && g_strv_contains (needed, backup_task_format (self->task, "group:%s", name))
                                    ? backup_task_format (self->task, "--gid %s ", name)
                                    : "",
                                  name);
        else if (found != id && self->second != NULL)
          g_string_append_printf (commands, "%s%smod --%cid %u %s", commands->len > 0 ? "; " : "", kind, *kind, id,
                                  name);
      }
}

static gboolean
check_nodes (BackupRestore *self, GError **error)
{
  GVariant *nodes[] = { backup_bus_get_local_node (self->task), self->second, NULL }, *here = NULL;
  g_autoptr (GString) lacks = g_string_new (NULL);

  for (GVariant **node = nodes; *node != NULL; node++)
    {
      g_autoptr (GString) commands = g_string_new (NULL);
      GVariant *facts = examine (self, *node, error);

      if (facts == NULL)
        return FALSE;
      here = here != NULL ? here : facts;
      check_packages (self, cluster_lookup_text (*node, "Name"), facts, commands);
      /* The packages create most accounts. */
      if (commands->len == 0)
        check_accounts (self, here, facts, commands);
      if (commands->len > 0)
        g_string_append_printf (lacks, "%s[%s] %s", lacks->len > 0 ? " " : "", cluster_lookup_text (*node, "Name"),
                                commands->str);
    }
  return lacks->len == 0
         || backup_fail (
           error, CLUSTER_ERROR_INVALID_STATE,
           _ ("Packages or accounts are missing. Run the commands on each node, and repeat the restore: %s"),
           lacks->str);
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
  backup_task_add (task, "notes",
                   _ ("Stop its services, and replace their configuration. The present files are kept in %s"),
                   backup_task_format (task, KEPT_FILES "%s", self->stamp));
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
