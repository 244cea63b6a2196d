/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

#include "cs-process-sockets.h"

/* The sockets of a server's processes. The limits keep a server with very many clients from holding up the monitor.
 * Listeners have the first descriptors, and come first in the kernel's tables. */

#define DESCRIPTORS_MAX 256
#define LINES_MAX 4096

/* The columns of /proc/net/tcp, if colons separate them too. Source: the kernel's proc_net_tcp.rst. */
enum
{
  LOCAL_ADDRESS = 1,
  LOCAL_PORT = 2,
  PEER_ADDRESS = 3,
  STATE = 5,
  SEND_QUEUE = 6,
  INODE = 13,
};

static void
add_line (char *line, GHashTable *inodes, GArray *sockets)
{
  char *columns[INODE + 1], *rest = NULL;
  CsTcpSocket found;
  guint64 state;

  for (guint i = 0; i < G_N_ELEMENTS (columns); i++)
    if ((columns[i] = strtok_r (i == 0 ? line : NULL, " :", &rest)) == NULL)
      return;
  state = g_ascii_strtoull (columns[STATE], NULL, 16);
  found.inode = (guint) g_ascii_strtoull (columns[INODE], NULL, 10);
  found.port = (guint16) g_ascii_strtoull (columns[LOCAL_PORT], NULL, 16);
  found.unsent = (guint) g_ascii_strtoull (columns[SEND_QUEUE], NULL, 16);
  found.is_listener = state == TCP_LISTEN;
  if (g_hash_table_contains (inodes, GUINT_TO_POINTER (found.inode))
      && (found.is_listener
          || (state == TCP_ESTABLISHED && !g_str_equal (columns[LOCAL_ADDRESS], columns[PEER_ADDRESS]))))
    g_array_append_val (sockets, found);
}

static void
add_table (const char *path, GHashTable *inodes, GArray *sockets)
{
  FILE *table = fopen (path, "re");
  char line[256];

  if (table == NULL)
    return;
  for (guint i = 0; i < LINES_MAX && fgets (line, sizeof line, table) != NULL; i++)
    add_line (line, inodes, sockets);
  (void) fclose (table);
}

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

  if (g_hash_table_size (inodes) == 0)
    return sockets;
  add_table ("/proc/net/tcp", inodes, sockets);
  add_table ("/proc/net/tcp6", inodes, sockets);
  return sockets;
}
