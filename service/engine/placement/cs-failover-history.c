/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-failover-history.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-run.h"

/* A group's recent failovers, which bar nodes and count against FailoverThreshold. */

#define FIRST_BACK_OFF_US G_TIME_SPAN_SECOND
#define LONGEST_BACK_OFF_US G_TIME_SPAN_MINUTE

/* The instances of a clone share one record. Returns the id of the group that stores it. */
static const char *
get_keeper (CsGroup *group)
{
  return cs_parts[group->part].shares_failovers ? group->clone->id : group->id;
}

static gint64
period_begin_us (CsEngine *self, CsGroup *group)
{
  guint64 period_ms = cs_properties_get_uint64 (&group->properties, CS_GROUP_FAILOVER_PERIOD);

  return cs_agreed_time_get (self) - (gint64) period_ms * 1000;
}

/* Counts the failovers within FailoverPeriodMs. */
guint
cs_failover_count (CsEngine *self, CsGroup *group)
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
last_failure_us (CsGroup *group, CsNode *node, gint64 begin_us)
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

/* Microseconds until the last failure of the group on the node is @age_us old, or has left the window. */
gint64
cs_failover_get_rest (CsEngine *self, CsGroup *group, CsNode *node, gint64 age_us)
{
  gint64 begin_us;

  if (group->properties.values[CS_GROUP_FAILOVERS] == NULL)
    return 0;
  begin_us = MAX (period_begin_us (self, group), cs_agreed_time_get (self) - age_us);
  return (gint64) MIN ((guint64) last_failure_us (group, node, begin_us) - (guint64) begin_us, G_MAXINT64);
}

/* Returns the microseconds for which @node is passed over because the role has failed there. */
gint64
cs_failover_get_back_off (CsEngine *engine, CsGroup *primary, const char *node)
{
  gint64 now_us = cs_agreed_time_get (engine), last_us = 0, wait_us = 0, when_us;
  GVariantIter iter;
  const char *from;
  gboolean has_failed;

  g_variant_iter_init (&iter, cs_properties_get (&primary->properties, CS_GROUP_FAILOVERS));
  while (g_variant_iter_next (&iter, "(x&sb)", &when_us, &from, &has_failed))
    if (has_failed && g_str_equal (from, node) && when_us > now_us - CS_RECENT_FAILURE_US
        && when_us < now_us + LONGEST_BACK_OFF_US)
      {
        last_us = MAX (last_us, when_us);
        wait_us = CLAMP (2 * wait_us, FIRST_BACK_OFF_US, LONGEST_BACK_OFF_US);
      }
  return MAX (last_us + wait_us - now_us, 0);
}

/* Returns why a failover may not return to a node that it has tried, or NULL. */
char *
cs_failover_why_not_again (CsEngine *self, CsGroup *group, CsNode *node)
{
  guint threshold = cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD);
  const CsGroupRun *run = cs_engine_group_run (group);
  gint64 round_us = cs_ownership_is_mine (self, group) ? run->round_us : run->said_round_us;
  gint64 begin_us = MAX (period_begin_us (self, group), round_us - 1);

  if (last_failure_us (group, node, begin_us) == begin_us
      || (has_threshold (group) && cs_failover_count (self, group) < threshold))
    return NULL;
  return g_strdup (has_threshold (group) ? _ ("the group already failed there and has reached FailoverThreshold")
                                         : _ ("the group already failed there"));
}

/* Counts a failover from the present owner. If the group is leaving it after a failure, its fencing adds none. */
void
cs_failover_note (CsEngine *self, CsTransaction *change, CsGroup *group, gboolean has_failed)
{
  gint64 begin_us = period_begin_us (self, group), when;
  GVariantBuilder builder;
  GVariantIter iter;
  const char *from = "";
  gboolean failed = FALSE;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(xsb)"));
  g_variant_iter_init (&iter, cs_properties_get (&group->properties, CS_GROUP_FAILOVERS));
  while (g_variant_iter_next (&iter, "(x&sb)", &when, &from, &failed))
    if (when > begin_us)
      g_variant_builder_add (&builder, "(xsb)", when, from, failed);
  if (has_failed || !failed || when <= begin_us || !g_str_equal (from, cs_group_get_owner (group))
      || cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Failovers") <= cs_ownership_get_token (self, group))
    g_variant_builder_add (&builder, "(xsb)", cs_agreed_time_get (self), cs_group_get_owner (group), has_failed);
  cs_engine_set (change, CS_OBJECT_GROUP, get_keeper (group), "Failovers", g_variant_builder_end (&builder));
}

/* Makes the failures on @node (NULL: on any node) at least @age_us old. That ends the waits of this length, while the
 * failures still count against FailoverThreshold and still prevent a failback. */
void
cs_failover_backdate (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, gint64 age_us)
{
  GVariant *before = cs_properties_get (&group->properties, CS_GROUP_FAILOVERS);
  g_autofree char *key = cs_engine_key (CS_OBJECT_GROUP, get_keeper (group), "Failovers");
  g_autoptr (GVariant) after = NULL;
  gint64 latest_us = cs_agreed_time_get (self) - age_us, when;
  GVariantBuilder builder;
  GVariantIter iter;
  const char *from;
  gboolean failed;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(xsb)"));
  g_variant_iter_init (&iter, before);
  while (g_variant_iter_next (&iter, "(x&sb)", &when, &from, &failed))
    g_variant_builder_add (&builder, "(xsb)",
                           failed && (node == NULL || g_str_equal (from, node->id)) ? MIN (when, latest_us) : when,
                           from, failed);
  after = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (g_variant_equal (before, after))
    return;
  cs_transaction_add_condition (change, CS_CONDITION_EQUAL, key, before, 0);
  cs_transaction_set (change, key, after);
}

/* Whether the present move of @group has been counted as a failover. */
gboolean
cs_failover_is_counted (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_engine_resource_run (group->resources->pdata[i])->recovery.step == CS_RECOVERY_LEAVING)
      return TRUE;
  return FALSE;
}

/* The group stays after all, so its move no longer counts as a failover. */
void
cs_failover_take_back (CsEngine *self, CsTransaction *change, CsGroup *group)
{
  GVariant *all = cs_properties_get (&group->properties, CS_GROUP_FAILOVERS);
  gsize count = g_variant_n_children (all);
  GVariantBuilder builder;
  const char *from = "";

  if (count > 0)
    g_variant_get_child (all, count - 1, "(x&sb)", NULL, &from, NULL);
  if (!g_str_equal (from, cs_group_get_owner (group)) || !cs_failover_is_counted (group))
    return;
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a(xsb)"));
  for (gsize i = 0; i + 1 < count; i++)
    {
      g_autoptr (GVariant) one = g_variant_get_child_value (all, i);

      g_variant_builder_add_value (&builder, one);
    }
  cs_engine_set (change, CS_OBJECT_GROUP, get_keeper (group), "Failovers", g_variant_builder_end (&builder));
}
