/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-failover.h"
#include "cs-failure.h"
#include "cs-gossip.h"
#include "cs-lease.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-migration-record.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-traits.h"

/* Counts the failures of a resource, and takes the step that cs_recovery_choose() names once it is down. RestartAction, RestartThreshold,
 * RestartPeriod and RetryPeriodOnFailure have Microsoft's meanings. */

static gboolean
is_recent (CsResource *resource,
           guint       failure,
           gint64      wall_us)
{
  gint64 age_us = wall_us - g_array_index (resource->failures, gint64, failure); /* negative if the clock was set back */

  return age_us >= 0 && age_us <= (gint64) cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_PERIOD) * 1000;
}

/* How many failures lie within the window. */
guint
cs_failure_count (CsResource *resource,
                  gint64      wall_us)
{
  guint count = 0;

  for (guint i = 0; i < resource->failures->len; i++)
    count += is_recent (resource, i, wall_us) ? 1 : 0;
  return count;
}

static void
decide (CsEngine   *self,
        CsResource *resource,
        const char *severity,
        const char *kind,
        const char *rule,
        const char *message)
{
  const CsProperties *properties = &resource->properties;
  GVariantDict inputs;
  GVariant *event;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "failures", "u", cs_failure_count (resource, self->now.wall_us));
  g_variant_dict_insert (&inputs, "RestartAction", "s", cs_properties_get_string (properties, CS_RESOURCE_RESTART_ACTION));
  g_variant_dict_insert (&inputs, "RestartThreshold", "u", cs_properties_get_uint (properties, CS_RESOURCE_RESTART_THRESHOLD));
  g_variant_dict_insert (&inputs, "RestartPeriodMs", "u", cs_properties_get_uint (properties, CS_RESOURCE_RESTART_PERIOD));
  g_variant_dict_insert (&inputs, "RestartDelayMs", "u", cs_properties_get_uint (properties, CS_RESOURCE_RESTART_DELAY));
  g_variant_dict_insert (&inputs, "RetryPeriodOnFailureMs", "u", cs_properties_get_uint (properties, CS_RESOURCE_RETRY_PERIOD));
  event = g_variant_ref_sink (cs_event_new (self->now.wall_us, severity, kind, resource->path, cs_resource_get_name (resource), rule,
                                            g_variant_dict_end (&inputs), message));
  cs_run_set_decision (resource, event);
  cs_engine_record (self, event);
  g_variant_unref (event);
}

static void
give_up (CsEngine   *self,
         CsResource *resource,
         CsEvidence  evidence,
         const char *rule,
         const char *why)
{
  g_autoptr(CsWhy) reason = NULL;

  cs_retry_give_up (self, resource, evidence, why);
  reason = cs_retry_describe (self, resource);
  cs_engine_set_reason (self, resource, reason);
  decide (self, resource, CS_EVENT_ERROR, "gave-up", rule, reason->text);
}

/* Returns: (transfer full): when the restart will happen, for the event */
static char *
describe_restart (CsEngine   *self,
                  CsResource *resource)
{
  g_autoptr(CsWhy) why_not = NULL;

  if (cs_engine_resource_run (resource)->recovery.due_us != 0 && !cs_decide_is_forbidden (self, resource))
    return g_strdup_printf (_("restarting after a delay of %s (RestartDelayMs)"),
                            CS_DURATION (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_DELAY)));
  if (cs_decide_is_forbidden (self, resource) || !cs_decide_is_satisfied (self, resource) || !cs_lease_is_held (self)
      || cs_engine_resource_run (resource)->fence_step != CS_FENCE_STEP_NONE)
    cs_decide_may_start (self, resource, &why_not);
  return why_not != NULL ? g_strdup_printf (_("not restarted yet: %s"), why_not->text) : g_strdup (_("restarting now"));
}

static void
restart (CsEngine   *self,
         CsResource *resource,
         CsEvidence  evidence,
         guint       count)
{
  guint threshold = cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_THRESHOLD);
  guint delay_ms = count > 1 ? cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_DELAY) : 0;
  g_autofree char *when = NULL, *message = NULL;

  cs_recovery_enter (self, resource, CS_RECOVERY_RESTARTING, evidence, NULL);
  if (delay_ms > 0)
    cs_recovery_schedule (self, resource, self->now.steady_us + (gint64) delay_ms * 1000);
  cs_decide_begin_pass (self);
  when = describe_restart (self, resource);
  if (cs_evidence_is_from_check (evidence) && resource->properties.values[CS_RESOURCE_RESTART_THRESHOLD] == NULL)
    message = g_strdup_printf ("%s: %s", cs_recovery_describe_evidence (evidence), when);
  else
    message = g_strdup_printf (_("failure %u of the %u that are allowed within %s: %s"),
                               count, threshold, CS_DURATION (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_PERIOD)), when);
  decide (self, resource, CS_EVENT_WARNING, "restart", "RestartThreshold", message);
}

