/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "vm-check.h"
#include "vm-xml.h"

/* A console with a fixed TCP port keeps its guest off every node where that port is taken. */

#define SERIAL_PORTS VM_DEVICES "*[@type='tcp']/source[@mode='bind']/@service"
#define FIXED_PORTS VM_DEVICES "graphics[not(@autoport='yes')]/@*[name()='port' or name()='tlsPort'] | " SERIAL_PORTS
/* The XML of a running guest does not tell whether libvirt has chosen this port. */
#define WEBSOCKETS VM_DEVICES "graphics/@websocket"
#define OPEN_PORTS VM_DEVICES "graphics/@*[name()='port' or name()='tlsPort'] | " WEBSOCKETS " | " SERIAL_PORTS

/* The socket allows reuse and does not listen, so it is not in the way of a guest that is starting. */
static gboolean
is_taken (const char *host, guint16 port)
{
  g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string (host, port);
  g_autoptr (GSocket) socket = address != NULL ? g_socket_new (g_socket_address_get_family (address),
                                                               G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_DEFAULT, NULL)
                                               : NULL;
  g_autoptr (GError) error = NULL;

  return socket != NULL && !g_socket_bind (socket, address, TRUE, &error)
         && g_error_matches (error, G_IO_ERROR, G_IO_ERROR_ADDRESS_IN_USE);
}

/* Returns: (nullable): the name of the running guest that has @port */
static char *
find_holder (VmCheck *self, const char *port)
{
  g_autofree virDomain **domains = NULL;
  int count = virConnectListAllDomains (self->connection, &domains, VIR_CONNECT_LIST_DOMAINS_ACTIVE);
  char *holder = NULL;

  for (int i = 0; i < count; i++)
    {
      g_autoptr (virDomain) domain = domains[i];
      g_autofree char *live = holder == NULL ? virDomainGetXMLDesc (domain, 0) : NULL;
      g_auto (GStrv) ports = vm_xml_list (live, OPEN_PORTS);

      if (g_strv_contains ((const char *const *) ports, port))
        holder = g_strdup (virDomainGetName (domain));
    }
  return holder;
}

/* libvirt gives a port to one guest, whatever its address. Another program must have the console's own address. */
static void
check_port (VmCheck *self, const char *text, const char *port, guint16 number)
{
  g_autofree char *xpath =
    g_strdup_printf (VM_DEVICES "graphics[@*='%s']/@listen | " VM_DEVICES "*/source[@service='%s']/@host", port, port);
  g_autofree char *host = vm_xml_get (text, xpath), *name = vm_xml_get (self->definition, "/domain/name");
  g_autofree char *holder = find_holder (self, port);

  if (holder != NULL && g_strcmp0 (holder, name) != 0)
    vm_finding_add (self, VM_OBSTACLE,
                    _ ("a console of the guest needs port %s, which the guest “%s” uses; change the port or set "
                       "autoport='yes' with “virsh edit” on the owner, and restart the guest"),
                    port, holder);
  else if (holder == NULL && is_taken (host != NULL ? host : "127.0.0.1", number))
    vm_finding_add (self, VM_OBSTACLE,
                    _ ("a console of the guest needs port %s, which another program uses; change the port or set "
                       "autoport='yes' with “virsh edit” on the owner, and restart the guest"),
                    port);
}

void
vm_check_ports (VmCheck *self, const char *text)
{
  g_auto (GStrv) ports = vm_xml_list (text, self->is_migration ? FIXED_PORTS : FIXED_PORTS " | " WEBSOCKETS);
  guint64 number;

  for (guint i = 0; ports[i] != NULL; i++)
    if (g_ascii_string_to_unsigned (ports[i], 10, 1, G_MAXUINT16, &number, NULL)
        && (is_taken ("0.0.0.0", (guint16) number) || is_taken ("::", (guint16) number)))
      check_port (self, text, ports[i], (guint16) number);
}
