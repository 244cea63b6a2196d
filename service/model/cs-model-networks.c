/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-model-private.h"

/* Networks follow from the addresses of the nodes; how they are, from what the nodes say of them. */

static const char *
get_address (CsModel    *self,
             const char *node_id,
             guint       network)
{
  CsNode *node = cs_model_get_node (self, node_id);
  GVariant *addresses = node != NULL ? cs_properties_get (&node->properties, CS_NODE_ADDRESSES) : NULL;
  const char *address = "";

  if (addresses != NULL && network < g_variant_n_children (addresses))
    g_variant_get_child (addresses, network, "&s", &address);
  return address;
}

/* Number of a network from the end of an id; CS_NETWORKS_MAX: it is none. */
static guint
parse_number (const char *text)
{
  return *text >= '0' && *text < '0' + CS_NETWORKS_MAX && text[1] == '\0' ? (guint) (*text - '0') : CS_NETWORKS_MAX;
}

gboolean
cs_model_has_network (CsModel    *self,
                      const char *id)
{
  guint number = parse_number (id);
  GHashTableIter iter;
  gpointer node_id;

  g_hash_table_iter_init (&iter, self->nodes);
  while (number < CS_NETWORKS_MAX && g_hash_table_iter_next (&iter, &node_id, NULL))
    if (*get_address (self, node_id, number) != '\0')
      return TRUE;
  return FALSE;
}

gboolean
cs_model_has_interface (CsModel    *self,
                        const char *id)
{
  gsize length = strlen (id);
  guint number = length > 1 ? parse_number (id + length - 1) : CS_NETWORKS_MAX;
  g_autofree char *node_id = g_strndup (id, length > 1 ? length - 1 : 0);

  return number < CS_NETWORKS_MAX && *get_address (self, node_id, number) != '\0';
}

/* After the removal of a network, Corosync still uses the old numbers for a moment, so the address counts first. */
static GVariant *
find_link (CsNode *node, const char *network, const char *address)
{
  g_autoptr (GVariant) numbered = NULL;

  for (gsize i = 0; node->links != NULL && i < g_variant_n_children (node->links); i++)
    {
      g_autoptr (GVariant) link = g_variant_get_child_value (node->links, i);
      const char *reported;
      guint32 number;

      g_variant_get_child (link, 0, "u", &number);
      g_variant_get_child (link, 1, "&s", &reported);
      if (g_str_equal (reported, address))
        return g_steal_pointer (&link);
      if (numbered == NULL && number == parse_number (network))
        numbered = g_steal_pointer (&link);
    }
  return g_steal_pointer (&numbered);
}

/* What follows from its node: address, name, and how it is. */
void
cs_model_follow_node (CsModel            *self,
                      CsNetworkInterface *interface)
{
  CsNode *node = cs_model_get_node (self, interface->node);
  const char *address = get_address (self, interface->node, parse_number (interface->network));
  g_autoptr(GVariant) link = find_link (node, interface->network, address);

  g_free (interface->address);
  g_free (interface->generated_name);
  interface->address = g_strdup (address);
  interface->generated_name = g_strdup_printf ("%s:%s", cs_node_get_name (node), interface->network);
  cs_network_interface_tell (interface, link);
}

/**
 * cs_model_list_interfaces:
 * @self: the model
 * @node: (nullable): id of a node; %NULL: of all
 * @network: (nullable): id of a network; %NULL: in all
 *
 * Returns: (transfer container) (element-type CsNetworkInterface): the interfaces, by id
 */
GPtrArray *
cs_model_list_interfaces (CsModel    *self,
                          const char *node,
                          const char *network)
{
  GPtrArray *list = cs_model_list (self, CS_OBJECT_NETWORK_INTERFACE);

  for (guint i = list->len; i > 0; i--)
    {
      CsNetworkInterface *interface = list->pdata[i - 1];

      if ((node != NULL && !g_str_equal (interface->node, node)) || (network != NULL && !g_str_equal (interface->network, network)))
        g_ptr_array_remove_index (list, i - 1);
    }
  return list;
}

/* An interface that has a link and hears nobody has failed only if two others hear each other. One report alone may be outdated. */
static gboolean
has_failed (CsNetworkInterface *interface,
            GPtrArray          *all)
{
  if (!interface->is_told)
    return FALSE;
  if (g_str_equal (interface->link_state, "down") || *interface->adapter == '\0')
    return TRUE;
  if (interface->heard->len > 0)
    return FALSE;
  for (guint i = 0; i < all->len; i++)
    for (guint j = 0; j < i; j++)
      if (cs_network_interface_hears (all->pdata[i], all->pdata[j]) && cs_network_interface_hears (all->pdata[j], all->pdata[i]))
        return TRUE;
  return FALSE;
}

static const char *
judge_interface (CsNetworkInterface *interface,
                 GPtrArray          *all)
{
  if (!interface->is_told)
    return "unavailable";
  if (has_failed (interface, all))
    return "failed";
  for (guint i = 0; i < all->len; i++)
    {
      CsNetworkInterface *other = all->pdata[i];

      if (other != interface && other->is_told && !has_failed (other, all) && !cs_network_interface_hears (interface, other))
        return "unreachable";
    }
  return "up";
}

