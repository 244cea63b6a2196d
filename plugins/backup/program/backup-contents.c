/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fts.h>
#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "backup-bus.h"
#include "backup-contents.h"
#include "backup-definition.h"
#include "backup-machine.h"
#include "backup-owners.h"
#include "backup-packaged.h"
#include "mount-table.h"

#define POSTGRESQL_TYPE "postgresql-replicated"

/* The lists of the manifest, as ordered sets */
typedef enum
{
  LIST_CONFIGURATION,
  LIST_MENTIONS,
  LIST_PACKAGES,
  LIST_ACCOUNTS,
  LIST_UNSAVED,
  LIST_PACKAGED,
  LIST_PROGRAMS,
  N_LISTS,
} List;

typedef struct
{
  BackupTask *task;
  GPtrArray *lists[N_LISTS];
  GPtrArray *data_paths;
  GHashTable *packaged;
  GVariantBuilder data, dumps, resources;
} Survey;

static void
survey_clear (Survey *self)
{
  for (guint i = 0; i < N_LISTS; i++)
    g_ptr_array_unref (self->lists[i]);
  g_ptr_array_unref (self->data_paths);
  g_hash_table_unref (self->packaged);
  g_variant_builder_clear (&self->data);
  g_variant_builder_clear (&self->dumps);
  g_variant_builder_clear (&self->resources);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Survey, survey_clear)

static gboolean
contains (gconstpointer directory, gconstpointer path)
{
  return mount_path_is_within (path, directory);
}

static gboolean
is_covered (GPtrArray *directories, const char *path)
{
  return g_ptr_array_find_with_equal_func (directories, path, contains, NULL);
}

static const char *
resolve (BackupTask *task, const char *path)
{
  char *real = realpath (path, NULL);
  const char *kept = real != NULL && g_utf8_validate (real, -1, NULL) ? backup_task_format (task, "%s", real) : NULL;

  free (real);
  return kept;
}

static void
add_word (Survey *self, List list, const char *word)
{
  if (!g_ptr_array_find_with_equal_func (self->lists[list], word, g_str_equal, NULL))
    g_ptr_array_add (self->lists[list], (char *) word);
}

/* A restore replaces no file that is as its package has made it, and no directory that many packages share. */
static void
add_configuration (Survey *self, const char *path, gboolean is_directory)
{
  gboolean is_packaged = backup_packaged_get_origin (self->packaged, path) == BACKUP_ORIGIN_PACKAGE;
  gboolean is_shared =
    is_packaged && g_regex_match_simple ("^/(lib|usr(?!/local)|etc/ssl)/|^/etc/ssl$|/__pycache__$", path, 0, 0);
  FTS *tree = is_directory ? fts_open ((char *const *) CLUSTER_ARGV (path), FTS_PHYSICAL | FTS_NOCHDIR, NULL) : NULL;

  add_word (self, (is_directory ? is_shared : is_packaged) ? LIST_MENTIONS : LIST_CONFIGURATION, path);
  for (FTSENT *entry; tree != NULL && (entry = fts_read (tree)) != NULL;)
    if ((entry->fts_info == FTS_F || entry->fts_info == FTS_SL) && g_utf8_validate (entry->fts_path, -1, NULL)
        && is_shared != (backup_packaged_get_origin (self->packaged, entry->fts_path) == BACKUP_ORIGIN_PACKAGE))
      add_word (self, is_shared ? LIST_CONFIGURATION : LIST_PACKAGED,
                backup_task_format (self->task, "%s", entry->fts_path));
  if (tree != NULL)
    fts_close (tree);
}

/* restic saves a symbolic link as such, so what it leads to is listed too. */
static void
add_file (Survey *self, List list, const char *path)
{
  g_autofree char *parent = g_path_get_dirname (path), *name = g_path_get_basename (path);
  const char *directory = *path == '/' ? resolve (self->task, parent) : NULL, *target = resolve (self->task, path);
  struct stat info;

  if (directory == NULL || g_strcmp0 (target, "/") == 0 || lstat (path, &info) != 0)
    return;
  path = backup_task_keep (self->task, g_build_filename (directory, name, NULL));
  if (!is_covered (self->data_paths, path) && !is_covered (self->lists[LIST_CONFIGURATION], path))
    {
      if (list == LIST_CONFIGURATION)
        add_configuration (self, path, S_ISDIR (info.st_mode));
      else
        add_word (self, list, path);
    }
  if (S_ISLNK (info.st_mode) && target != NULL && !g_str_has_prefix (target, "/dev/"))
    add_file (self, LIST_MENTIONS, target);
}

