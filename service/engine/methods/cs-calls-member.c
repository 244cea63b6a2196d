/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-calls-member.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-method-handlers.h"
#include "cs-migration.h"
#include "cs-names.h"
#include "cs-newcomer.h"
#include "cs-node-references.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-quorum.h"
#include "cs-runtime.h"
#include "cs-survivor.h"

/* Calls that say who belongs to the cluster, and what is known of who does not answer. */

#define NODE_ID_MAX 65534 /* Corosync's are 16 bits */

/* What cannot be undone is asked for with the name of the cluster. */
gboolean
cs_calls_is_confirmed (CsEngine   *self,
                       CsRequest  *request,
                       const char *what)
{
  const char *name = cs_model_get_name (self->model, CS_OBJECT_CLUSTER, "");

  if (request->plan || g_strcmp0 (request->confirm, name) == 0)
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_CONFIRMATION_NEEDED, _("%s. To continue, repeat the command with "
                                                                             "--confirm=%s"),
                                                                           what, CS_WORD (name));
  return FALSE;
}

/* Numbers are never given twice. */
static guint
next_id (CsEngine *self)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint64 last = cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_LAST_NODE_ID);

  for (guint i = 0; i < nodes->len; i++)
    last = MAX (last, g_ascii_strtoull (((CsNode *) nodes->pdata[i])->id, NULL, 10));
  return (guint) MIN (last, NODE_ID_MAX) + 1;
}

/* @replaced: (nullable): a node whose addresses may be used again */
static gboolean
check_address (CsEngine    *self,
               const char  *address,
               CsNode      *replaced,
               GError     **error)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree const char **addresses = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);

      if (node == replaced || !g_strv_contains (addresses, address))
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("Address %s already belongs to node “%s”"), address, cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}

/* What a new node may be given: its addresses, its votes, and whether groups may run there. */
static gboolean
set_new_values (CsEngine       *self,
                CsTransaction  *change,
                const char     *id,
                CsNode         *replaced,
                GVariant       *values,
                GError        **error)
{
  const CsPropertyTable *table = cs_model_get_table (self->model, CS_OBJECT_NODE);
  g_auto(GStrv) addresses = NULL;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (!g_variant_lookup (values, "Addresses", "^as", &addresses) || addresses[0] == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A new node needs one address on each "
                                                                                   "cluster network (Addresses)"));
      return FALSE;
    }
  for (guint i = 0; addresses[i] != NULL; i++)
    if (!check_address (self, addresses[i], replaced, error))
      return FALSE;
  g_variant_iter_init (&iter, values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      int at = cs_property_table_find (table, name);

      if (at != CS_NODE_ADDRESSES && at != CS_NODE_VOTES && at != CS_NODE_CAN_HOST)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Only Addresses, Votes and CanHost can be "
                                                                             "set for a new node, not “%s”"), name);
      else if (cs_property_check (&table->specs[at], value, error) && (at != CS_NODE_VOTES || cs_quorum_check_votes (self, g_variant_get_uint32 (value), error)))
        {
          cs_engine_set (change, CS_OBJECT_NODE, id, name, value);
          continue;
        }
      g_variant_unref (value);
      return FALSE;
    }
  return TRUE;
}

/* The node is known from then on, and down until its service joins. */
void
cs_method_cluster_add_node (CsEngine  *self,
                            CsRequest *request)
{
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(GVariant) values = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *id = g_strdup_printf ("%u", next_id (self)), *path = cs_path_build (CS_OBJECT_NODE, id);
  const char *name;

  g_variant_get (request->parameters, "(&s@a{sv})", &name, &values);
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Node “%s” added with node ID %s"), name, id);
  cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "LastNodeId");
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, id, "Name");
  cs_engine_set (change, CS_OBJECT_CLUSTER, "", "LastNodeId", g_variant_new_uint32 (next_id (self)));
  cs_engine_set (change, CS_OBJECT_NODE, id, "Name", g_variant_new_string (name));
  if (!cs_calls_check_name (self, CS_OBJECT_NODE, name, &error) || !set_new_values (self, change, id, NULL, values, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  cs_calls_note_operator (self, change, request, "node-added", change->summary);
  cs_calls_submit_named (self, request, g_steal_pointer (&change), CS_OBJECT_NODE, name, path);
}

/* A resource that may run on this node only: without it its list would be empty, which allows all. */
static CsResource *
find_bound (CsEngine *self,
            CsNode   *node)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree const char **possible = cs_properties_get_strv (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS);

      if (g_strcmp0 (possible[0], node->id) == 0 && possible[1] == NULL)
        return resource;
    }
  return NULL;
}

