/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-state-lock.h"

#define LOCK_NAME "cluster.lock"

static char *
describe_holder (int fd)
{
  char text[32] = "";
  g_autofree char *comm_path = NULL;
  g_autofree char *name = NULL;

  if (pread (fd, text, sizeof text - 1, 0) <= 0)
    return g_strdup (_("another process"));
  comm_path = g_strdup_printf ("/proc/%d/comm", atoi (text));
  if (!g_file_get_contents (comm_path, &name, NULL, NULL))
    return g_strdup_printf (_("process %d"), atoi (text));
  return g_strdup_printf (_("process %d (%s)"), atoi (text), g_strchomp (name));
}

/**
 * cs_state_lock_take:
 * @directory: of the database
 * @error: %CLUSTER_ERROR_BUSY: another process has it, and which; %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_FAILED
 *
 * Takes the lock that keeps two services from writing one database. It ends with the process, or when the descriptor is closed.
 *
 * Returns: a descriptor to keep, or -1
 */
int
cs_state_lock_take (const char  *directory,
                    GError     **error)
{
  g_autofree char *path = g_build_filename (directory, LOCK_NAME, NULL);
  g_autofree char *holder = NULL;
  char text[32];
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

  if (fd < 0)
    {
      int cause = errno;

      g_set_error (error, CLUSTER_ERROR, cause == ENOENT ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_FAILED,
                   cause == ENOENT ? _("Cannot use the cluster database directory %s: %s. Create it and make the cluster service's user its owner")
                   : cause == EROFS ? _("Cannot write to the cluster database directory %s: %s. Remount its file system read-write")
                                    : _("Cannot write to the cluster database directory %s: %s. Check its owner and permissions, and the disk"),
                   directory, g_strerror (cause));
      return -1;
    }
  if (flock (fd, LOCK_EX | LOCK_NB) != 0)
    {
      holder = describe_holder (fd);
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                   _("The cluster database in %s is in use by %s. Stop that process first, or use a different directory"), directory, holder);
      close (fd);
      return -1;
    }
  g_snprintf (text, sizeof text, "%d\n", (int) getpid ());
  /* The number is a hint for people; a full disk must not keep the service from starting. */
  if (ftruncate (fd, 0) != 0 || pwrite (fd, text, strlen (text), 0) < 0)
    g_debug ("%s: %s", path, g_strerror (errno));
  return fd;
}
