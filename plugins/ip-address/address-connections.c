/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/inet_diag.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <netlink/attr.h>
#include <netlink/errno.h>
#include <netlink/msg.h>
#include <netlink/netlink.h>
#include <string.h>

#include "address-connections.h"
#include "cluster-error.h"

/* In these states the server has closed its side, but the client has not acknowledged that. */
#define CLOSING_STATES (1 << TCP_FIN_WAIT1 | 1 << TCP_CLOSING | 1 << TCP_LAST_ACK)
#define OPEN_STATES (1 << TCP_ESTABLISHED | 1 << TCP_SYN_RECV | 1 << TCP_CLOSE_WAIT)

typedef struct nl_sock NlSocket;

G_DEFINE_AUTOPTR_CLEANUP_FUNC (NlSocket, nl_socket_free)

typedef struct
{
  const AddressEntry *entry;
  GArray *connections; /* (element-type inet_diag_req_v2): requests that destroy them */
} Search;

static int
get_size (int family)
{
  return family == AF_INET ? 4 : 16;
}

static NlSocket *
open_socket (int protocol)
{
  g_autoptr (NlSocket) socket = nl_socket_alloc ();

  return socket != NULL && nl_connect (socket, protocol) == 0 ? g_steal_pointer (&socket) : NULL;
}

/* The local route makes the kernel accept packets for the address. Sending from the address works without it. */
static struct nl_msg *
new_route_message (int type, const AddressEntry *entry)
{
  struct nl_msg *message = nlmsg_alloc_simple (type, 0);
  struct rtmsg header = { .rtm_family = (guint8) entry->family,
                          .rtm_dst_len = (guint8) (8 * get_size (entry->family)) };

  if (type == RTM_DELROUTE)
    {
      header.rtm_table = RT_TABLE_LOCAL;
      header.rtm_scope = RT_SCOPE_NOWHERE;
      header.rtm_type = RTN_LOCAL;
    }
  nlmsg_append (message, &header, sizeof header, NLMSG_ALIGNTO);
  nla_put (message, RTA_DST, get_size (entry->family), entry->bytes);
  nla_put_u32 (message, RTA_OIF, (guint32) entry->index);
  return message;
}

static void
stop_accepting (const AddressEntry *entry)
{
  g_autoptr (NlSocket) socket = open_socket (NETLINK_ROUTE);

  if (socket == NULL || nl_send_sync (socket, new_route_message (RTM_DELROUTE, entry)) < 0)
    g_debug ("cannot delete the local route of the address");
}

/* A server that listens on [::] sees IPv4 clients under mapped addresses. */
static gboolean
uses_address (const struct inet_diag_msg *connection, const AddressEntry *entry)
{
  struct in6_addr local;

  memcpy (&local, connection->id.idiag_src, sizeof local);
  if (connection->idiag_family == entry->family)
    return memcmp (&local, entry->bytes, (gsize) get_size (entry->family)) == 0;
  return IN6_IS_ADDR_V4MAPPED (&local) && memcmp (local.s6_addr + 12, entry->bytes, 4) == 0;
}

static int
connection_cb (struct nl_msg *message, void *data)
{
  Search *search = data;
  const struct inet_diag_msg *connection = nlmsg_data (nlmsg_hdr (message));
  struct inet_diag_req_v2 request = { .sdiag_protocol = IPPROTO_TCP };

  if (!nlmsg_valid_hdr (nlmsg_hdr (message), sizeof *connection) || !uses_address (connection, search->entry))
    return NL_OK;
  /* Only the FIN is unacknowledged. The client has the whole answer, which a reset could make it discard. */
  if ((CLOSING_STATES & 1 << connection->idiag_state) != 0 && connection->idiag_wqueue <= 1)
    return NL_OK;
  request.sdiag_family = connection->idiag_family;
  request.id = connection->id;
  g_array_append_val (search->connections, request);
  return NL_OK;
}

static int
find_connections (NlSocket *socket, int family, Search *search)
{
  struct inet_diag_req_v2 request = { .sdiag_family = (guint8) family,
                                      .sdiag_protocol = IPPROTO_TCP,
                                      .idiag_states = OPEN_STATES | CLOSING_STATES };
  int result = nl_send_simple (socket, SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, &request, sizeof request);

  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, connection_cb, search);
  return result < 0 ? result : nl_recvmsgs_default (socket);
}

static int
destroy_connections (NlSocket *socket, GArray *connections)
{
  for (guint i = 0; i < connections->len; i++)
    {
      int result = nl_send_simple (socket, SOCK_DESTROY, 0, &g_array_index (connections, struct inet_diag_req_v2, i),
                                   sizeof (struct inet_diag_req_v2));

      /* Other errors mean that this connection has ended since it was listed. */
      if (result >= 0)
        result = nl_wait_for_ack (socket);
      if (result == -NLE_OPNOTSUPP || result == -NLE_PERM)
        return result;
    }
  return 0;
}

/**
 * address_connections_reset:
 * @entry: an address that the caller removes next
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Resets the TCP connections of the address, because a client that only waits would never learn that its server is
 * gone. The kernel cannot send a reset once the address is removed. The node first stops accepting packets for the
 * address, so that a client that reconnects at once does not reach this node again.
 *
 * Returns: whether the kernel could reset them
 */
gboolean
address_connections_reset (const AddressEntry *entry, GError **error)
{
  g_autoptr (NlSocket) socket = open_socket (NETLINK_SOCK_DIAG);
  g_autoptr (GArray) connections = g_array_new (FALSE, FALSE, sizeof (struct inet_diag_req_v2));
  Search search = { entry, connections };
  int result = -NLE_BAD_SOCK;

  stop_accepting (entry);
  if (socket != NULL)
    result = find_connections (socket, entry->family, &search);
  if (result >= 0 && entry->family == AF_INET && find_connections (socket, AF_INET6, &search) < 0)
    g_debug ("cannot list IPv6 sockets");
  if (result >= 0)
    result = destroy_connections (socket, connections);
  if (result < 0)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
      _ (
        "cannot reset the connections of the address, so clients may wait: %s; use a kernel with CONFIG_INET_DIAG_DESTROY"),
      nl_geterror (result));
  return result >= 0;
}

static int
route_cb (struct nl_msg *message, void *data)
{
  gboolean *is_local = data;

  *is_local = ((const struct rtmsg *) nlmsg_data (nlmsg_hdr (message)))->rtm_type == RTN_LOCAL;
  return NL_OK;
}

/**
 * address_connections_are_accepted:
 * @entry: an address that is on its interface
 *
 * Returns: %FALSE if a monitor died between address_connections_reset() and the removal of the address
 */
gboolean
address_connections_are_accepted (const AddressEntry *entry)
{
  g_autoptr (NlSocket) socket = open_socket (NETLINK_ROUTE);
  gboolean is_local = TRUE;

  if (socket == NULL)
    return TRUE;
  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, route_cb, &is_local);
  nl_send_sync (socket, new_route_message (RTM_GETROUTE, entry));
  return is_local;
}