/* A group that can run nowhere else cannot be drained. It can wait without an owner, if it is offline and its node is there to say so. */
static gboolean
can_be_released (CsGroup *group,
                 CsNode  *node)
{
  if (!node->is_up || !g_str_equal (cs_group_get_owner (group), node->id) || cs_ownership_is_moving (group) || cs_migration_is_active (group)
      || cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state != CS_RESOURCE_OFFLINE || g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE), "online"))
        return FALSE;
    }
  return TRUE;
}

static void
release_groups (CsEngine      *self,
                CsTransaction *change,
                CsNode        *node,
                const char    *successor)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (!can_be_released (group, node))
        continue;
      cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Owner");
      cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
      cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "PersistentState");
      for (guint j = 0; j < group->resources->len; j++)
        cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, ((CsResource *) group->resources->pdata[j])->id, "PersistentState");
      cs_engine_set (change, CS_OBJECT_GROUP, group->id, "Owner", g_variant_new_string (""));
      cs_engine_set (change, CS_OBJECT_GROUP, group->id, "LastOwner", g_variant_new_string (successor));
    }
}

/* Returns a resource with a stray copy on @node, which nobody could stop after an eviction, or NULL. */
static CsResource *
find_copy (CsEngine *self,
           CsNode   *node)
{
  g_autoptr(GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      const CsProbeAnswer *copy = cs_probe_get_copy (self, resources->pdata[i], node);

      if (copy != NULL && !cs_probe_is_tolerated (self, resources->pdata[i], copy))
        return resources->pdata[i];
    }
  return NULL;
}

/* @is_replaced: another machine takes its place in the owner lists */
static gboolean
check_evict (CsEngine  *self,
             CsRequest *request,
             CsNode    *node,
             gboolean   is_replaced)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE), groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  const char *name = cs_node_get_name (node);
  CsResource *bound = is_replaced ? NULL : find_bound (self, node), *stray = find_copy (self, node);
  guint owned = 0;

  for (guint i = 0; i < groups->len; i++)
    if (!is_replaced || !can_be_released (groups->pdata[i], node))
      owned += g_strv_contains (cs_ownership_get_hosts (self, groups->pdata[i]).ids, node->id) || g_str_equal (cs_properties_get_string (&((CsGroup *) groups->pdata[i])->properties, CS_GROUP_MOVING_TO), node->id) ? 1 : 0;
  if (nodes->len == 1)
    cs_request_return_new_error (request, CLUSTER_ERROR_CORE_OBJECT, _("Cannot evict “%s”, the only node. To remove the "
                                                                       "cluster from the machine, run: cluster setup "
                                                                       "remove"), name);
  else if (owned > 0 && is_replaced && node->is_up)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, _("Node “%s” still runs groups, so it cannot leave. "
                                                                     "Take the groups that cannot move offline, then "
                                                                     "run: cluster node drain %s"), name,
                                                                   CS_WORD (name));
  else if (owned > 0)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, g_dngettext (GETTEXT_PACKAGE,
                                                                                "Node “%s” owns or is receiving %u group. "
                                                                                "If the node is up, run “cluster node "
                                                                                "drain %s”. If it is powered off, run "
                                                                                "“cluster node confirm-down %s”",
                                                                                "Node “%s” owns or is receiving %u "
                                                                                "groups. If the node is up, run “cluster "
                                                                                "node drain %s”. If it is powered off, "
                                                                                "run “cluster node confirm-down %s”", owned), name, owned,
                                                                   CS_WORD (name), CS_WORD (name));
  else if (stray != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, _("A stray copy of “%s” runs on node “%s”. Stop it and probe again, or confirm that the node is down"),
                                 cs_resource_get_name (stray), name);
  else if (bound != NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_EMPTY, _("Node “%s” is the only possible owner of “%s”. "
                                                                     "Delete the resource, or add another owner first: "
                                                                     "cluster resource add-owner %s NODE"),
                                 name, cs_resource_get_name (bound), CS_WORD (cs_resource_get_name (bound)));
  else if (!cs_quorum_keeps_with (self, node, 0, FALSE))
    cs_request_return_new_error (request, CLUSTER_ERROR_WOULD_LOSE_QUORUM, _("Without node “%s”, the cluster would lose "
                                                                             "quorum. First start or evict the nodes "
                                                                             "that are down"), name);
  else if (is_replaced)
    return cs_calls_is_confirmed (self, request, _("This removes the node's current machine from the cluster"));
  else
    return cs_calls_is_confirmed (self, request, _("This permanently removes the node from the cluster"));
  return FALSE;
}

