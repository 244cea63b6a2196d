/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"

/* Adds and removes networks. A network is a position in every node's Addresses, and corosync.conf follows those. */

#define REFUSE(code, ...) (g_set_error (error, CLUSTER_ERROR, (code), __VA_ARGS__), FALSE)

static GPtrArray *
dup_addresses (CsNode *node)
{
  g_autofree const char **addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
  GPtrArray *copy = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; addresses[i] != NULL; i++)
    g_ptr_array_add (copy, g_strdup (addresses[i]));
  return copy;
}

/* Returns NULL unless all nodes are up. The transaction fails if a node is added meanwhile. */
static CsTransaction *
begin_change (CsEngine *self, CsRequest *request, GPtrArray *nodes, GError **error)
{
  CsTransaction *change;

  for (guint i = 0; i < nodes->len; i++)
    if (!((CsNode *) nodes->pdata[i])->is_up)
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                     _ ("Node “%s” is not up, and might not find the others afterwards. Start or evict it first"),
                     cs_node_get_name (nodes->pdata[i]));
        return NULL;
      }
  change = cs_engine_new_change (self, request);
  cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "LastNodeId");
  for (guint i = 0; i < nodes->len; i++)
    cs_ownership_require_same (self, change, CS_OBJECT_NODE, ((CsNode *) nodes->pdata[i])->id, "Addresses");
  return change;
}

static void
set_addresses (CsTransaction *change, CsNode *node, GPtrArray *addresses)
{
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Addresses",
                 g_variant_new_strv ((const char *const *) addresses->pdata, addresses->len));
}

static gboolean
is_taken (CsEngine *self, GHashTable *given, const char *address)
{
  g_autoptr (GPtrArray) interfaces = cs_model_list_interfaces (self->model, NULL, NULL);
  g_autoptr (GList) others = g_hash_table_get_values (given);

  for (guint i = 0; i < interfaces->len; i++)
    if (g_str_equal (((CsNetworkInterface *) interfaces->pdata[i])->address, address))
      return TRUE;
  return g_list_find_custom (others, address, (GCompareFunc) strcmp) != NULL;
}

/* Adds one NODE=ADDRESS to @given, which maps node ids to addresses. */
static gboolean
read_pair (CsEngine *self, const char *pair, GHashTable *given, GError **error)
{
  const char *sign = strrchr (pair, '=');
  g_autofree char *name = sign != NULL ? g_strndup (pair, sign - pair) : NULL;
  g_autofree char *id = name != NULL ? cs_model_find (self->model, CS_OBJECT_NODE, name) : NULL;
  g_autoptr (GInetAddress) parsed = sign != NULL ? g_inet_address_new_from_string (sign + 1) : NULL;
  g_autofree char *address = parsed != NULL ? g_inet_address_to_string (parsed) : NULL;
  g_autoptr (GList) others = g_hash_table_get_values (given);

  if (parsed == NULL)
    return REFUSE (CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not a node and its IP address, such as n1=10.1.0.1"),
                   pair);
  if (id == NULL)
    return REFUSE (CLUSTER_ERROR_NOT_FOUND, _ ("“%s” is not a node"), name);
  if (g_hash_table_contains (given, id))
    return REFUSE (CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Node “%s” is listed twice"), name);
  if (g_inet_address_get_is_loopback (parsed) || g_inet_address_get_is_any (parsed)
      || g_inet_address_get_is_multicast (parsed) || g_inet_address_get_is_link_local (parsed))
    return REFUSE (CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("Other machines cannot reach this machine at %s. Use one of its static addresses"), address);
  if (is_taken (self, given, address))
    return REFUSE (CLUSTER_ERROR_EXISTS,
                   _ ("Address %s is listed twice. Each address can belong to only one node and one network"), address);
  if (others != NULL && (strchr (others->data, ':') == NULL) != (strchr (address, ':') == NULL))
    return REFUSE (CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("%s and %s must be on the same network, but one is IPv4 and the other is IPv6"), address,
                   (const char *) others->data);
  return g_hash_table_insert (given, g_steal_pointer (&id), g_steal_pointer (&address));
}

/* An item with several pairs separates them with commas. */
static gboolean
read_pairs (CsEngine *self, const char *const *items, GHashTable *given, GError **error)
{
  for (guint i = 0; items[i] != NULL; i++)
    {
      g_auto (GStrv) pairs = g_strsplit (items[i], ",", strchr (items[i], '=') == strrchr (items[i], '=') ? 1 : -1);

      for (guint j = 0; pairs[j] != NULL; j++)
        if (!read_pair (self, g_strstrip (pairs[j]), given, error))
          return FALSE;
    }
  return TRUE;
}

static gboolean
append_addresses (CsTransaction *change, GPtrArray *nodes, GHashTable *given, GError **error)
{
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autoptr (GPtrArray) addresses = dup_addresses (node);
      const char *address = g_hash_table_lookup (given, node->id);

      if (addresses->len == 0 || addresses->len >= CS_NETWORKS_MAX)
        return REFUSE (CLUSTER_ERROR_INVALID_STATE, _ ("Only a cluster with 1 to %d networks can get another one"),
                       CS_NETWORKS_MAX - 1);
      if (address == NULL)
        return REFUSE (CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Every node needs an address. Add %s=ADDRESS"),
                       cs_node_get_name (node));
      g_ptr_array_add (addresses, g_strdup (address));
      set_addresses (change, node, addresses);
    }
  return TRUE;
}

