/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <gio/gunixinputstream.h>
#include <glib/gi18n-lib.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-added.h"
#include "cluster-lookup.h"
#include "cluster-node-lines.h"
#include "cs-checkpoint-files.h"
#include "cs-configuration-files.h"
#include "cs-drift.h"
#include "cs-unit-files.h"
#include "cs-unit-inspection.h"

#define ESCAPE "\xef\xbf\xbd" /* U+FFFD */

/* Besides the temporary files that checkpoints skip: the backups of editors, people, package managers and imports. */
static gboolean
is_leftover (const char *name)
{
  static const char *const patterns[] = { "*~",        "#*#",       "*.bak",    "*.bak[.-]*",       "*.orig",
                                          "*.old",     "*.save",    "*.dpkg-*", "*.ucf-*",          "*.rpmnew",
                                          "*.rpmsave", "*.rpmorig", ".git",     "*.before-cluster*" };

  for (guint i = 0; i < G_N_ELEMENTS (patterns); i++)
    if (fnmatch (patterns[i], name, 0) == 0)
      return TRUE;
  /* A module generates this file on each node. */
  return g_str_equal (name, "cluster-server.conf") || cs_checkpoint_files_is_ignored (name);
}

static gboolean
is_within (const GPtrArray *tops, const char *path)
{
  for (guint i = 0; i < tops->len; i++)
    {
      gsize length = strlen (tops->pdata[i]);

      if (strncmp (path, tops->pdata[i], length) == 0 && (path[length] == '\0' || path[length] == '/'))
        return TRUE;
    }
  return FALSE;
}

/* Whether @path, which need not exist, must be the same on all nodes. */
gboolean
cs_configuration_files_covers (const CsConfigurationFiles *self, const char *path)
{
  g_autofree char *canonical = g_canonicalize_filename (path, "/");
  gboolean is_declared =
    is_within (self->roots, path) || (self->directory != NULL && g_str_has_prefix (path, self->directory));

  for (guint i = 0; i < self->roots->len && !is_declared; i++)
    is_declared = fnmatch (self->roots->pdata[i], path, FNM_PATHNAME | FNM_LEADING_DIR | FNM_NOESCAPE) == 0;
  return is_declared && g_str_equal (canonical, path) && !is_within (self->excluded, path)
         && !is_within (self->mounts, path) && !cs_drift_is_accepted (self->accepted, path);
}

/* Whether @path is declared, is a checkpoint, moves with the group, or may differ. */
gboolean
cs_configuration_files_knows (const CsConfigurationFiles *self, const char *path)
{
  return is_within (self->excluded, path) || is_within (self->mounts, path)
         || cs_drift_is_accepted (self->accepted, path) || cs_configuration_files_covers (self, path);
}

/* Whether another node may create @path, although nothing names it here yet. A unit's environment file arrives together
 * with the line that names it. */
gboolean
cs_configuration_files_may_arrive (const CsConfigurationFiles *self, const char *path)
{
  g_autofree char *canonical = g_canonicalize_filename (path, "/");

  return g_str_has_prefix (path, "/etc/") && g_str_equal (canonical, path)
         && !cs_configuration_files_knows (self, path);
}

/* Returns the name of @path in facts and copies, which must be UTF-8. Any other byte becomes U+FFFD and two hexadecimal
 * digits, and so do the bytes of that character. */
char *
cs_configuration_files_encode (const char *path)
{
  GString *name = g_string_new (NULL);

  while (*path != '\0')
    if (g_utf8_get_char_validated (path, -1) >= (gunichar) -2 || g_str_has_prefix (path, ESCAPE))
      g_string_append_printf (name, ESCAPE "%02x", (guchar) *path++);
    else
      {
        g_string_append_len (name, path, g_utf8_next_char (path) - path);
        path = g_utf8_next_char (path);
      }
  return g_string_free (name, FALSE);
}

/* The reverse. An escape never yields an ASCII character, such as a slash. */
char *
cs_configuration_files_decode (const char *name)
{
  GString *path = g_string_new (NULL);

  while (*name != '\0')
    {
      const char *digits = g_str_has_prefix (name, ESCAPE) ? name + strlen (ESCAPE) : "";

      if (g_ascii_xdigit_value (digits[0]) < 8 || !g_ascii_isxdigit (digits[1]))
        g_string_append_c (path, *name++);
      else
        {
          g_string_append_c (path, (char) (g_ascii_xdigit_value (digits[0]) * 16 + g_ascii_xdigit_value (digits[1])));
          name = digits + 2;
        }
    }
  return g_string_free (path, FALSE);
}

