/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"

/*
 * How the owner of a group changes: by transactions that apply only if everything they were decided from is still so, the same on every
 * node. The owner must be the one that was seen, and the node that gets the group must still be admitted with the service that was seen.
 */

/* The property must still be as it is known here. */
void
cs_ownership_require_same (CsEngine      *self,
                           CsTransaction *change,
                           CsObjectKind   kind,
                           const char    *id,
                           const char    *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  cs_transaction_add_condition (change, value != NULL ? CS_CONDITION_EQUAL : CS_CONDITION_ABSENT, key, value, 0);
}

/* The cluster must still think of the node as it is known here. */
void
cs_ownership_require_node (CsEngine      *self,
                           CsTransaction *change,
                           CsNode        *node)
{
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Membership");
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Incarnation");
}

/* No group may have been given to the node since. */
void
cs_ownership_require_idle (CsEngine      *self,
                           CsTransaction *change,
                           CsNode        *node)
{
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Given");
}

/* Deletes a property that is there. */
void
cs_ownership_drop (CsEngine      *self,
                   CsTransaction *change,
                   CsObjectKind   kind,
                   const char    *id,
                   const char    *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  if (cs_tree_lookup (cs_model_get_tree (self->model), key, NULL) != NULL)
    cs_transaction_delete (change, key);
}

/* No node may get two primary roles of one clone. While a role has an owner, LastOwner is the node that handed it over. */
static void
give_primary (CsEngine      *self,
              CsTransaction *change,
              CsGroup       *primary)
{
  for (guint i = 0; i < primary->clone->primaries->len; i++)
    cs_ownership_require_same (self, change, CS_OBJECT_GROUP, ((CsGroup *) primary->clone->primaries->pdata[i])->id, "Owner");
  if (cs_ownership_is_mine (self, primary))
    cs_engine_set (change, CS_OBJECT_GROUP, primary->id, "LastOwner", g_variant_new_string (cs_group_get_owner (primary)));
  else
    cs_ownership_drop (self, change, CS_OBJECT_GROUP, primary->id, "LastOwner");
}

/* @node owns the group from then on; NULL: nobody. What runs it now must have stopped. */
void
cs_ownership_give (CsEngine      *self,
                   CsTransaction *change,
                   CsGroup       *group,
                   CsNode        *node)
{
  const char *owner = cs_group_get_owner (group);

  if (cs_parts[group->part].is_pinned && node != NULL && !g_str_equal (node->id, group->node))
    {
      cs_ownership_give (self, change, cs_clone_get_instance (group->clone, node->id), node);
      node = NULL;
    }
  if (group->part == CS_PART_PRIMARY && node != NULL)
    give_primary (self, change, group);

  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Owner");
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Migration");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "Migration"); /* a record is valid under one owner */
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "Owner", g_variant_new_string (node != NULL ? node->id : ""));
  if (node == NULL && *owner != '\0')
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, "LastOwner", g_variant_new_string (owner));
  if (node != NULL) /* another value each time: whoever thinks that the node owns nothing is refused */
    cs_engine_set (change, CS_OBJECT_NODE, node->id, "Given",
                   g_variant_new_take_string (g_strdup_printf ("%s %" G_GUINT64_FORMAT, group->id, cs_ownership_get_token (self, group))));
  cs_ownership_keep (self, change, group);
}

/* The owner is to take it offline and hand it over to @node, or to nobody. Where an operator sent it before does not count any more. */
void
cs_ownership_send (CsEngine      *self,
                   CsTransaction *change,
                   CsGroup       *group,
                   CsNode        *node,
                   const char    *reason)
{
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Owner");
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "MovingTo", g_variant_new_string (node != NULL ? node->id : CS_OWNER_NOBODY));
  cs_engine_set (change, CS_OBJECT_GROUP, group->id, "MoveReason", g_variant_new_string (reason));
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "ChosenOwner");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "ColdMove");
}

/* It stays with its owner, if that has not handed it over by then. */
void
cs_ownership_call_back (CsEngine      *self,
                        CsTransaction *change,
                        CsGroup       *group)
{
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Owner");
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_keep (self, change, group);
}

/* Gives a free group to @node. Otherwise its owner hands it over, or keeps it if that is @node. */
void
cs_ownership_direct (CsEngine      *self,
                     CsTransaction *change,
                     CsGroup       *group,
                     CsNode        *node,
                     const char    *reason)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));

  if (owner != NULL && cs_ownership_is_free (self, group)) /* it may be back by then, and run the group */
    cs_ownership_require_node (self, change, owner);
  if (cs_ownership_is_free (self, group))
    cs_ownership_give (self, change, group, node);
  else if (!g_str_equal (node->id, cs_group_get_owner (group)))
    cs_ownership_send (self, change, group, node, reason);
  else
    cs_ownership_keep (self, change, group);
}

/* It is on its way nowhere any more. */
void
cs_ownership_keep (CsEngine      *self,
                   CsTransaction *change,
                   CsGroup       *group)
{
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "MoveReason");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, group->id, "ColdMove");
}

/* Records the proof that @node has stopped, without an event. For @basis, see cs_ownership_add_stopped(). */
void
cs_ownership_set_fenced (CsTransaction *change,
                         const CsNode  *node,
                         const char    *basis)
{
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_FENCED));
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "StoppedBy", g_variant_new_string (basis));
}

/*
 * It is known that all that ran on a lost node has stopped there. @basis: what it is known from: `fencing DEVICE`, `watchdog`. Its groups are
 * placed anew by the node that leads as soon as this is in the log.
 */
void
cs_ownership_add_stopped (CsEngine      *self,
                          CsTransaction *change,
                          CsNode        *node,
                          const char    *basis)
{
  g_autofree char *message = g_strdup_printf (_("Node “%s” is confirmed down (%s). Its groups can fail over"), cs_node_get_name (node), basis);
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "basis", "s", basis);
  g_variant_dict_insert (&inputs, "incarnation", "t", cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION));
  cs_ownership_set_fenced (change, node, basis);
  cs_transaction_add_event (change, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "node-fenced", node->path, cs_node_get_name (node), "NodeStopped",
                                                  g_variant_dict_end (&inputs), message));
}
