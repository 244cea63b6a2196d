/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mount-users.h"
#include "volume-accounts.h"
#include "volume-directories.h"
#include "volume-originals.h"
#include "volume-tool.h"

#define NOTE_PREFIX "Volume: "
#define NOTE_SERIAL "\nSerial: %" G_GINT64_MODIFIER "x\n"
#define NOTE_MAX 16384
#define OPEN_DIRECTORY (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

/* A rename cannot leave a mount or a subvolume, so their originals stay inside. */
static char *
build_base (const char *path)
{
  g_autoptr (MountEntry) entry = mount_table_find_target (path);
  g_autofree char *parent = g_path_get_dirname (path);
  struct stat own, above;
  gboolean is_inside =
    entry != NULL || stat (path, &own) != 0 || stat (parent, &above) != 0 || own.st_dev != above.st_dev;

  return g_strconcat (path, is_inside ? "/" : "", VOLUME_ORIGINALS_SUFFIX, NULL);
}

static char *
choose_name (const char *base)
{
  char *name = g_strdup (base);

  for (guint i = 2; g_file_test (name, G_FILE_TEST_EXISTS); i++)
    {
      g_free (name);
      name = g_strdup_printf ("%s.%u", base, i);
    }
  return name;
}

/* An empty subdirectory remains, because package scripts and configuration tests expect it. */
static gboolean
move_entry (int from, int to, const char *name)
{
  struct stat info;

  if (fstatat (from, name, &info, AT_SYMLINK_NOFOLLOW) != 0)
    return FALSE;
  /* A name that is taken has been moved already. */
  if (renameat2 (from, name, to, name, RENAME_NOREPLACE) != 0)
    return errno == EEXIST;
  return !S_ISDIR (info.st_mode)
         || (mkdirat (from, name, 0700) == 0
             && fchownat (from, name, info.st_uid, info.st_gid, AT_SYMLINK_NOFOLLOW) == 0
             && fchmodat (from, name, info.st_mode & ALLPERMS, AT_SYMLINK_NOFOLLOW) == 0);
}

static gboolean
move_entries (const char *path, const char *kept, GError **error)
{
  g_autoptr (GDir) entries = g_dir_open (path, 0, NULL);
  int from = open (path, OPEN_DIRECTORY), to = open (kept, OPEN_DIRECTORY);
  gboolean is_done = entries != NULL && from >= 0 && to >= 0 && fchown (to, 0, 0) == 0 && fchmod (to, 0700) == 0;
  const char *name;

  while (is_done && (name = g_dir_read_name (entries)) != NULL)
    is_done = g_str_has_prefix (name, VOLUME_ORIGINALS_SUFFIX) || move_entry (from, to, name);
  if (!is_done)
    volume_fail_on_path (error, path);
  if (from >= 0)
    close (from);
  if (to >= 0)
    close (to);
  return is_done;
}

static gboolean
write_note (const VolumeSite *site, const char *path, guint64 serial, const char *kept, GError **error)
{
  g_autofree char *file = g_build_filename (path, VOLUME_ORIGINALS_NOTE, NULL);
  g_autofree char *text = g_strdup_printf (
    NOTE_PREFIX
    "%s" NOTE_SERIAL "\n"
    "The data of this directory is on a replicated volume, which is not mounted here.\n"
    "The volume would hide new files, so the directory is locked. To find the volume, run: cluster volume list\n"
    "Deleting its group unlocks it. If the cluster is gone, use chattr -R -i, and delete this file.\n"
    "Any files that were here before the import are in %s\n",
    site->id, serial, kept);

  return g_file_set_contents_full (file, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}

static char *
read_note (const char *path)
{
  g_autofree char *file = g_build_filename (path, VOLUME_ORIGINALS_NOTE, NULL), *text = NULL;
  struct stat info;

  if (lstat (file, &info) != 0 || !S_ISREG (info.st_mode) || info.st_size > NOTE_MAX
      || !g_file_get_contents (file, &text, NULL, NULL) || !g_str_has_prefix (text, NOTE_PREFIX))
    return NULL;
  return g_steal_pointer (&text);
}

char *
volume_originals_dup_successor (const char *path)
{
  g_autofree char *text = read_note (path);

  return text != NULL ? g_strdup (g_strdelimit (text, "\n", '\0') + strlen (NOTE_PREFIX)) : NULL;
}

gboolean
volume_originals_are_retired (const char *path, guint64 serial)
{
  g_autofree char *text = read_note (path), *line = g_strdup_printf (NOTE_SERIAL, serial);

  return text != NULL && strstr (text, line) != NULL;
}

gboolean
volume_originals_check_unused (const char *path, GError **error)
{
  g_autoptr (GArray) users = mount_users_list_covered (path, TRUE);
  g_autofree char *names = mount_users_describe (users);

  return users->len == 0
         || volume_fail (error, CLUSTER_ERROR_BUSY,
                         _ ("'%s' is still in use by %s; stop these processes, or add their service to the group"),
                         path, names);
}

gboolean
volume_originals_retire (const VolumeSite *site, const char *path, guint64 serial, GError **error)
{
  g_autofree char *base = NULL, *partial = NULL, *kept = NULL;

  if (volume_originals_are_retired (path, serial) || !g_file_test (path, G_FILE_TEST_IS_DIR))
    return TRUE;
  if (!volume_directories_check_plain (path, error) || !volume_accounts_check_logins (path, error)
      || !volume_originals_check_unused (path, error))
    return FALSE;
  base = build_base (path);
  kept = choose_name (base);
  partial = g_strconcat (base, "-", site->id, NULL);
  if (mkdir (partial, 0700) != 0 && errno != EEXIST)
    return volume_fail_on_path (error, partial);
  if (!move_entries (path, partial, error))
    return FALSE;
  if (rmdir (partial) != 0)
    {
      if (rename (partial, kept) != 0)
        return volume_fail_on_path (error, kept);
      cluster_resource_log (site->resource, G_LOG_LEVEL_MESSAGE,
                            _ ("this node's original files of '%s' are kept in '%s'"), path, kept);
    }
  return write_note (site, path, serial, kept, error);
}
