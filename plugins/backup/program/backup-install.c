/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "backup-databases.h"
#include "backup-install.h"
#include "mount-table.h"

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

static gboolean
is_within (const char *path, const char *const *directories)
{
  while (*directories != NULL && !mount_path_is_within (path, *directories))
    directories++;
  return *directories != NULL;
}

/* A directory comes before its contents. They move with it, and it would otherwise replace them. */
static const char **
list_in_order (BackupTask *task, GVariant *manifest, const char *key)
{
  const char **paths = backup_task_list_texts (task, manifest, key);

  qsort (paths, g_strv_length ((char **) paths), sizeof *paths, cluster_compare_strings);
  return paths;
}

static int
compare_data (const void *one, const void *other)
{
  return strcmp (cluster_lookup_text (*(GVariant *const *) one, "path"),
                 cluster_lookup_text (*(GVariant *const *) other, "path"));
}

static GVariant **
list_data_in_order (BackupTask *task, GVariant *manifest)
{
  GVariant **data = backup_task_list_entries (task, manifest, "data");

  qsort (data, g_variant_n_children (backup_task_get_map (task, manifest, "data", "aa{sv}")), sizeof *data,
         compare_data);
  return data;
}

const char **
backup_install_list_replaced (BackupTask *task, GVariant *manifest)
{
  const char **paths = list_in_order (task, manifest, "configuration"), **next = paths;

  for (const char **path = paths; *path != NULL; path++)
    if (exists (*path))
      *next++ = *path;
  *next = NULL;
  return paths;
}

gboolean
backup_install_check_nesting (BackupTask *task, GVariant *manifest, const char *command, GError **error)
{
  BACKUP_EACH_ENTRY (inner, task, manifest, "data")
  BACKUP_EACH_ENTRY (outer, task, manifest, "data")
  if (g_strv_contains (CLUSTER_ARGV ("volume", "disk"), cluster_lookup_text (*inner, "kind"))
      && !g_str_equal (cluster_lookup_text (*outer, "kind"), "volume")
      && !g_str_equal (cluster_lookup_text (*inner, "path"), cluster_lookup_text (*outer, "path"))
      && mount_path_is_within (cluster_lookup_text (*inner, "path"), cluster_lookup_text (*outer, "path")))
    return backup_fail (
      error, CLUSTER_ERROR_UNSUPPORTED,
      _ ("The cluster does not replace a directory that has the mount point %s in it. To get the files "
         "and put them in place yourself, run: %s --to=/root/restored"),
      cluster_lookup_text (*inner, "path"), command);
  return TRUE;
}

/* The mentions come first, because a directory among them is only added as a whole. */
gboolean
backup_install_configuration (BackupTask *task, GVariant *manifest, const char *root, const char *kept, GError **error)
{
  const char **configuration = list_in_order (task, manifest, "configuration");

  if (!make_parent (kept, error) || !backup_make_directory (kept, error))
    return FALSE;
  BACKUP_EACH_TEXT (path, task, manifest, "packaged")
  {
    const char *restored = backup_task_format (task, "%s%s", root, *path);

    if (exists (*path) && exists (restored)
        && !backup_task_call (task, CLUSTER_ARGV ("cp", "-aT", "--remove-destination", "--", *path, restored), error))
      return FALSE;
  }
  for (const char **path = list_in_order (task, manifest, "mentions"); *path != NULL; path++)
    if (!is_within (*path, configuration) && !put (task, root, *path, NULL, error))
      return FALSE;
  for (const char **path = configuration; *path != NULL; path++)
    if (!put (task, root, *path, backup_task_format (task, "%s%s", kept, *path), error))
      return FALSE;
  return backup_task_call (task, CLUSTER_ARGV ("systemctl", "daemon-reload"), error);
}

gboolean
backup_install_data (BackupTask *task, GVariant *manifest, const char *root, const char *suffix, GError **error)
{
  for (GVariant **data = list_data_in_order (task, manifest); *data != NULL; data++)
    {
      const char *path = cluster_lookup_text (*data, "path"), *directory = cluster_lookup_text (*data, "directory");
      const char *kind = cluster_lookup_text (*data, "kind"), *source = backup_task_format (task, "%s%s", root, path);
      /* A disk is where this node has mounted it. */
      g_autofree char *mounted = g_str_equal (kind, "disk") ? realpath (directory, NULL) : NULL;

      if (g_str_equal (kind, "volume"))
        continue;
      if (exists (source)
          && !backup_task_call (
            task,
            CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "exchange", source, mounted != NULL ? mounted : path, suffix),
            error))
        return FALSE;
      if (!exists (directory) && exists (path)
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
