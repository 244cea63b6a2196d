/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include "cs-corosync-conf.h"
#include "cs-setup-checks.h"

/* Of the network: addresses, names, and whether others can be reached. */

#define COROSYNC_PORT 5405
#define SSH_PORT 22
#define REACH_TIMEOUT_S 2

static char *
address_of (const struct ifaddrs *entry)
{
  gsize size = entry->ifa_addr == NULL ? 0 : entry->ifa_addr->sa_family == AF_INET ? sizeof (struct sockaddr_in) : entry->ifa_addr->sa_family == AF_INET6 ? sizeof (struct sockaddr_in6) : 0;
  g_autoptr(GSocketAddress) address = size > 0 ? g_socket_address_new_from_native (entry->ifa_addr, size) : NULL;

  return address != NULL ? g_inet_address_to_string (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (address))) : NULL;
}

static void
check_own (const struct ifaddrs *interfaces,
           const char           *wanted,
           CsSetupFindings      *findings)
{
  g_autoptr(GString) others = g_string_new (NULL);

  for (const struct ifaddrs *entry = interfaces; entry != NULL; entry = entry->ifa_next)
    {
      g_autofree char *address = address_of (entry);

      if (address == NULL)
        continue;
      if (g_str_equal (address, wanted))
        {
          if ((entry->ifa_flags & IFF_RUNNING) == 0)
            cs_setup_findings_add (findings, "error", "network", _("Connect the cable, or bring the interface up"), _("%s is on %s, which has no link"), wanted, entry->ifa_name);
          return;
        }
      if (cs_corosync_conf_check_address (address, NULL))
        g_string_append_printf (others, "%s%s (%s)", others->len > 0 ? ", " : "", address, entry->ifa_name);
    }
  cs_setup_findings_add (findings, "error", "network", _("Pass one of this machine's addresses with --address"), _("%s is not an address of this machine. Its addresses are: %s"), wanted, others->len > 0 ? others->str : "—");
}

/**
 * cs_setup_check_addresses:
 * @addresses: (array zero-terminated=1): those this machine is to be reached by
 * @findings: gets what is found
 *
 * Whether they are this machine's.
 */
void
cs_setup_check_addresses (const char *const *addresses,
                          CsSetupFindings   *findings)
{
  struct ifaddrs *interfaces = NULL;

  if (addresses[0] == NULL)
    cs_setup_findings_add (findings, "error", "network", _("Use --address to give this machine's address on the cluster network, once for each network"),
                           _("No address was given"));
  if (getifaddrs (&interfaces) < 0)
    {
      cs_setup_findings_add (findings, "error", "network", "", _("Cannot read the addresses of this machine: %s"), g_strerror (errno));
      return;
    }
  for (guint i = 0; addresses[i] != NULL; i++)
    {
      g_autoptr(GError) error = NULL;

      if (!cs_corosync_conf_check_address (addresses[i], &error))
        cs_setup_findings_add (findings, "error", "network", "", "%s", error->message);
      else
        check_own (interfaces, addresses[i], findings);
      if (g_strv_contains (addresses + i + 1, addresses[i]))
        cs_setup_findings_add (findings, "error", "network", _("Give one address for each network"), _("%s is listed twice"), addresses[i]);
    }
  freeifaddrs (interfaces);
}

/* The subnet of an address, as 192.0.2.0/24 */
static char *
subnet_of (const struct ifaddrs *entry)
{
  gboolean is_ipv6 = entry->ifa_addr->sa_family == AF_INET6;
  gsize n_bytes = is_ipv6 ? 16 : 4;
  const guint8 *address = is_ipv6 ? (guint8 *) &((struct sockaddr_in6 *) (gpointer) entry->ifa_addr)->sin6_addr : (guint8 *) &((struct sockaddr_in *) (gpointer) entry->ifa_addr)->sin_addr;
  const guint8 *mask = is_ipv6 ? (guint8 *) &((struct sockaddr_in6 *) (gpointer) entry->ifa_netmask)->sin6_addr : (guint8 *) &((struct sockaddr_in *) (gpointer) entry->ifa_netmask)->sin_addr;
  g_autoptr(GInetAddress) subnet = NULL;
  g_autofree char *text = NULL;
  guint8 bytes[16];
  guint prefix = 0;

  for (gsize i = 0; i < n_bytes; i++)
    {
      bytes[i] = address[i] & mask[i];
      prefix += (guint) __builtin_popcount (mask[i]);
    }
  subnet = g_inet_address_new_from_bytes (bytes, is_ipv6 ? G_SOCKET_FAMILY_IPV6 : G_SOCKET_FAMILY_IPV4);
  text = g_inet_address_to_string (subnet);
  return g_strdup_printf ("%s/%u", text, prefix);
}

/**
 * cs_setup_tell_addresses:
 * @findings: gets them
 *
 * Tells the addresses that the machine could be reached by as a node.
 */
