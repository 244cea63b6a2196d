/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-corosync-conf.h"

static void
node_free (gpointer data)
{
  CsCorosyncConfNode *node = data;

  g_free (node->name);
  g_strfreev (node->addresses);
  g_free (node);
}

/**
 * cs_corosync_conf_new:
 * @cluster_name: name of the cluster
 *
 * Returns: (transfer full): a configuration without nodes, with the recommended times
 */
CsCorosyncConf *
cs_corosync_conf_new (const char *cluster_name)
{
  CsCorosyncConf *self = g_new0 (CsCorosyncConf, 1);

  self->cluster_name = g_strdup (cluster_name);
  cs_corosync_conf_set_detection (self, CS_DETECTION_NORMAL);
  self->nodes = g_ptr_array_new_with_free_func (node_free);
  return self;
}

/**
 * cs_corosync_conf_set_detection:
 * @self: a configuration
 * @detection: the cluster's setting
 *
 * Replaces the token timeouts with those of @detection.
 */
void
cs_corosync_conf_set_detection (CsCorosyncConf *self,
                                CsDetection     detection)
{
  self->detection = detection;
  self->token_ms = cs_detection_get_timing (detection)->token_ms;
  self->token_coefficient_ms = cs_detection_get_timing (detection)->token_coefficient_ms;
}

/*
 * A ring that has formed waits for the device's vote, `sync_timeout` at most: the service gives it at once, and if it does not run, the others
 * are not to wait long.
 */
#define WITNESS "    model: " CS_COROSYNC_WITNESS "\n    votes: 1\n    timeout: 10000\n    sync_timeout: 3000\n"

/**
 * cs_corosync_conf_has_witness:
 * @self: a configuration
 *
 * Returns: whether its quorum device is our witness
 */
gboolean
cs_corosync_conf_has_witness (CsCorosyncConf *self)
{
  return self->device != NULL && strstr (self->device, " model: " CS_COROSYNC_WITNESS "\n") != NULL;
}

/**
 * cs_corosync_conf_set_witness:
 * @self: a configuration
 * @has_witness: our witness is to vote, too
 *
 * A quorum device that is the administrator's stays, and our witness has no vote beside it.
 */
void
cs_corosync_conf_set_witness (CsCorosyncConf *self,
                              gboolean        has_witness)
{
  if (self->device != NULL && !cs_corosync_conf_has_witness (self))
    return;
  g_free (self->device);
  self->device = has_witness ? g_strdup (WITNESS) : NULL;
}

/**
 * cs_corosync_conf_free:
 * @self: (transfer full): a configuration
 *
 * Frees @self.
 */
void
cs_corosync_conf_free (CsCorosyncConf *self)
{
  g_free (self->cluster_name);
  g_free (self->device);
  g_ptr_array_unref (self->nodes);
  g_free (self);
}

static gint
compare_nodes (gconstpointer a,
               gconstpointer b)
{
  const CsCorosyncConfNode *left = *(CsCorosyncConfNode *const *) a, *right = *(CsCorosyncConfNode *const *) b;

  return left->id < right->id ? -1 : left->id > right->id;
}

/**
 * cs_corosync_conf_add_node:
 * @self: a configuration
 * @id: number of the node
 * @name: its name
 * @votes: its votes
 * @addresses: (array zero-terminated=1): its addresses, one a link
 *
 * Adds a node, unchecked: see cs_corosync_conf_check().
 */
void
cs_corosync_conf_add_node (CsCorosyncConf    *self,
                           guint32            id,
                           const char        *name,
                           guint              votes,
                           const char *const *addresses)
{
  CsCorosyncConfNode *node = g_new0 (CsCorosyncConfNode, 1);

  node->id = id;
  node->name = g_strdup (name);
  node->votes = votes;
  node->addresses = g_strdupv ((char **) addresses);
  g_ptr_array_add (self->nodes, node);
  g_ptr_array_sort (self->nodes, compare_nodes);
}

/**
 * cs_corosync_conf_get_node:
 * @self: a configuration
 * @id: number of a node
 *
 * Returns: (transfer none) (nullable): the node
 */
CsCorosyncConfNode *
cs_corosync_conf_get_node (CsCorosyncConf *self,
                           guint32         id)
{
  for (guint i = 0; i < self->nodes->len; i++)
    if (((CsCorosyncConfNode *) self->nodes->pdata[i])->id == id)
      return self->nodes->pdata[i];
  return NULL;
}

/**
 * cs_corosync_conf_drop_changed_links:
 * @self: a configuration
 * @id: a node
 * @running: the addresses that Corosync now uses for that node
 *
 * Corosync refuses a reload that changes the addresses of a link, but lets one reload delete the link and the next one
 * create it. This removes the first such link and all later ones from @self. Link 0 always stays.
 */
