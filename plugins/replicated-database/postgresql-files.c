/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "postgresql-files.h"
#include "replica-file.h"

/* PostgreSQL has the same limit. */
#define DEPTH_MAX 10
#define READS_MAX 500

typedef struct
{
  PostgresqlFiles *self;
  PostgresqlFileKind kind;
  guint depth;
  guint *reads;
  gboolean is_optional;
} Walk;

static void visit (Walk walk, const char *path, GString *flat);

static void
file_free (gpointer data)
{
  PostgresqlFile *file = data;

  g_free (file->path);
  g_free (file->text);
  g_free (file->inlined);
  g_free (file);
}

static GMatchInfo *
match (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  GMatchInfo *found = NULL;

  g_regex_match (regex, text, 0, &found);
  return found;
}

/* Returns the directive of @line and sets @target, or returns NULL. Stores a setting. */
static char *
parse_line (Walk walk, const char *line, char **target)
{
  g_autoptr (GMatchInfo) found = NULL;
  char *name;

  if (walk.kind != POSTGRESQL_FILE_SETTINGS)
    {
      found = match ("^\\s*(include(?:_dir|_if_exists)?)\\s+(?|\"([^\"]*)\"|([^\\s#]+))\\s*(?:#|$)", line);
      *target = g_match_info_matches (found) ? g_match_info_fetch (found, 2) : NULL;
      return *target != NULL ? g_match_info_fetch (found, 1) : NULL;
    }
  name = postgresql_files_parse_setting (line, target);
  if (name == NULL || g_regex_match_simple ("^include(_dir|_if_exists)?$", name, 0, 0))
    return name;
  g_hash_table_insert (walk.self->settings, name, g_steal_pointer (target));
  return NULL;
}

static void
visit_name_lists (Walk walk, const char *directory, const char *line)
{
  g_autofree char *code = g_strndup (line, strcspn (line, "#"));
  g_autoptr (GMatchInfo) found = match ("(?:^|[\\s,])@([^\\s,\"]+)", code);
  g_autoptr (GString) ignored = g_string_new (NULL);

  walk.is_optional = walk.kind == POSTGRESQL_FILE_IDENT;
  walk.kind = POSTGRESQL_FILE_NAMES;
  for (; g_match_info_matches (found); g_match_info_next (found, NULL))
    {
      g_autofree char *name = g_match_info_fetch (found, 1), *path = g_canonicalize_filename (name, directory);

      visit (walk, path, ignored);
    }
}

/* The module generates cluster-server.conf on each node. */
static void
visit_directory (Walk walk, const char *path, GString *flat)
{
  g_autoptr (GPtrArray) names = replica_file_list (path, "^(?!\\.|cluster-server\\.conf$).+\\.conf$");

  g_ptr_array_add (walk.self->directories, g_strdup (path));
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *child = g_build_filename (path, names->pdata[i], NULL);

      if (!g_file_test (child, G_FILE_TEST_IS_DIR))
        visit (walk, child, flat);
    }
}

/* @flat gets the contents of all included files, and @inlined those of the files outside the root. */
static void
visit_line (Walk walk, const char *directory, const char *line, GString *flat, GString *inlined)
{
  gboolean is_comment = strchr ("#", line[strspn (line, " \t\r")]) != NULL;
  g_autofree char *target = NULL, *directive = is_comment ? NULL : parse_line (walk, line, &target);
  g_autofree char *path = directive != NULL ? g_canonicalize_filename (target, directory) : NULL;
  gsize start = flat->len;

  walk.is_optional = g_strcmp0 (directive, "include_if_exists") == 0 || walk.kind == POSTGRESQL_FILE_IDENT;
  if (directive == NULL && !is_comment && walk.kind != POSTGRESQL_FILE_SETTINGS)
    visit_name_lists (walk, directory, line);
  if (directive == NULL)
    g_string_append_printf (flat, "%s\n", line);
  else if (g_str_equal (directive, "include_dir"))
    visit_directory (walk, path, flat);
  else
    visit (walk, path, flat);
  if (directive == NULL || g_str_has_prefix (path, walk.self->root))
    g_string_append_printf (inlined, "%s\n", line);
  else
    g_string_append_printf (inlined, "# Copied from the primary in place of: %s\n%s", line, flat->str + start);
}

static void
visit (Walk walk, const char *path, GString *flat)
{
  PostgresqlFiles *self = walk.self;
  g_autofree char *directory = g_path_get_dirname (path);
  g_autoptr (GString) inlined = g_string_new (NULL);
  g_autoptr (GError) error = NULL;
  PostgresqlFile file = { walk.kind };
  g_auto (GStrv) lines = NULL;

  if (walk.depth++ > DEPTH_MAX || ++*walk.reads > READS_MAX)
    return;
  file.text = site_file_read (path, self->user, &file.status, &error);
  if (file.text == NULL)
    {
      g_ptr_array_add (self->unread, g_strdup (path));
      if (walk.kind != POSTGRESQL_FILE_SETTINGS && !walk.is_optional && self->access_error == NULL)
        self->access_error = g_steal_pointer (&error);
      return;
    }
  lines = g_strsplit (file.text, "\n", -1);
  for (guint i = 0; lines[i] != NULL && (lines[i + 1] != NULL || *lines[i] != '\0'); i++)
    visit_line (walk, directory, lines[i], flat, inlined);
  if (postgresql_files_find (self, path) != NULL)
    {
      g_free (file.text);
      return;
    }
  file.path = g_strdup (path);
  file.inlined = g_strdup (inlined->str);
  g_ptr_array_add (self->files, g_memdup2 (&file, sizeof file));
}

