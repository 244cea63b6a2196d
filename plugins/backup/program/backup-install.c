/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fts.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "backup-databases.h"
#include "backup-install.h"

static GHashTable *
pair_ids (GVariant *then, GVariant *now, const char *prefix)
{
  GHashTable *ids = g_hash_table_new (NULL, NULL);
  GVariantIter iter;
  const char *name;
  guint old, new;

  for (g_variant_iter_init (&iter, then); g_variant_iter_next (&iter, "{&su}", &name, &old);)
    if (g_str_has_prefix (name, prefix) && old != 0 && g_variant_lookup (now, name, "u", &new) && new != old)
      g_hash_table_insert (ids, GUINT_TO_POINTER (old), GUINT_TO_POINTER (new));
  return ids;
}

static guint
map_id (GHashTable *ids, guint id)
{
  gpointer new;

  return g_hash_table_lookup_extended (ids, GUINT_TO_POINTER (id), NULL, &new) ? GPOINTER_TO_UINT (new) : id;
}

/* A change of the owner clears the bits for setuid and setgid. A file with several names is changed once. */
static gboolean
map_file (const FTSENT *entry, GHashTable *users, GHashTable *groups, GHashTable *linked)
{
  const struct stat *info = entry->fts_statp;
  guint user = map_id (users, info->st_uid), group = map_id (groups, info->st_gid);

  if ((user == info->st_uid && group == info->st_gid)
      || (!S_ISDIR (info->st_mode) && info->st_nlink > 1
          && !g_hash_table_add (linked, GSIZE_TO_POINTER (info->st_ino))))
    return TRUE;
  return lchown (entry->fts_accpath, user, group) == 0
         && ((info->st_mode & (S_ISUID | S_ISGID)) == 0 || chmod (entry->fts_accpath, info->st_mode & ALLPERMS) == 0);
}

gboolean
backup_install_map_owners (const char *root, GVariant *then, GVariant *now, GError **error)
{
  g_autoptr (GHashTable) users = pair_ids (then, now, "user:"), groups = pair_ids (then, now, "group:"),
                         linked = g_hash_table_new (NULL, NULL);
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (root), FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
  gboolean is_done = tree != NULL || backup_fail_on_path (error, root);
  FTSENT *entry;

  while (is_done && g_hash_table_size (users) + g_hash_table_size (groups) > 0 && (entry = fts_read (tree)) != NULL)
    if (entry->fts_info == FTS_NS || entry->fts_info == FTS_ERR || entry->fts_info == FTS_DNR
        || (entry->fts_info != FTS_DP && !map_file (entry, users, groups, linked)))
      is_done = backup_fail_on_path (error, entry->fts_path);
  if (tree != NULL)
    fts_close (tree);
  return is_done;
}

static gboolean
exists (const char *path)
{
  struct stat info;

  return lstat (path, &info) == 0;
}

static gboolean
make_parent (const char *path, GError **error)
{
  g_autofree char *parent = g_path_get_dirname (path);

  return g_mkdir_with_parents (parent, 0755) == 0 || backup_fail_on_path (error, parent);
}

/* @kept is NULL if what is at @path stays. */
static gboolean
put (BackupTask *task, const char *root, const char *path, const char *kept, GError **error)
{
  const char *source = backup_task_format (task, "%s%s", root, path);

  if (!exists (source) || (exists (path) && kept == NULL))
    return TRUE;
  if (exists (path)
      && (!make_parent (kept, error) || !backup_task_call (task, CLUSTER_ARGV ("mv", "-T", "--", path, kept), error)))
    return FALSE;
  return make_parent (path, error) && backup_task_call (task, CLUSTER_ARGV ("mv", "-T", "--", source, path), error);
}

gboolean
backup_install_configuration (BackupTask *task, GVariant *manifest, const char *root, const char *kept, GError **error)
{
  if (!make_parent (kept, error) || !backup_make_directory (kept, error))
    return FALSE;
  BACKUP_EACH_TEXT (path, task, manifest, "configuration")
  if (!put (task, root, *path, backup_task_format (task, "%s%s", kept, *path), error))
    return FALSE;
  BACKUP_EACH_TEXT (path, task, manifest, "mentions")
  if (!put (task, root, *path, NULL, error))
    return FALSE;
  return backup_task_call (task, CLUSTER_ARGV ("systemctl", "daemon-reload"), error);
}

gboolean
backup_install_data (BackupTask *task, GVariant *manifest, const char *root, const char *suffix, GError **error)
{
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  {
    const char *path = cluster_lookup_text (*data, "path"), *directory = cluster_lookup_text (*data, "directory");
    const char *kind = cluster_lookup_text (*data, "kind"), *source = backup_task_format (task, "%s%s", root, path);
    /* A disk is where this node has mounted it. */
    g_autofree char *mounted = g_str_equal (kind, "disk") ? realpath (directory, NULL) : NULL;

    if (g_str_equal (kind, "volume") || !exists (source))
      continue;
    if (!backup_task_call (
          task, CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "exchange", source, mounted != NULL ? mounted : path, suffix),
          error))
      return FALSE;
    if (!exists (directory)
        && (!make_parent (directory, error)
            || (symlink (path, directory) != 0 && !backup_fail_on_path (error, directory))))
      return FALSE;
  }
  return TRUE;
}

gboolean
backup_install_revert_data (BackupTask *task, GVariant *manifest, const char *root, const char *suffix, GError **error)
{
  BACKUP_EACH_ENTRY (data, task, manifest, "data")
  {
    const char *path = cluster_lookup_text (*data, "path"), *kept = backup_task_format (task, "%s%s", path, suffix);

    if (exists (kept)
        && ((exists (path)
             && !backup_task_call (
               task, CLUSTER_ARGV ("mv", "-T", "--", path, backup_task_format (task, "%s%s", root, path)), error))
            || !backup_task_call (task, CLUSTER_ARGV ("mv", "-T", "--", kept, path), error)))
      return FALSE;
  }
  return TRUE;
}

static const char *
get_bytes (GVariant *job, const char *key)
{
  const char *text = "";

  g_variant_lookup (job, key, "^&ay", &text);
  return text;
}

/* A variable holds until the end of its file, so each job gets a file. cron skips names with a dot. */
gboolean
backup_install_cron_jobs (BackupTask *task, GVariant *resource, GPtrArray *files, GError **error)
{
  const char *name = g_strcanon (backup_task_keep (task, g_strdup (cluster_lookup_text (resource, "name"))),
                                 G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-", '_');
  guint number = 0;

  BACKUP_EACH_ENTRY (job, task, resource, "cron-jobs")
  {
    gboolean is_script = g_regex_match_simple ("^/etc/cron\\.(hourly|daily|weekly|monthly|yearly)/[\\w-]+\\z",
                                               get_bytes (*job, "path"), G_REGEX_RAW, 0);
    const char *path =
      is_script ? get_bytes (*job, "path") : backup_task_format (task, "/etc/cron.d/%s-%u", name, ++number);
    g_autofree char *text =
      is_script ? g_strdup (get_bytes (*job, "detail"))
                : g_strdup_printf ("%s\n%s %s %s\n", get_bytes (*job, "detail"), get_bytes (*job, "schedule"),
                                   get_bytes (*job, "user"), get_bytes (*job, "command"));

    if (cluster_lookup_flag (*job, "packaged") || *text == '\0')
      continue;
    if (!make_parent (path, error)
        || (!exists (path)
            && !g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, is_script ? 0700 : 0600,
                                          error)))
      return FALSE;
    g_ptr_array_add (files, (char *) path);
  }
  return TRUE;
}