static void
note_error (CsConfigurationFiles *self, const char *path)
{
  if (self->problem == NULL && errno != ENOENT && errno != ENOTDIR)
    {
      const char *cause = g_strerror (errno);
      g_autofree char *name = cs_configuration_files_encode (path);

      self->problem = g_strdup_printf ("%s: %s", name, cause);
    }
}

static GPtrArray *
list_directory (CsConfigurationFiles *self, const char *path)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  const char *name;

  if (directory == NULL)
    note_error (self, path);
  while (directory != NULL && paths->len <= CS_CONFIGURATION_FILES_MAX && (name = g_dir_read_name (directory)) != NULL)
    if (!is_leftover (name))
      g_ptr_array_add (paths, g_build_filename (path, name, NULL));
  g_ptr_array_sort (paths, cluster_compare_strings);
  return paths;
}

static void
visit (CsConfigurationFiles *self, const char *path, GHashTable *seen)
{
  g_autofree char *name = cs_configuration_files_encode (path);
  gboolean is_accepted = cs_drift_is_accepted (self->accepted, name);
  CsConfigurationFile file = { .is_compared = !is_accepted && !is_within (self->excluded, path) };
  g_autoptr (GPtrArray) children = NULL;

  if (self->problem != NULL || is_within (self->mounts, path) || g_hash_table_contains (seen, path))
    return;
  if (lstat (path, &file.info) != 0)
    {
      note_error (self, path);
      return;
    }
  if (!S_ISREG (file.info.st_mode) && !S_ISDIR (file.info.st_mode) && !S_ISLNK (file.info.st_mode))
    return;
  if (file.is_compared && self->n_compared++ == CS_CONFIGURATION_FILES_MAX)
    {
      self->problem =
        g_strdup_printf (_ ("ConfigurationPaths contains more than %d files"), CS_CONFIGURATION_FILES_MAX);
      return;
    }
  if (self->files->len >= CS_CONFIGURATION_FILES_MAX + CS_CHECKPOINT_FILES_MAX && !file.is_compared)
    return;
  file.path = g_strdup (path);
  g_array_append_val (self->files, file);
  g_hash_table_add (seen, file.path);
  if (S_ISDIR (file.info.st_mode) && !is_accepted)
    children = list_directory (self, path);
  for (guint i = 0; children != NULL && i < children->len; i++)
    visit (self, children->pdata[i], seen);
}

/* The target of a declared link is compared too, but is never shown or written. Links further down are not followed. */
static void
visit_root (CsConfigurationFiles *self, const char *pattern, GHashTable *seen)
{
  glob_t found = { 0 };

  if (is_within (self->mounts, pattern))
    return;
  glob (pattern, GLOB_NOCHECK | GLOB_NOESCAPE, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    {
      const char *path = found.gl_pathv[i];
      char *target;

      if (!g_str_equal (path, pattern) && is_leftover (strrchr (path, '/') + 1))
        continue;
      visit (self, path, seen);
      target = g_file_test (path, G_FILE_TEST_IS_SYMLINK) ? realpath (path, NULL) : NULL;
      if (target != NULL)
        visit (self, target, seen);
      free (target);
    }
  globfree (&found);
}

static void
clear_file (gpointer data)
{
  g_free (((CsConfigurationFile *) data)->path);
}

static GPtrArray *
list_paths (GVariant *config, const char *key)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autofree const char **entries = NULL;

  g_variant_lookup (config, key, "^a&s", &entries);
  for (guint i = 0; entries != NULL && entries[i] != NULL; i++)
    if (g_str_has_prefix (entries[i], CS_UNIT_PREFIX))
      cs_unit_files_add_paths (entries[i] + strlen (CS_UNIT_PREFIX), paths);
    else if (*entries[i] == '/')
      g_ptr_array_add (paths, g_canonicalize_filename (entries[i], "/"));
  return paths;
}