void
cs_setup_tell_addresses (CsSetupFindings *findings)
{
  struct ifaddrs *interfaces = NULL;

  if (getifaddrs (&interfaces) < 0)
    return;
  for (const struct ifaddrs *entry = interfaces; entry != NULL; entry = entry->ifa_next)
    {
      g_autofree char *address = address_of (entry), *subnet = NULL, *what = NULL;

      if (address == NULL || entry->ifa_netmask == NULL || (entry->ifa_flags & IFF_RUNNING) == 0 || !cs_corosync_conf_check_address (address, NULL))
        continue;
      subnet = subnet_of (entry);
      what = g_strdup_printf (_("%s is on %s, in network %s"), address, entry->ifa_name, subnet);
      cs_setup_findings_tell (findings, "network", what,
                              g_variant_new_parsed ("{'address': <%s>, 'subnet': <%s>, 'interface': <%s>}", address, subnet, entry->ifa_name));
    }
  freeifaddrs (interfaces);
}

/**
 * cs_setup_check_host:
 * @host: name or address of another machine
 * @findings: gets what is found
 *
 * Whether it can be found.
 */
void
cs_setup_check_host (const char      *host,
                     CsSetupFindings *findings)
{
  g_autoptr(GResolver) resolver = g_resolver_get_default ();
  g_autoptr(GError) error = NULL;
  GList *addresses = g_resolver_lookup_by_name (resolver, host, NULL, &error);

  if (addresses == NULL)
    cs_setup_findings_add (findings, "error", "name", _("Add the name to /etc/hosts or DNS, or use an IP address"), _("Cannot resolve “%s”: %s"), host, error->message);
  g_resolver_free_addresses (addresses);
}

/* Returns: (transfer full) (nullable): a socket that is connected */
static GSocket *
open_socket (const char   *from,
             const char   *to,
             guint16       port,
             GSocketType   type,
             GError      **error)
{
  g_autoptr(GSocketAddress) own = g_inet_socket_address_new_from_string (from, 0), other = g_inet_socket_address_new_from_string (to, port);
  g_autoptr(GSocket) socket = own != NULL && other != NULL ? g_socket_new (g_socket_address_get_family (own), type, G_SOCKET_PROTOCOL_DEFAULT, NULL) : NULL;

  if (socket == NULL)
    return NULL;
  g_socket_set_timeout (socket, REACH_TIMEOUT_S);
  return g_socket_bind (socket, own, FALSE, NULL) && g_socket_connect (socket, other, NULL, error) ? g_steal_pointer (&socket) : NULL;
}

/* A refusal, too, comes from a machine that is there. */
static gboolean
answers (const char *from,
         const char *to,
         guint16     port)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GSocket) socket = open_socket (from, to, port, G_SOCKET_TYPE_STREAM, &error);

  return socket != NULL || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED);
}

/* A firewall that is set up rightly lets nothing but that through. Nobody listens yet, and so the machine says. */
static gboolean
refuses_datagram (const char *from,
                  const char *to,
                  guint16     port)
{
  g_autoptr(GSocket) socket = open_socket (from, to, port, G_SOCKET_TYPE_DATAGRAM, NULL);
  g_autoptr(GError) error = NULL;
  char byte = 0;

  return socket != NULL && g_socket_send (socket, &byte, 1, NULL, NULL) == 1 && g_socket_receive (socket, &byte, 1, NULL, &error) < 0
         && g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED);
}

/**
 * cs_setup_check_peers:
 * @from: (array zero-terminated=1): this machine's addresses, one a network
 * @to: (array zero-terminated=1): another machine's, in the same order
 * @findings: gets what is found
 *
 * Whether that machine answers on every network. Waits, at most 6 s for each.
 */
void
cs_setup_check_peers (const char *const *from,
                      const char *const *to,
                      CsSetupFindings   *findings)
{
  guint count = g_strv_length ((char **) from);
  g_autofree char *ports = count > 1 ? g_strdup_printf (_("UDP ports %u to %u"), COROSYNC_PORT, COROSYNC_PORT + count - 1)
                                     : g_strdup_printf (_("UDP port %u"), COROSYNC_PORT);
  g_autofree char *allow = g_strdup_printf (_("Allow %s between the nodes"), ports);
  g_autofree char *check = g_strdup_printf (_("Check the addresses, cables, routes and firewalls (%s between the nodes)"), ports);

  for (guint i = 0; from[i] != NULL && to[i] != NULL; i++)
    {
      if (answers (from[i], to[i], COROSYNC_PORT) || refuses_datagram (from[i], to[i], COROSYNC_PORT + i))
        continue;
      if (answers (from[i], to[i], SSH_PORT))
        cs_setup_findings_add (findings, "warning", "network", allow,
                               _("%s is reachable from %s, but a firewall appears to block cluster traffic"), to[i], from[i]);
      else
        cs_setup_findings_add (findings, "error", "network", check,
                               _("%s is unreachable from %s"), to[i], from[i]);
    }
}
