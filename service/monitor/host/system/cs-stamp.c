/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <gio/gunixinputstream.h>
#include <string.h>

#include "cs-stamp.h"

#define HASHED_SIZE_MAX ((gint64) 512 * 1024 * 1024)

/* Every change of a file's contents, mode or owner sets its ctime. */
void
cs_stamp_add_info (GString *stamp, const char *path, const struct stat *info)
{
  gint64 fields[] = { (gint64) info->st_ino, info->st_size, info->st_ctim.tv_sec, info->st_ctim.tv_nsec };

  g_string_append (stamp, path);
  g_string_append_len (stamp, (const char *) fields, sizeof fields);
}

/* Follows symbolic links. A missing file adds nothing. */
void
cs_stamp_add_file (GString *stamp, const char *path)
{
  struct stat info;

  if (stat (path, &info) == 0)
    cs_stamp_add_info (stamp, path, &info);
}

/* Stores a digest of @stamp in @last. Returns whether it differs from the one before. */
gboolean
cs_stamp_renew (char **last, const GString *stamp)
{
  g_autofree char *before = *last;

  *last = g_compute_checksum_for_data (G_CHECKSUM_SHA1, (const guchar *) stamp->str, stamp->len);
  return g_strcmp0 (before, *last) != 0;
}

/* Returns the digest of a regular file as text, without holding the file in memory. NULL if it cannot be read. */
GBytes *
cs_stamp_hash_file (const char *path)
{
  int fd = open (path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  g_autoptr (GInputStream) stream = fd >= 0 ? g_unix_input_stream_new (fd, TRUE) : NULL;
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guchar buffer[65536];
  struct stat info;
  gssize size;
  char *text;

  if (stream == NULL || fstat (fd, &info) != 0 || !S_ISREG (info.st_mode) || info.st_size > HASHED_SIZE_MAX)
    return NULL;
  while ((size = g_input_stream_read (stream, buffer, sizeof buffer, NULL, NULL)) > 0)
    g_checksum_update (checksum, buffer, size);
  if (size < 0)
    return NULL;
  text = g_strdup (g_checksum_get_string (checksum));
  return g_bytes_new_take (text, strlen (text));
}
