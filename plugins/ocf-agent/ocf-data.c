/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-mount-table.h"
#include "ocf-data.h"

/* Decides whether a path holds data that would stay on this node. The cost does not grow with the data. */

#define ENTRIES_MAX 512

/* Source: the Filesystem Hierarchy Standard. Files in /etc are configuration. */
#define WITHOUT_DATA                                                                                                   \
  "^/(bin|boot|dev|etc|lib[^/]*|proc|run|sbin|sys|tmp|usr/(s?bin|lib[^/]*|share)|var/(lock|log|run|tmp))(/|$)"         \
  "|^/(usr|var|var/lib)?$|\\.(log|pid)$"

static gboolean
may_be_data (OcfData *self, const char *path)
{
  GUnixMountEntry *mount = cluster_mount_find (self->mounts, path);

  for (const char **top = self->skipped; top != NULL && *top != NULL; top++)
    {
      g_autofree char *plain = g_canonicalize_filename (*top, "/");

      if (g_str_has_prefix (path, plain) && strchr ("/", path[strlen (plain)]) != NULL)
        return FALSE;
    }
  return (mount == NULL || !cluster_mount_is_remote (mount))
         && !g_regex_match_simple (WITHOUT_DATA, path, G_REGEX_RAW, 0);
}

/* Whether @path holds more than empty files and directories. A tree that is too large to tell does. */
static gboolean
has_files (OcfData *self, const char *path, guint *budget)
{
  g_autoptr (GDir) directory = NULL;
  const char *name;
  struct stat info;

  if ((*budget)-- == 0)
    return TRUE;
  if (!may_be_data (self, path) || lstat (path, &info) != 0)
    return FALSE;
  directory = S_ISDIR (info.st_mode) ? g_dir_open (path, 0, NULL) : NULL;
  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      if (has_files (self, child, budget))
        return TRUE;
    }
  return S_ISREG (info.st_mode) && info.st_size > 0;
}

/* @input is that of the verb `inspect`, and must outlive @self. */
void
ocf_data_init (OcfData *self, GVariant *input)
{
  self->mounts = g_unix_mounts_get (NULL);
  self->filled = g_tree_new_full ((GCompareDataFunc) (GCallback) strcmp, NULL, g_free, NULL);
  self->skipped = NULL;
  g_variant_lookup (input, "skip", "^a&s", &self->skipped);
}

void
ocf_data_clear (OcfData *self)
{
  g_clear_list (&self->mounts, (GDestroyNotify) g_unix_mount_free);
  g_clear_pointer (&self->filled, g_tree_unref);
  g_clear_pointer (&self->skipped, g_free);
}

/* Adds the file or directory @path if it has contents. @name (nullable) stands for a path that differs between nodes.
 */
void
ocf_data_add (OcfData *self, const char *path, const char *name, gboolean is_written)
{
  g_autofree char *plain = g_canonicalize_filename (path, "/");
  g_autofree char *real = *path == '/' && may_be_data (self, plain) ? realpath (plain, NULL) : NULL;
  const char *kind = is_written ? "written" : "named";
  guint budget = ENTRIES_MAX;
  char *key;

  if (real == NULL || !has_files (self, real, &budget))
    return;
  if (g_str_has_prefix (real, "/var/cache/") || !cluster_mount_is_own_disk (cluster_mount_find (self->mounts, real)))
    kind = "doubtful";
  key = g_utf8_make_valid (name != NULL ? name : real, -1);
  if (is_written || g_tree_lookup (self->filled, key) == NULL)
    g_tree_replace (self->filled, key, (gpointer) kind);
  else
    g_free (key);
}

/* A file stands for the application's directory below a common one, or else for its own directory. */
static void
add_written_file (OcfData *self, const char *path)
{
  g_autoptr (GRegex) regex = g_regex_new ("^/(home|opt|srv|var/[^/]+)/[^/]+", G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *top =
    g_regex_match (regex, path, 0, &match) ? g_match_info_fetch (match, 0) : g_path_get_dirname (path);

  if (*path == '/' && may_be_data (self, path) && !g_tree_lookup_extended (self->filled, top, NULL, NULL)
      && g_file_test (path, G_FILE_TEST_IS_REGULAR))
    ocf_data_add (self, top, NULL, TRUE);
}

/* The mode of a link in /proc/PID/fd shows how the file was opened. Source: proc(5). */
static void
add_open_files (OcfData *self, guint64 pid)
{
  g_autofree char *folder = g_strdup_printf ("/proc/%" G_GUINT64_FORMAT "/fd", pid);
  g_autoptr (GDir) directory = g_dir_open (folder, 0, NULL);
  const char *name;

  for (guint i = 0; i < ENTRIES_MAX && directory != NULL && (name = g_dir_read_name (directory)) != NULL; i++)
    {
      g_autofree char *link = g_build_filename (folder, name, NULL), *path = g_file_read_link (link, NULL);
      struct stat info;

      if (path != NULL && lstat (link, &info) == 0 && (info.st_mode & S_IWUSR) != 0)
        add_written_file (self, path);
    }
}

/* Adds the directories that are named after the init script, and those in which its daemon has files open for writing.
 * Debian's scripts hand their start to systemd. The daemons of other scripts are found by their PID files. */
void
ocf_data_add_of_script (OcfData *self, const char *script)
{
  static const char *const tops[] = { "/srv", "/var/lib", "/var/opt", "/var/spool" };
  g_autofree char *lists = g_strdup_printf ("{/sys/fs/cgroup/{,systemd/}system.slice/%s.service/cgroup.procs,"
                                            "/run/%s.pid,/run/%s/*.pid}",
                                            script, script, script);
  glob_t found = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    {
      g_autofree char *path = g_build_filename (tops[i], script, NULL);

      ocf_data_add (self, path, NULL, TRUE);
    }
  glob (lists, GLOB_BRACE, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    {
      g_autofree char *text = NULL;
      char *at = g_file_test (found.gl_pathv[i], G_FILE_TEST_IS_REGULAR)
                     && g_file_get_contents (found.gl_pathv[i], &text, NULL, NULL)
                   ? text
                   : NULL;
      guint64 pid;

      for (guint count = 0; at != NULL && count < ENTRIES_MAX && (pid = g_ascii_strtoull (at, &at, 10)) != 0; count++)
        add_open_files (self, pid);
    }
  globfree (&found);
}

/* Returns a floating a{ss}. */
GVariant *
ocf_data_to_variant (OcfData *self)
{
  GVariantBuilder filled = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (GTreeNode *node = g_tree_node_first (self->filled); node != NULL; node = g_tree_node_next (node))
    g_variant_builder_add (&filled, "{ss}", g_tree_node_key (node), g_tree_node_value (node));
  return g_variant_builder_end (&filled);
}