/* The cluster's own programs guard units and jobs, and may be installed without a package. */
static void
add_program (Survey *self, const char *path)
{
  g_autofree char *own = g_path_get_dirname (BACKUP_PROGRAM);
  const char *real = *path == '/' ? resolve (self->task, path) : NULL;

  if (real == NULL || !g_file_test (real, G_FILE_TEST_IS_REGULAR) || is_covered (self->data_paths, path)
      || g_regex_match_simple ("^/(run|proc|sys|dev|tmp)/|/bin/cluster(-runs-here)?$", real, 0, 0)
      || (mount_path_is_within (real, own) && strstr (real, "/cluster") != NULL)
      || backup_packaged_get_origin (self->packaged, real) != BACKUP_ORIGIN_SITE)
    return;
  add_file (self, LIST_CONFIGURATION, real);
  add_file (self, LIST_CONFIGURATION, path);
  if (!is_covered (self->data_paths, real))
    add_word (self, LIST_PROGRAMS, real);
}

static gboolean
add_data (Survey *self, const char *directory, const char *kind, GError **error)
{
  const char *path = resolve (self->task, directory);

  if (path == NULL)
    return backup_fail_on_path (error, directory);
  if (is_covered (self->data_paths, path) && !g_str_equal (kind, "volume"))
    return TRUE;
  g_ptr_array_add (self->data_paths, (char *) path);
  g_variant_builder_add_parsed (&self->data, "{'directory': <%s>, 'path': <%s>, 'kind': <%s>}", directory, path, kind);
  return TRUE;
}

static gboolean
add_dump (Survey *self, GVariant *resource, GError **error)
{
  BackupTask *task = self->task;
  GVariant *settings = backup_task_get_map (task, resource, "PrivateProperties", "a{sv}");
  const char *instance =
    *cluster_lookup_text (settings, "Instance") != '\0' ? cluster_lookup_text (settings, "Instance") : "main";
  const char *here = backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode");
  guint version = 0;

  if (!g_str_equal (cluster_lookup_text (resource, "Type"), POSTGRESQL_TYPE))
    return TRUE;
  g_variant_lookup (settings, "Version", "u", &version);
  g_variant_builder_add_parsed (&self->dumps, "{'resource': <%s>, 'file': <%s>, 'instance': <%s>, 'version': <%u>}",
                                cluster_lookup_text (resource, "Name"),
                                backup_task_format (task, "postgresql-%s.sql", cluster_lookup_text (resource, "Id")),
                                instance, version);
  BACKUP_EACH_ENTRY (state, task, resource, "InstanceStates")
  if (g_str_equal (backup_bus_get_path (*state, "node"), here)
      && g_str_equal (cluster_lookup_text (*state, "state"), "online"))
    return TRUE;
  return backup_fail (error, CLUSTER_ERROR_INVALID_STATE,
                      _ ("The database “%s” cannot be dumped, because it does not run on this node"),
                      cluster_lookup_text (resource, "Name"));
}

static gboolean
add_provided_dumps (Survey *self, GVariant *group, GError **error)
{
  GVariantIter iter;
  const char *path;

  g_variant_iter_init (&iter, backup_task_get_map (self->task, group, "DependsOn", "a{os}"));
  while (g_variant_iter_next (&iter, "{&o&s}", &path, NULL))
    {
      GVariant *provider = backup_bus_find (self->task, "Group", "path", path);

      for (GVariant **each = backup_bus_list_resources (self->task, provider); *each != NULL; each++)
        if (!add_dump (self, *each, error))
          return FALSE;
    }
  return TRUE;
}

static gboolean
add_storage (Survey *self, GVariant *resource, gboolean is_volume, GError **error)
{
  GVariant *settings = backup_task_get_map (self->task, resource, "PrivateProperties", "a{sv}");
  const char *type = cluster_lookup_text (resource, "Type"), *directory;
  g_autoptr (MountEntry) mount = NULL;

  BACKUP_EACH_TEXT (each, self->task, settings, is_volume ? "Directories" : "LocalData")
  if (!add_data (self, *each, is_volume ? "volume" : "local", error))
    return FALSE;
  if (g_str_equal (type, "redis-replicated"))
    return add_data (self,
                     g_variant_lookup (settings, "DataDirectory", "&s", &directory) ? directory : "/var/lib/redis",
                     "local", error);
  if (!g_variant_lookup (settings, "MountPoint", "&s", &directory))
    return add_dump (self, resource, error);
  if (!add_data (self, directory, "disk", error))
    return FALSE;
  /* restic would save the empty directory without an error. */
  mount = mount_table_find_target (resolve (self->task, directory));
  return mount != NULL || backup_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("Nothing is mounted on %s"), directory);
}

