/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-explain.h"
#include "cs-explanation.h"
#include "cs-failure.h"
#include "cs-local-state.h"
#include "cs-monitoring.h"
#include "cs-ownership.h"
#include "cs-probe-explain.h"
#include "cs-reason.h"
#include "cs-run.h"

/* Why something is in the state it is in: what is wanted and by whose word, what stands in the way, what was decided last. */

#define TOLD_MAX 10 /* resources of a group, groups of the cluster: more is not read */

static void
explain_wish (CsEngine    *self,
              CsResource  *resource,
              CsExplanation *explanation)
{
  const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);
  const char *name = cs_resource_get_name (resource);
  gboolean group_wants = resource->group != NULL && cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);

  if (!g_str_equal (own, "group"))
    cs_explain_say (explanation, _("“%s” was asked to be %s by itself."), name, own);
  else if (resource->group == NULL)
    cs_explain_say (explanation, _("“%s” belongs to no group."), name);
  else
    cs_explain_say (explanation, group_wants ? _("“%s” is to be online because its group “%s” is.") : _("“%s” is to be offline because its group “%s” is."), name,
         cs_group_get_name (resource->group));
  if (resource->group != NULL && cs_ownership_is_cold_held (self, resource->group))
    {
      g_autofree char *why = cs_reason_not_started (self, resource->group);

      cs_explain_say (explanation, _("Its group is not started: %s."), why);
      cs_explain_advise (explanation, _("Bring the group online."));
    }
}

static void
explain_failures (CsEngine    *self,
                  CsResource  *resource,
                  CsExplanation *explanation)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  guint count = cs_failure_count (resource, self->now.wall_us);

  if (count > 0)
    cs_explain_say (explanation, _("Failures within the last %u s: %u."), cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_PERIOD) / 1000, count);
  if (resource->detail != NULL && *resource->detail != '\0')
    cs_explain_say (explanation, _("Its module says: %s."), resource->detail);
  if (run->retry_us != 0)
    cs_explain_say (explanation, _("It is tried again in %d s."), (int) (MAX (0, run->retry_us - self->now.steady_us) / G_USEC_PER_SEC));
  if (run->is_given_up)
    cs_explain_advise (explanation, _("Remove the cause its module names, then bring it online or reset its failures."));
}

static void
explain_down (CsEngine    *self,
              CsResource  *resource,
              CsExplanation *explanation)
{
  g_autofree char *why_not = NULL;

  if (!cs_decide_wants (self, resource))
    {
      if (resource->state == CS_RESOURCE_OFFLINE && resource->group != NULL && cs_ownership_is_cold_held (self, resource->group))
        return;
      if (resource->state == CS_RESOURCE_OFFLINE)
        cs_explain_say (explanation, _("So it is."));
      return;
    }
  if (!cs_ownership_is_mine (self, resource->group) && resource->reason != NULL) /* only the owner knows of leases and delays */
    cs_explain_say (explanation, _("It is not online: %s."), resource->reason);
  else if (cs_decide_may_start (self, resource, &why_not))
    cs_explain_say (explanation, _("It is about to be started."));
  else
    cs_explain_say (explanation, _("It is not online: %s."), why_not);
}

static void
add_step (CsExplanation *explanation,
          GVariant    *decision)
{
  if (decision != NULL)
    g_variant_builder_add_value (&explanation->steps, decision);
}

