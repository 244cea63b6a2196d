/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-fitness.h"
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
                                                  _ ("Node “%s” is an untried standby; “cluster drill %s” tests it."),
                                                  cs_node_get_name (node), CS_WORD (name));
  else
    cs_explain_say (explanation,
                    group->part == CS_PART_PRIMARY ? _ ("“%s” last had its primary on node “%s” %s ago.")
                                                   : _ ("“%s” last ran on node “%s” %s ago."),
                    name, cs_node_get_name (node), describe_age (self, time_us).text);
}

static void
tell_fitness (CsPlacement *placement, CsGroup *group, CsNode *node, CsExplanation *explanation)
{
  static const struct
  {
    CsOccasion occasion;
    CsGrade grade;
    const char *format;
  } cases[] = {
    { CS_TO_START, CS_LAST_RESORT, N_ ("Node “%s” is a last resort for “%s” (%s): %s.") },
    { CS_TO_FAIL_OVER, CS_BARRED, N_ ("Node “%s” is barred if a resource of “%s” fails (%s): %s.") },
    { CS_TO_MIGRATE, CS_BARRED, N_ ("Node “%s” is barred for a drain of “%s” (%s): %s.") },
    { CS_TO_IMPROVE, CS_BARRED, N_ ("Node “%s” is barred for a failback of “%s” (%s): %s.") },
  };
  gboolean fails_back = cs_properties_get_boolean (&group->properties, CS_GROUP_AUTO_FAILBACK);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_auto (CsFitness) fitness = cs_fitness_judge (placement, group, node, cases[i].occasion);
      g_autofree char *rest =
        g_strdup_printf (_ ("for up to %s"), CS_DURATION ((fitness.rest_us / G_TIME_SPAN_MINUTE + 1) * 60000));

      if (fitness.grade == cases[i].grade && (cases[i].occasion != CS_TO_IMPROVE || fails_back))
        (cases[i].occasion & (CS_TO_START | CS_TO_IMPROVE) ? cs_explain_lead : cs_explain_say) (
          explanation, _ (cases[i].format), cs_node_get_name (node), cs_group_get_name (group),
          fitness.end != NULL ? _ (fitness.end) : rest, fitness.why);
    }
}

/* @group is a plain group or a primary role. @next is the target of a failover. */
void
cs_explain_standbys (CsEngine *self, CsGroup *group, const CsNode *next, CsExplanation *explanation)
{
  g_autoptr (CsPlacement) placement = NULL;

  if (group->resources->len == 0 || group->state != CS_GROUP_ONLINE)
    return;
  placement = cs_placement_new (self, NULL);
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *why_not = cs_placement_why_not (placement, group, node);

      if (why_not != NULL || g_str_equal (node->id, cs_group_get_owner (group)))
        continue;
      tell_fitness (placement, group, node, explanation);
      tell_standby (self, group, node, node == next, explanation);
    }
}

void
cs_explain_last_fenced (CsEngine *self, CsNode *node, CsExplanation *explanation)
{
  guint64 time_us = cs_proof_get_last_fenced (self->model, node);
  const char *name = cs_node_get_name (node);

  if (time_us != 0)
    cs_explain_say (explanation, _ ("Node “%s” was last fenced %s ago."), name, describe_age (self, time_us).text);
  else if (node->is_up && cs_protection_has_devices (self->model, node))
    cs_explain_say (explanation, _ ("Fencing of node “%s” is untried; “cluster drill --fence %s” tests it."), name,
                    CS_WORD (name));
}
