/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "cluster-proc-net.h"
#include "cluster-udp.h"

/* A server opens its listeners first. */
#define DESCRIPTORS_MAX 256

typedef struct
{
  GInetAddress *address;
  guint16 port;
  guint unread_bytes;
  guint64 inode;
  int fd; /* in the process that is being examined */
} Listener;

static void
listener_clear (gpointer data)
{
  g_object_unref (((Listener *) data)->address);
}

/* Returns: (element-type Listener): all UDP sockets that are not connected */
static GArray *
list_listeners (void)
{
  g_autoptr (GArray) sockets = cluster_proc_net_read (0, CLUSTER_PROC_NET_UDP);
  GArray *listeners = g_array_new (FALSE, FALSE, sizeof (Listener));

  g_array_set_clear_func (listeners, listener_clear);
  for (guint i = 0; i < sockets->len; i++)
    {
      const ClusterProcSocket *one = &g_array_index (sockets, ClusterProcSocket, i);

      if (one->is_listener)
        g_array_append_vals (
          listeners, &(Listener){ cluster_proc_socket_dup_address (one), one->port, one->unread_bytes, one->inode }, 1);
    }
  return listeners;
}

/* Returns: (element-type Listener): those of @listeners that @pid has open */
static GPtrArray *
list_owned (GArray *listeners, int pid)
{
  static const char prefix[] = "socket:[";
  g_autofree char *folder = g_strdup_printf ("/proc/%d/fd", pid);
  g_autoptr (GDir) descriptors = g_dir_open (folder, 0, NULL);
  GPtrArray *owned = g_ptr_array_new ();
  const char *name;

  for (guint i = 0; descriptors != NULL && i < DESCRIPTORS_MAX && (name = g_dir_read_name (descriptors)) != NULL; i++)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL), *target = g_file_read_link (path, NULL);
      guint64 inode =
        target != NULL && g_str_has_prefix (target, prefix) ? g_ascii_strtoull (target + strlen (prefix), NULL, 10) : 0;

      for (guint j = 0; inode != 0 && j < listeners->len; j++)
        if (g_array_index (listeners, Listener, j).inode == inode)
          {
            g_array_index (listeners, Listener, j).fd = (int) g_ascii_strtoll (name, NULL, 10);
            g_ptr_array_add (owned, &g_array_index (listeners, Listener, j));
          }
    }
  return owned;
}

static gboolean
is_ephemeral (guint16 port)
{
  g_autofree char *range = NULL;
  char *last;

  return g_file_get_contents ("/proc/sys/net/ipv4/ip_local_port_range", &range, NULL, NULL)
         && port >= g_ascii_strtoull (range, &last, 10) && port <= g_ascii_strtoull (last, NULL, 10);
}

/* Whether the process that has the sockets @owned answers its clients through the wildcard socket @listener. */
static gboolean
is_wildcard_server (const Listener *listener, GPtrArray *owned)
{
  /* These protocols have no reply, or accept one from any address: DHCP, SNMP traps, syslog, SSDP, NetFlow, mDNS,
   * sFlow, StatsD, GELF and collectd. TFTP replies from a new socket. */
  static const guint16 exempt[] = { 67, 68, 69, 546, 547, 162, 514, 1900, 2055, 5353, 6343, 8125, 12201, 25826 };

  if (!g_inet_address_get_is_any (listener->address) || is_ephemeral (listener->port))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (exempt); i++)
    if (listener->port == exempt[i])
      return FALSE;
  for (guint i = 0; i < owned->len; i++)
    {
      const Listener *other = owned->pdata[i];

      /* A time server also binds each address. A resolver sends its own queries from any unprivileged port. */
      if (other->port == listener->port ? !g_inet_address_get_is_any (other->address)
                                        : other->port < IPPORT_RESERVED && listener->port >= IPPORT_RESERVED)
        return FALSE;
    }
  return TRUE;
}

static gboolean
has_option (int fd, int level, int name)
{
  int value = 0;

  return getsockopt (fd, level, name, &value, &(socklen_t){ sizeof value }) == 0 && value != 0;
}

/* Only with one of these options does a server learn which address a datagram was sent to. Source: ip(7), ipv6(7).
 * Returns FALSE if the socket cannot be examined, or does not receive datagrams of @family. */
static gboolean
ignores_destination (int pid, const Listener *listener, GSocketFamily family)
{
  int process = pidfd_open (pid, 0);
  int fd = process >= 0 ? pidfd_getfd (process, listener->fd, 0) : -1;
  gboolean receives, learns;

  if (process >= 0)
    close (process);
  if (fd < 0)
    return FALSE;
  receives = g_inet_address_get_family (listener->address) == family
             || (family == G_SOCKET_FAMILY_IPV4 && !has_option (fd, IPPROTO_IPV6, IPV6_V6ONLY));
  learns = has_option (fd, IPPROTO_IP, IP_PKTINFO) || has_option (fd, IPPROTO_IP, IP_RECVORIGDSTADDR)
           || has_option (fd, IPPROTO_IPV6, IPV6_RECVPKTINFO) || has_option (fd, IPPROTO_IPV6, IPV6_2292PKTINFO)
           || has_option (fd, IPPROTO_IPV6, IPV6_RECVORIGDSTADDR);
  close (fd);
  return receives && !learns;
}