/* Deletes the node, provided that it is still idle and no node was added meanwhile. @last_id: the highest ID given out */
static CsTransaction *
begin_removal (CsEngine  *self,
               CsRequest *request,
               CsNode    *node,
               guint      last_id)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_NODE, node->id, NULL);
  g_autofree char *holder = g_strconcat (CS_KEY_HOLDERS_FOLDER, node->id, NULL);
  CsTransaction *change = cs_engine_new_change (self, request);

  cs_ownership_require_node (self, change, node);
  cs_ownership_require_idle (self, change, node);
  cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "LastNodeId");
  cs_engine_set (change, CS_OBJECT_CLUSTER, "", "LastNodeId", g_variant_new_uint32 (last_id));
  cs_transaction_delete_tree (change, key);
  cs_transaction_set (change, holder, g_variant_new_string (cs_node_get_name (node)));
  return change;
}

void
cs_method_node_evict (CsEngine  *self,
                      CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  g_autoptr(CsTransaction) change = NULL;

  if (!check_evict (self, request, node, FALSE))
    return;
  change = begin_removal (self, request, node, next_id (self) - 1);
  change->summary = g_strdup_printf (_("Node “%s” evicted"), cs_node_get_name (node));
  cs_node_references_remove (self, change, node);
  cs_calls_note_operator (self, change, request, "node-evicted", change->summary);
  cs_names_release (self, change, CS_OBJECT_NODE, node->id);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

/* The only node has no peer that could take it in again, and none that would mind a restart of its Corosync: it changes in place. */
static void
change_own_addresses (CsEngine  *self,
                      CsRequest *request,
                      CsNode    *node)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (self, request);
  g_autoptr(GVariant) values = g_variant_get_child_value (request->parameters, 0);
  g_autoptr(GVariant) addresses = g_variant_lookup_value (values, "Addresses", NULL);
  g_autoptr(GError) error = NULL;

  if (addresses == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_CORE_OBJECT, _("“%s” is the only node, so the cluster database "
                                                                       "would be lost. Add a second node first: cluster "
                                                                       "node add NODE"),
                                 cs_node_get_name (node));
  else if (!set_new_values (self, change, node->id, node, values, &error))
    cs_request_return_error (request, error);
  else if (cs_calls_is_confirmed (self, request, _("This restarts Corosync")))
    {
      change->summary = g_strdup_printf (_("Addresses of node “%s” changed"), cs_node_get_name (node));
      cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "LastNodeId");
      cs_calls_note_operator (self, change, request, "node-readdressed", change->summary);
      cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
    }
}

/*
 * The successor gets a new ID. Corosync cannot change the address of an ID while it runs, and the old machine must be rejected if it ever
 * comes back.
 */
