/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
/* Explains a clone as a whole: its primaries, the role and the score of each node, and who is promoted next. */

static const char *
get_node_name (CsEngine *self, const char *id)
{
  return cs_model_get_name (self->model, CS_OBJECT_NODE, id);
}

static gboolean
has_any_score (CsEngine *self, const CsGroup *clone)
{
  int score;

  for (guint i = 0; i < clone->instances->len; i++)
    if (cs_clone_get_score (self->model, clone, ((CsGroup *) clone->instances->pdata[i])->node, &score) && score >= 0)
      return TRUE;
  return FALSE;
}

/* Without a primary, the status messages name the cause, so all of them go into the summary. */
static void
tell_status (CsEngine *self, CsGroup *instance, gboolean is_cause, CsExplanation *explanation)
{
  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];
      g_autofree char *detail = NULL;

      if (resource->state != CS_RESOURCE_ONLINE || resource->detail == NULL || *resource->detail == '\0')
        continue;
      detail = cs_explain_dup_detail (resource);
      explanation->room += is_cause ? 1 : 0;
      /* The message may end in a command, which must be ready to paste. */
      (is_cause ? cs_explain_lead : cs_explain_say) (explanation, _ ("“%s” on node “%s”: %s"),
                                                     cs_resource_get_name (resource),
                                                     get_node_name (self, instance->node), detail);
    }
}

static void
lead_vacancy (CsEngine *self, CsGroup *clone, CsExplanation *explanation)
{
  gboolean is_pending;
  g_autoptr (CsWhy) why = cs_clone_state_why_vacant (self, cs_clone_get_primary (clone, ""), &is_pending);
  g_autofree char *cause = cs_explain_take_cause (explanation, why);

  cs_explain_lead (explanation,
                   *cs_group_get_shown_owner (clone) == '\0' ? _ ("Group “%s” has no primary: %s.")
                                                             : _ ("Group “%s” has too few primaries: %s."),
                   cs_group_get_name (clone), cause);
  for (guint i = 0; i < clone->instances->len; i++)
    tell_status (self, clone->instances->pdata[i], TRUE, explanation);
  if (!has_any_score (self, clone))
    cs_explain_advise (explanation,
                       _ ("The resource agent sets the promotion scores. To see them, run: cluster attribute list"));
}

/* Adds the summary. Returns FALSE if the state of the clone says everything. */
gboolean
cs_explain_clone_state (CsEngine *self, CsGroup *clone, CsExplanation *explanation)
{
  guint count = cs_clone_count_instances (clone);

  if (clone->state != CS_GROUP_ONLINE && count > 0 && cs_clone_state_lacks_primary (self, clone))
    {
      lead_vacancy (self, clone, explanation);
      return TRUE;
    }
  if (clone->state != CS_GROUP_ONLINE || clone->resources->len == 0)
    return FALSE;

  cs_explain_state (
    explanation,
    g_dngettext (GETTEXT_PACKAGE, "Group “%s” is online on %u node.", "Group “%s” is online on %u nodes.", count),
    cs_group_get_name (clone), count);
  for (guint i = 0; i < clone->primaries->len; i++)
    if (*cs_group_get_owner (clone->primaries->pdata[i]) != '\0')
      cs_explain_lead (explanation,
                       clone->primaries->len == 1 ? _ ("Node “%s” is the primary.") : _ ("Node “%s” is a primary."),
                       get_node_name (self, cs_group_get_owner (clone->primaries->pdata[i])));
  return TRUE;
}

static void
say_role (CsEngine *self, CsGroup *instance, CsExplanation *explanation)
{
  const char *node = get_node_name (self, instance->node);
  int score;

  if (cs_clone_get_score (self->model, instance->clone, instance->node, &score))
    cs_explain_say (explanation, _ ("Node “%s” has a promotion score of %d."), node, score);
  else
    cs_explain_say (explanation, _ ("Node “%s” has no promotion score."), node);
}

static void
lead_successor (CsEngine *self, CsGroup *primary, CsExplanation *explanation)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (primary));

  if (owner != NULL && owner->is_up && !cs_ownership_is_moving (primary))
    cs_explain_failover (self, primary, owner, explanation);
}

void
cs_explain_clone_places (CsEngine *self, CsGroup *clone, CsExplanation *explanation)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);

  for (guint i = 0; i < clone->primaries->len; i++)
    lead_successor (self, clone->primaries->pdata[i], explanation);
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      g_autofree char *why_not = NULL;

      if (*cs_group_get_owner (instance) == '\0')
        why_not = cs_placement_why_not (placement, instance, cs_model_get_node (self->model, instance->node));
      else if (cs_group_is_promotable (clone) && instance->state != CS_GROUP_OFFLINE)
        say_role (self, instance, explanation);
      tell_status (self, instance, FALSE, explanation);
      if (why_not != NULL)
        cs_explain_say (explanation, _ ("Node “%s” has no instance of “%s”: %s."), get_node_name (self, instance->node),
                        cs_group_get_name (clone), why_not);
    }
}
