/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-proc-net.h"
#include "cs-process-sockets.h"

/* The sockets of a server's processes. The limits keep a server with very many clients from holding up the monitor.
 * Listeners have the first descriptors, and come first in the kernel's tables. */

#define DESCRIPTORS_MAX 256

/* Returns the set of the inodes of the sockets that @pids have open. */
GHashTable *
cs_process_list_sockets (const GArray *pids)
{
  static const char prefix[] = "socket:[";
  GHashTable *inodes = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < pids->len; i++)
    {
      g_autofree char *folder = g_strdup_printf ("/proc/%d/fd", g_array_index (pids, int, i));
      g_autoptr (GDir) descriptors = g_dir_open (folder, 0, NULL);
      const char *name;

      for (guint j = 0; descriptors != NULL && j < DESCRIPTORS_MAX && (name = g_dir_read_name (descriptors)) != NULL;
           j++)
        {
          g_autofree char *path = g_build_filename (folder, name, NULL), *target = g_file_read_link (path, NULL);

          if (target != NULL && g_str_has_prefix (target, prefix))
            g_hash_table_add (inodes, GUINT_TO_POINTER (g_ascii_strtoull (target + strlen (prefix), NULL, 10)));
        }
    }
  return inodes;
}

/* Returns: (element-type CsTcpSocket): those of @inodes that listen, or are connected to another address. That leaves
 * out the connections of a health check. */
GArray *
cs_process_describe_sockets (GHashTable *inodes)
{
  GArray *sockets = g_array_new (FALSE, FALSE, sizeof (CsTcpSocket));
  g_autoptr (GArray) all = NULL;

  if (g_hash_table_size (inodes) == 0)
    return sockets;
  all = cluster_proc_net_read (0, CLUSTER_PROC_NET_TCP);
  for (guint i = 0; i < all->len; i++)
    {
      const ClusterProcSocket *one = &g_array_index (all, ClusterProcSocket, i);
      CsTcpSocket found = { (guint) one->inode, one->port, one->unsent_bytes, one->is_listener };

      if (g_hash_table_contains (inodes, GUINT_TO_POINTER (found.inode))
          && (one->is_listener || (one->is_established && !IN6_ARE_ADDR_EQUAL (&one->address, &one->peer_address))))
        g_array_append_val (sockets, found);
    }
  return sockets;
}