void
cs_corosync_conf_drop_changed_links (CsCorosyncConf *self, guint32 id, const char *const *running)
{
  const CsCorosyncConfNode *own = cs_corosync_conf_get_node (self, id);
  guint kept = 0;

  while (own->addresses[kept] != NULL && g_strcmp0 (own->addresses[kept], running[kept]) == 0)
    kept++;
  if (kept == 0 || own->addresses[kept] == NULL || running[kept] == NULL)
    return;
  for (guint i = 0; i < self->nodes->len; i++)
    {
      char **addresses = ((CsCorosyncConfNode *) self->nodes->pdata[i])->addresses;

      for (guint link = g_strv_length (addresses); link > kept; link--)
        g_clear_pointer (&addresses[link - 1], g_free);
    }
  for (guint link = kept; link < G_N_ELEMENTS (self->priorities); link++)
    self->priorities[link] = 0;
}

/**
 * cs_corosync_conf_is_name:
 * @name: a name
 *
 * Returns: whether it can stand in corosync.conf
 */
gboolean
cs_corosync_conf_is_name (const char *name)
{
  gsize length = strlen (name);

  return length > 0 && length <= CS_COROSYNC_NAME_MAX && name[0] != '-' && name[0] != '.' && strspn (name, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "._-") == length;
}

/**
 * cs_corosync_conf_check_address:
 * @address: an address
 * @error: why it is none that nodes can reach each other by
 *
 * Returns: whether it is a numeric address of a machine
 */
gboolean
cs_corosync_conf_check_address (const char  *address,
                                GError     **error)
{
  g_autoptr(GInetAddress) parsed = g_inet_address_new_from_string (address);
  g_autofree char *canonical = parsed != NULL ? g_inet_address_to_string (parsed) : NULL;

  if (canonical == NULL || !g_str_equal (canonical, address))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not an IP address. Use a numeric address such as 10.0.0.1 or fd00::1, not a host name"), address);
  else if (g_inet_address_get_is_loopback (parsed) || g_inet_address_get_is_any (parsed) || g_inet_address_get_is_multicast (parsed) || g_inet_address_get_is_link_local (parsed))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Other machines cannot reach this machine at %s. Use one of its static addresses"), address);
  else
    return TRUE;
  return FALSE;
}

static gboolean
is_ipv6 (const char *address)
{
  return strchr (address, ':') != NULL;
}

static gboolean
check_addresses (CsCorosyncConf      *self,
                 CsCorosyncConfNode  *node,
                 GHashTable          *seen,
                 GError             **error)
{
  CsCorosyncConfNode *first = self->nodes->pdata[0];
  guint n = g_strv_length (node->addresses);

  if (n == 0 || n > CS_COROSYNC_LINKS_MAX || n != g_strv_length (first->addresses))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Node “%s” has %u addresses, but node “%s” has %u. All nodes need the same number of addresses (1 to %d), in "
                                                                           "the same network order"),
                   node->name, n, first->name, g_strv_length (first->addresses), CS_COROSYNC_LINKS_MAX);
      return FALSE;
    }
  for (guint i = 0; i < n; i++)
    {
      if (!cs_corosync_conf_check_address (node->addresses[i], error))
        return FALSE;
      if (is_ipv6 (node->addresses[i]) != is_ipv6 (first->addresses[i]))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s and %s must be on the same network, but one is IPv4 and the other is IPv6"), node->addresses[i],
                       first->addresses[i]);
          return FALSE;
        }
      if (!g_hash_table_add (seen, node->addresses[i]))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("Address %s is listed twice. Each address can belong to only one node and one network"), node->addresses[i]);
          return FALSE;
        }
    }
  return TRUE;
}

static gboolean
check_node (CsCorosyncConf      *self,
            CsCorosyncConfNode  *node,
            GHashTable          *names,
            GHashTable          *addresses,
            GError             **error)
{
  if (node->id < 1 || node->id > CS_COROSYNC_NODE_ID_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%" PRIu32 " is not a valid node ID. The range is 1 to %d"), node->id, CS_COROSYNC_NODE_ID_MAX);
  else if (!cs_corosync_conf_is_name (node->name))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME, _("“%s” is not a valid node name for Corosync. Use at most %d letters, digits, dots, underscores and hyphens"), node->name,
                 CS_COROSYNC_NAME_MAX);
  else if (node->votes > 127)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Node “%s” cannot have %u votes. The maximum is 127"), node->name, node->votes);
  else if (!g_hash_table_add (names, node->name))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("Two nodes are named “%s”"), node->name);
  else
    return check_addresses (self, node, addresses, error);
  return FALSE;
}

/**
 * cs_corosync_conf_check:
 * @self: a configuration
 * @error: what is wrong, and what to give instead
 *
 * Returns: whether it can be written
 */