static gboolean
add_fact (Survey *self, const char *fact, const char *value, GError **error)
{
  const char *subject = strchr (fact, ':') != NULL ? strchr (fact, ':') + 1 : "";

  /* A restore must not replace the files of a package. */
  if (g_str_has_prefix (fact, "file:"))
    add_file (self, g_regex_match_simple ("^/(lib|usr(?!/local))/", subject, 0, 0) ? LIST_MENTIONS : LIST_CONFIGURATION,
              subject);
  else if (g_str_has_prefix (fact, "mention:") || g_str_has_prefix (fact, "size:"))
    add_file (self, LIST_MENTIONS, subject);
  else if (g_str_has_prefix (fact, "package:"))
    add_word (self, LIST_PACKAGES, subject);
  else if (g_str_has_prefix (fact, "user:") || g_str_has_prefix (fact, "group:"))
    add_word (self, LIST_ACCOUNTS, fact);
  else if (g_str_has_prefix (fact, "needed-user:") && *subject != '\0')
    add_word (self, LIST_ACCOUNTS, fact + strlen ("needed-"));
  else if (g_str_has_prefix (fact, "data:") && g_str_equal (value, "doubtful"))
    add_word (self, LIST_UNSAVED, subject);
  else if (g_str_has_prefix (fact, "data:") && g_file_test (subject, G_FILE_TEST_EXISTS))
    return add_data (self, subject, "local", error);
  return TRUE;
}

/* The comparison of the nodes knows the files, packages and accounts of a resource, also those that were observed. */
static gboolean
add_resource (Survey *self, GVariant *resource, GError **error)
{
  BackupTask *task = self->task;
  GVariant *settings = backup_task_get_map (task, resource, "PrivateProperties", "a{sv}"), *jobs = NULL, *result;
  const char *path = backup_bus_get_path (resource, "path"), *unit = cluster_lookup_text (settings, "ServiceName"),
             *fact, *value;
  g_auto (GStrv) programs = NULL;
  GVariantIter iter;

  BACKUP_EACH_TEXT (entry, task, resource, "ConfigurationPaths")
  add_file (self, LIST_CONFIGURATION, *entry);
  BACKUP_EACH_TEXT (entry, task, resource, "Checkpoints")
  add_file (self, LIST_CONFIGURATION, *entry);
  result = backup_bus_call (task, path, "Resource", "Compare", g_variant_new ("(a{sv})", NULL), error);
  if (result == NULL)
    return FALSE;
  if (!g_str_equal (backup_bus_get_path (result, "reference"),
                    backup_bus_get_path (backup_bus_get_cluster (task), "LocalNode")))
    return backup_fail (error, CLUSTER_ERROR_FAILED, _ ("This node has not listed the files of “%s”"),
                        cluster_lookup_text (resource, "Name"));
  g_variant_iter_init (&iter, backup_task_get_map (task, result, "compared", "a{ss}"));
  while (g_variant_iter_next (&iter, "{&s&s}", &fact, &value))
    if (!add_fact (self, fact, value, error))
      return FALSE;
  if (*unit != '\0'
      && (jobs = backup_bus_call (task, path, "Resource", "Control",
                                  g_variant_new ("(sa{sv}a{sv})", "list-cron-jobs", NULL, NULL), error))
           == NULL)
    return FALSE;
  BACKUP_EACH_ENTRY (job, task, jobs != NULL ? jobs : result, "jobs")
  BACKUP_EACH_TEXT (program, task, *job, "programs")
  add_program (self, *program);
  programs = *unit != '\0' ? backup_machine_list_programs (unit) : NULL;
  for (guint i = 0; programs != NULL && programs[i] != NULL; i++)
    add_program (self, programs[i]);
  g_variant_builder_add_parsed (&self->resources,
                                "{'name': <%s>, 'unit': <%s>, 'address': <%s>, 'checkpoints': <%^as>, 'cron-jobs': %v}",
                                cluster_lookup_text (resource, "Name"), unit, cluster_lookup_text (settings, "Address"),
                                backup_task_list_texts (task, resource, "Checkpoints"),
                                backup_task_get_map (task, jobs != NULL ? jobs : result, "jobs", "aa{sv}"));
  return TRUE;
}

