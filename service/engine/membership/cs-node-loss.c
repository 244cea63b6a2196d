/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-anchors.h"
#include "cs-clone.h"
#include "cs-decision.h"
#include "cs-dictionary.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-fencing-order.h"
#include "cs-migration-change.h"
#include "cs-node-loss.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-rescue.h"
#include "cs-run.h"
#include "cs-unfenced.h"

/*
 * Groups that nobody runs get a node: those of nodes that are known to have stopped, those without an owner. It is one transaction for all
 * of them; each group then comes up by itself. Nothing is taken from a lost node of which that is not known, unless cs-unfenced.c
 * allows it.
 */

/* Whether @group may be taken from @owner without proof. If that only needs time, the coordinator looks again then. */
static gboolean
may_take (CsDecision *self,
          CsGroup    *group,
          CsNode     *owner)
{
  gint64 from_us = cs_decision_is_lost (self, owner) ? cs_unfenced_get_takeover_us (self->engine, group, owner) : G_MAXINT64;

  if (from_us != G_MAXINT64 && from_us > self->engine->now.steady_us)
    cs_due_coordinate_at (self->engine, from_us);
  return from_us <= self->engine->now.steady_us;
}

/* Why the group is free, for the record; NULL: it is not. @which: (out): what kind of choice that makes. */
static const char *
why_free (CsDecision  *self,
          CsGroup     *group,
          CsNode      *owner,
          CsPlaceCase *which)
{
  *which = CS_PLACE_START;
  if (owner == NULL)
    return *cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER) != '\0' ? "no-node-before" : "no-owner";
  if (g_hash_table_contains (self->rebooted, owner->id))
    return "reboot";
  if (g_hash_table_contains (self->admitted, owner->id) && cs_ownership_is_stopped (owner))
    return "left-in-order";
  *which = CS_PLACE_NODE_LOSS;
  if (g_hash_table_contains (self->stopped, owner->id))
    return g_hash_table_lookup (self->stopped, owner->id);
  if (cs_ownership_is_stopped (owner))
    return g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN) ? "left-in-order"
                                                                                                          : cs_properties_get_string (&owner->properties, CS_NODE_STOPPED_BY);
  if (!may_take (self, group, owner))
    return NULL;
  return cs_unfenced_is_enough (self->engine, group, owner) ? "safe-without-fencing" : "policy";
}

/* As why_free(), but each node that may be running the group needs such evidence. */
static const char *
why_free_everywhere (CsDecision  *self,
                     CsGroup     *group,
                     CsPlaceCase *which)
{
  CsModel *model = self->engine->model;
  CsHosts hosts = cs_ownership_get_hosts (self->engine, group);

  for (const char **id = hosts.ids; *id != NULL; id++)
    if (why_free (self, group, cs_model_get_node (model, *id), which) == NULL)
      return NULL;
  return why_free (self, group, cs_model_get_node (model, cs_group_get_owner (group)), which);
}

/* Returns the evidence that nobody runs @group, or NULL if its owner may. */
const char *
cs_node_loss_why_free (CsDecision *self,
                       CsGroup    *group)
{
  CsPlaceCase which;

  return why_free_everywhere (self, group, &which);
}