static PostgresqlFiles *
files_new (const char *root, const char *user)
{
  PostgresqlFiles *self = g_new0 (PostgresqlFiles, 1);

  self->root = root;
  self->user = user;
  self->files = g_ptr_array_new_with_free_func (file_free);
  self->directories = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  self->unread = g_ptr_array_new_with_free_func (g_free);
  self->settings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

PostgresqlFiles *
postgresql_files_read (const char *config, const char *root, const char *user)
{
  PostgresqlFiles *self = files_new (root, user);
  g_autofree char *directory = g_path_get_dirname (config);
  g_autoptr (GString) flat = g_string_new (NULL);
  guint reads = 0;

  visit ((Walk){ self, POSTGRESQL_FILE_SETTINGS, 0, &reads }, config, flat);
  self->ident_file = g_canonicalize_filename (postgresql_files_get (self, "ident_file", "pg_ident.conf"), directory);
  self->hba_file = g_canonicalize_filename (postgresql_files_get (self, "hba_file", "pg_hba.conf"), directory);
  visit ((Walk){ self, POSTGRESQL_FILE_IDENT, 0, &reads, TRUE }, self->ident_file, flat);
  visit ((Walk){ self, POSTGRESQL_FILE_ACCESS, 0, &reads }, self->hba_file, flat);
  return self;
}

PostgresqlFiles *
postgresql_files_read_rules (const char *path, PostgresqlFileKind kind, const char *root, const char *user)
{
  PostgresqlFiles *self = files_new (root, user);
  g_autofree char *canonical = g_canonicalize_filename (path, "/");
  g_autoptr (GString) flat = g_string_new (NULL);
  guint reads = 0;

  visit ((Walk){ self, kind, 0, &reads }, canonical, flat);
  return self;
}

void
postgresql_files_free (PostgresqlFiles *self)
{
  g_ptr_array_unref (self->files);
  g_ptr_array_unref (self->directories);
  g_ptr_array_unref (self->unread);
  g_clear_error (&self->access_error);
  g_hash_table_unref (self->settings);
  g_free (self->hba_file);
  g_free (self->ident_file);
  g_free (self);
}

void
postgresql_files_add_settings (GHashTable *settings, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      char *value, *name = postgresql_files_parse_setting (lines[i], &value);

      if (name != NULL)
        g_hash_table_insert (settings, name, value);
    }
}

void
postgresql_files_add_altered (PostgresqlFiles *self)
{
  g_autofree char *path =
    g_build_filename (postgresql_files_get (self, "data_directory", "/"), POSTGRESQL_AUTO_FILE, NULL);
  g_autofree char *text = site_file_read (path, self->user, NULL, NULL);

  postgresql_files_add_settings (self->settings, text != NULL ? text : "");
}

const PostgresqlFile *
postgresql_files_find (const PostgresqlFiles *self, const char *path)
{
  for (guint i = 0; i < self->files->len; i++)
    if (g_str_equal (((PostgresqlFile *) self->files->pdata[i])->path, path))
      return self->files->pdata[i];
  return NULL;
}

const char *
postgresql_files_get (const PostgresqlFiles *self, const char *name, const char *fallback)
{
  const char *value = g_hash_table_lookup (self->settings, name);

  return value != NULL ? value : fallback;
}

char *
postgresql_files_parse_setting (const char *line, char **value)
{
  g_autoptr (GMatchInfo) found =
    match ("^\\s*([A-Za-z_][\\w.]*+)\\s*=?\\s*(?|'((?:[^'\\\\]|\\\\.|'')*+)'|([^\\s#'=]+))", line);
  g_autofree char *name = NULL, *quoted = NULL;
  GString *text;

  if (!g_match_info_matches (found))
    return NULL;
  name = g_match_info_fetch (found, 1);
  quoted = g_match_info_fetch (found, 2);
  text = g_string_new (NULL);
  for (const char *c = quoted; *c != '\0'; c++)
    g_string_append_c (text, (*c == '\\' || *c == '\'') && c[1] != '\0' ? *++c : *c);
  *value = g_string_free (text, FALSE);
  return g_ascii_strdown (name, -1);
}

char *
postgresql_files_unquote (const char *value)
{
  g_autoptr (GMatchInfo) found = match ("^'((?:[^'\\\\]|\\\\.|'')*+)'\\s*(#.*)?\\z", value);
  g_autofree char *quoted = g_match_info_matches (found) ? g_match_info_fetch (found, 1) : NULL, *plain = NULL;
  g_autoptr (GString) escaped = g_string_new (NULL);

  if (quoted == NULL)
    return g_strdup (value);
  for (const char *c = quoted; *c != '\0'; c++)
    {
      if (*c == '\\' || *c == '\'')
        g_string_append (escaped, *++c == 'v' ? "" : "\\"); /* unlike C, PostgreSQL has no \v */
      g_string_append_c (escaped, *c);
    }
  plain = g_strcompress (escaped->str);
  return g_strdup (g_utf8_validate (plain, -1, NULL) ? plain : value);
}
