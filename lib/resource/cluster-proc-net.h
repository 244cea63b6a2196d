/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>
#include <netinet/in.h>

G_BEGIN_DECLS

typedef enum
{
  CLUSTER_PROC_NET_TCP,           /* up to 4096 for each family, listeners first */
  CLUSTER_PROC_NET_TCP_LISTENERS, /* does not read the connections of a busy server */
  CLUSTER_PROC_NET_UDP,
  CLUSTER_PROC_NET_UNIX,
  CLUSTER_PROC_NET_NETLINK,
} ClusterProcNetTable;

/* The fields of other tables are zero. */
typedef struct
{
  guint64 inode;
  gboolean is_listener; /* UDP: it is not connected */

  /* TCP and UDP. An IPv4 address is mapped, as in ::ffff:192.0.2.1. */
  struct in6_addr address;
  struct in6_addr peer_address;
  guint16 port;
  gboolean is_established;
  guint unsent_bytes;
  guint unread_bytes;

  /* Unix */
  char *path; /* (nullable): an abstract address begins with "@" */

  /* Netlink */
  guint protocol;
  guint groups;
} ClusterProcSocket;

/* Returns: (element-type ClusterProcSocket): the sockets in the network namespace of @pid, or in the caller's if that
 * is 0. IPv4 comes before IPv6. It is empty if the table cannot be read. */
GArray *cluster_proc_net_read (pid_t pid, ClusterProcNetTable table);
/* Returns the local address. A mapped one is returned as IPv4. */
GInetAddress *cluster_proc_socket_dup_address (const ClusterProcSocket *socket);

G_END_DECLS
