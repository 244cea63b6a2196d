/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/if.h>
#include <netlink/route/link.h>

#include "vm-check.h"
#include "vm-xml.h"

typedef struct nl_sock Socket;
typedef struct rtnl_link Link;

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Socket, nl_socket_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (Link, rtnl_link_put)

static gboolean
has_carrier (Link *link)
{
  return (rtnl_link_get_flags (link) & IFF_LOWER_UP) != 0;
}

static void
count_uplink (VmUplinks *uplinks, gboolean is_up)
{
  if (is_up)
    uplinks->n_up++;
  else
    uplinks->n_down++;
}

static gboolean
is_linux_bridge (Link *link)
{
  return g_strcmp0 (rtnl_link_get_type (link), "bridge") == 0;
}

/* Any running guest gives a bridge a carrier, so only its other ports count. */
static VmUplinks
count_ports (Socket *socket, Link *bridge)
{
  VmUplinks ports = { 0 };
  struct nl_cache *links;

  if (!is_linux_bridge (bridge))
    return vm_open_vswitch_count_ports (socket, rtnl_link_get_name (bridge));
  if (rtnl_link_alloc_cache (socket, AF_UNSPEC, &links) != 0)
    return ports;
  for (struct nl_object *port = nl_cache_get_first (links); port != NULL; port = nl_cache_get_next (port))
    if (rtnl_link_get_master ((Link *) port) == rtnl_link_get_ifindex (bridge)
        && g_strcmp0 (rtnl_link_get_type ((Link *) port), "tun") != 0)
      count_uplink (&ports, has_carrier ((Link *) port));
  nl_cache_free (links);
  return ports;
}

/* A routed bridge has no uplink, on any node. */
static void
check_ports (VmCheck *self, Socket *socket, Link *bridge)
{
  g_autofree char *fact = g_strconcat ("bridge:", rtnl_link_get_name (bridge), NULL);
  VmUplinks ports = count_ports (socket, bridge);
  gboolean has_uplink = ports.n_up + ports.n_down > 0, is_connected = ports.n_up > 0;

  if (has_uplink)
    count_uplink (&self->uplinks, is_connected);
  if (has_uplink && !is_connected)
    vm_finding_add (self, VM_OBSTACLE, _ ("no port of the bridge “%s” has a carrier; check the cable and the switch"),
                    rtnl_link_get_name (bridge));
  if (self->review != NULL && g_hash_table_add (self->messages, g_strdup (fact)))
    cluster_review_add_fact (self->review, fact, has_uplink ? "with an uplink" : "without an uplink");
}

/* Open vSwitch forwards also while the interface of its bridge is down. */
static void
check_link (VmCheck *self, const char *name, gboolean is_bridge)
{
  g_autoptr (Socket) socket = nl_socket_alloc ();
  g_autoptr (Link) link = NULL;

  if (socket == NULL || nl_connect (socket, NETLINK_ROUTE) != 0)
    return;
  if (rtnl_link_get_kernel (socket, 0, name, &link) != 0)
    vm_finding_add (self, VM_OBSTACLE, _ ("the guest needs the bridge or interface “%s”, which does not exist"), name);
  else if ((rtnl_link_get_flags (link) & IFF_UP) == 0 && (!is_bridge || is_linux_bridge (link)))
    vm_finding_add (self, VM_OBSTACLE, _ ("the guest needs the bridge or interface “%s”, which is down"), name);
  else if (is_bridge)
    {
      check_ports (self, socket, link);
      return;
    }
  else if (!has_carrier (link))
    vm_finding_add (self, VM_OBSTACLE, _ ("the interface “%s” has no carrier; check the cable and the switch"), name);
  count_uplink (&self->uplinks, link != NULL && has_carrier (link));
}

static void
check_links (VmCheck *self, const char *text, const char *xpath, gboolean are_bridges)
{
  g_auto (GStrv) links = vm_xml_list (text, xpath);

  for (guint i = 0; links[i] != NULL; i++)
    check_link (self, links[i], are_bridges);
}

static void
check_network (VmCheck *self, const char *name)
{
  virNetwork *network = virNetworkLookupByName (self->connection, name);
  g_autofree char *description =
    network != NULL && virNetworkIsActive (network) == 1 ? virNetworkGetXMLDesc (network, 0) : NULL;

  if (description == NULL)
    vm_finding_add (self, VM_OBSTACLE, _ ("the guest needs the libvirt network “%s”, which is not active"), name);
  check_links (self, description, "/network[forward/@mode='bridge']/bridge/@name", TRUE);
  check_links (self, description, "/network/forward[@mode='bridge'][count(interface)=1]/interface/@dev", FALSE);
  g_clear_pointer (&network, virNetworkFree);
}

void
vm_check_networks (VmCheck *self, const char *text)
{
  g_auto (GStrv) networks = vm_xml_list (text, VM_DEVICES "interface[@type='network']/source/@network | " VM_DEVICES
                                                          "graphics/listen/@network");
  g_auto (GStrv) filters = vm_xml_list (text, VM_DEVICES "interface/filterref/@filter");

  check_links (self, text, VM_DEVICES "interface[@type='bridge']/source/@bridge", TRUE);
  check_links (self, text, VM_DEVICES "interface[@type='direct']/source/@dev", FALSE);
  for (guint i = 0; networks[i] != NULL; i++)
    check_network (self, networks[i]);
  for (guint i = 0; filters[i] != NULL; i++)
    {
      virNWFilter *filter = virNWFilterLookupByName (self->connection, filters[i]);

      if (filter == NULL)
        vm_finding_add (self, VM_OBSTACLE,
                        _ ("the guest needs the network filter “%s”; add it with “virsh nwfilter-define”"), filters[i]);
      g_clear_pointer (&filter, virNWFilterFree);
    }
}

static gboolean
can_listen_on (const char *host)
{
  g_autoptr (GResolver) resolver = g_resolver_get_default ();
  g_autolist (GInetAddress) addresses = g_resolver_lookup_by_name (resolver, host, NULL, NULL);

  for (GList *link = addresses; link != NULL; link = link->next)
    {
      g_autoptr (GSocket) socket =
        g_socket_new (g_inet_address_get_family (link->data), G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_DEFAULT, NULL);
      g_autoptr (GSocketAddress) address = g_inet_socket_address_new (link->data, 0);

      if (socket != NULL && g_socket_bind (socket, address, FALSE, NULL))
        return TRUE;
    }
  /* Only QEMU knows some spellings, such as "0". */
  return addresses == NULL;
}

/* VNC, SPICE and serial ports over TCP. The address of a libvirt network is chosen on each node. */
void
vm_check_consoles (VmCheck *self, const char *text)
{
  g_auto (GStrv) hosts = vm_xml_list (text, VM_DEVICES "graphics[not(listen)]/@listen | " VM_DEVICES
                                                       "graphics/listen[@type='address']/@address | " VM_DEVICES
                                                       "*/source[@mode='bind']/@host");

  for (guint i = 0; hosts[i] != NULL; i++)
    if (*hosts[i] != '\0' && !can_listen_on (hosts[i]))
      vm_finding_add (
        self, VM_OBSTACLE,
        _ (
          "a console of the guest listens on %s, which is not an address of this node; change it to 127.0.0.1 with “virsh edit” on the owner, and restart the guest"),
        hosts[i]);
}