gboolean
cs_corosync_conf_check (CsCorosyncConf  *self,
                        GError         **error)
{
  g_autoptr(GHashTable) names = g_hash_table_new (g_str_hash, g_str_equal), addresses = g_hash_table_new (g_str_hash, g_str_equal);

  if (!cs_corosync_conf_is_name (self->cluster_name))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME, _("“%s” is not a valid cluster name for Corosync. Use at most %d letters, digits, dots, underscores and hyphens"), self->cluster_name,
                 CS_COROSYNC_NAME_MAX);
  else if (self->nodes->len == 0 || self->nodes->len > CS_COROSYNC_NODES_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A cluster must have 1 to %d nodes, not %u"), CS_COROSYNC_NODES_MAX, self->nodes->len);
  else if (self->token_ms < 100 || self->token_ms > 600000 || self->token_coefficient_ms > 60000)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A token timeout of %u ms with a coefficient of %u ms is not valid. The timeout must be 100 to 600000 ms, and "
                                                                         "the coefficient at most 60000 ms"), self->token_ms,
                 self->token_coefficient_ms);
  else if (self->is_two_node && self->nodes->len != 2)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Two-node mode cannot be used with a node count of %u"), self->nodes->len);
  else
    {
      for (guint i = 0; i < self->nodes->len; i++)
        if ((i > 0 && ((CsCorosyncConfNode *) self->nodes->pdata[i - 1])->id == ((CsCorosyncConfNode *) self->nodes->pdata[i])->id))
          {
            g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("Two nodes have the ID %" PRIu32), ((CsCorosyncConfNode *) self->nodes->pdata[i])->id);
            return FALSE;
          }
        else if (!check_node (self, self->nodes->pdata[i], names, addresses, error))
          return FALSE;
      return TRUE;
    }
  return FALSE;
}

/**
 * cs_corosync_conf_nodes_to_variant:
 * @self: a configuration
 *
 * Returns: (transfer floating): its nodes, of %CS_COROSYNC_NODES_TYPE
 */
GVariant *
cs_corosync_conf_nodes_to_variant (CsCorosyncConf *self)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, CS_COROSYNC_NODES_TYPE);
  for (guint i = 0; i < self->nodes->len; i++)
    {
      CsCorosyncConfNode *node = self->nodes->pdata[i];

      g_variant_builder_add (&builder, "(usu^as)", node->id, node->name, node->votes, node->addresses);
    }
  return g_variant_builder_end (&builder);
}

/**
 * cs_corosync_conf_nodes_from_variant:
 * @self: a configuration
 * @nodes: of %CS_COROSYNC_NODES_TYPE
 * @error: they cannot be written
 *
 * Replaces the nodes of @self, and checks it all.
 *
 * Returns: whether they can be written
 */
gboolean
cs_corosync_conf_nodes_from_variant (CsCorosyncConf  *self,
                                     GVariant        *nodes,
                                     GError         **error)
{
  g_ptr_array_set_size (self->nodes, 0);
  if (g_variant_n_children (nodes) > CS_COROSYNC_NODES_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A cluster can have at most %d nodes"), CS_COROSYNC_NODES_MAX);
      return FALSE;
    }
  for (gsize i = 0; i < g_variant_n_children (nodes); i++)
    {
      g_auto(GStrv) addresses = NULL;
      const char *name;
      guint32 id, votes;

      g_variant_get_child (nodes, i, "(u&su^as)", &id, &name, &votes, &addresses);
      cs_corosync_conf_add_node (self, id, name, votes, (const char *const *) addresses);
    }
  return cs_corosync_conf_check (self, error);
}

/**
 * cs_corosync_conf_priorities_to_variant:
 * @self: a configuration
 *
 * Returns: (transfer floating): its priorities of links, `ay`
 */
GVariant *
cs_corosync_conf_priorities_to_variant (CsCorosyncConf *self)
{
  return g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, self->priorities, G_N_ELEMENTS (self->priorities), 1);
}

/**
 * cs_corosync_conf_priorities_from_variant:
 * @self: a configuration
 * @fields: `a{sv}`, with what cs_corosync_conf_priorities_to_variant() gave as `priorities`, or without
 *
 * Replaces the priorities of @self.
 */
void
cs_corosync_conf_priorities_from_variant (CsCorosyncConf *self,
                                          GVariant       *fields)
{
  g_autoptr(GVariant) given = g_variant_lookup_value (fields, "priorities", G_VARIANT_TYPE_BYTESTRING);
  gsize size = 0;
  const guint8 *bytes = given != NULL ? g_variant_get_fixed_array (given, &size, 1) : NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (self->priorities); i++)
    self->priorities[i] = i < size ? bytes[i] : 0;
}