static void
tell (CsDecision *self,
      CsGroup    *group,
      CsPlace    *place,
      const char *basis)
{
  gboolean is_new = g_str_equal (basis, "no-owner"); /* it never had an owner, so nothing has failed */
  g_autofree char *message = NULL;
  GVariantBuilder inputs;

  g_variant_builder_init (&inputs, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add_all (&inputs, place->inputs);
  cs_dictionary_add (&inputs, "basis", g_variant_new_string (basis));
  cs_dictionary_add (&inputs, "node", g_variant_new_string (place->node != NULL ? cs_node_get_name (place->node) : ""));
  if (place->node != NULL && *cs_group_get_owner (group) != '\0' && cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0)
    message = g_strdup_printf (_("Group “%s” was assigned to node “%s” but not started, because its Priority is 0"), cs_group_get_name (group), cs_node_get_name (place->node));
  else if (place->node != NULL)
    message = g_strdup_printf (_("Group “%s” was assigned to node “%s”"), cs_group_get_name (group), cs_node_get_name (place->node));
  else
    message = g_strdup_printf (_("Group “%s” has no owner: %s"), cs_group_get_name (group), place->why_not);
  cs_transaction_add_event (cs_decision_get_change (self), cs_event_new (self->engine->now.wall_us, place->node == NULL ? CS_EVENT_ERROR : is_new ? CS_EVENT_INFO : CS_EVENT_WARNING,
                                                                         place->node == NULL ? "group-blocked" : is_new ? "group-placed" : "failover", group->path, cs_group_get_name (group),
                                                                         place->node != NULL ? place->rule : "NoNode", g_variant_builder_end (&inputs), message));
}

/* A node that has stopped holds no copy, so a migration goes on without it. */
static void
continue_migration (CsDecision *self,
                    CsGroup    *group)
{
  CsMigration migration = cs_migration_read (group);
  CsNode *actor = cs_model_get_node (self->engine->model, cs_migration_get_actor (&migration));
  CsHosts hosts = cs_ownership_get_hosts (self->engine, group);
  g_autofree char *error = NULL;
  CsPlaceCase which;

  if (why_free (self, group, actor, &which) == NULL)
    return;
  for (const char **id = hosts.ids; *id != NULL; id++)
    if (cs_model_get_node (self->engine->model, *id) != NULL)
      cs_decision_require_node (self, cs_model_get_node (self->engine->model, *id));
  error = actor != NULL ? g_strdup_printf (_("node “%s” went down"), cs_node_get_name (actor)) : g_strdup (_("the node no longer exists"));
  cs_migration_advance (self->engine, cs_decision_get_change (self), group,
                        why_free_everywhere (self, group, &which) != NULL ? CS_MIGRATION_NONE : cs_migration_state_skip (migration.state), error);
}

/* Whether @group follows a primary role that this decision or a later one takes from @owner. The next decision then places it. */
static gboolean
awaits_primary (CsDecision *self,
                CsGroup    *group,
                CsNode     *owner)
{
  g_autoptr(GHashTable) nodes = NULL;
  CsGroup *primary;

  if (g_hash_table_contains (self->stopped, owner->id))
    return cs_anchors_find_owned_by (self->engine->model, group, self->stopped) != NULL;
  if (!cs_decision_is_lost (self, owner) || !cs_unfenced_is_enough (self->engine, group, owner))
    return FALSE;
  nodes = g_hash_table_new (g_str_hash, g_str_equal);
  g_hash_table_add (nodes, owner->id);
  primary = cs_anchors_find_owned_by (self->engine->model, group, nodes);
  return primary != NULL && (g_hash_table_contains (self->lost, owner->id)
                             || (!cs_group_is_held (primary) && cs_unfenced_is_enough (self->engine, primary, owner)));
}

static void
place_group (CsDecision  *self,
             CsPlacement *placement,
             CsGroup     *group)
{
  CsEngine *engine = self->engine;
  CsNode *owner = cs_model_get_node (engine->model, cs_group_get_owner (group));
  CsPlaceCase which;
  const char *basis = why_free_everywhere (self, group, &which);
  const char *from = owner != NULL ? owner->id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER);
  g_auto(CsPlace) place = { NULL };

  if (basis == NULL || (cs_group_is_held (group) && *from != '\0'))
    return;
  if (owner != NULL && awaits_primary (self, group, owner))
    return;
  if (!cs_rescue_choose_successor (placement, group, which, from, &place))
    {
      place.node = cs_presence_get_only_node (engine);
      place.rule = "OnlyNode";
    }
  if (place.node == NULL && owner == NULL)
    return; /* as before */
  if (owner != NULL && !self->is_cold && cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0) /* it never starts by itself */
    cs_decision_set (self, CS_OBJECT_GROUP, group->id, "ColdHeld", g_variant_new_uint64 (G_MAXUINT64));
  if (place.node != NULL)
    cs_rescue_suppose (placement, group, place.node);
  if (place.node == owner)
    return; /* it comes back where it was */
  if (owner != NULL)
    cs_decision_require_node (self, owner);
  if (place.node != NULL)
    cs_decision_require_node (self, place.node);
  if (which == CS_PLACE_NODE_LOSS)
    cs_failover_note (engine, cs_decision_get_change (self), group, FALSE);
  cs_ownership_give (engine, cs_decision_get_change (self), group, place.node);
  tell (self, group, &place, basis);
}

/* When the cluster starts, some groups wait to be asked for, or for a while. */
static void
hold_cold (CsDecision *self,
           CsGroup    *group)
{
  guint delay_ms = cs_properties_get_uint (&group->properties, CS_GROUP_START_DELAY);
  guint64 until_us = 0;

  if (g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_COLD_START), "never") || cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY) == 0)
    until_us = G_MAXUINT64;
  else if (delay_ms > 0)
    until_us = self->engine->now.wall_us + (guint64) delay_ms * 1000;
  if (until_us != 0)
    cs_decision_set (self, CS_OBJECT_GROUP, group->id, "ColdHeld", g_variant_new_uint64 (until_us));
  else
    cs_ownership_drop (self->engine, cs_decision_get_change (self), CS_OBJECT_GROUP, group->id, "ColdHeld");
}

/* A lost node that nothing will fence is down once it owns no group, like a node that owned none when it vanished. It keeps
 * LostAt, which says that this is no proof, and lets the same service rejoin. */
static void
release_nodes (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr(GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  g_autoptr(GHashTable) hosts = NULL;

  if (g_str_equal (cs_properties_get_string (cs_model_get_cluster (engine->model), CS_CLUSTER_FENCING_POLICY), "none"))
    return;
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree char *message = NULL;

      if (!cs_decision_is_lost (self, node) || node->is_up || g_hash_table_contains (self->stopped, node->id)
          || cs_fencing_has_levels (engine, node) || cs_protection_is_trusted (engine->model, node))
        continue;
      if (hosts == NULL)
        hosts = cs_ownership_collect_hosts (engine);
      if (g_hash_table_contains (hosts, node->id))
        continue;
      cs_decision_require_node (self, node);
      cs_ownership_require_idle (engine, self->change, node);
      cs_decision_set (self, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_DOWN));
      message = g_strdup_printf (_("Node “%s” is down. No group is waiting for its fencing"), cs_node_get_name (node));
      cs_transaction_add_event (self->change, cs_event_new (engine->now.wall_us, CS_EVENT_WARNING, "node-down", node->path, cs_node_get_name (node),
                                                            "Membership", NULL, message));
    }
}

void
cs_node_loss_decide (CsDecision *self)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (self->engine, self->admitted);
  g_autoptr(GPtrArray) groups = cs_model_list (self->engine->model, CS_OBJECT_GROUP);

  release_nodes (self);
  placement->is_recovery = TRUE;
  cs_room_sort (self->engine->model, groups);
  for (guint i = 0; i < groups->len; i++)
    {
      if (self->is_cold)
        hold_cold (self, groups->pdata[i]);
      if (cs_migration_is_active (groups->pdata[i]))
        continue_migration (self, groups->pdata[i]);
      if (!cs_group_is_clone (groups->pdata[i]))
        place_group (self, placement, groups->pdata[i]);
    }
}
