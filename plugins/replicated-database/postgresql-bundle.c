/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-node-lines.h"
#include "postgresql-bundle.h"
#include "replica-file.h"

/* Path, mode, whether the owner and the group are root, text, and the inlined text if it differs. */
#define ENTRY_TYPE "(ayubbayay)"
#define ENTRY_FORMAT "(^&ayubb^&ay^&ay)"

/* What initdb and pg_createcluster write. */
#define STOCK_LINES                                                                                                    \
  "^\\s*(#|$|(" POSTGRESQL_NODE_SETTINGS "|hba_file|ident_file|port|ssl|dynamic_shared_memory_type|(log_)?timezone|"   \
  "datestyle|lc_\\w+|default_text_search_config)\\s*=|ssl_\\w+ = '.*snakeoil|include_dir = 'conf.d'|"                  \
  "(max_connections = 100|shared_buffers = 128MB|max_wal_size = 1GB|min_wal_size = 80MB|"                              \
  "autovacuum_worker_slots = 16|log_line_prefix = '%m \\[%p] %q%u@%d ')(\\s|$)|local\\s+(all|replication)\\s+"         \
  "(all|postgres)\\s+peer|host\\s+(all|replication)\\s+all\\s+(127.0.0.1/32|::1/128)\\s+(scram-sha-256|md5))"

typedef struct
{
  const char *path;
  guint mode;
  gboolean has_root_owner;
  gboolean has_root_group;
  const char *text;
  const char *inlined;
} Entry;

typedef struct
{
  PostgresqlInstallation *to;
  const PostgresqlFiles *before; /* this node's */
  GArray *entries;
  GRegex *node_lines;
  GHashTable *incoming; /* the primary's lines, without extra white space */
  GVariant *bundle;
  const char **directories;
} Job;

static void
job_clear (Job *job)
{
  g_clear_pointer (&job->entries, g_array_unref);
  g_clear_pointer (&job->node_lines, g_regex_unref);
  g_clear_pointer (&job->incoming, g_hash_table_unref);
  g_clear_pointer (&job->bundle, g_variant_unref);
  g_free (job->directories);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Job, job_clear)

static char *
normalize (const char *line)
{
  g_autofree char *code = g_strndup (line, strcspn (line, "#"));
  g_auto (GStrv) words = g_strsplit_set (code, " \t\r='", -1);

  return g_strjoinv ("", words);
}

static gboolean
has_lost_edits (const Job *job, const char *text)
{
  g_autoptr (GRegex) stock = g_regex_new (STOCK_LINES, G_REGEX_RAW, 0, NULL);
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = normalize (lines[i]);

      if (!g_hash_table_contains (job->incoming, line) && !g_regex_match (stock, lines[i], 0, NULL)
          && !g_regex_match (job->node_lines, lines[i], 0, NULL))
        return TRUE;
    }
  return FALSE;
}

static gboolean
back_up (const Job *job, const char *path, const char *text, GError **error)
{
  PostgresqlInstallation *to = job->to;
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *time = g_date_time_format (now, "%Y%m%d-%H%M%S");
  g_autofree char *fresh = g_strdup_printf ("%s/%s-XXXXXX", to->backups, time), *copy = NULL, *parent = NULL;

  if (to->backup == NULL && g_mkdir_with_parents (to->backups, 0700) == 0 && g_mkdtemp (fresh) != NULL)
    to->backup = g_steal_pointer (&fresh);
  if (to->backup == NULL)
    {
      g_set_error (error, G_FILE_ERROR, G_FILE_ERROR_FAILED, _ ("Cannot create %s: %s"), fresh, g_strerror (errno));
      return FALSE;
    }
  copy = g_build_filename (to->backup, path, NULL);
  parent = g_path_get_dirname (copy);
  g_mkdir_with_parents (parent, 0700);
  to->has_replaced_edits |= has_lost_edits (job, text);
  return g_file_test (copy, G_FILE_TEST_EXISTS)
         || g_file_set_contents_full (copy, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                      0600, error);
}

static void
make_directory (const PostgresqlInstallation *to, const char *path)
{
  g_autofree char *parent = g_path_get_dirname (path);

  if (!g_str_has_prefix (path, to->root) || g_file_test (path, G_FILE_TEST_EXISTS))
    return;
  make_directory (to, parent);
  site_file_make_directory (path, to->user);
}

