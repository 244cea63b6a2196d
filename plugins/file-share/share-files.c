/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <sys/file.h>

#include "share-files.h"

#define SUFFIX ".share"

static char *
build_path (const char *resource_id)
{
  return g_strconcat (SHARE_FILES_DIRECTORY "/", resource_id, SUFFIX, NULL);
}

static gboolean
fail_with_errno (const char *path, GError **error)
{
  int code = errno;

  g_set_error (error, G_IO_ERROR, g_io_error_from_errno (code), _ ("cannot write “%1$s”: %2$s"), path,
               g_strerror (code));
  return FALSE;
}

static gboolean
replace_file (const char *path, const char *text, GError **error)
{
  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}

static gboolean
write_index (GError **error)
{
  g_autoptr (GDir) directory = g_dir_open (SHARE_FILES_DIRECTORY, 0, error);
  g_autoptr (GString) text = g_string_new ("# Written by Cluster Server's file-share resources.\n");
  const char *name;

  if (directory == NULL)
    return FALSE;
  while ((name = g_dir_read_name (directory)) != NULL)
    if (g_str_has_suffix (name, SUFFIX))
      g_string_append_printf (text, "include = %s/%s\n", SHARE_FILES_DIRECTORY, name);
  return replace_file (SHARE_FILES_INDEX, text->str, error);
}

/**
 * share_files_read:
 * @resource_id: a resource
 *
 * Returns: (nullable): its section, if it has one on this node
 */
char *
share_files_read (const char *resource_id)
{
  g_autofree char *path = build_path (resource_id);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, NULL);
  return text;
}

/**
 * share_files_write:
 * @resource_id: a resource
 * @section: (nullable): its section, or %NULL to remove it
 * @error: return location for an error
 *
 * Several threads and monitors may call this at once.
 *
 * Returns: whether the files were written
 */
gboolean
share_files_write (const char *resource_id, const char *section, GError **error)
{
  g_autofree char *path = build_path (resource_id);
  gboolean is_done;
  int lock;

  if (g_mkdir_with_parents (SHARE_FILES_DIRECTORY, 0755) != 0
      || (lock = open (SHARE_FILES_DIRECTORY "/lock", O_RDWR | O_CREAT | O_CLOEXEC, 0600)) < 0)
    return fail_with_errno (SHARE_FILES_DIRECTORY, error);
  if (flock (lock, LOCK_EX) != 0)
    is_done = fail_with_errno (SHARE_FILES_DIRECTORY, error);
  else if (section != NULL)
    is_done = replace_file (path, section, error);
  else
    is_done = g_unlink (path) == 0 || errno == ENOENT || fail_with_errno (path, error);
  is_done = is_done && write_index (error);
  g_close (lock, NULL);
  return is_done;
}
