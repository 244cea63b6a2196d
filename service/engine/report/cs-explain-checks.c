/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-explain-checks.h"
#include "cs-phrase.h"
#include "cs-recovery-policy.h"
#include "cs-validate.h"

/* The step of recovery and the last health check of @resource, which is plain or a part of a cloned one. Unless it
 * @is_subject, a result that needs no attention is only a detail. */
static void
explain (CsEngine *self, CsResource *resource, gboolean is_subject, CsExplanation *explanation)
{
  void (*say) (CsExplanation *, const char *, ...) = is_subject ? cs_explain_lead : cs_explain_say;
  const CsHealthResult *check = &resource->check;
  const char *name = cs_resource_get_name (resource), *node, *action;
  const CsRecoveryRun *recovery = &cs_engine_resource_run (resource)->recovery;

  node = resource->group != NULL ? cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (resource->group))
                                 : NULL;
  if (recovery->step != CS_RECOVERY_IDLE && recovery->evidence != CS_EVIDENCE_NONE && node != NULL)
    cs_explain_lead (explanation, _ ("Recovery of “%s” on node “%s”: %s. Evidence: %s."), name, node,
                     cs_recovery_describe_step (recovery->step), cs_recovery_describe_evidence (recovery->evidence));
  if (check->new_check != NULL && *check->new_check != '\0')
    cs_explain_lead (explanation, _ ("To update the check, run: cluster resource set %s HealthCheck=%s"),
                     CS_WORD (name), CS_WORD (check->new_check));
  /* The state of a resource that is starting or has failed already gives the result. */
  if (resource->state == CS_RESOURCE_ONLINE && cs_validate_is_unchecked_guest (resource))
    say (
      explanation, "%s. %s", CS_FORMAT (_ ("A hang of the operating system in “%s” would go unnoticed"), name),
      CS_FORMAT (_ ("Install the QEMU guest agent in the guest, and run: cluster resource set %s AgentTimeoutMs=60s"),
                 CS_WORD (name)));
  if (check->state == CS_HEALTH_NONE || resource->state != CS_RESOURCE_ONLINE)
    return;
  action = cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK_ACTION);
  if (check->state == CS_HEALTH_PASSING)
    say (explanation, _ ("“%s” passes its health check on node “%s” (%s)."), name, node, check->message);
  else if (check->state == CS_HEALTH_WAITING)
    say (explanation, _ ("The health check of “%s” on node “%s” has no result yet."), name, node);
  else if (check->state == CS_HEALTH_PAUSED)
    say (explanation, _ ("The health check of “%s” on node “%s” is paused."), name, node);
  else if (check->state == CS_HEALTH_UNKNOWN)
    cs_explain_lead (explanation, _ ("The health check of “%s” cannot be run on node “%s” (%s)."), name, node,
                     check->message);
  else
    cs_explain_lead (explanation,
                     check->state >= CS_HEALTH_FAILING ? _ ("“%s” fails its health check on node “%s” (%s).")
                                                       : _ ("“%s” has missed its last health check on node “%s” (%s)."),
                     name, node, check->message);
  if (!check->acts && check->state >= CS_HEALTH_MISSED)
    cs_explain_say (explanation,
                    g_str_equal (action, "report")
                      ? _ ("The health check of “%s” only reports (HealthCheckAction).")
                      : _ ("The health check of “%s” has never passed, so it starts no recovery."),
                    name);
}

void
cs_explain_check (CsEngine *self, CsResource *resource, CsExplanation *explanation)
{
  explain (self, resource, TRUE, explanation);
}

void
cs_explain_checks (CsEngine *self, CsGroup *group, CsExplanation *explanation)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->parts->len == 0)
        explain (self, resource, FALSE, explanation);
      for (guint j = 0; j < resource->parts->len; j++)
        explain (self, resource->parts->pdata[j], FALSE, explanation);
    }
}
