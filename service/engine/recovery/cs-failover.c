/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-failover.h"
#include "cs-lease.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-recovery-state.h"
#include "cs-rescue.h"
#include "cs-run.h"

/*
 * What becomes of a group when a resource of it cannot be kept online on its node. A group may always go to a node that it has not tried
 * in this round, so no threshold keeps it down while a healthy node could run it. FailoverThreshold limits how often within FailoverPeriod
 * it may go back to a node on which it has failed, without waiting for a retry (cs-retry.c), which begins the next round.
 */

static GVariant *
inputs_of (CsEngine   *self,
           CsGroup    *group,
           CsPlace    *place,
           CsResource *resource)
{
  GVariantDict inputs;

  g_variant_dict_init (&inputs, place->inputs);
  g_variant_dict_insert (&inputs, "resource", "s", cs_resource_get_name (resource));
  g_variant_dict_insert (&inputs, "failovers", "u", cs_failover_count (self, group));
  g_variant_dict_insert (&inputs, "FailoverThreshold", "u", cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD));
  g_variant_dict_insert (&inputs, "FailoverPeriodMs", "t", cs_properties_get_uint64 (&group->properties, CS_GROUP_FAILOVER_PERIOD));
  return g_variant_dict_end (&inputs);
}

/* Returns the change that sends the group of @resource to @place, for cs_moves_commit(). The resource is leaving from now on. */
CsTransaction *
cs_failover_prepare (CsEngine   *self,
                     CsResource *resource,
                     CsEvidence  evidence,
                     CsPlace    *place,
                     const char *reason)
{
  CsGroup *group = resource->group;
  CsTransaction *change = cs_engine_new_change (self, NULL);
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *message = g_strdup_printf (_("Group “%s” is failing over to node “%s”: %s"), cs_group_get_name (group), cs_node_get_name (place->node), reason);
  GVariant *event = g_variant_ref_sink (cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "failover", group->path, cs_group_get_name (group), place->rule,
                                                      inputs_of (self, group, place, resource), message));

  cs_ownership_require_node (self, change, place->node);
  cs_ownership_send (self, change, group, place->node, reason);
  cs_rescue_note_move (placement, change, group, place->node);
  cs_failover_note (self, change, group, resource->state != CS_RESOURCE_OFFLINE);
  cs_transaction_add_event (change, event);
  g_variant_unref (event);
  cs_colocation_send_companions (placement, change, group, place->node, FALSE);
  cs_recovery_enter (self, resource, CS_RECOVERY_LEAVING, evidence, NULL);
  return change;
}

/* @may_return: if no untried node is left, take one on which the group has failed. */
static gboolean
choose (CsEngine *self,
        CsGroup  *group,
        gboolean  may_return,
        CsPlace  *place)
{
  g_autoptr(CsPlacement) placement = NULL;

  if (cs_group_is_held (group) || cs_presence_get_only_node (self) != NULL || group->stand_in != NULL || !cs_lease_is_held (self))
    {
      place->why_not = g_strdup (cs_group_is_held (group) ? _("the group is on hold") : _("no other node can run the group"));
      return FALSE;
    }
  if (cs_live_moves_are_paused (self, group))
    {
      place->why_not = g_strdup (_("a guest would have to move too, and cannot be migrated now"));
      return FALSE;
    }
  placement = cs_placement_new (self, NULL);
  if (cs_rescue_choose (placement, group, CS_PLACE_FAILURE, cs_group_get_owner (group), place) || !may_return)
    return place->node != NULL;
  cs_place_clear (place);
  return cs_rescue_choose (placement, group, CS_PLACE_NODE_LOSS, cs_group_get_owner (group), place);
}

/* Returns: (transfer full) (nullable): why the group cannot fail over now */
char *
cs_failover_why_not (CsEngine *self,
                     CsGroup  *group)
{
  g_auto(CsPlace) place = { NULL };

  choose (self, group, FALSE, &place);
  return g_steal_pointer (&place.why_not);
}

/* Returns: (nullable): the node to which cs_failover_begin() would send the group */
CsNode *
cs_failover_get_target (CsEngine *self,
                        CsGroup  *group,
                        gboolean  may_return)
{
  g_auto(CsPlace) place = { NULL };

  choose (self, group, may_return, &place);
  return place.node;
}

/* The resource cannot be kept online here, and that affects its group: sends the group to the next node, if there is one. */
gboolean
cs_failover_begin (CsEngine   *self,
                   CsResource *resource,
                   CsEvidence  evidence,
                   const char *why,
                   gboolean    may_return)
{
  g_autoptr(CsWhy) reason = cs_why_new (why, NULL);
  g_auto(CsPlace) place = { NULL };

  if (!choose (self, resource->group, may_return, &place))
    return FALSE;
  cs_moves_commit (self, resource->group,
                   cs_failover_prepare (self, resource, evidence, &place, CS_FORMAT (_("“%s”: %s"), cs_resource_get_name (resource), why)));
  cs_engine_set_reason (self, resource, reason);
  return TRUE;
}