/* Replaces the file by @text and this node's own settings. Without @entry, a file that would be empty is removed. */
static gboolean
replace (const Job *job, const char *path, const char *text, const Entry *entry, GError **error)
{
  const PostgresqlInstallation *to = job->to;
  g_autofree char *directory = g_path_get_dirname (path), *name = g_path_get_basename (path);
  g_autoptr (GError) problem = NULL;
  g_autofree char *old = site_file_read (path, to->user, NULL, &problem);
  g_autofree char *merged = cluster_node_lines_merge (job->node_lines, text, old != NULL ? old : "");
  gboolean is_equal = g_strcmp0 (old, merged) == 0 || g_strcmp0 (old, text) == 0;
  struct stat status;

  if (old == NULL && !g_error_matches (problem, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  /* The write will fail in a directory of another user. */
  if (old != NULL && !is_equal && stat (directory, &status) == 0 && status.st_uid == to->uid
      && !back_up (job, path, old, error))
    return FALSE;
  if (entry == NULL && *merged == '\0')
    return replica_file_remove (directory, name, to->uid, error);
  make_directory (to, directory);
  if (!is_equal && !replica_file_write (directory, name, merged, to->uid, to->gid, error))
    return FALSE;
  if (entry != NULL)
    site_file_set_rights (path, to->uid,
                          &(struct stat){ .st_uid = entry->has_root_owner ? 0 : to->uid,
                                          .st_gid = entry->has_root_group ? 0 : to->gid,
                                          .st_mode = entry->mode });
  return TRUE;
}

static void
try_replace (const Job *job, const char *path, const char *text, const Entry *entry)
{
  replace (job, path, text, entry, job->to->skipped == NULL ? &job->to->skipped : NULL);
}

static gboolean
names_missing_certificate (const char *line)
{
  g_autofree char *value = NULL;
  g_autofree char *name = strstr (line, "_file") != NULL ? postgresql_files_parse_setting (line, &value) : NULL;

  return name != NULL && (g_str_equal (name, "ssl_cert_file") || g_str_equal (name, "ssl_key_file"))
         && g_path_is_absolute (value) && !g_file_test (value, G_FILE_TEST_EXISTS);
}

/* Reads the entries, and chooses the settings that this node keeps. A private key is never copied, so a node that lacks
 * the primary's keeps its own certificate. */
static gboolean
read_entries (Job *job, GVariant *files)
{
  const char *own = postgresql_files_get (job->before, "ssl_key_file", "");
  gboolean lacks_certificate = FALSE;
  GVariantIter iter;
  Entry entry;

  for (g_variant_iter_init (&iter, files);
       g_variant_iter_next (&iter, ENTRY_FORMAT, &entry.path, &entry.mode, &entry.has_root_owner, &entry.has_root_group,
                            &entry.text, &entry.inlined);)
    {
      g_autofree char *canonical = g_canonicalize_filename (entry.path, "/");
      g_auto (GStrv) lines = g_strsplit (entry.text, "\n", -1);

      if (!g_str_equal (canonical, entry.path))
        return FALSE;
      g_array_append_val (job->entries, entry);
      for (guint i = 0; lines[i] != NULL; i++)
        {
          lacks_certificate |= names_missing_certificate (lines[i]);
          g_hash_table_add (job->incoming, normalize (lines[i]));
        }
    }
  job->node_lines =
    cluster_node_lines_compile (!lacks_certificate || !g_file_test (own, G_FILE_TEST_EXISTS)
                                  ? POSTGRESQL_NODE_LINES (POSTGRESQL_NODE_SETTINGS)
                                  : POSTGRESQL_NODE_LINES (POSTGRESQL_NODE_SETTINGS "|ssl_cert_file|ssl_key_file"));
  return job->entries->len > 0;
}

static gboolean
begin (Job *job, const char *bundle, GError **error)
{
  g_autoptr (GVariant) files = NULL;

  job->entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  job->incoming = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  job->bundle = g_variant_parse (G_VARIANT_TYPE_VARDICT, bundle, NULL, NULL, NULL);
  /* The entries point into the serialized form. */
  if (job->bundle != NULL && g_variant_get_data (job->bundle) != NULL)
    files = g_variant_lookup_value (job->bundle, "files", G_VARIANT_TYPE ("a" ENTRY_TYPE));
  if (files != NULL && g_variant_lookup (job->bundle, "directories", "^a&ay", &job->directories)
      && read_entries (job, files))
    return TRUE;
  g_set_error_literal (error, G_FILE_ERROR, G_FILE_ERROR_INVAL,
                       _ ("The primary's copy of its configuration files is invalid"));
  return FALSE;
}

static gboolean
has_entry (const Job *job, const char *path)
{
  for (guint i = 0; i < job->entries->len; i++)
    if (g_str_equal (g_array_index (job->entries, Entry, i).path, path))
      return TRUE;
  return FALSE;
}

/* Removes the files that only this node would read, such as those in its conf.d. Until pg_hba.conf is replaced, the
 * node's own one may need them. */
static void
remove_others (const Job *job, const PostgresqlFiles *now, gboolean has_rules)
{
  for (guint i = 0; i < now->files->len; i++)
    {
      const PostgresqlFile *file = now->files->pdata[i];

      if (!has_entry (job, file->path) && g_str_has_prefix (file->path, job->to->root)
          && (has_rules || file->kind == POSTGRESQL_FILE_SETTINGS) && !g_str_equal (file->path, now->hba_file))
        try_replace (job, file->path, "", NULL);
    }
}

/* The node may have set it in a file that is no longer included. */
static gboolean
keep_data_directory (const Job *job, const PostgresqlFiles *now, GError **error)
{
  const PostgresqlInstallation *to = job->to;
  const char *wanted = postgresql_files_get (job->before, "data_directory", "");
  const PostgresqlFile *config = postgresql_files_find (now, to->config);
  g_autofree char *directory = g_path_get_dirname (to->config), *name = g_path_get_basename (to->config);
  g_autofree char *text = NULL;

  if (config == NULL || g_str_equal (wanted, postgresql_files_get (now, "data_directory", "")))
    return TRUE;
  text = g_strdup_printf ("%s\ndata_directory = '%s'\n", config->text, wanted);
  return replica_file_write (directory, name, text, to->uid, to->gid, error);
}

/* Returns whether this node now has every included directory, and every included file outside the root. */
static gboolean
install_outside_files (const Job *job)
{
  gboolean is_complete = TRUE;

  for (guint i = 0; i + 1 < job->entries->len; i++)
    {
      const Entry *entry = &g_array_index (job->entries, Entry, i);

      if (!g_str_has_prefix (entry->path, job->to->root))
        is_complete &= replace (job, entry->path, entry->text, entry, NULL);
    }
  for (guint i = 0; job->directories[i] != NULL; i++)
    {
      g_autofree char *path = g_canonicalize_filename (job->directories[i], "/");

      make_directory (job->to, path);
      is_complete &= g_file_test (path, G_FILE_TEST_IS_DIR);
    }
  return is_complete;
}

static const char *
choose_text (const Entry *entry, gboolean has_outside_files)
{
  return has_outside_files || *entry->inlined == '\0' ? entry->text : entry->inlined;
}

static gboolean
install (const Job *job, GError **error)
{
  const PostgresqlInstallation *to = job->to;
  const Entry *rules = &g_array_index (job->entries, Entry, job->entries->len - 1);
  gboolean has_outside_files = install_outside_files (job);
  g_autoptr (PostgresqlFiles) now = NULL;

  for (const Entry *entry = &g_array_index (job->entries, Entry, 0); entry != rules; entry++)
    if (g_str_has_prefix (entry->path, to->root))
      try_replace (job, entry->path, choose_text (entry, has_outside_files), entry);
  now = postgresql_files_read (to->config, to->root, to->user);
  if (!keep_data_directory (job, now, error))
    return FALSE;
  remove_others (job, now, FALSE);
  if (!replace (job, now->hba_file, choose_text (rules, has_outside_files), rules, error))
    return FALSE;
  postgresql_files_free (now);
  now = postgresql_files_read (to->config, to->root, to->user);
  remove_others (job, now, TRUE);
  return TRUE;
}

/* Appends the lines of @text to @site, except the cluster's. Those go to @head or, after a line of the site, to @tail.
 */
static void
split_marked (const char *text, GString *head, GString *site, GString *tail)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL && (lines[i + 1] != NULL || *lines[i] != '\0'); i++)
    if (strstr (lines[i], POSTGRESQL_MARK) == NULL)
      g_string_append_printf (site, "%s\n", lines[i]);
    else
      g_string_append_printf (site->len == 0 ? head : tail, "%s\n", lines[i]);
}