/* It affects its group: that goes to another node, if one can have it. */
static void
fail_over (CsEngine   *self,
           CsResource *resource,
           CsEvidence  evidence,
           const char *why)
{
  if (!cs_failover_begin (self, resource, evidence, why, FALSE))
    give_up (self, resource, evidence, "FailoverImpossible", why);
}

/* Why an operator does not let it start on its node; NULL: nothing speaks against it. */
static const char *
why_barred (CsNode     *owner,
            CsResource *resource)
{
  if (cs_properties_get_boolean (&owner->properties, CS_NODE_PAUSED))
    return _("cannot start on a paused node");
  if (!cs_properties_get_boolean (&owner->properties, CS_NODE_CAN_HOST) || !cs_resource_allows_owner (resource, owner->id))
    return _("not allowed to start on this node");
  return NULL;
}

/* Whether the resource takes its group away from @owner when it has to be started. */
gboolean
cs_failure_must_leave (CsNode     *owner,
                       CsResource *resource)
{
  return why_barred (owner, resource) != NULL && cs_recovery_choose (resource, &(CsRecoveryCase){ .evidence = CS_EVIDENCE_BARRED, .can_move = TRUE }) == CS_RECOVERY_LEAVING;
}

/* What is to be started and may not be here takes its group to another node, if that may fail over. Returns: whether it does */
gboolean
cs_failure_leave_barred_node (CsEngine   *self,
                              CsResource *resource)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_holder (resource->group));

  return owner != NULL && owner->is_local && cs_failure_must_leave (owner, resource)
         && cs_failover_begin (self, resource, CS_EVIDENCE_BARRED, why_barred (owner, resource), TRUE);
}

/* Returns the step that one more crash would lead to. */
CsRecoveryStep
cs_failure_predict (CsResource *resource,
                    gint64      wall_us)
{
  return cs_recovery_choose (resource, &(CsRecoveryCase){ .evidence = CS_EVIDENCE_DEAD, .failures = cs_failure_count (resource, wall_us) + 1, .can_move = TRUE });
}

static CsRecoveryCase
collect_facts (CsResource *resource,
               CsVerdict   verdict)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);

  if (verdict == CS_VERDICT_NOT_ON_ANY_NODE || verdict == CS_VERDICT_NOT_ON_THIS_NODE)
    return (CsRecoveryCase){ .evidence = verdict == CS_VERDICT_NOT_ON_ANY_NODE ? CS_EVIDENCE_MISCONFIGURED : CS_EVIDENCE_UNFIT_NODE };
  if (cs_recovery_is_stopping (resource))
    return (CsRecoveryCase){ .step = run->recovery.step, .evidence = run->recovery.evidence };
  if (resource->check.state == CS_HEALTH_FAILED && run->starting_us != 0)
    return (CsRecoveryCase){ .evidence = CS_EVIDENCE_DEMANDED, .is_start = TRUE };
  return (CsRecoveryCase){ .evidence = CS_EVIDENCE_DEAD };
}

/* Returns why the resource is not restarted, and sets @rule to the setting that is responsible. */
static char *
describe_end (CsResource           *resource,
              const CsRecoveryCase *facts,
              const char          **rule)
{
  *rule = facts->evidence == CS_EVIDENCE_MISCONFIGURED ? "NotOnAnyNode" : "RestartAction";
  if (facts->evidence == CS_EVIDENCE_MISCONFIGURED || facts->evidence == CS_EVIDENCE_UNFIT_NODE)
    return g_strdup (cs_recovery_describe_evidence (facts->evidence));
  if (cs_recovery_has_action (resource, "none"))
    return g_strdup (_("automatic restart is off (RestartAction=none)"));
  *rule = "RestartThreshold";
  if (cs_evidence_is_from_check (facts->evidence))
    return g_strdup (_("fails its health check on this node"));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "failed %u time within %s (restart limit: %u)",
                                       "failed %u times within %s (restart limit: %u)", facts->failures),
                          facts->failures, CS_DURATION (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_PERIOD)),
                          cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_THRESHOLD));
}

