/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-shell.h"
#include "cs-configuration-facts.h"
#include "cs-configuration-files.h"
#include "cs-configuration-mentions.h"
#include "cs-drift.h"
#include "cs-stamp.h"
#include "cs-system-facts.h"
#include "cs-unit-inspection.h"

#define FILE_SIZE_MAX ((gsize) 16 * 1024 * 1024)
#define MENTIONS_MAX 200
#define DIGEST_LENGTH 16

/* A result can also depend on what no file shows, such as a name server. */
#define RETEST_PASSED_US G_TIME_SPAN_DAY
#define RETEST_FAILED_US (10 * G_TIME_SPAN_MINUTE)
/* A test without a result, as while a disk pauses, is repeated by so many reviews. One that always hangs must not delay
 * all. */
#define UNKNOWN_REPEATS 5

struct _CsConfigurationFacts
{
  char *key_file;
  CsConfigurationFiles *list; /* (nullable) */
  char *file_stamp;
  GTree *files;         /* the facts about files, as of @file_stamp */
  GHashTable *mentions; /* the paths that these files and the test name, such as certificates */
  GHashTable *used;     /* those of them that are compared; see cs-configuration-mentions.c */
  char *used_stamp;
  GTree *used_files;     /* the facts about @used, as of @used_stamp */
  char *unreadable;      /* (nullable): one of @files whose contents are unknown */
  char *used_unreadable; /* (nullable): the same for @used_files */
  CsSystemFacts system;

  char *test_stamp;
  gint64 retest_us;
  guint n_unknown; /* results in a row */
  CsConfigurationResult result;
  char *message;
};

static GTree *
new_facts (void)
{
  return g_tree_new_full ((GCompareDataFunc) (GCallback) strcmp, NULL, g_free, g_free);
}

gboolean
cs_configuration_is_declared (GVariant *config)
{
  return g_variant_lookup (config, "ConfigurationPaths", "as", NULL) || g_variant_lookup (config, "Users", "as", NULL)
         || g_variant_lookup (config, "Packages", "as", NULL)
         || g_variant_lookup (config, "ConfigurationTest", "s", NULL)
         || g_variant_lookup (config, "ModuleFiles", "a{sv}", NULL);
}

CsConfigurationFacts *
cs_configuration_facts_new (const char *key_file)
{
  CsConfigurationFacts *self = g_new0 (CsConfigurationFacts, 1);

  self->key_file = g_strdup (key_file);
  self->files = new_facts ();
  self->mentions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->used = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->used_files = new_facts ();
  return self;
}

void
cs_configuration_facts_free (CsConfigurationFacts *self)
{
  g_free (self->key_file);
  g_clear_pointer (&self->list, cs_configuration_files_free);
  g_free (self->file_stamp);
  g_tree_unref (self->files);
  g_hash_table_unref (self->mentions);
  g_hash_table_unref (self->used);
  g_free (self->used_stamp);
  g_tree_unref (self->used_files);
  g_free (self->unreadable);
  g_free (self->used_unreadable);
  cs_system_facts_clear (&self->system);
  g_free (self->test_stamp);
  g_free (self->message);
  g_free (self);
}

static void
note_mentions (CsConfigurationFacts *self, const char *text)
{
  static const char *const tops[] = { "/etc/", "/usr/", "/opt/", "/srv/", "/var/" };

  for (const char *at = text; (at = strchr (at, '/')) != NULL && g_hash_table_size (self->mentions) < MENTIONS_MAX;)
    {
      gsize length = strcspn (at, " \t\r\n\"';:,()[]<>*$%");

      for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
        if (g_str_has_prefix (at, tops[i]))
          g_hash_table_add (self->mentions, g_strndup (at, length));
      at += length;
    }
}

