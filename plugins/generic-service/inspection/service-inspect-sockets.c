/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <linux/rtnetlink.h>
#include <string.h>

#include "cluster-proc-net.h"
#include "service-inspect-parts.h"
#include "service-member.h"
#include "service-unit.h"

/* Finds the listeners among the sockets of the processes. */

#define FIRST_EPHEMERAL_PORT 32768

typedef struct
{
  ServiceSurvey *survey;
  GPtrArray *listeners;       /* a{sv} */
  gboolean follows_addresses; /* a process hears of new addresses from the kernel */
} Scan;

static GVariant *
new_listener (const char *protocol, const char *address, guint port)
{
  return g_variant_ref_sink (
    g_variant_new_parsed ("{'protocol': <%s>, 'address': <%s>, 'port': <%u>}", protocol, address, port));
}

static gboolean
has_listener (Scan *scan, const char *protocol, const char *address, guint port)
{
  g_autoptr (GVariant) listener = new_listener (protocol, address, port);

  return g_ptr_array_find_with_equal_func (scan->listeners, listener, g_variant_equal, NULL);
}

/* The tables do not show IPV6_V6ONLY. A separate listener for loopback would not have this address. */
static gboolean
accepts_ipv4 (guint port)
{
  g_autoptr (GSocket) socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr (GSocketAddress) target = g_inet_socket_address_new_from_string ("127.0.0.2", port);

  if (socket == NULL)
    return FALSE;
  g_socket_set_timeout (socket, 1);
  return g_socket_connect (socket, target, NULL, NULL);
}

static void
add_listener (Scan *scan, const char *protocol, const char *address, guint port)
{
  if (has_listener (scan, protocol, address, port))
    return;
  if (g_str_equal (address, "::") && !has_listener (scan, protocol, "0.0.0.0", port)
      && (g_str_equal (protocol, "udp") || accepts_ipv4 (port)))
    g_ptr_array_add (scan->listeners, new_listener (protocol, "0.0.0.0", port));
  g_ptr_array_add (scan->listeners, new_listener (protocol, address, port));
}

static void
add_port (Scan *scan, const char *protocol, const ClusterProcSocket *socket)
{
  g_autoptr (GInetAddress) address = cluster_proc_socket_dup_address (socket);
  g_autofree char *text = g_inet_address_to_string (address);
  guint port = socket->port;

  /* The kernel has chosen such a port, and it will be another one after a restart. */
  if (port == 0
      || (port >= FIRST_EPHEMERAL_PORT && !g_hash_table_contains (scan->survey->numbers, GUINT_TO_POINTER (port))))
    return;
  add_listener (scan, protocol, text, port);
}

static void
read_table (Scan *scan, ClusterProcNetTable table)
{
  g_autoptr (GArray) sockets = cluster_proc_net_read (0, table);

  for (guint i = 0; i < sockets->len; i++)
    {
      const ClusterProcSocket *one = &g_array_index (sockets, ClusterProcSocket, i);
      g_autofree char *inode = g_strdup_printf ("%" G_GUINT64_FORMAT, one->inode);

      if (!g_hash_table_contains (scan->survey->sockets, inode))
        continue;
      if (table == CLUSTER_PROC_NET_NETLINK && one->protocol == NETLINK_ROUTE)
        scan->follows_addresses |= (one->groups & (RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR)) != 0;
      else if (one->is_listener && table != CLUSTER_PROC_NET_UNIX)
        add_port (scan, table == CLUSTER_PROC_NET_UDP ? "udp" : "tcp", one);
      else if (one->is_listener && one->path != NULL && *one->path == '/' && g_utf8_validate (one->path, -1, NULL))
        add_listener (scan, "unix", one->path, 0);
    }
}

/* systemd holds the ports of a socket unit while its service is idle. */
static void
read_socket_unit (Scan *scan, const ServiceMember *member)
{
  g_autoptr (GVariant) entries = NULL;

  if (g_str_has_suffix (member->name, ".socket") && service_member_is_active (member))
    entries = service_unit_get_own (member->name, member->path, "Listen", "a(ss)", NULL);
  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GNetworkAddress) parsed = NULL;
      const char *kind, *text;

      g_variant_get_child (entries, i, "(&s&s)", &kind, &text);
      parsed = g_str_equal (kind, "Stream") ? (GNetworkAddress *) g_network_address_parse (text, 0, NULL) : NULL;
      if (parsed != NULL && g_hostname_is_ip_address (g_network_address_get_hostname (parsed)))
        add_listener (scan, "tcp", g_network_address_get_hostname (parsed), g_network_address_get_port (parsed));
    }
}

/* Adds `listeners` and `follows-addresses` to @result. */
void
service_inspect_sockets (ServiceSurvey *survey, GVariantDict *result)
{
  static const ClusterProcNetTable tables[] = { CLUSTER_PROC_NET_TCP_LISTENERS, CLUSTER_PROC_NET_UDP,
                                                CLUSTER_PROC_NET_UNIX, CLUSTER_PROC_NET_NETLINK };
  g_autoptr (GPtrArray) listeners = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  Scan scan = { survey, listeners };

  for (guint i = 0; i < G_N_ELEMENTS (tables) && g_hash_table_size (survey->sockets) > 0; i++)
    read_table (&scan, tables[i]);
  for (guint i = 0; i < survey->family->len; i++)
    read_socket_unit (&scan, survey->family->pdata[i]);
  for (guint i = 0; i < survey->published->len; i++)
    add_listener (&scan, "tcp", "0.0.0.0", g_array_index (survey->published, guint16, i));
  g_variant_dict_insert_value (
    result, "listeners", g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) listeners->pdata, listeners->len));
  g_variant_dict_insert (result, "follows-addresses", "b", scan.follows_addresses);
}
