/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-proc-mounts.h"
#include "cluster-reach.h"
#include "cs-file-servers.h"

/* Finds out whether a failover would end a wait for NFS, SMB or GlusterFS. The kernel does not tell which mount a
 * process waits for, so all of its mounts count. */

/* A shorter interruption costs the clients less than a failover. */
#define LASTING_US (30 * G_TIME_SPAN_SECOND)

static char *
dup_option (struct libmnt_fs *mount, const char *name)
{
  char *value;
  size_t size;

  return mnt_fs_get_option (mount, name, &value, &size) == 0 ? g_strndup (value, size) : NULL;
}

/* Returns: (nullable): ADDRESS:PORT of the file server */
static char *
find_server (struct libmnt_fs *mount)
{
  const char *source = mnt_fs_get_source (mount), *port = mnt_fs_match_fstype (mount, "nfs,nfs4") ? "2049" : "445";
  g_autofree char *address = dup_option (mount, "addr"), *own_port = dup_option (mount, "port");

  if (mnt_fs_match_fstype (mount, "fuse.glusterfs"))
    return g_strdup_printf ("%.*s:24007", (int) strcspn (source, ":"), source);
  if (address == NULL || !mnt_fs_match_fstype (mount, "nfs,nfs4,cifs,smb3"))
    return NULL;
  if (own_port != NULL && !g_str_equal (own_port, "0"))
    port = own_port;
  return g_strdup_printf (strchr (address, ':') != NULL ? "[%s]:%s" : "%s:%s", address, port);
}

/* Returns the mount table of the process, which is empty if that has exited. */
GPtrArray *
cs_file_servers_read_mounts (int pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/mounts", pid);

  return cluster_proc_mounts_read (path);
}

/* Returns whether this node has lacked a server in @mounts for some time, while a standby reaches each one that it
 * lacks. Blocks for some seconds for each silent server. */
gboolean
cs_file_servers_compare (CsFileServers *self, ClusterResource *resource, GPtrArray *mounts, gint64 now)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean has_lost = FALSE;

  for (guint i = 0; i < mounts->len && !cluster_resource_is_cancelled (resource); i++)
    {
      char *server = find_server (mounts->pdata[i]);

      if (server == NULL || !g_hash_table_add (seen, server) || cluster_reach_test (server) == CLUSTER_REACH_ANSWERS)
        continue;
      has_lost = TRUE;
      cluster_reach_compare (resource, server, &self->excused_until);
      if (now < self->excused_until)
        break;
    }
  if (!has_lost || now < self->excused_until)
    self->alone_since = 0;
  else if (self->alone_since == 0)
    self->alone_since = now;
  return self->alone_since != 0 && now >= self->alone_since + LASTING_US;
}