void
cs_method_cluster_add_network (CsEngine *self, CsRequest *request)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr (GHashTable) given = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = begin_change (self, request, nodes, &error);
  g_autofree const char **items = NULL;

  g_variant_get (request->parameters, "(^a&s)", &items);
  if (change == NULL || !read_pairs (self, items, given, &error) || !append_addresses (change, nodes, given, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  change->summary = g_strdup (_ ("Network added"));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

/* Corosync needs link 0: it finds its own node by ring0_addr if the host name is not in its list, and it counts the
 * nodes of that link to scale the token timeout (totemconfig.c). The networks after the removed one get new numbers, so
 * Corosync recreates their links, and an earlier network must carry the cluster meanwhile. */
static gboolean
check_removal (CsEngine *self, guint number, GError **error)
{
  g_autoptr (GPtrArray) networks = cs_model_list (self->model, CS_OBJECT_NETWORK);
  const char *name = cs_network_get_name (networks->pdata[number]);

  if (networks->len == 1)
    return REFUSE (CLUSTER_ERROR_CORE_OBJECT, _ ("“%s” is the only network, so it cannot be removed"), name);
  if (number == 0)
    return REFUSE (
      CLUSTER_ERROR_INVALID_STATE,
      _ ("Corosync needs the first network, so “%s” cannot be removed. To replace it, change the addresses "
         "of each node with “cluster node set-address”. To use it only as a standby, run: cluster network "
         "set %s Metric=10"),
      name, CS_WORD (name));
  for (guint i = 0; i < number; i++)
    if (g_str_equal (((CsNetwork *) networks->pdata[i])->state, "up"))
      return TRUE;
  if (number + 1 < networks->len)
    return REFUSE (CLUSTER_ERROR_WOULD_LOSE_QUORUM,
                   _ ("Removing “%s” briefly interrupts the later networks, and no earlier network connects all nodes. "
                      "Repair one first. See: cluster interface list"),
                   name);
  return REFUSE (CLUSTER_ERROR_WOULD_LOSE_QUORUM,
                 _ ("No other network connects all nodes, so they need “%s”. See: cluster interface list"), name);
}

typedef struct
{
  CsTransaction *change;
  const char *from, *to;
} Renumbering;

static gboolean
copy_key_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  const Renumbering *renumbering = user_data;

  cs_transaction_set (renumbering->change, CS_FORMAT ("%s/%s", renumbering->to, key + strlen (renumbering->from)),
                      value);
  return TRUE;
}

/* Replaces the settings of the object @id with those of @next_id, which need not exist. */
static void
take_settings (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id, const char *next_id)
{
  g_autofree char *to = cs_engine_key (kind, id, NULL), *from = cs_engine_key (kind, next_id, "");

  cs_transaction_delete_tree (change, to);
  cs_tree_visit (cs_model_get_tree (self->model), from, copy_key_cb, &(Renumbering){ change, from, to });
}

/* The next network and its interfaces take the place of network @number. */
static void
move_up (CsEngine *self, CsTransaction *change, const GPtrArray *nodes, guint number)
{
  take_settings (self, change, CS_OBJECT_NETWORK, CS_FORMAT ("%u", number), CS_FORMAT ("%u", number + 1));
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsNode *node = nodes->pdata[i];
      g_autofree char *id = cs_network_interface_build_id (node->id, number);
      g_autofree char *next_id = cs_network_interface_build_id (node->id, number + 1);

      take_settings (self, change, CS_OBJECT_NETWORK_INTERFACE, id, next_id);
    }
}

void
cs_method_network_remove (CsEngine *self, CsRequest *request)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = begin_change (self, request, nodes, &error);
  guint number = (guint) g_ascii_strtoull (request->object_id, NULL, 10);

  if (change == NULL || !check_removal (self, number, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      g_autoptr (GPtrArray) addresses = dup_addresses (nodes->pdata[i]);

      if (number < addresses->len)
        g_ptr_array_remove_index (addresses, number);
      set_addresses (change, nodes->pdata[i], addresses);
    }
  for (guint i = number; cs_model_get_network (self->model, CS_FORMAT ("%u", i)) != NULL; i++)
    move_up (self, change, nodes, i);
  change->summary = g_strdup_printf (_ ("Network “%s” removed"),
                                     cs_model_get_name (self->model, CS_OBJECT_NETWORK, request->object_id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}
