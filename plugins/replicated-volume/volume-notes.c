/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "volume-notes.h"
#include "volume-tool.h"

#define NOTES CLUSTER_STATE_DIR "-drbd"
#define LOCKS CLUSTER_RUN_DIR "-drbd"

static gboolean
sync_directory (void)
{
  int fd = open (NOTES, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  gboolean is_synced = fd >= 0 && fsync (fd) == 0;

  if (fd >= 0)
    close (fd);
  return is_synced;
}

static int
open_lock (const char *name, int flags)
{
  g_autofree char *path = g_strdup_printf (LOCKS "/%s.lock", name);

  return open (path, flags | O_RDWR | O_CLOEXEC, 0600);
}

char *
volume_notes_get (const char *name, const char *key)
{
  g_autofree char *path = g_strdup_printf (NOTES "/%s.%s", name, key);
  char *value = NULL;

  g_file_get_contents (path, &value, NULL, NULL);
  return value;
}

gboolean
volume_notes_set (const char *name, const char *key, const char *value, GError **error)
{
  g_autofree char *path = g_strdup_printf (NOTES "/%s.%s", name, key);
  g_autofree char *old = volume_notes_get (name, key);

  if (value == NULL)
    return (unlink (path) == 0 ? sync_directory () : errno == ENOENT) || volume_fail_on_path (error, path);
  g_mkdir_with_parents (NOTES, 0700);
  return g_strcmp0 (old, value) == 0
         || g_file_set_contents_full (path, value, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                      0600, error);
}

int
volume_notes_lock (const char *name, GError **error)
{
  struct flock lock = { .l_type = F_WRLCK };
  int fd = g_mkdir_with_parents (LOCKS, 0700) == 0 ? open_lock (name, O_CREAT) : -1;

  if (fd < 0)
    volume_fail_on_path (error, LOCKS);
  if (fd < 0 || fcntl (fd, F_OFD_SETLK, &lock) == 0)
    return fd;
  close (fd);
  volume_fail (error, CLUSTER_ERROR_CONFLICT, _ ("Another resource uses the volume '%s'. Give each its own VolumeName"),
               name);
  return -1;
}

/* A child that is being started may share the descriptor, so closing it is not enough. */
void
volume_notes_unlock (int fd)
{
  struct flock lock = { .l_type = F_UNLCK };

  fcntl (fd, F_OFD_SETLK, &lock);
  close (fd);
}

gboolean
volume_notes_is_locked (const char *name)
{
  struct flock lock = { .l_type = F_WRLCK };
  int fd = open_lock (name, 0);
  gboolean is_locked = fd >= 0 && fcntl (fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;

  if (fd >= 0)
    close (fd);
  return is_locked;
}
