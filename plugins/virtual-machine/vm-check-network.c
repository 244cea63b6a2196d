/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <net/if.h>

#include "vm-check.h"
#include "vm-xml.h"

#define LINKS "/sys/class/net"

/* The file cannot be read while the interface is down. */
static gboolean
has_carrier (const char *link)
{
  g_autofree char *path = g_build_filename (LINKS, link, "carrier", NULL), *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) && *text == '1';
}

static gboolean
is_up (const char *link)
{
  g_autofree char *path = g_build_filename (LINKS, link, "flags", NULL), *text = NULL;

  return !g_file_get_contents (path, &text, NULL, NULL) || (g_ascii_strtoull (text, NULL, 16) & IFF_UP) != 0;
}

static gboolean
is_tap (const char *link)
{
  g_autofree char *path = g_build_filename (LINKS, link, "tun_flags", NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

/* Any running guest gives a bridge a carrier, so only its other ports count. A routed bridge has none, on any node. */
static void
check_ports (VmCheck *self, const char *bridge)
{
  g_autofree char *path = g_build_filename (LINKS, bridge, "brif", NULL), *fact = g_strconcat ("bridge:", bridge, NULL);
  g_autoptr(GDir) ports = g_dir_open (path, 0, NULL);
  gboolean has_uplink = FALSE, is_connected = FALSE;
  const char *port;

  while (ports != NULL && (port = g_dir_read_name (ports)) != NULL)
    if (!is_tap (port))
      {
        has_uplink = TRUE;
        is_connected |= has_carrier (port);
      }
  if (has_uplink && !is_connected)
    vm_finding_add (self, VM_OBSTACLE,
                    _("no port of the bridge “%s” has a carrier; check the cable and the switch"), bridge);
  if (has_uplink && self->review != NULL && g_hash_table_add (self->messages, g_strdup (fact)))
    cluster_review_add_fact (self->review, fact, "has an uplink");
}

/* Open vSwitch forwards also while the interface of its bridge is down. */
static void
check_link (VmCheck *self, const char *link, gboolean is_bridge)
{
  g_autofree char *marker = g_build_filename (LINKS, link, "bridge", NULL);

  if (if_nametoindex (link) == 0)
    vm_finding_add (self, VM_OBSTACLE, _("the guest needs the bridge or interface “%s”, which does not exist"), link);
  else if (is_bridge && !g_file_test (marker, G_FILE_TEST_EXISTS))
    return;
  else if (!is_up (link))
    vm_finding_add (self, VM_OBSTACLE, _("the guest needs the bridge or interface “%s”, which is down"), link);
  else if (is_bridge)
    check_ports (self, link);
  else if (!has_carrier (link))
    vm_finding_add (self, VM_OBSTACLE, _("the interface “%s” has no carrier; check the cable and the switch"), link);
}

static void
check_links (VmCheck *self, const char *text, const char *xpath, gboolean are_bridges)
{
  g_auto(GStrv) links = vm_xml_list (text, xpath);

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
    vm_finding_add (self, VM_OBSTACLE, _("the guest needs the libvirt network “%s”, which is not active"), name);
  check_links (self, description, "/network[forward/@mode='bridge']/bridge/@name", TRUE);
  check_links (self, description, "/network/forward[@mode='bridge'][count(interface)=1]/interface/@dev", FALSE);
  g_clear_pointer (&network, virNetworkFree);
}

void
vm_check_networks (VmCheck *self, const char *text)
{
  g_auto(GStrv) networks = vm_xml_list (text, VM_DEVICES "interface[@type='network']/source/@network");
  g_auto(GStrv) filters = vm_xml_list (text, VM_DEVICES "interface/filterref/@filter");

  check_links (self, text, VM_DEVICES "interface[@type='bridge']/source/@bridge", TRUE);
  check_links (self, text, VM_DEVICES "interface[@type='direct']/source/@dev", FALSE);
  for (guint i = 0; networks[i] != NULL; i++)
    check_network (self, networks[i]);
  for (guint i = 0; filters[i] != NULL; i++)
    {
      virNWFilter *filter = virNWFilterLookupByName (self->connection, filters[i]);

      if (filter == NULL)
        vm_finding_add (self, VM_OBSTACLE,
                        _("the guest needs the network filter “%s”; add it with “virsh nwfilter-define”"), filters[i]);
      g_clear_pointer (&filter, virNWFilterFree);
    }
}
