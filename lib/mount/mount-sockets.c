/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <linux/sockios.h>
#include <sys/ioctl.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "cluster-proc-net.h"
#include "mount-sockets.h"

/* From linux/un.h, which cannot be included together with sys/un.h */
#define IOCTL_UNIX_FILE (SIOCPROTOPRIVATE + 0)

struct _MountSockets
{
  GHashTable *namespaces; /* set of the network namespaces that were read */
  GHashTable *paths;      /* inode of the socket -> path that it was bound to */
  pid_t last_pid;         /* its namespace was read */
};

/**
 * mount_sockets_new:
 *
 * Returns: (transfer full): a cache for one search; it reads each network namespace on first use
 */
MountSockets *
mount_sockets_new (void)
{
  MountSockets *self = g_new0 (MountSockets, 1);

  self->namespaces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->paths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

/**
 * mount_sockets_free:
 * @self: (transfer full): sockets
 *
 * Frees @self.
 */
void
mount_sockets_free (MountSockets *self)
{
  g_hash_table_unref (self->namespaces);
  g_hash_table_unref (self->paths);
  g_free (self);
}

static void
read_namespace (MountSockets *self, pid_t pid)
{
  g_autofree char *link = g_strdup_printf ("/proc/%d/ns/net", (int) pid);
  g_autofree char *namespace = g_file_read_link (link, NULL);
  g_autoptr (GArray) sockets = NULL;

  self->last_pid = pid;
  if (namespace == NULL || g_hash_table_contains (self->namespaces, namespace))
    return;
  sockets = cluster_proc_net_read (pid, CLUSTER_PROC_NET_UNIX);
  /* If the process has exited, another one may show its namespace. */
  if (sockets->len > 0)
    g_hash_table_add (self->namespaces, g_steal_pointer (&namespace));
  for (guint i = 0; i < sockets->len; i++)
    {
      const ClusterProcSocket *one = &g_array_index (sockets, ClusterProcSocket, i);

      if (one->path != NULL && *one->path != '@')
        g_hash_table_insert (self->paths, g_strdup_printf ("%" G_GUINT64_FORMAT, one->inode), g_strdup (one->path));
    }
}

/* Also works when the path was relative or the file has been deleted. Needs Linux 5.6. Returns: an O_PATH descriptor,
 * or -1 */
static int
open_bound_file (pid_t pid, int fd)
{
  int process = pidfd_open (pid, 0);
  int copy = process >= 0 ? pidfd_getfd (process, fd, 0) : -1;
  int file = copy >= 0 ? ioctl (copy, IOCTL_UNIX_FILE) : -1;

  if (copy >= 0)
    close (copy);
  if (process >= 0)
    close (process);
  return file;
}

/**
 * mount_sockets_open_file:
 * @self: sockets
 * @pid: a process
 * @fd: one of its descriptors, a socket
 * @inode: the inode number of the socket, in decimal
 *
 * Returns: an O_PATH descriptor of the file to which the socket is bound, or -1
 */
int
mount_sockets_open_file (MountSockets *self, pid_t pid, int fd, const char *inode)
{
  g_autofree char *link = NULL;
  const char *path;
  int file;

  if (pid != self->last_pid)
    read_namespace (self, pid);
  path = g_hash_table_lookup (self->paths, inode);
  if (path == NULL)
    return -1;
  file = open_bound_file (pid, fd);
  if (file >= 0)
    return file;
  link = g_strdup_printf ("/proc/%d/%s/%s", (int) pid, *path == '/' ? "root" : "cwd", path);
  return open (link, O_PATH | O_CLOEXEC);
}