static gboolean
add_group (Survey *self, GVariant *group, GVariant *volume, GError **error)
{
  GVariant **resources = backup_bus_list_resources (self->task, group);
  const char *volume_name = volume != NULL ? cluster_lookup_text (volume, "Name") : "";

  if ((volume != NULL && !add_storage (self, volume, TRUE, error)) || !add_provided_dumps (self, group, error))
    return FALSE;
  for (GVariant **each = resources; *each != NULL; each++)
    if (!add_storage (self, *each, FALSE, error))
      return FALSE;
  BACKUP_EACH_TEXT (path, self->task, self->task->settings, "Paths")
  if (!add_data (self, *path, "further", error))
    return FALSE;
  for (GVariant **each = resources; *each != NULL; each++)
    if (!g_str_equal (cluster_lookup_text (*each, "Type"), BACKUP_TYPE)
        && !g_str_equal (cluster_lookup_text (*each, "Name"), volume_name) && !add_resource (self, *each, error))
      return FALSE;
  return TRUE;
}

static GVariant *
describe_volume (BackupTask *task, GVariant *volume)
{
  GVariant *settings = backup_task_get_map (task, volume, "PrivateProperties", "a{sv}");

  return g_variant_new_parsed ("{'resource': <%s>, 'type': <%s>, 'name': <%s>, 'size': <%s>}",
                               cluster_lookup_text (volume, "Name"), cluster_lookup_text (volume, "Type"),
                               cluster_lookup_text (settings, "VolumeName"), cluster_lookup_text (settings, "Size"));
}

static GVariant *
build_manifest (Survey *self, GVariant *volume, const char *definition)
{
  static const char *const keys[] = { [LIST_CONFIGURATION] = "configuration", [LIST_MENTIONS] = "mentions",
                                      [LIST_ACCOUNTS] = "needed-accounts",    [LIST_UNSAVED] = "unsaved",
                                      [LIST_PACKAGED] = "packaged",           [LIST_PROGRAMS] = "programs" };
  static const char *const private[] = { "Repository", "Password", "PasswordIsKept", "Environment", "Series" };
  BackupTask *task = self->task;
  g_auto (GVariantDict) manifest = G_VARIANT_DICT_INIT (NULL), settings = G_VARIANT_DICT_INIT (task->settings);

  for (guint i = 0; i < G_N_ELEMENTS (private); i++)
    g_variant_dict_remove (&settings, private[i]);
  for (guint i = 0; i < N_LISTS; i++)
    {
      g_ptr_array_add (self->lists[i], NULL);
      if (keys[i] != NULL)
        g_variant_dict_insert (&manifest, keys[i], "^as", self->lists[i]->pdata);
    }
  g_variant_dict_insert (&manifest, "format", "u", 1);
  g_variant_dict_insert (&manifest, "group", "s", task->group);
  g_variant_dict_insert (&manifest, "cluster", "s", cluster_lookup_text (backup_bus_get_cluster (task), "Name"));
  g_variant_dict_insert_value (&manifest, "definition",
                               g_variant_new_take_string (backup_definition_remove_type (definition, BACKUP_TYPE)));
  g_variant_dict_insert_value (&manifest, "settings", g_variant_dict_end (&settings));
  g_variant_dict_insert_value (&manifest, "packages",
                               backup_machine_list_packages ((const char *const *) self->lists[LIST_PACKAGES]->pdata));
  g_variant_dict_insert_value (&manifest, "data", g_variant_builder_end (&self->data));
  g_variant_dict_insert_value (&manifest, "dumps", g_variant_builder_end (&self->dumps));
  g_variant_dict_insert_value (&manifest, "resources", g_variant_builder_end (&self->resources));
  if (volume != NULL)
    g_variant_dict_insert_value (&manifest, "volume", describe_volume (task, volume));
  return backup_task_hold (task, g_variant_dict_end (&manifest));
}

/* They let the plan of a restore name the missing accounts. The restore itself examines the restored files. */
static GVariant *
add_owners (BackupTask *task, GVariant *manifest)
{
  g_autoptr (GHashTable) all = backup_owners_new_set (), shared = backup_owners_new_set ();
  GVariant *accounts;

  if (!task->is_plan)
    backup_contents_scan_owners (task, manifest, "", all, shared);
  accounts =
    backup_owners_look_up (task, backup_task_hold (task, backup_machine_list_accounts ()), all, CLUSTER_ARGV (NULL));
  return backup_task_merge (task, manifest,
                            g_variant_new_parsed ("{'accounts': %v, 'owners': <%^as>, 'shared-owners': <%^as>}",
                                                  accounts, backup_owners_name (task, all, accounts),
                                                  backup_owners_name (task, shared, accounts)));
}

