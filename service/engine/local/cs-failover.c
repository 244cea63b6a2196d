/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-private.h"
#include "cs-event.h"
#include "cs-placement.h"

/*
 * What becomes of a group when a resource of it cannot be kept online on its node. A group may always go to a node that it has not tried
 * in this round, so no threshold keeps it down while a healthy node could run it. FailoverThreshold limits how often within FailoverPeriod
 * it may go back to a node on which it has failed, without waiting for a retry (cs-retry.c), which begins the next round.
 */

static gint64
period_begin_us (CsEngine *self,
                 CsGroup  *group)
{
  guint64 period_ms = cs_properties_get_uint64 (&group->properties, CS_GROUP_FAILOVER_PERIOD);

  return cs_agreed_time_get (self) - (gint64) period_ms * 1000;
}

/* How many failovers lie within the window. */
guint
cs_failover_count (CsEngine *self,
                   CsGroup  *group)
{
  gint64 begin_us = period_begin_us (self, group);
  guint count = 0;

  for (guint i = 0; i < group->failovers->len; i++)
    count += g_array_index (group->failovers, gint64, i) > begin_us ? 1 : 0;
  return count;
}

static gboolean
has_threshold (CsGroup *group)
{
  return cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD) != G_MAXUINT32;
}

/* Agreed time of the last failure of the group on the node, or @begin_us if that is later. */
static gint64
last_failure_us (CsGroup *group,
                 CsNode  *node,
                 gint64   begin_us)
{
  gint64 last_us = begin_us, when;
  GVariantIter iter;
  const char *from;
  gboolean has_failed;

  g_variant_iter_init (&iter, cs_properties_get (&group->properties, CS_GROUP_FAILOVERS));
  while (g_variant_iter_next (&iter, "(x&sb)", &when, &from, &has_failed))
    if (has_failed && g_str_equal (from, node->id))
      last_us = MAX (last_us, when);
  return last_us;
}

/* Microseconds until the last failure of the group on the node has left the window; 0: none is in it. */
gint64
cs_failover_get_barred (CsEngine *self,
                        CsGroup  *group,
                        CsNode   *node)
{
  gint64 begin_us = period_begin_us (self, group);

  return (gint64) MIN ((guint64) last_failure_us (group, node, begin_us) - (guint64) begin_us, G_MAXINT64);
}

/* Why a failover does not go to the node, having tried it; NULL: it may. */
char *
cs_failover_why_not_again (CsEngine *self,
                           CsGroup  *group,
                           CsNode   *node)
{
  guint threshold = cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD);
  gint64 begin_us = MAX (period_begin_us (self, group), cs_engine_group_run (group)->round_us - 1);

  if (last_failure_us (group, node, begin_us) == begin_us || (has_threshold (group) && cs_failover_count (self, group) < threshold))
    return NULL;
  return g_strdup (has_threshold (group) ? _("the group failed there too, and FailoverThreshold is reached") : _("the group failed there too"));
}

/* Counts a failover from the present owner. */
void
cs_failover_note (CsEngine      *self,
                  CsTransaction *change,
                  CsGroup       *group,
                  gboolean       has_failed)
{
  gint64 begin_us = period_begin_us (self, group), when;
  GVariantBuilder builder;
  GVariantIter iter;
  const char *from;
  gboolean failed;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(xsb)"));
  g_variant_iter_init (&iter, cs_properties_get (&group->properties, CS_GROUP_FAILOVERS));
  while (g_variant_iter_next (&iter, "(x&sb)", &when, &from, &failed))
    if (when > begin_us)
      g_variant_builder_add (&builder, "(xsb)", when, from, failed);
  g_variant_builder_add (&builder, "(xsb)", cs_agreed_time_get (self), cs_group_get_owner (group), has_failed);
  cs_calls_set (change, CS_OBJECT_GROUP, group->id, "Failovers", g_variant_builder_end (&builder));
}

static gboolean
is_failing_over (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_engine_resource_run (group->resources->pdata[i])->is_failing_over)
      return TRUE;
  return FALSE;
}

/* The group does not leave after all: when that was to be a failover, it is none. */
void
cs_failover_take_back (CsEngine      *self,
                       CsTransaction *change,
                       CsGroup       *group)
{
  GVariant *all = cs_properties_get (&group->properties, CS_GROUP_FAILOVERS);
  gsize count = g_variant_n_children (all);
  GVariantBuilder builder;
  const char *from = "";

  if (count > 0)
    g_variant_get_child (all, count - 1, "(x&sb)", NULL, &from, NULL);
  if (!g_str_equal (from, cs_group_get_owner (group)) || !is_failing_over (group))
    return;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(xsb)"));
  for (gsize i = 0; i + 1 < count; i++)
    {
      g_autoptr(GVariant) one = g_variant_get_child_value (all, i);

      g_variant_builder_add_value (&builder, one);
    }
  cs_calls_set (change, CS_OBJECT_GROUP, group->id, "Failovers", g_variant_builder_end (&builder));
}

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

static void
send_away (CsEngine   *self,
           CsResource *resource,
           CsPlace    *place,
           const char *why)
{
  CsGroup *group = resource->group;
  CsTransaction *change = cs_engine_new_change (self, NULL);
  g_autofree char *reason = g_strdup_printf (_("“%s” %s"), cs_resource_get_name (resource), why);
  g_autofree char *message = g_strdup_printf (_("Group “%s” fails over to node “%s”: %s"), cs_group_get_name (group), cs_node_get_name (place->node), reason);
  GVariant *event = g_variant_ref_sink (cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "failover", group->path, cs_group_get_name (group), place->rule,
                                                      inputs_of (self, group, place, resource), message));

  cs_ownership_require_node (self, change, place->node);
  cs_ownership_send (self, change, group, place->node, reason);
  cs_failover_note (self, change, group, resource->state == CS_RESOURCE_FAILED);
  cs_transaction_add_event (change, event);
  g_variant_unref (event);
  cs_moves_commit (self, group, change);
}

/* @may_return: if no untried node is left, take one on which the group has failed. */
static gboolean
choose (CsEngine *self,
        CsGroup  *group,
        gboolean  may_return,
        CsPlace  *place)
{
  g_autoptr(CsPlacement) placement = NULL;

  if (cs_standing_is_alone (self) || cs_group_is_held (group))
    {
      place->why_not = g_strdup (cs_standing_is_alone (self) ? _("no other node can own its group") : _("its group is on hold"));
      return FALSE;
    }
  placement = cs_placement_new (self, NULL);
  if (cs_placement_choose (placement, group, CS_PLACE_FAILURE, cs_group_get_owner (group), place) || !may_return)
    return place->node != NULL;
  cs_place_clear (place);
  return cs_placement_choose (placement, group, CS_PLACE_NODE_LOSS, cs_group_get_owner (group), place);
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

/*
 * The resource cannot be kept online here, and that affects its group: sends the group to the next node, if there is one. @why: what is the
 * matter; @may_return: also to a node on which it has failed, if no other is left.
 */
gboolean
cs_failover_begin (CsEngine   *self,
                   CsResource *resource,
                   const char *why,
                   gboolean    may_return)
{
  g_auto(CsPlace) place = { NULL };

  if (!choose (self, resource->group, may_return, &place))
    return FALSE;
  send_away (self, resource, &place, why);
  return TRUE;
}