static void
act (CsEngine       *self,
     CsResource     *resource,
     CsRecoveryCase  facts)
{
  g_autofree char *why = NULL;
  CsRecoveryStep step;
  const char *rule;

  facts.failures = cs_failure_count (resource, self->now.wall_us);
  facts.can_move = TRUE; /* fail_over() finds out */
  step = cs_recovery_choose (resource, &facts);
  why = describe_end (resource, &facts, &rule);
  if (cs_group_is_held (resource->group) && !cs_recovery_has_action (resource, "none"))
    decide (self, resource, CS_EVENT_WARNING, "restart-held", "Hold", _("not restarted while the group is on hold"));
  else if (step == CS_RECOVERY_LEAVING)
    fail_over (self, resource, facts.evidence, why);
  else if (step == CS_RECOVERY_WAITING)
    give_up (self, resource, facts.evidence, rule, why);
  else if (!cs_failure_leave_barred_node (self, resource))
    restart (self, resource, facts.evidence, facts.failures);
}

/* The resource is down, because it failed. @counts: it is its own failure, not that of its monitor. */
void
cs_failure_happened (CsEngine   *self,
                     CsResource *resource,
                     CsVerdict   verdict,
                     gboolean    counts,
                     const char *message)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean was_stopped = cs_probes_note_failure (self, resource), is_maintained = was_stopped || cs_resource_is_maintained (resource);
  /* A guest outlives its resource monitor. */
  GVariant *inputs = !counts && run->is_left && cs_resource_can_migrate (resource) ? g_variant_new_parsed ("{'keeps-running': <true>}") : NULL;
  CsRecoveryCase facts = collect_facts (resource, verdict);
  /* Such a resource is tried while its last holder may still have it. That says nothing about this node. */
  gboolean is_held_elsewhere = verdict == CS_VERDICT_CONFLICT && cs_resource_has_trait (resource, CS_TRAIT_SAFE_WITHOUT_FENCING);

  if (counts && !is_maintained && !is_held_elsewhere && !cs_recovery_is_stopping (resource))
    cs_failed_starts_note_failure (self, resource, message);
  cs_engine_set_state (self, resource, CS_RESOURCE_FAILED, message);
  cs_engine_record (self, cs_event_new (self->now.wall_us, is_maintained ? CS_EVENT_NOTICE : CS_EVENT_ERROR, "resource-failed", resource->path,
                                        cs_resource_get_name (resource), NULL, inputs, message != NULL ? message : _("failed")));
  if (run->recovery.step != CS_RECOVERY_LEAVING && run->recovery.step != CS_RECOVERY_WAITING)
    cs_recovery_end (self, resource);
  if (!cs_decide_wants (self, resource))
    return;
  if (counts && !was_stopped)
    {
      for (guint i = resource->failures->len; i-- > 0;)
        if (!is_recent (resource, i, self->now.wall_us))
          g_array_remove_index (resource->failures, i);
      g_array_append_val (resource->failures, self->now.wall_us);
    }
  if (!is_maintained && !cs_ownership_is_moving (resource->group) && (counts || verdict != CS_VERDICT_NONE))
    act (self, resource, facts);
}

/* Its group was to leave, and that came to nothing: it is tried again, with whoever is there now. */
void
cs_failure_go_on (CsEngine   *self,
                  CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  g_autofree char *why = g_strdup (resource->reason != NULL ? resource->reason : _("cannot stay online on this node"));

  if (cs_ownership_is_moving (resource->group) || cs_engine_group_run (resource->group)->is_change_asked)
    return;
  if (run->recovery.evidence != CS_EVIDENCE_BARRED && !cs_evidence_is_from_outside (run->recovery.evidence))
    {
      fail_over (self, resource, run->recovery.evidence, why);
      return;
    }
  cs_recovery_end (self, resource); /* nothing is given up: it starts wherever it may first */
  cs_engine_mark_group (self, resource->group);
}

/* Ends whatever keeps the resource down after a failure or a canceled operation. Its history is kept. */
void
cs_failure_cancel (CsEngine   *self,
                   CsResource *resource)
{
  cs_recovery_end (self, resource);
  cs_run_set_asked (resource, CS_ASK_SUSPEND, FALSE);
}

/* A fresh start: counters, delays and giving up are forgotten. */
void
cs_failure_forget (CsEngine   *self,
                   CsResource *resource)
{
  cs_failure_cancel (self, resource);
  cs_retry_reset (self, resource);
  cs_engine_set_reason (self, resource, NULL);
  cs_failure_clear_count (self, resource);
}

void
cs_failure_clear_count (CsEngine *self, CsResource *resource)
{
  g_array_set_size (resource->failures, 0);
  cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
  cs_gossip_note_resource (self, resource);
  cs_engine_mark_group (self, resource->group);
}
