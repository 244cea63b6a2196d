/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-address.h"

/**
 * admin_address_new_from_finding:
 * @finding: `a{sv}`, as Setup.Check tells of an address
 *
 * Returns: (transfer full): the address
 */
AdminAddress *
admin_address_new_from_finding (GVariant *finding)
{
  AdminAddress *self = g_new0 (AdminAddress, 1);
  const char *address = "", *subnet = "", *adapter = "";

  g_variant_lookup (finding, "address", "&s", &address);
  g_variant_lookup (finding, "subnet", "&s", &subnet);
  g_variant_lookup (finding, "interface", "&s", &adapter);
  *self = (AdminAddress) { g_strdup (address), g_strdup (subnet), g_strdup (adapter) };
  return self;
}

/**
 * admin_address_free:
 * @self: (transfer full): an address
 */
void
admin_address_free (AdminAddress *self)
{
  g_free (self->address);
  g_free (self->subnet);
  g_free (self->adapter);
  g_free (self);
}

/**
 * admin_address_is_virtual:
 * @self: an address
 *
 * Returns: whether its adapter is one that containers and virtual machines of the same machine hang on, by its name
 */
gboolean
admin_address_is_virtual (const AdminAddress *self)
{
  static const char *const names[] = { "docker", "br-", "virbr", "lxcbr", "lxdbr", "podman", "cni", "veth", "vnet" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (g_str_has_prefix (self->adapter, names[i]))
      return TRUE;
  return FALSE;
}
