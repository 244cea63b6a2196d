/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-explanation.h"
#include "cs-failover-history.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-placement.h"
#include "cs-self-fencing-wait.h"

/* Where a group is, where it would go and why not elsewhere; what a node is doing. */

static const char *
name_of (CsEngine   *self,
         const char *node)
{
  CsNode *known = cs_model_get_node (self->model, node);

  return known != NULL ? cs_node_get_name (known) : node;
}

static void
say_excluded (CsExplanation *explanation,
              GVariant      *inputs)
{
  g_autoptr(GVariant) excluded = g_variant_lookup_value (inputs, "excluded", G_VARIANT_TYPE ("a{ss}"));
  GVariantIter iter;
  const char *name, *why;

  g_variant_iter_init (&iter, excluded);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &why))
    cs_explain_say (explanation, _("Not “%s”: %s."), name, why);
}

/* Who would get it, and why not the others. */
static void
say_next (CsEngine      *self,
          CsGroup       *group,
          CsPlaceCase    which,
          CsExplanation *explanation)
{
  g_autoptr(CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto(CsPlace) place = { NULL };
  const char *from = which == CS_PLACE_START && *cs_group_get_owner (group) == '\0' ? cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER) : cs_group_get_owner (group);

  if (!cs_placement_choose (placement, group, which, from, &place))
    cs_explain_say (explanation, which == CS_PLACE_START ? _("No node can own it now.") : _("Should that node be lost, no other could own it."));
  else if (which == CS_PLACE_START)
    cs_explain_say (explanation, _("“%s” is to get it (%s)."), cs_node_get_name (place.node), place.rule);
  else
    cs_explain_say (explanation, _("Should that node be lost, “%s” would get it (%s)."), cs_node_get_name (place.node), place.rule);
  say_excluded (explanation, place.inputs);
}

/* How long it takes until the watchdog of a lost node must have acted. */
static void
say_watchdog (CsEngine      *self,
              CsNode        *node,
              CsExplanation *explanation)
{
  int rest_s = cs_self_fencing_get_rest (self, node);

  if (rest_s >= 0)
    cs_explain_say (explanation, _("Its own watchdog ends them there: in %d s at the latest that is certain, and they start elsewhere."), rest_s);
}

static void
say_lost (CsEngine      *self,
          CsGroup       *group,
          CsNode        *owner,
          CsExplanation *explanation)
{
  gboolean is_none = g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY), "none");

  if (cs_pair_get_lost (self) == owner)
    {
      g_autofree char *why = cs_pair_describe (self);

      cs_explain_say (explanation, _("Node “%s” owned it and is gone. It waits: %s."), cs_node_get_name (owner), why);
      return;
    }
  if (!g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST))
    {
      cs_explain_say (explanation, _("Node “%s” owns it and cannot be asked."), cs_node_get_name (owner));
      return;
    }
  cs_explain_say (explanation, _("Node “%s” owned it and was lost. It waits for fencing of that node: nothing proves yet that its resources stopped there."), cs_node_get_name (owner));
  say_watchdog (self, owner, explanation);
  if (is_none && cs_properties_get_boolean (&group->properties, CS_GROUP_ALLOW_UNFENCED_TAKEOVER))
    cs_explain_say (explanation, _("FencingPolicy is “none” and it allows to be taken over without: that happens after UnfencedTakeoverDelayMs."));
  else
    cs_explain_advise (explanation, _("Make sure that the node is switched off, then confirm it with “cluster node confirm-down”, or bring the node back."));
}

static void
say_failovers (CsEngine      *self,
               CsGroup       *group,
               CsExplanation *explanation)
{
  guint count = cs_failover_count (self, group);

  if (count > 0)
    cs_explain_say (explanation, _("Failovers within the last %u s: %u."), (guint) (cs_properties_get_uint64 (&group->properties, CS_GROUP_FAILOVER_PERIOD) / 1000), count);
}

void
cs_explain_place (CsEngine      *self,
                  CsGroup       *group,
                  CsExplanation *explanation)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  if (cs_ownership_is_free (self, group))
    {
      cs_explain_say (explanation, owner != NULL ? _("Node “%s” owned it and is down.") : _("No node owns it.%s"), owner != NULL ? cs_node_get_name (owner) : "");
      say_next (self, group, CS_PLACE_START, explanation);
    }
  else if (owner != NULL && !owner->is_up)
    say_lost (self, group, owner, explanation);
  else if (nodes->len == 1)
    cs_explain_say (explanation, _("Node “%s” owns it, the only node of this cluster."), owner != NULL ? cs_node_get_name (owner) : "");
  else
    cs_explain_say (explanation, _("Node “%s” owns it."), name_of (self, cs_group_get_owner (group)));
  if (cs_ownership_is_moving (group))
    cs_explain_say (explanation, _("It is on its way to node “%s”: %s."), name_of (self, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO)),
                    cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON));
  else if (owner != NULL && owner->is_up && nodes->len > 1)
    say_next (self, group, CS_PLACE_NODE_LOSS, explanation);
  say_failovers (self, group, explanation);
}

static void
say_membership (CsEngine      *self,
                CsNode        *node,
                CsExplanation *explanation)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), *basis = cs_properties_get_string (&node->properties, CS_NODE_STOPPED_BY);

  if (g_str_equal (membership, CS_MEMBERSHIP_LOST) && !node->is_up)
    {
      cs_explain_say (explanation, _("It vanished while it owned groups, and nothing proves that their resources stopped there: they wait."));
      say_watchdog (self, node, explanation);
      cs_explain_advise (explanation, _("Bring it back or, when you have made sure that it is switched off, confirm that with “cluster node confirm-down”."));
    }
  else if (g_str_equal (membership, CS_MEMBERSHIP_FENCED))
    cs_explain_say (explanation, _("It is known that what it owned has stopped (%s)."), basis);
  if (g_str_equal (membership, CS_MEMBERSHIP_FENCED) && node->is_up && !cs_node_is_admitted (node))
    {
      cs_explain_say (explanation, _("Its service has run on since, and is not let in as if nothing had been."));
      cs_explain_advise (explanation, _("Restart the machine, or its service."));
    }
  else if (node->is_up && !cs_node_is_admitted (node))
    cs_explain_say (explanation, _("Its service is there and is let in as soon as its database is up to date and the cluster has a majority."));
}

void
cs_explain_node (CsEngine      *self,
                 CsNode        *node,
                 CsExplanation *explanation)
{
  const char *reason = cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), *drain = cs_properties_get_string (&node->properties, CS_NODE_DRAIN);

  cs_explain_say (explanation, _("Node “%s” is %s."), cs_node_get_name (node), cs_node_get_state (node));
  say_membership (self, node, explanation);
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    {
      cs_explain_say (explanation, _("It was paused: nothing is brought online on it. %s"), reason);
      cs_explain_advise (explanation, _("Resume it."));
    }
  if (g_str_equal (drain, "draining"))
    cs_explain_say (explanation, _("Its groups move away."));
  else if (g_str_equal (drain, "failed"))
    cs_explain_say (explanation, _("Some of its groups could go nowhere else, or are on hold."));
  if (cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED))
    {
      cs_explain_say (explanation, _("It was stopped: it hosts nothing until it is started."));
      cs_explain_advise (explanation, _("Start it."));
    }
}