GVariant *
backup_contents_survey (BackupTask *task, GVariant *group, GError **error)
{
  g_auto (Survey) self = { task, .data_paths = g_ptr_array_new (), .packaged = backup_packaged_read ("/var/lib") };
  GVariant *volume = backup_bus_find_volume (task, group), *definition = NULL;

  for (guint i = 0; i < N_LISTS; i++)
    self.lists[i] = g_ptr_array_new ();
  g_variant_builder_init (&self.data, G_VARIANT_TYPE ("aa{sv}"));
  g_variant_builder_init (&self.dumps, G_VARIANT_TYPE ("aa{sv}"));
  g_variant_builder_init (&self.resources, G_VARIANT_TYPE ("aa{sv}"));
  backup_task_show (task, _ ("Listing the application's files"), -1);
  if (add_group (&self, group, volume, error))
    definition = backup_bus_call (
      task, BACKUP_CLUSTER_PATH, "Cluster", "Export",
      g_variant_new_parsed ("({'object': <%o>, 'format': <@u 3>},)", backup_bus_get_path (group, "path")), error);
  return definition != NULL ? add_owners (task, build_manifest (&self, volume, g_variant_get_string (definition, NULL)))
                            : NULL;
}

void
backup_contents_describe (BackupTask *task, GVariant *manifest)
{
  const char **configuration = backup_task_list_texts (task, manifest, "configuration");
  g_autoptr (GPtrArray) paths = backup_contents_list_paths (task, manifest);

  BACKUP_EACH_ENTRY (dump, task, manifest, "dumps")
  backup_task_add (task, "notes", _ ("Dump the database “%s”"), cluster_lookup_text (*dump, "resource"));
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  if (g_str_equal (cluster_lookup_text (*data, "kind"), "volume"))
    backup_task_add (task, "notes", _ ("Save %s from a snapshot of the volume"),
                     cluster_lookup_text (*data, "directory"));
  else
    backup_task_add (
      task, "warnings",
      _ ("No snapshot of %s is possible. Its databases are copied online, and other files are saved while they change"),
      cluster_lookup_text (*data, "directory"));
  if (*configuration != NULL)
    backup_task_add (task, "notes", _ ("Save the configuration in %s, and the files that it mentions"),
                     (char *) backup_task_keep (task, g_strjoinv (", ", (char **) configuration)));
  backup_task_add (task, "notes", "%s",
                   _ ("Save the group's definition, its cron jobs, accounts and package versions"));
  BACKUP_EACH_TEXT (path, task, manifest, "unsaved")
  if (!is_covered (paths, *path))
    backup_task_add (task, "warnings",
                     _ ("%s is not saved, because it looks like a cache or a shared mount. To save it, add --path"),
                     *path);
}

const char *
backup_contents_get_version (BackupTask *task, GVariant *dump)
{
  guint version = 0;

  g_variant_lookup (dump, "version", "u", &version);
  return backup_task_format (task, "%u", version);
}

GPtrArray *
backup_contents_list_paths (BackupTask *task, GVariant *manifest)
{
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  GPtrArray *paths = g_ptr_array_new ();

  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  g_ptr_array_add (all, (char *) cluster_lookup_text (*data, "path"));
  BACKUP_EACH_TEXT (path, task, manifest, "configuration")
  g_ptr_array_add (all, (char *) *path);
  BACKUP_EACH_TEXT (path, task, manifest, "mentions")
  g_ptr_array_add (all, (char *) *path);
  g_ptr_array_sort (all, cluster_compare_strings);
  for (guint i = 0; i < all->len; i++)
    if (!is_covered (paths, all->pdata[i]))
      g_ptr_array_add (paths, all->pdata[i]);
  return paths;
}

void
backup_contents_scan_owners (BackupTask *task,
                             GVariant *manifest,
                             const char *root,
                             GHashTable *all,
                             GHashTable *shared)
{
  g_autoptr (GPtrArray) paths = backup_contents_list_paths (task, manifest);
  GHashTableIter iter;
  gpointer key, id;

  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  {
    const char *path = cluster_lookup_text (*data, "path");
    guint index;

    if (!g_strv_contains (CLUSTER_ARGV ("volume", "disk"), cluster_lookup_text (*data, "kind")))
      continue;
    backup_owners_scan (task, backup_task_format (task, "%s%s", root, path), shared);
    if (g_ptr_array_find_with_equal_func (paths, path, g_str_equal, &index))
      g_ptr_array_remove_index (paths, index);
  }
  for (g_hash_table_iter_init (&iter, shared); g_hash_table_iter_next (&iter, &key, &id);)
    g_hash_table_insert (all, g_strdup (key), id);
  g_ptr_array_add (paths, (char *) BACKUP_CONTENTS);
  for (guint i = 0; i < paths->len; i++)
    backup_owners_scan (task, backup_task_keep (task, g_strconcat (root, paths->pdata[i], NULL)), all);
}
