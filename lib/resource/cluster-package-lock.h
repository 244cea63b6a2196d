/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <fcntl.h>
#include <glib/gstdio.h>

/* dpkg holds the first lock while it runs. apt holds the second one between its calls of dpkg too. */
#define CLUSTER_DPKG_LOCK "/var/lib/dpkg/lock"
#define CLUSTER_APT_LOCK "/var/lib/dpkg/lock-frontend"

/* Tests a lock without taking it, which would make the package manager fail. */
static inline gboolean
cluster_package_lock_is_held (const char *path)
{
  struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
  int fd = g_open (path, O_RDONLY | O_CLOEXEC, 0);
  gboolean is_held = fd >= 0 && fcntl (fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;

  if (fd >= 0)
    g_close (fd, NULL);
  return is_held;
}