static char *
remove_marked (const char *text)
{
  g_autoptr (GString) marked = g_string_new (NULL);
  GString *site = g_string_new (NULL);

  split_marked (text, marked, site, marked);
  return g_string_free (site, FALSE);
}

/* Each node generates the cluster's lines itself. Without them, a reload would lock the other nodes out. */
static gboolean
replace_site_lines (const Job *job, const char *path, const char *text, const Entry *entry, GError **error)
{
  g_autofree char *old = site_file_read (path, job->to->user, NULL, NULL);
  g_autoptr (GString) merged = g_string_new (NULL), site = g_string_new (NULL), tail = g_string_new (NULL);

  split_marked (old != NULL ? old : "", merged, site, tail);
  g_string_append_printf (merged, "%s%s", text, tail->str);
  return replace (job, path, old != NULL && g_str_equal (site->str, text) ? old : merged->str, entry, error);
}

/* Unlike an included file, a list of names cannot be put in the place of its reference. */
static gboolean
install_rules (const Job *job, const char *path, PostgresqlFileKind kind, GError **error)
{
  const Entry *last = &g_array_index (job->entries, Entry, job->entries->len - 1);
  gboolean has_outside_files = install_outside_files (job);
  g_autofree const char **lists = NULL;
  g_autoptr (PostgresqlFiles) now = NULL;

  g_variant_lookup (job->bundle, "lists", "^a&ay", &lists);
  for (const Entry *entry = &g_array_index (job->entries, Entry, 0); entry != last; entry++)
    if ((g_str_has_prefix (entry->path, job->to->root) || (lists != NULL && g_strv_contains (lists, entry->path)))
        && !replace (job, entry->path, choose_text (entry, has_outside_files), entry, error))
      return FALSE;
  if (!replace_site_lines (job, path, choose_text (last, has_outside_files), last, error))
    return FALSE;
  now = postgresql_files_read_rules (path, kind, job->to->root, job->to->user);
  for (guint i = 0; i + 1 < now->files->len; i++)
    {
      const PostgresqlFile *file = now->files->pdata[i];

      if (!has_entry (job, file->path) && !replace (job, file->path, "", NULL, error))
        return FALSE;
    }
  return TRUE;
}