/* The path is part of the digest, so that a known file cannot be compared with a secret one. */
static char *
digest (GBytes *key, const char *path, GBytes *content)
{
  const guchar *secret = key != NULL ? g_bytes_get_data (key, NULL) : (const guchar *) "";
  g_autoptr (GHmac) hmac = g_hmac_new (G_CHECKSUM_SHA256, secret, key != NULL ? g_bytes_get_size (key) : 0);

  g_hmac_update (hmac, (const guchar *) path, (gssize) strlen (path) + 1);
  g_hmac_update (hmac, g_bytes_get_data (content, NULL), (gssize) g_bytes_get_size (content));
  return g_strndup (g_hmac_get_string (hmac), DIGEST_LENGTH);
}

/* Owners are compared by name. Their IDs are facts of their own, where they matter. */
static char *
describe_rights (const struct stat *info)
{
  char user_buffer[4096], group_buffer[16384];
  struct passwd user, *has_user = NULL;
  struct group group, *has_group = NULL;
  g_autofree char *uid = g_strdup_printf ("%u", info->st_uid), *gid = g_strdup_printf ("%u", info->st_gid);

  getpwuid_r (info->st_uid, &user, user_buffer, sizeof user_buffer, &has_user);
  getgrgid_r (info->st_gid, &group, group_buffer, sizeof group_buffer, &has_group);
  return g_strdup_printf ("%c:%04o:%s:%s", S_ISDIR (info->st_mode) ? 'd' : 'f', info->st_mode & 07777,
                          has_user != NULL ? user.pw_name : uid, has_group != NULL ? group.gr_name : gid);
}

static void
note_unreadable (char **first, const char *path)
{
  if (*first == NULL)
    *first = cs_configuration_files_encode (path);
}

/* Only a cluster without other nodes has no key. */
static gboolean
is_key_withheld (CsConfigurationFacts *self)
{
  return access (self->key_file, R_OK) != 0 && errno == EACCES;
}

static char *
describe_unreadable (CsConfigurationFacts *self, const CsConfigurationFile *file, const char *rights)
{
  if (file->is_compared)
    note_unreadable (&self->unreadable, file->path);
  return g_strconcat (rights, ":" CS_FACT_UNKNOWN, NULL);
}

/* Returns NULL for a file that has only this node's own settings. */
static char *
describe_file (CsConfigurationFacts *self,
               const CsConfigurationFiles *list,
               const CsConfigurationFile *file,
               GBytes *key)
{
  g_autofree char *rights = NULL, *text = NULL;
  g_autoptr (GBytes) content = NULL, common = NULL;

  if (S_ISLNK (file->info.st_mode))
    {
      char *target = realpath (file->path, NULL);

      cs_configuration_mentions_scan (self->used, target != NULL ? target : "");
      free (target);
      text = g_file_read_link (file->path, NULL);
      /* The stamp follows the link, to see a change of its target. */
      note_mentions (self, file->path);
      return text != NULL ? g_strconcat ("l:", text, NULL) : g_strdup (CS_FACT_UNKNOWN);
    }
  rights = describe_rights (&file->info);
  if (S_ISDIR (file->info.st_mode))
    return g_steal_pointer (&rights);
  if ((gsize) file->info.st_size > FILE_SIZE_MAX)
    content = file->is_compared ? cs_stamp_hash_file (file->path) : NULL;
  else
    content = cs_configuration_files_read (file->path, FILE_SIZE_MAX);
  if (content == NULL || (key == NULL && (file->info.st_mode & S_IROTH) == 0 && is_key_withheld (self)))
    return describe_unreadable (self, file, rights);
  if (g_bytes_get_size (content) > 0)
    {
      note_mentions (self, g_bytes_get_data (content, NULL));
      cs_configuration_mentions_scan (self->used, g_bytes_get_data (content, NULL));
    }
  common = cs_configuration_files_dup_common (list, content);
  if (common == NULL)
    return NULL;
  /* A digest without a key would help to guess a secret. */
  text = key != NULL || (file->info.st_mode & S_IROTH) != 0 ? digest (key, file->path, common) : g_strdup ("");
  return g_strconcat (rights, ":", text, NULL);
}

