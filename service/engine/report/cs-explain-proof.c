/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-level.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-proof.h"
#include "cs-protection.h"

/* Tells proven standbys and fence devices from untried ones. */

/* Rounded down to its largest unit, and at least a second. */
static CsPhrase
describe_age (CsEngine *self, guint64 time_us)
{
  static const gint64 units[] = { G_TIME_SPAN_DAY, G_TIME_SPAN_HOUR, G_TIME_SPAN_MINUTE, G_TIME_SPAN_SECOND };
  gint64 age_us = MAX (self->now.wall_us - (gint64) time_us, G_TIME_SPAN_SECOND);
  const gint64 *unit = units;

  while (*unit > age_us)
    unit++;
  return cs_phrase_duration ((age_us - age_us % *unit) / 1000);
}

static void
tell_standby (CsEngine *self, CsGroup *group, CsNode *node, gboolean is_next, CsExplanation *explanation)
{
  guint64 time_us = cs_proof_get_last_ran (self->model, group, node->id).time_us;
  const char *name = cs_group_get_name (group);

  if (time_us == 0)
    (is_next ? cs_explain_lead : cs_explain_say) (explanation,
                                                  _("Node “%s” is an untried standby; “cluster drill %s” tests it."),
                                                     cs_node_get_name (node), CS_WORD (name));
  else
    cs_explain_say (explanation, group->part == CS_PART_PRIMARY ? _("“%s” last had its primary on node “%s” %s ago.")
                                                                : _("“%s” last ran on node “%s” %s ago."), name,
                                                                     cs_node_get_name (node),
                                                                     describe_age (self, time_us).text);
}

/* @group is a plain group or a primary role. Only @next, the target of a failover, can appear in the summary. */
void
cs_explain_standbys (CsEngine *self, CsGroup *group, const CsNode *next, CsExplanation *explanation)
{
  g_autoptr(CsPlacement) placement = NULL;

  if (!cs_level_is_reached (self->model, CS_LEVEL_4) || group->resources->len == 0 || group->state != CS_GROUP_ONLINE)
    return;
  placement = cs_placement_new (self, NULL);
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *why_not = cs_placement_why_not (placement, group, node);

      if (why_not == NULL && !g_str_equal (node->id, cs_group_get_owner (group)))
        tell_standby (self, group, node, node == next, explanation);
    }
}

void
cs_explain_last_fenced (CsEngine *self, CsNode *node, CsExplanation *explanation)
{
  guint64 time_us = cs_proof_get_last_fenced (self->model, node);
  const char *name = cs_node_get_name (node);

  if (time_us != 0)
    cs_explain_say (explanation, _("Node “%s” was last fenced %s ago."), name, describe_age (self, time_us).text);
  else if (node->is_up && cs_level_is_reached (self->model, CS_LEVEL_4)
           && cs_protection_has_devices (self->model, node))
    cs_explain_say (explanation, _("Fencing of node “%s” is untried; “cluster drill --fence %s” tests it."), name,
                                    CS_WORD (name));
}