static void
explain_resource (CsEngine    *self,
                  CsResource  *resource,
                  CsExplanation *explanation)
{
  explain_wish (self, resource, explanation);
  switch (resource->state)
    {
    case CS_RESOURCE_ONLINE:
      cs_explain_say (explanation, cs_decide_wants (self, resource) ? _("So it is.") : _("It still runs: it stops when nothing that depends on it runs any more."));
      break;
    case CS_RESOURCE_ONLINE_PENDING:
      cs_explain_say (explanation, _("It is starting; last starts took %u ms."), cs_monitoring_expected_ms (resource, TRUE));
      break;
    case CS_RESOURCE_OFFLINE_PENDING:
      if (cs_remains_are_told (resource))
        cs_explain_say (explanation, _("“%s”: %s."), cs_resource_get_name (resource), resource->reason);
      else
        cs_explain_say (explanation, _("It is stopping; last stops took %u ms."), cs_monitoring_expected_ms (resource, FALSE));
      break;
    case CS_RESOURCE_UNKNOWN:
      cs_explain_say (explanation, _("Its state is not known: %s."), resource->reason != NULL ? resource->reason : _("its owner has not said yet how it is"));
      break;
    default:
      explain_down (self, resource, explanation);
    }
  cs_probes_explain (self, resource, explanation);
  explain_failures (self, resource, explanation);
  if (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    {
      cs_explain_say (explanation, _("It is in maintenance: failures are noted, not acted on."));
      cs_explain_advise (explanation, _("End the maintenance when the work is done."));
    }
  add_step (explanation, cs_engine_resource_run (resource)->decision);
}

static void
explain_group (CsEngine    *self,
               CsGroup     *group,
               CsExplanation *explanation)
{
  gboolean wanted = cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);
  GVariant *hold = cs_properties_get (&group->properties, CS_GROUP_HOLD);
  guint told = 0;

  cs_explain_say (explanation, wanted ? _("Group “%s” is to be online and is %s.") : _("Group “%s” is to be offline and is %s."), cs_group_get_name (group),
       cs_group_state_to_string (group->state));
  cs_explain_place (self, group, explanation);
  if (g_variant_n_children (hold) > 0)
    cs_explain_say (explanation, _("It is on hold: nothing is moved or restarted by itself."));
  for (guint i = 0; i < group->resources->len && told < TOLD_MAX; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      gboolean as_wanted = (resource->state == CS_RESOURCE_ONLINE) == cs_decide_wants (self, resource);

      if (as_wanted && resource->state != CS_RESOURCE_FAILED && !cs_remains_are_told (resource))
        continue;
      explain_resource (self, resource, explanation);
      told++;
    }
  if (told == 0 && group->reason != NULL)
    cs_explain_say (explanation, _("Reason: %s."), group->reason);
}

static void
explain_cluster (CsEngine    *self,
                 CsExplanation *explanation)
{
  g_autoptr(GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  guint troubled = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      gboolean wanted = cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);

      if (group->state == (wanted ? CS_GROUP_ONLINE : CS_GROUP_OFFLINE))
        continue;
      if (troubled++ < TOLD_MAX)
        explain_group (self, group, explanation);
    }
  if (troubled == 0)
    cs_explain_say (explanation, _("All %u groups are as they are to be."), groups->len);
}

static GVariant *
finish (CsExplanation *explanation,
        const char  *state,
        gint64       since_us,
        GVariant    *decision)
{
  GVariantDict result;
  const char *rule = "configuration";
  g_autoptr(GVariant) inputs = NULL;

  if (decision != NULL)
    {
      g_variant_lookup (decision, "rule", "&s", &rule);
      inputs = g_variant_lookup_value (decision, "inputs", G_VARIANT_TYPE_VARDICT);
    }
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert (&result, "text", "s", explanation->text->str);
  g_variant_dict_insert (&result, "state", "s", state);
  g_variant_dict_insert (&result, "since", "t", (guint64) since_us);
  g_variant_dict_insert (&result, "rule", "s", rule);
  g_variant_dict_insert_value (&result, "inputs", inputs != NULL ? inputs : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0));
  g_variant_dict_insert_value (&result, "advice", g_variant_builder_end (&explanation->advice));
  g_variant_dict_insert_value (&result, "steps", g_variant_builder_end (&explanation->steps));
  g_string_free (explanation->text, TRUE);
  return g_variant_dict_end (&result);
}

/* a{sv} as the Explain methods answer. */
GVariant *
cs_explain_object (CsEngine      *self,
                   CsObjectKind   kind,
                   const char    *id)
{
  CsGroup *group = cs_model_get_group (self->model, id);
  CsResource *resource = cs_model_get_resource (self->model, id);
  CsNode *node = cs_model_get_node (self->model, id);
  CsExplanation explanation = { g_string_new (NULL) };

  self->runs->mark++;
  g_variant_builder_init (&explanation.advice, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&explanation.steps, G_VARIANT_TYPE ("aa{sv}"));
  if (kind == CS_OBJECT_RESOURCE && resource != NULL)
    {
      explain_resource (self, resource, &explanation);
      return finish (&explanation, cs_resource_state_to_string (resource->state), resource->state_since_us, cs_engine_resource_run (resource)->decision);
    }
  if (kind == CS_OBJECT_GROUP && group != NULL)
    {
      explain_group (self, group, &explanation);
      return finish (&explanation, cs_group_state_to_string (group->state), cs_engine_group_run (group)->since_us, cs_engine_group_run (group)->decision);
    }
  if (kind == CS_OBJECT_NODE && node != NULL)
    {
      cs_explain_node (self, node, &explanation);
      return finish (&explanation, cs_node_get_state (node), 0, NULL);
    }
  explain_cluster (self, &explanation);
  return finish (&explanation, self->is_settled ? "up" : "starting", 0, NULL);
}