static void
append_declarations (GString *text, GVariant *config)
{
  static const char *const keys[] = { "ConfigurationPaths",  "Packages",        "Users",
                                      "AcceptedDifferences", "CheckpointPaths", "MountPoints" };
  g_autoptr (GVariant) learned = g_variant_lookup_value (config, "Learned", NULL);

  if (learned != NULL)
    g_variant_print_string (learned, text, FALSE);
  if (cs_system_facts_implies_samba (config))
    g_string_append (text, "samba:");
  if (g_variant_lookup (config, "InspectedUnit", "s", NULL))
    g_string_append (text, "InspectedUnit");
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (config, keys[i], NULL);

      g_string_append (text, keys[i]);
      if (value != NULL)
        g_variant_print_string (value, text, FALSE);
    }
}

static void
read_files (CsConfigurationFacts *self, GVariant *config, const CsConfigurationFiles *list)
{
  g_autoptr (GBytes) key = cs_configuration_files_read (self->key_file, FILE_SIZE_MAX);
  g_autoptr (GString) declarations = g_string_new (NULL);
  g_autoptr (GBytes) bytes = NULL;

  g_tree_remove_all (self->files);
  g_hash_table_remove_all (self->mentions);
  g_hash_table_remove_all (self->used);
  g_clear_pointer (&self->unreadable, g_free);
  append_declarations (declarations, config);
  bytes = g_bytes_new (declarations->str, declarations->len);
  g_tree_insert (self->files, g_strdup (CS_FACT_DECLARATIONS), digest (key, "", bytes));
  if (list->problem != NULL)
    g_tree_insert (self->files, g_strdup (CS_FACT_FILE), g_strdup (CS_FACT_UNKNOWN));
  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);
      g_autofree char *name = g_strconcat (CS_FACT_FILE, file->path, NULL),
                      *value = describe_file (self, list, file, key);

      if (file->is_compared && value != NULL)
        g_tree_replace (self->files, cs_configuration_files_encode (name), cs_configuration_files_encode (value));
    }
}

static char *
describe_used_file (CsConfigurationFacts *self, const char *path, const char *target, GBytes *key)
{
  g_autoptr (GBytes) content = NULL;
  g_autofree char *text = NULL, *checkpoint = NULL;
  struct stat info = { .st_mode = S_IFREG };

  if (*target == '\0')
    return g_strdup (CS_FACT_MISSING);
  if ((stat (target, &info) == 0 && (info.st_mode & S_IROTH) != 0) || key != NULL)
    content = cs_configuration_files_read (target, FILE_SIZE_MAX);
  if (content == NULL && S_ISREG (info.st_mode) && (key != NULL || is_key_withheld (self)))
    note_unreadable (&self->used_unreadable, path);
  if (content == NULL)
    return g_strdup (CS_FACT_UNKNOWN);
  text = digest (key, path, content);
  checkpoint = cs_configuration_mentions_dup_checkpoint (self->used, path, target);
  return g_strconcat (text, ":", checkpoint, NULL);
}

