/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

#include "cluster-proc-net.h"

#define TCP_ROWS_MAX 4096
#define HEX_WORD_LENGTH 8
#define UNIX_ACCEPTS 0x10000

/* The columns, if colons separate them too. Source: proc_net(5), and the kernel's proc_net_tcp.rst. */
enum
{
  INET_ADDRESS = 1,
  INET_PORT = 2,
  INET_PEER_ADDRESS = 3,
  INET_STATE = 5,
  INET_SEND_QUEUE = 6,
  INET_RECEIVE_QUEUE = 7,
  INET_INODE = 13,

  UNIX_FLAGS = 3,
  UNIX_INODE = 6,

  NETLINK_PROTOCOL = 1,
  NETLINK_GROUPS = 3,
  NETLINK_INODE = 9,
};

/* The inode is the last column that is split off. */
static const struct
{
  const char *files[3];
  guint inode_column;
} tables[] = {
  [CLUSTER_PROC_NET_TCP] = { { "tcp", "tcp6" }, INET_INODE },
  [CLUSTER_PROC_NET_TCP_LISTENERS] = { { "tcp", "tcp6" }, INET_INODE },
  [CLUSTER_PROC_NET_UDP] = { { "udp", "udp6" }, INET_INODE },
  [CLUSTER_PROC_NET_UNIX] = { { "unix" }, UNIX_INODE },
  [CLUSTER_PROC_NET_NETLINK] = { { "netlink" }, NETLINK_INODE },
};

static void
socket_clear (gpointer data)
{
  g_free (((ClusterProcSocket *) data)->path);
}

static guint32
parse_hex (const char *text)
{
  return (guint32) g_ascii_strtoull (text, NULL, 16);
}

/* The kernel prints words in the machine's byte order. */
static struct in6_addr
parse_address (const char *hex)
{
  struct in6_addr address = { .s6_addr = { [10] = 0xff, [11] = 0xff } };
  gsize n_words = MIN (strlen (hex) / HEX_WORD_LENGTH, 4);

  for (gsize i = 0; i < n_words; i++)
    {
      char word[HEX_WORD_LENGTH + 1];

      g_strlcpy (word, hex + i * HEX_WORD_LENGTH, sizeof word);
      address.s6_addr32[4 - n_words + i] = parse_hex (word);
    }
  return address;
}

static gboolean
parse_line (ClusterProcNetTable table, char *line, ClusterProcSocket *socket)
{
  char *columns[INET_INODE + 1] = { NULL }, *rest = NULL;

  line[strcspn (line, "\n")] = '\0';
  for (guint i = 0; i <= tables[table].inode_column; i++)
    if ((columns[i] = strtok_r (i == 0 ? line : NULL, " :", &rest)) == NULL)
      return FALSE;
  /* This also skips the headings. */
  if (!g_ascii_string_to_unsigned (columns[tables[table].inode_column], 10, 0, G_MAXUINT64, &socket->inode, NULL))
    return FALSE;
  if (table == CLUSTER_PROC_NET_UNIX)
    {
      socket->is_listener = (parse_hex (columns[UNIX_FLAGS]) & UNIX_ACCEPTS) != 0;
      socket->path = *rest != '\0' ? g_strdup (rest) : NULL;
    }
  else if (table == CLUSTER_PROC_NET_NETLINK)
    {
      socket->protocol = (guint) g_ascii_strtoull (columns[NETLINK_PROTOCOL], NULL, 10);
      socket->groups = parse_hex (columns[NETLINK_GROUPS]);
    }
  else
    {
      guint state = parse_hex (columns[INET_STATE]);

      socket->is_established = state == TCP_ESTABLISHED;
      socket->is_listener = table == CLUSTER_PROC_NET_UDP ? !socket->is_established : state == TCP_LISTEN;
      socket->address = parse_address (columns[INET_ADDRESS]);
      socket->peer_address = parse_address (columns[INET_PEER_ADDRESS]);
      socket->port = (guint16) parse_hex (columns[INET_PORT]);
      socket->unsent_bytes = parse_hex (columns[INET_SEND_QUEUE]);
      socket->unread_bytes = parse_hex (columns[INET_RECEIVE_QUEUE]);
    }
  return TRUE;
}

static void
add_file (GArray *sockets, ClusterProcNetTable table, const char *path)
{
  guint rows_max = table == CLUSTER_PROC_NET_TCP ? TCP_ROWS_MAX : G_MAXUINT;
  FILE *file = fopen (path, "re");
  char line[512];

  if (file == NULL)
    return;
  for (guint i = 0; i < rows_max && fgets (line, sizeof line, file) != NULL; i++)
    {
      ClusterProcSocket socket = { 0 };

      if (!parse_line (table, line, &socket))
        continue;
      if (table == CLUSTER_PROC_NET_TCP_LISTENERS && !socket.is_listener)
        break;
      g_array_append_val (sockets, socket);
    }
  (void) fclose (file);
}

GArray *
cluster_proc_net_read (pid_t pid, ClusterProcNetTable table)
{
  g_autofree char *directory = pid != 0 ? g_strdup_printf ("/proc/%d/net", pid) : g_strdup ("/proc/net");
  GArray *sockets = g_array_new (FALSE, FALSE, sizeof (ClusterProcSocket));

  g_array_set_clear_func (sockets, socket_clear);
  for (const char *const *name = tables[table].files; *name != NULL; name++)
    {
      g_autofree char *path = g_build_filename (directory, *name, NULL);

      add_file (sockets, table, path);
    }
  return sockets;
}

GInetAddress *
cluster_proc_socket_dup_address (const ClusterProcSocket *socket)
{
  if (IN6_IS_ADDR_V4MAPPED (&socket->address))
    return g_inet_address_new_from_bytes ((const guint8 *) &socket->address.s6_addr32[3], G_SOCKET_FAMILY_IPV4);
  return g_inet_address_new_from_bytes (socket->address.s6_addr, G_SOCKET_FAMILY_IPV6);
}
