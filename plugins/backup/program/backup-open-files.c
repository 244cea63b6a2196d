/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glob.h>
#include <sys/sysmacros.h>

#include "backup-open-files.h"

/* Source: proc(5). Files are compared by inode, because a container knows them under other paths. */

static guint64
make_key (guint64 device, guint64 inode)
{
  return inode ^ device << 40;
}

/* It must not wait for the server of a network file system. */
static void
add_file (GHashTable *files, const char *link)
{
  struct statx info;
  guint64 key;

  if (statx (AT_FDCWD, link, AT_STATX_DONT_SYNC, STATX_TYPE | STATX_INO, &info) != 0 || !S_ISREG (info.stx_mode))
    return;
  key = make_key (makedev (info.stx_dev_major, info.stx_dev_minor), info.stx_ino);
  g_hash_table_add (files, g_memdup2 (&key, sizeof key));
}

/* The permissions of a link are the mode of its descriptor. */
static void
add_descriptors (GHashTable *files, const char *process)
{
  g_autofree char *directory = g_build_filename (process, "fd", NULL);
  g_autoptr (GDir) links = g_dir_open (directory, 0, NULL);

  for (const char *name; links != NULL && (name = g_dir_read_name (links)) != NULL;)
    {
      g_autofree char *link = g_build_filename (directory, name, NULL);
      struct stat info;

      if (lstat (link, &info) == 0 && (info.st_mode & S_IRUSR) != 0 && (info.st_mode & S_IWUSR) != 0)
        add_file (files, link);
    }
}

static void
add_mappings (GHashTable *files, const char *process)
{
  g_autofree char *path = g_build_filename (process, "maps", NULL), *text = NULL;
  g_auto (GStrv) lines = g_strsplit (g_file_get_contents (path, &text, NULL, NULL) ? text : "", "\n", -1);

  for (char **line = lines; *line != NULL; line++)
    {
      char *rest;
      guint64 start = g_ascii_strtoull (*line, &rest, 16), end = g_ascii_strtoull (rest + (*rest == '-'), &rest, 16);
      g_autofree char *link =
        g_str_has_prefix (rest, " rw-s")
          ? g_strdup_printf ("%s/map_files/%" G_GINT64_MODIFIER "x-%" G_GINT64_MODIFIER "x", process, start, end)
          : NULL;

      if (link != NULL)
        add_file (files, link);
    }
}

GHashTable *
backup_open_files_list (void)
{
  GHashTable *files = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  glob_t processes = { 0 };

  glob ("/proc/[1-9]*", GLOB_NOSORT, NULL, &processes);
  for (gsize i = 0; i < processes.gl_pathc; i++)
    {
      add_descriptors (files, processes.gl_pathv[i]);
      add_mappings (files, processes.gl_pathv[i]);
    }
  globfree (&processes);
  return files;
}

gboolean
backup_open_files_contain (GHashTable *files, const struct stat *info)
{
  return g_hash_table_contains (files, &(guint64){ make_key (info->st_dev, info->st_ino) });
}