static void
add_successor (CsEngine  *self,
               CsRequest *request,
               CsNode    *node)
{
  g_autofree char *id = g_strdup_printf ("%u", next_id (self)), *path = cs_path_build (CS_OBJECT_NODE, id);
  g_autoptr(CsTransaction) change = begin_removal (self, request, node, next_id (self));
  g_autoptr(GVariant) given = g_variant_get_child_value (request->parameters, 0), values = NULL;
  g_autoptr(GError) error = NULL;
  const char *name = cs_node_get_name (node);
  GVariantDict dict;

  g_variant_dict_init (&dict, given);
  if (!g_variant_dict_contains (&dict, "Addresses"))
    g_variant_dict_insert_value (&dict, "Addresses", cs_properties_get (&node->properties, CS_NODE_ADDRESSES));
  values = g_variant_ref_sink (g_variant_dict_end (&dict));
  change->summary = g_strdup_printf (_("Node “%s” replaced. Its new node ID is %s"), name, id);
  cs_node_references_transfer (self, change, node, id);
  release_groups (self, change, node, id);
  cs_newcomer_exempt (self, change, id);
  if (!set_new_values (self, change, id, node, values, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  if (!check_evict (self, request, node, TRUE))
    return;
  cs_names_take (self, change, CS_OBJECT_NODE, name, id);
  cs_calls_note_operator (self, change, request, "node-replaced", change->summary);
  cs_calls_submit_named (self, request, g_steal_pointer (&change), CS_OBJECT_NODE, name, path);
}

void
cs_method_node_replace (CsEngine  *self,
                        CsRequest *request)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsNode *node = cs_model_get_node (self->model, request->object_id);

  if (nodes->len == 1)
    change_own_addresses (self, request, node);
  else
    add_successor (self, request, node);
}

/* One of two nodes had no quorum to record the loss of the other one when it happened. */
static void
add_unrecorded_loss (CsEngine      *self,
                     CsTransaction *change,
                     CsNode        *node)
{
  const gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node->id);
  g_autofree char *message = g_strdup_printf (_("Node “%s” was lost"), cs_node_get_name (node));

  if (since_us != NULL && g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
    cs_transaction_add_event (change, cs_event_new (self->now.wall_us - (self->now.steady_us - *since_us), CS_EVENT_CRITICAL, "node-lost", node->path,
                                                    cs_node_get_name (node), NULL, NULL, message));
}

static void
note_down (CsEngine  *self,
           CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  CsTransaction *change = cs_engine_new_change (self, request);

  if (!cs_doubt_is_node_off (self, node))
    {
      cs_ownership_require_node (self, change, node);
      cs_ownership_set_fenced (change, node, "operator");
    }
  add_unrecorded_loss (self, change, node);
  cs_calls_note_operator (self, change, request, "node-confirmed-down", _("An operator confirmed that the node is "
                                                                          "powered off. Its groups can fail over"));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

/* The word of the operator that a lost node is off. */
void
cs_method_node_confirm_down (CsEngine  *self,
                             CsRequest *request)
{
  CsNode *node = cs_model_get_node (self->model, request->object_id);
  gboolean is_survived = cs_pair_get_lost (self) == node;
  const char *name = cs_node_get_name (node);

  if (node->is_up)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s” is reachable (%s). Only an "
                                                                         "unreachable node can be confirmed as powered "
                                                                         "off"), name,
                                 cs_node_get_state (node));
  else if (!is_survived && cs_doubt_is_node_off (self, node))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s” is already known to be down. No "
                                                                         "confirmation is needed"), name);
  else if (cs_membership_has_machine (self->presence->membership, node->id))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Node “%s” is not powered off: Corosync still "
                                                                         "responds there, and its resources may be "
                                                                         "running. Start clusterd on that node, or "
                                                                         "power it off"), name);
  else if (!cs_calls_is_confirmed (self, request, _("Make sure that the node is powered off. If it is still running, "
                                                    "this causes split brain and data corruption")))
    return;
  else if (is_survived && !request->plan)
    cs_survivor_confirm (self, request, note_down);
  else
    note_down (self, request);
}