static void
note_module_mentions (CsConfigurationFacts *self, GVariant *config)
{
  g_autoptr (GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autofree const char **paths = NULL;

  if (files != NULL)
    g_variant_lookup (files, "mentions", "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    cs_configuration_mentions_scan (self->used, paths[i]);
}

static void
renew_used_files (CsConfigurationFacts *self, const CsConfigurationFiles *list)
{
  g_autoptr (GTree) files = cs_configuration_mentions_resolve (self->used, list);
  g_autoptr (GString) stamp = g_string_new (self->file_stamp);
  g_autoptr (GBytes) key = NULL;

  for (GTreeNode *node = g_tree_node_first (files); node != NULL; node = g_tree_node_next (node))
    cs_stamp_add_file (stamp, g_tree_node_value (node));
  if (!cs_stamp_renew (&self->used_stamp, stamp))
    return;
  key = cs_configuration_files_read (self->key_file, FILE_SIZE_MAX);
  g_tree_remove_all (self->used_files);
  g_clear_pointer (&self->used_unreadable, g_free);
  for (GTreeNode *node = g_tree_node_first (files); node != NULL; node = g_tree_node_next (node))
    {
      g_autofree char *name = g_strconcat (CS_FACT_MENTION, g_tree_node_key (node), NULL);
      g_autofree char *value = describe_used_file (self, g_tree_node_key (node), g_tree_node_value (node), key);

      g_tree_replace (self->used_files, g_utf8_make_valid (name, -1), g_utf8_make_valid (value, -1));
    }
}

static gboolean
copy_fact_cb (gpointer name, gpointer value, gpointer facts)
{
  g_tree_replace (facts, g_strdup (name), g_strdup (value));
  return FALSE;
}

static gboolean
build_fact_cb (gpointer name, gpointer value, gpointer builder)
{
  g_variant_builder_add (builder, "{ss}", name, value);
  return FALSE;
}

/* Returns: (nullable): why the facts about the files are incomplete */
static char *
describe_gap (CsConfigurationFacts *self, ClusterResource *resource, const CsConfigurationFiles *list)
{
  const char *path = cs_configuration_facts_get_unread (self);
  g_autofree char *name = NULL, *word = NULL;

  if (list->problem != NULL)
    return g_strdup_printf (_ ("Not all configuration files were compared: %s"), list->problem);
  if (path == NULL)
    return NULL;
  name = cluster_shell_quote (cluster_resource_get_name (resource));
  word = cluster_shell_quote (path);
  if (geteuid () != 0)
    return g_strdup_printf (
      _ (
        "%s was not compared, because the resource type does not run as root. Set RunAs=root in its .type file, or run: cluster resource accept %s %s"),
      path, name, word);
  return g_strdup_printf (
    _ (
      "%s was not compared, because it cannot be read or is too large. To leave it out, run: cluster resource accept %s %s"),
    path, name, word);
}

/* Returns the facts as a sorted a{ss}; see cs-drift.h. Sets @warning if some files were left out. Blocks. */
GVariant *
cs_configuration_facts_collect (CsConfigurationFacts *self, ClusterResource *resource, GVariant *config, char **warning)
{
  g_autoptr (CsConfigurationFiles) list = cs_configuration_files_list (config);
  g_autoptr (GString) stamp = g_string_new (NULL);
  g_autoptr (GTree) facts = new_facts ();
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  append_declarations (stamp, config);
  g_string_append (stamp, list->problem != NULL ? list->problem : "");
  cs_stamp_add_file (stamp, self->key_file);
  cs_stamp_add_file (stamp, "/etc/passwd");
  cs_stamp_add_file (stamp, "/etc/group");
  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      /* A directory's time also changes with every swap file of an editor. */
      if (S_ISDIR (file->info.st_mode))
        g_string_append_printf (stamp, "%s %o %u %u", file->path, file->info.st_mode, file->info.st_uid,
                                file->info.st_gid);
      else
        cs_stamp_add_info (stamp, file->path, &file->info);
    }
  if (cs_stamp_renew (&self->file_stamp, stamp))
    read_files (self, config, list);
  note_module_mentions (self, config);
  renew_used_files (self, list);
  *warning = describe_gap (self, resource, list);
  g_tree_foreach (self->files, copy_fact_cb, facts);
  g_tree_foreach (self->used_files, copy_fact_cb, facts);
  cs_unit_inspection_add_sizes (config, facts);
  cs_system_facts_add_packages (&self->system, resource, config, facts);
  cs_system_facts_add_users (&self->system, resource, config, facts);
  g_tree_foreach (facts, build_fact_cb, &builder);
  g_clear_pointer (&self->list, cs_configuration_files_free);
  self->list = g_steal_pointer (&list);
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/* Returns: (nullable): a file that the last cs_configuration_facts_collect() could not read */
const char *
cs_configuration_facts_get_unread (CsConfigurationFacts *self)
{
  return self->unreadable != NULL ? self->unreadable : self->used_unreadable;
}

/* Returns the files that the last cs_configuration_facts_collect() has found. */
const CsConfigurationFiles *
cs_configuration_facts_get_files (CsConfigurationFacts *self)
{
  return self->list;
}

/* Returns the set of the certificates and included files that these files name. */
GHashTable *
cs_configuration_facts_get_mentions (CsConfigurationFacts *self)
{
  return self->used;
}

static gboolean
is_on_group_disk (const char **mount_points, const char *path)
{
  for (guint i = 0; mount_points != NULL && mount_points[i] != NULL; i++)
    if (g_str_has_prefix (path, mount_points[i]))
      return TRUE;
  return FALSE;
}

/* Outside /etc, the files that a configuration names are mostly logs and data, so only their existence counts. */
static gboolean
renew_test_stamp (CsConfigurationFacts *self, GVariant *config, const char *command)
{
  g_autoptr (GString) stamp = g_string_new (command);
  g_autofree const char **mount_points = NULL;
  g_autoptr (GList) paths = g_list_sort (g_hash_table_get_keys (self->mentions), (GCompareFunc) strcmp);
  gboolean may_lack = FALSE;

  g_variant_lookup (config, "MountPoints", "^a&s", &mount_points);
  g_variant_lookup (config, "MayLackProviders", "b", &may_lack);
  g_string_append_printf (stamp, "%s %d", self->file_stamp, may_lack);
  cs_system_facts_stamp_packages (stamp);
  for (GList *item = paths; item != NULL; item = item->next)
    if (is_on_group_disk (mount_points, item->data))
      continue;
    else if (g_str_has_prefix (item->data, "/etc/") && !g_file_test (item->data, G_FILE_TEST_IS_DIR))
      cs_stamp_add_file (stamp, item->data);
    else if (g_file_test (item->data, G_FILE_TEST_EXISTS))
      g_string_append (stamp, item->data);
  return cs_stamp_renew (&self->test_stamp, stamp);
}

/* Returns the result of ConfigurationTest. It runs the test only with @is_forced, or if the last result may be outdated
 * according to the preceding cs_configuration_facts_collect(). */
CsConfigurationResult
cs_configuration_facts_test (CsConfigurationFacts *self,
                             ClusterResource *resource,
                             GVariant *config,
                             gboolean is_forced,
                             char **message)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  const char *command = NULL;

  *message = NULL;
  if (!g_variant_lookup (config, "ConfigurationTest", "&s", &command))
    return CS_CONFIGURATION_UNTESTED;
  note_mentions (self, command);
  if (renew_test_stamp (self, config, command) || is_forced || g_get_monotonic_time () >= self->retest_us)
    {
      guint known = g_hash_table_size (self->mentions);
      g_autofree char *said = NULL;
      CsConfigurationResult result = cs_configuration_test (resource, config, cancellable, &said);
      gboolean is_bad = result == CS_CONFIGURATION_REJECTED || result == CS_CONFIGURATION_UNKNOWN;

      g_free (self->message);
      self->message = g_steal_pointer (&said);
      self->result = result;
      self->retest_us = g_get_monotonic_time () + (is_bad ? RETEST_FAILED_US : RETEST_PASSED_US);
      self->n_unknown = result == CS_CONFIGURATION_UNKNOWN ? self->n_unknown + 1 : 0;
      if (g_cancellable_is_cancelled (cancellable) || (self->n_unknown > 0 && self->n_unknown <= UNKNOWN_REPEATS))
        self->retest_us = 0;
      /* The repair may be to create a file that only the error names. */
      note_mentions (self, is_bad ? self->message : "");
      if (g_hash_table_size (self->mentions) != known)
        renew_test_stamp (self, config, command);
    }
  *message = g_strdup (self->message);
  return self->result;
}