/* Whether the kernel chooses @address as the source for its neighbors anyway, as it does for the node's only address
 * in a network. Connecting a UDP socket only looks up the route. */
static gboolean
is_default_source (GInetAddress *address)
{
  GSocketFamily family = g_inet_address_get_family (address);
  gsize size = g_inet_address_get_native_size (address);
  g_autofree guint8 *bytes = g_memdup2 (g_inet_address_to_bytes (address), size);
  g_autoptr (GSocket) socket = g_socket_new (family, G_SOCKET_TYPE_DATAGRAM, G_SOCKET_PROTOCOL_UDP, NULL);
  g_autoptr (GSocketAddress) target = NULL, source = NULL;
  g_autoptr (GInetAddress) neighbor = NULL;

  bytes[size - 1] ^= 3;
  neighbor = g_inet_address_new_from_bytes (bytes, family);
  target = g_inet_socket_address_new (neighbor, IPPORT_DISCARD);
  if (socket != NULL && g_socket_set_option (socket, SOL_SOCKET, SO_BROADCAST, 1, NULL)
      && g_socket_connect (socket, target, NULL, NULL))
    source = g_socket_get_local_address (socket, NULL);
  return source != NULL
         && g_inet_address_equal (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (source)), address);
}

static gboolean
is_local (GInetAddress *address)
{
  gboolean is_found = g_inet_address_get_is_loopback (address);
  struct ifaddrs *all;

  if (is_found || getifaddrs (&all) != 0)
    return is_found;
  for (const struct ifaddrs *one = all; one != NULL && !is_found; one = one->ifa_next)
    if (one->ifa_addr != NULL && one->ifa_addr->sa_family == g_inet_address_get_family (address))
      {
        g_autoptr (GSocketAddress) own = g_socket_address_new_from_native (one->ifa_addr, sizeof (struct sockaddr_in6));

        is_found = g_inet_address_equal (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (own)), address);
      }
  freeifaddrs (all);
  return is_found;
}

static void
insert_port (GArray *ports, guint16 port)
{
  guint place = 0;

  while (place < ports->len && g_array_index (ports, guint16, place) < port)
    place++;
  if (place == ports->len || g_array_index (ports, guint16, place) != port)
    g_array_insert_val (ports, place, port);
}

/* Returns the bytes that wait in the local sockets for @server, or -1 if there is no such socket. */
gint64
cluster_udp_count_unread (GInetSocketAddress *server)
{
  g_autoptr (GArray) listeners = list_listeners ();
  gint64 exact = -1, wildcard = -1;

  for (guint i = 0; i < listeners->len; i++)
    {
      const Listener *one = &g_array_index (listeners, Listener, i);

      if (one->port != g_inet_socket_address_get_port (server))
        continue;
      if (g_inet_address_equal (one->address, g_inet_socket_address_get_address (server)))
        exact = MAX (exact, 0) + one->unread_bytes;
      else if (g_inet_address_get_is_any (one->address))
        wildcard = MAX (wildcard, 0) + one->unread_bytes;
    }
  return exact >= 0 || !is_local (g_inet_socket_address_get_address (server)) ? exact : wildcard;
}

/**
 * cluster_udp_find_misdirected:
 * @pids: (element-type int): a server's processes, which the caller must be allowed to trace
 * @virtual_address: an IP address, which need not be on this node yet
 *
 * Reads the options of the server's sockets, and sends nothing.
 *
 * Returns: (element-type guint16): the ports, in order, at which a request to @virtual_address is answered from the
 *   node's own address
 */
GArray *
cluster_udp_find_misdirected (const GArray *pids, const char *virtual_address)
{
  g_autoptr (GInetAddress) address = g_inet_address_new_from_string (virtual_address);
  g_autoptr (GArray) listeners = list_listeners ();
  GArray *ports = g_array_new (FALSE, FALSE, sizeof (guint16));

  for (guint i = 0; address != NULL && i < pids->len; i++)
    {
      int pid = g_array_index (pids, int, i);
      g_autoptr (GPtrArray) owned = list_owned (listeners, pid);

      for (guint j = 0; j < owned->len; j++)
        if (is_wildcard_server (owned->pdata[j], owned)
            && ignores_destination (pid, owned->pdata[j], g_inet_address_get_family (address))
            && !is_default_source (address))
          insert_port (ports, ((const Listener *) owned->pdata[j])->port);
    }
  return ports;
}

/* Returns the cause, the effect and the fix for a port from cluster_udp_find_misdirected(). */
char *
cluster_udp_describe (guint16 port, const char *virtual_address)
{
  return g_strdup_printf (
    _ ("replies from UDP port %u leave from the node's own address instead of %s, so clients "
       "discard them; turn on the server's setting for several addresses, such as "
       "'interface-automatic: yes' in Unbound or 'multihome' in OpenVPN, or bind it to that address, "
       "and restart it"),
    port, virtual_address);
}