/* Returns whether Corosync runs on the node of @interface, but has no link for it. */
gboolean
cs_model_is_interface_unused (CsModel                  *self,
                              const CsNetworkInterface *interface)
{
  const CsNode *node = interface->is_told ? NULL : cs_model_get_node (self, interface->node);

  return node != NULL && node->links != NULL && g_variant_n_children (node->links) > 0;
}

/* A new network is not up until every running node uses it. */
static const char *
judge_network (CsModel   *self,
               GPtrArray *all)
{
  guint here = 0, up = 0, together = 0, unused = 0;

  for (guint i = 0; i < all->len; i++)
    {
      CsNetworkInterface *interface = all->pdata[i];

      here += interface->is_told ? 1 : 0;
      unused += cs_model_is_interface_unused (self, interface) ? 1 : 0;
      up += g_str_equal (interface->state, "up") ? 1 : 0;
      together += interface->heard->len > 0 ? 1 : 0;
    }
  if (here == 0)
    return "unavailable";
  if (up == here)
    return unused == 0 ? "up" : "unavailable";
  return together > 0 ? "partitioned" : "down";
}

static char *
get_subnet (GPtrArray *all)
{
  for (guint i = 0; i < all->len; i++)
    {
      CsNetworkInterface *interface = all->pdata[i];
      g_autoptr(GInetAddress) address = g_inet_address_new_from_string (interface->address);
      g_autoptr(GInetAddress) base = NULL;
      g_autoptr(GInetAddressMask) mask = NULL;
      guint8 bytes[16];
      gsize size;

      if (address == NULL || interface->prefix == 0 || interface->prefix > (size = g_inet_address_get_native_size (address)) * 8)
        continue;
      memcpy (bytes, g_inet_address_to_bytes (address), size);
      for (guint bit = interface->prefix; bit < size * 8; bit++)
        bytes[bit / 8] &= ~(0x80 >> bit % 8);
      base = g_inet_address_new_from_bytes (bytes, g_inet_address_get_family (address));
      mask = g_inet_address_mask_new (base, interface->prefix, NULL);
      return g_inet_address_mask_to_string (mask);
    }
  return NULL;
}

static void
judge (CsModel   *self,
       CsNetwork *network)
{
  g_autoptr(GPtrArray) all = cs_model_list_interfaces (self, NULL, network->id);
  g_autofree char *subnet = get_subnet (all);
  const char *state;

  for (guint i = 0; i < all->len; i++)
    {
      CsNetworkInterface *interface = all->pdata[i];

      state = judge_interface (interface, all);
      if (g_str_equal (state, interface->state))
        continue;
      interface->state = state;
      cs_model_touch (self, CS_OBJECT_NETWORK_INTERFACE, interface->id);
    }
  state = judge_network (self, all);
  if (g_str_equal (state, network->state) && (subnet == NULL || g_str_equal (subnet, network->address)))
    return;
  network->state = state;
  if (subnet != NULL) /* which one it was stays known when nobody is there */
    {
      g_free (network->address);
      network->address = g_steal_pointer (&subnet);
    }
  cs_model_touch (self, CS_OBJECT_NETWORK, network->id);
}

/* Interfaces came, went or say something else. */
void
cs_model_judge_networks (CsModel *self)
{
  g_autoptr(GPtrArray) networks = cs_model_list (self, CS_OBJECT_NETWORK);

  for (guint i = 0; i < networks->len; i++)
    judge (self, networks->pdata[i]);
}

/**
 * cs_model_set_links:
 * @self: the model
 * @node: id of a node
 * @links: (nullable): what it says of its interfaces, %CS_LINKS_TYPE; %NULL: it is not there
 *
 * Stores a node's report, and judges all interfaces and networks again.
 *
 * Returns: whether the report has changed
 */
gboolean
cs_model_set_links (CsModel    *self,
                    const char *node,
                    GVariant   *links)
{
  CsNode *known = cs_model_get_node (self, node);
  g_autoptr(GPtrArray) interfaces = NULL;

  if (known == NULL || known->links == links || (links != NULL && known->links != NULL && g_variant_equal (links, known->links)))
    return FALSE;
  g_clear_pointer (&known->links, g_variant_unref);
  known->links = links != NULL ? g_variant_ref (links) : NULL;
  interfaces = cs_model_list_interfaces (self, node, NULL);
  for (guint i = 0; i < interfaces->len; i++)
    {
      CsNetworkInterface *interface = interfaces->pdata[i];

      cs_model_follow_node (self, interface);
      cs_model_touch (self, CS_OBJECT_NETWORK_INTERFACE, interface->id);
    }
  cs_model_judge_networks (self);
  return TRUE;
}

/* Returns the interface of the node @to in the first network that connects it with the node @from, or NULL. */
CsNetworkInterface *
cs_model_choose_interface (CsModel    *self,
                           const char *from,
                           const char *to)
{
  for (guint network = 0;; network++)
    {
      g_autofree char *near_id = cs_network_interface_build_id (from, network);
      g_autofree char *far_id = cs_network_interface_build_id (to, network);
      CsNetworkInterface *near = cs_model_get_interface (self, near_id);
      CsNetworkInterface *far = cs_model_get_interface (self, far_id);

      if (near == NULL || far == NULL)
        return NULL;
      if (cs_network_interface_hears (near, far) && !g_str_equal (near->state, "failed") && !g_str_equal (far->state, "failed"))
        return far;
    }
}
