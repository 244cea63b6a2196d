/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cs-network-interface.h"
#include "cs-path.h"

/**
 * cs_network_interface_build_id:
 * @node: id of a node
 * @network: number of a network, below %CS_NETWORKS_MAX
 *
 * Returns: (transfer full): id of the node's interface in it
 */
char *
cs_network_interface_build_id (const char *node,
                               guint       network)
{
  return g_strdup_printf ("%s%u", node, network);
}

/**
 * cs_network_interface_new:
 * @id: see cs_network_interface_build_id()
 * @table: made from cs_network_interface_specs
 *
 * Returns: (transfer full): a network interface of which nothing is known
 */
CsNetworkInterface *
cs_network_interface_new (const char            *id,
                          const CsPropertyTable *table)
{
  CsNetworkInterface *self = g_new0 (CsNetworkInterface, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_NETWORK_INTERFACE, id);
  self->node = g_strndup (id, strlen (id) - 1);
  self->network = g_strdup (id + strlen (id) - 1);
  self->generated_name = g_strdup (id);
  self->address = g_strdup ("");
  self->heard = g_ptr_array_new_with_free_func (g_free);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  cs_properties_init (&self->properties, table);
  cs_network_interface_tell (self, NULL);
  self->state = "unavailable";
  return self;
}

/**
 * cs_network_interface_free:
 * @self: (transfer full): a network interface
 *
 * Frees @self.
 */
void
cs_network_interface_free (CsNetworkInterface *self)
{
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_ptr_array_unref (self->heard);
  g_free (self->id);
  g_free (self->path);
  g_free (self->node);
  g_free (self->network);
  g_free (self->address);
  g_free (self->adapter);
  g_free (self->link_state);
  g_free (self->generated_name);
  g_free (self);
}

/**
 * cs_network_interface_get_name:
 * @self: a network interface
 *
 * Returns: (transfer none): the name that it was given, else that of its node, `:` and the number of its network
 */
const char *
cs_network_interface_get_name (CsNetworkInterface *self)
{
  const char *name = cs_properties_get_string (&self->properties, CS_NETWORK_INTERFACE_NAME);

  return *name != '\0' ? name : self->generated_name;
}

/**
 * cs_network_interface_hears:
 * @self: a network interface
 * @other: another in the same network
 *
 * Returns: whether @other answers it
 */
gboolean
cs_network_interface_hears (CsNetworkInterface *self,
                            CsNetworkInterface *other)
{
  return g_ptr_array_find_with_equal_func (self->heard, other->node, g_str_equal, NULL);
}

static int
compare_numbers (gconstpointer a,
                 gconstpointer b)
{
  const guint *first = a, *second = b;

  return *first < *second ? -1 : *first > *second;
}

static void
read_heard (CsNetworkInterface *self,
            GVariantIter       *heard)
{
  g_autoptr(GArray) times = g_array_new (FALSE, FALSE, sizeof (guint));
  guint32 node, latency_us;

  while (g_variant_iter_next (heard, "(uu)", &node, &latency_us))
    {
      g_ptr_array_add (self->heard, g_strdup_printf ("%" PRIu32, node));
      if (latency_us != 0)
        g_array_append_val (times, latency_us);
    }
  g_array_sort (times, compare_numbers);
  if (times->len > 0)
    self->latency_us = g_array_index (times, guint, (times->len - 1) / 2);
}

/**
 * cs_network_interface_tell:
 * @self: a network interface
 * @link: (nullable): what its node says of it, an element of %CS_LINKS_TYPE; %NULL: the node is not there
 *
 * Takes over what is known of it at the moment.
 */
void
cs_network_interface_tell (CsNetworkInterface *self,
                           GVariant           *link)
{
  g_autoptr(GVariantIter) heard = NULL;

  g_clear_pointer (&self->adapter, g_free);
  g_clear_pointer (&self->link_state, g_free);
  g_ptr_array_set_size (self->heard, 0);
  self->latency_us = 0;
  self->prefix = 0;
  self->is_told = link != NULL;
  if (link != NULL)
    {
      g_variant_get (link, "(usussa(uu))", NULL, NULL, &self->prefix, &self->adapter, &self->link_state, &heard);
      read_heard (self, heard);
      return;
    }
  self->adapter = g_strdup ("");
  self->link_state = g_strdup ("unknown");
}

/**
 * cs_network_interface_explain:
 * @self: a network interface whose node is there, and that is not `up`
 *
 * Returns: (transfer full): why it is not, and what to do, as the end of a sentence
 */
char *
cs_network_interface_explain (CsNetworkInterface *self)
{
  if (!self->is_told)
    return g_strdup_printf (_("Corosync on the node does not use the address %s; check that /etc/corosync/corosync.conf can be written there, and the journals of clusterd and corosync"), self->address);
  if (*self->adapter == '\0')
    return g_strdup_printf (_("no network adapter on the node has the address %s; assign it to the correct adapter, use “cluster node set-address” if the node has moved, or “cluster setup remove” on a machine that is a copy of the node"), self->address);
  if (g_str_equal (self->link_state, "down"))
    return g_strdup_printf (_("adapter %s has no link; check its cable and the switch"), self->adapter);
  if (self->heard->len == 0)
    return g_strdup_printf (_("no other node is reachable through %s (%s); check the switch, its ports and the firewall"), self->adapter, self->address);
  return g_strdup_printf (_("some nodes are unreachable through %s (%s); check the network path between the nodes"), self->adapter, self->address);
}