static char *
format (const PostgresqlFiles *files, gboolean has_marked)
{
  GVariantBuilder entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a" ENTRY_TYPE));
  GVariantBuilder lists = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_BYTESTRING_ARRAY);
  g_autoptr (GVariant) bundle = NULL;

  for (guint i = 0; i < files->files->len; i++)
    {
      const PostgresqlFile *file = files->files->pdata[i];
      gboolean is_whole = has_marked || i + 1 < files->files->len;
      g_autofree char *text = is_whole ? g_strdup (file->text) : remove_marked (file->text);
      g_autofree char *inlined = is_whole ? g_strdup (file->inlined) : remove_marked (file->inlined);

      g_variant_builder_add (&entries, "(^ayubb^ay^ay)", file->path, file->status.st_mode & 0777,
                             file->status.st_uid == 0, file->status.st_gid == 0, text,
                             g_str_equal (text, inlined) ? "" : inlined);
      if (file->kind == POSTGRESQL_FILE_NAMES)
        g_variant_builder_add (&lists, "^ay", file->path);
    }
  bundle = g_variant_ref_sink (g_variant_new_parsed (
    "{'files': %v, 'directories': %v, 'lists': %v}", g_variant_builder_end (&entries),
    g_variant_new_bytestring_array ((const char *const *) files->directories->pdata, files->directories->len),
    g_variant_builder_end (&lists)));
  return g_variant_print (bundle, TRUE);
}

char *
postgresql_bundle_format (const PostgresqlFiles *files)
{
  return format (files, TRUE);
}

char *
postgresql_bundle_format_rules (const PostgresqlFiles *files)
{
  return format (files, FALSE);
}

gboolean
postgresql_bundle_install (const char *bundle, PostgresqlInstallation *installation, GError **error)
{
  g_autoptr (PostgresqlFiles) before =
    postgresql_files_read (installation->config, installation->root, installation->user);
  g_auto (Job) job = { installation, before };

  return begin (&job, bundle, error) && install (&job, error);
}

gboolean
postgresql_bundle_install_rules (const char *bundle,
                                 const char *previous,
                                 const char *path,
                                 PostgresqlFileKind kind,
                                 PostgresqlInstallation *installation,
                                 GError **error)
{
  g_autoptr (PostgresqlFiles) before = postgresql_files_read_rules (path, kind, installation->root, installation->user);
  g_auto (Job) job = { installation, before };
  g_auto (Job) earlier = { installation, before };
  GHashTableIter iter;
  gpointer line;

  if (!begin (&job, bundle, error))
    return FALSE;
  begin (&earlier, previous, NULL);
  for (g_hash_table_iter_init (&iter, earlier.incoming); g_hash_table_iter_next (&iter, &line, NULL);)
    g_hash_table_add (job.incoming, g_strdup (line));
  return install_rules (&job, path, kind, error);
}

void
postgresql_installation_clear (PostgresqlInstallation *installation)
{
  g_clear_pointer (&installation->backup, g_free);
  g_clear_error (&installation->skipped);
}
