/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <unistd.h>

#include "service-cron-disk.h"

#define BACKUPS "/var/backups/cluster/cron"

/* cron and run-parts ignore a name with a dot. */
static char *
build_temporary (const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path);

  return g_build_filename (directory, ".cluster-new", NULL);
}

static gboolean
has_text (const char *path, const char *expected)
{
  g_autofree char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) && g_str_equal (text, expected);
}

/* cron compares times in whole seconds, so it would miss a second change within one. */
static void
advance_time (const char *path, time_t before)
{
  struct stat info;

  if (stat (path, &info) == 0 && info.st_mtime == before)
    utimensat (AT_FDCWD, path, (struct timespec[]){ { .tv_nsec = UTIME_OMIT }, { .tv_sec = before + 1 } }, 0);
}

/* crontab(1) takes no lock. An exchange shows what was replaced, so that an edit at that moment can be put back. */
static gboolean
put_in_place (const char *temporary, const char *path, const char *expected)
{
  int code = renameat2 (AT_FDCWD, temporary, AT_FDCWD, path, expected != NULL ? RENAME_EXCHANGE : RENAME_NOREPLACE);

  if (code == 0 && (expected == NULL || has_text (temporary, expected)))
    return TRUE;
  if (code == 0)
    renameat2 (AT_FDCWD, temporary, AT_FDCWD, path, RENAME_EXCHANGE);
  else if (errno == EINVAL && (expected != NULL ? has_text (path, expected) : access (path, F_OK) != 0))
    return g_rename (temporary, path) == 0;
  if (code == 0 || errno == EINVAL || errno == EEXIST || errno == ENOENT)
    errno = EBUSY;
  return FALSE;
}

/* Returns NULL unless @path is a regular file of at most @limit bytes, without a zero byte. */
char *
service_cron_disk_read (const char *path, gsize limit)
{
  g_autofree char *text = NULL;
  struct stat info;
  gsize length;

  if (stat (path, &info) != 0 || !S_ISREG (info.st_mode) || (gsize) info.st_size > limit
      || !g_file_get_contents (path, &text, &length, NULL) || strlen (text) != length)
    return NULL;
  return g_steal_pointer (&text);
}

/* Writes @text with the owner and mode of @like. Fails with G_IO_ERROR_BUSY unless @path still has the text @expected,
 * or is still missing if that is NULL. */
gboolean
service_cron_disk_replace (const char *path,
                           const char *expected,
                           const char *text,
                           const struct stat *like,
                           GError **error)
{
  g_autofree char *temporary = build_temporary (path), *directory = g_path_get_dirname (path);
  struct stat old = { 0 }, old_directory = { 0 };
  gboolean is_done;
  int fd;

  (void) stat (path, &old);
  (void) stat (directory, &old_directory);
  g_unlink (temporary);
  fd = g_open (temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  is_done = fd >= 0 && dprintf (fd, "%s", text) >= 0 && fchown (fd, like->st_uid, like->st_gid) == 0
            && fchmod (fd, like->st_mode & 0777) == 0 && fsync (fd) == 0;
  if (fd >= 0)
    is_done &= close (fd) == 0;
  is_done = (is_done && put_in_place (temporary, path, expected)) || service_cron_disk_fail (path, error);
  g_unlink (temporary);
  if (is_done)
    advance_time (path, old.st_mtime);
  advance_time (directory, old_directory.st_mtime);
  return is_done;
}

/* Makes @to a second name of the file or symbolic link @from, in one step. */
gboolean
service_cron_disk_link (const char *from, const char *to, GError **error)
{
  g_autofree char *temporary = build_temporary (to), *directory = g_path_get_dirname (to);
  struct stat old = { 0 };
  gboolean is_done;

  (void) stat (to, &old);
  g_mkdir_with_parents (directory, 0755);
  g_unlink (temporary);
  is_done = (link (from, temporary) == 0 && g_rename (temporary, to) == 0) || service_cron_disk_fail (to, error);
  g_unlink (temporary);
  advance_time (to, old.st_mtime);
  return is_done;
}

/* Stores @text (nullable), which is about to disappear from @path. The same text is stored once. */
gboolean
service_cron_disk_keep (const char *root, const char *path, const char *text, GError **error)
{
  g_autofree char *directory = g_strconcat (root, BACKUPS, NULL), *name = g_strdelimit (g_strdup (path + 1), "/", '-');
  g_autofree char *sum = text != NULL ? g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1) : NULL;
  g_autofree char *copy = text != NULL ? g_strdup_printf ("%s/%.200s.%.12s", directory, name, sum) : NULL;

  if (text == NULL)
    return TRUE;
  g_mkdir_with_parents (directory, 0700);
  return g_file_set_contents_full (copy, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600,
                                   error);
}

/* Sets @error from errno, and returns FALSE. */
gboolean
service_cron_disk_fail (const char *path, GError **error)
{
  int code = errno;
  g_autofree char *shown = g_filename_display_name (path);

  g_set_error (error, G_IO_ERROR, g_io_error_from_errno (code), _ ("cannot write %s: %s"), shown, g_strerror (code));
  return FALSE;
}