static void
add_module_files (CsConfigurationFiles *self, GVariant *config)
{
  g_autoptr (GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  const char *text;

  if (files == NULL)
    return;
  g_ptr_array_extend_and_steal (self->roots, list_paths (files, "paths"));
  g_variant_lookup (files, "failure", "s", &self->problem);
  if (g_variant_lookup (files, "node-lines", "&s", &text))
    self->node_lines = cluster_node_lines_compile (text);
  if (g_variant_lookup (files, "directory", "&s", &text))
    self->directory = g_build_filename (text, "/", NULL);
}

/* Returns NULL unless @content is text. */
static char *
dup_text (GBytes *content)
{
  gsize size = content != NULL ? g_bytes_get_size (content) : 0;
  const char *data = size > 0 ? g_bytes_get_data (content, NULL) : "";

  return memchr (data, '\0', size) == NULL ? g_strndup (data, size) : NULL;
}

/* Returns @config with the answer of the entry point list_configuration. Blocks. */
GVariant *
cs_configuration_files_ask_module (const ClusterResourceTable *table, ClusterResource *resource, GVariant *config)
{
  g_autoptr (GVariant) files = table->list_configuration != NULL ? table->list_configuration (resource)
                                                                 : cs_unit_inspection_list_files (table, config);
  GVariantDict all;

  if (files == NULL)
    return g_variant_ref (config);
  g_variant_dict_init (&all, config);
  g_variant_dict_insert_value (&all, "ModuleFiles", g_variant_take_ref (files));
  return g_variant_ref_sink (g_variant_dict_end (&all));
}

/* @config is the resource's configuration from an order. Reads directories, but no file except a unit's. */
CsConfigurationFiles *
cs_configuration_files_list (GVariant *config)
{
  CsConfigurationFiles *self = g_new0 (CsConfigurationFiles, 1);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  self->files = g_array_new (FALSE, FALSE, sizeof (CsConfigurationFile));
  g_array_set_clear_func (self->files, clear_file);
  self->roots = list_paths (config, "ConfigurationPaths");
  self->excluded = list_paths (config, "CheckpointPaths");
  self->mounts = list_paths (config, "MountPoints");
  self->accepted = g_variant_lookup_value (config, "AcceptedDifferences", G_VARIANT_TYPE_STRING_ARRAY);
  add_module_files (self, config);
  for (guint i = 0; i < self->roots->len; i++)
    visit_root (self, self->roots->pdata[i], seen);
  for (guint i = 0; g_variant_lookup (config, "ConfigurationTest", "s", NULL) && i < self->excluded->len; i++)
    visit (self, self->excluded->pdata[i], seen);
  return self;
}

void
cs_configuration_files_free (CsConfigurationFiles *self)
{
  g_array_unref (self->files);
  g_ptr_array_unref (self->roots);
  g_ptr_array_unref (self->excluded);
  g_ptr_array_unref (self->mounts);
  g_clear_pointer (&self->accepted, g_variant_unref);
  g_clear_pointer (&self->node_lines, g_regex_unref);
  g_free (self->directory);
  g_free (self->problem);
  g_free (self);
}

static GBytes *
remove_added_line (GBytes *content)
{
  gsize size, length = strlen (CLUSTER_ADDED_CUPS_LINE);
  const char *data = g_bytes_get_data (content, &size);
  const char *line = size > 0 ? memmem (data, size, CLUSTER_ADDED_CUPS_LINE, length) : NULL;

  if (line == NULL)
    return g_bytes_ref (content);
  return g_string_free_to_bytes (g_string_erase (g_string_new_len (data, (gssize) size), line - data, (gssize) length));
}

/* Returns the part of a file that must be the same on all nodes, or NULL if the file has only the node's settings. */
GBytes *
cs_configuration_files_dup_common (const CsConfigurationFiles *self, GBytes *content)
{
  g_autofree char *text = self->node_lines != NULL ? dup_text (content) : NULL;
  char *common;

  if (text == NULL)
    return remove_added_line (content);
  common = cluster_node_lines_remove (self->node_lines, text);
  return common != NULL ? g_bytes_new_take (common, strlen (common)) : NULL;
}

/* Returns @incoming with this node's settings from @own, or NULL if no line is treated specially. NULL is an empty
 * file. */
GBytes *
cs_configuration_files_merge (const CsConfigurationFiles *self, GBytes *incoming, GBytes *own)
{
  g_autofree char *theirs = dup_text (incoming), *ours = dup_text (own);
  char *text;

  if (self->node_lines == NULL || theirs == NULL || ours == NULL)
    return NULL;
  text = cluster_node_lines_merge (self->node_lines, theirs, ours);
  return g_bytes_new_take (text, strlen (text));
}

/* Returns the contents of a regular file, or NULL if it cannot be read or has more than @limit bytes. A NUL follows
 * the data. */
GBytes *
cs_configuration_files_read (const char *path, gsize limit)
{
  int fd = open (path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  g_autoptr (GInputStream) stream = fd >= 0 ? g_unix_input_stream_new (fd, TRUE) : NULL;
  g_autofree char *data = NULL;
  struct stat info;
  gsize size;

  if (stream == NULL || fstat (fd, &info) != 0 || !S_ISREG (info.st_mode) || (guint64) info.st_size > limit)
    return NULL;
  data = g_malloc0 (info.st_size + 1);
  if (!g_input_stream_read_all (stream, data, info.st_size, &size, NULL, NULL))
    return NULL;
  return g_bytes_new_take (g_steal_pointer (&data), size);
}
