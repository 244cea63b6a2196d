/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "cs-recovery-state.h"
#include "cs-run.h"
#include "cs-timers.h"

/* The step of recovery of each resource, and the times of its retries. */

/* Events come in bursts: a carrier, then its addresses. */
#define SETTLE_US (300 * G_TIME_SPAN_MILLISECOND)

/*
 * The first events of an outage also restart the back-off, because a link or a disk is often usable
 * only some seconds after it appears. Later events are rate-limited.
 */
#define PROMPT_RETRIES 5
#define EVENT_INTERVAL_US (30 * G_TIME_SPAN_SECOND)
/* A resource that stayed online this long has ended its outage. */
#define STABLE_US (30 * G_TIME_SPAN_SECOND)

#define TO(step) (1u << CS_RECOVERY_##step)
/* The steps of a resource that runs, and of one that is down. Both can be LEAVING. */
#define TO_STOPPING (TO (STOPPING_TO_RESTART) | TO (STOPPING_TO_LEAVE))
#define TO_RUNNING (TO (REPORTING) | TO_STOPPING | TO (KEPT))
#define TO_DOWN (TO (RESTARTING) | TO (WAITING))

/* The steps that may follow each step on the owner. IDLE may follow any. When a resource goes down, its step ends
 * before the next one is chosen, unless it is LEAVING or WAITING. */
static const struct
{
  const char *name;
  guint next;
} steps[CS_N_RECOVERY_STEPS] = {
  /* clang-format off */
  [CS_RECOVERY_IDLE]                = { "idle",                TO_RUNNING | TO_DOWN | TO (LEAVING) },
  [CS_RECOVERY_REPORTING]           = { "reporting",           TO_RUNNING | TO (LEAVING) },
  [CS_RECOVERY_KEPT]                = { "kept",                TO_RUNNING | TO (LEAVING) },
  /* A lost link can turn a clean stop into a kill, and a safe group does not wait for a kill that hangs. */
  [CS_RECOVERY_STOPPING_TO_RESTART] = { "stopping-to-restart", TO_STOPPING | TO (LEAVING) },
  [CS_RECOVERY_STOPPING_TO_LEAVE]   = { "stopping-to-leave",   TO_STOPPING | TO (LEAVING) },
  /* The new start misses its check, or is not allowed on this node. */
  [CS_RECOVERY_RESTARTING]          = { "restarting",          TO_RUNNING | TO (LEAVING) },
  /* The failover has been refused. An address that was to leave still runs. */
  [CS_RECOVERY_LEAVING]             = { "leaving",             TO_RUNNING | TO_DOWN | TO (LEAVING) },
  [CS_RECOVERY_WAITING]             = { "waiting",             TO_DOWN | TO (LEAVING) },
  /* clang-format on */
};

const char *
cs_recovery_step_to_string (CsRecoveryStep step)
{
  return steps[step].name;
}

/* Sets the time of the restart or the retry, or cancels it if @when_us is 0. */
void
cs_recovery_schedule (CsEngine *self, CsResource *resource, gint64 when_us)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->recovery.due_us = when_us;
  run->retry.prefers_failover &= when_us != 0;
  if (when_us != 0)
    cs_timers_set (self->timers, CS_TIMER_RETRY, resource->id, when_us);
  else
    cs_timers_clear (self->timers, CS_TIMER_RETRY, resource->id);
  cs_gossip_note_resource (self, resource);
}

/* A step that the table does not allow is a bug. It aborts a test build, and is taken with a warning otherwise.
 * @cause is nullable. */
void
cs_recovery_enter (CsEngine *self, CsResource *resource, CsRecoveryStep step, CsEvidence evidence, const char *cause)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  char *before = run->recovery.cause;

  if (step != CS_RECOVERY_IDLE && (steps[run->recovery.step].next & (1u << step)) == 0)
    g_log (G_LOG_DOMAIN, CLUSTER_TEST_BUILD ? G_LOG_LEVEL_ERROR : G_LOG_LEVEL_WARNING,
           "The recovery of “%s” made an illegal step from %s to %s. Please report this bug",
           cs_resource_get_name (resource), cs_recovery_step_to_string (run->recovery.step),
           cs_recovery_step_to_string (step));
  run->recovery = (CsRecoveryRun){ step, evidence, g_strdup (cause) };
  g_free (before);
  cs_recovery_schedule (self, resource, 0);
}

/* The back-off is kept. */
void
cs_recovery_end (CsEngine *self, CsResource *resource)
{
  cs_recovery_enter (self, resource, CS_RECOVERY_IDLE, CS_EVIDENCE_NONE, NULL);
}

/* Notes what the owner has reported. @retry_us is in this node's steady time. */
void
cs_recovery_note_remote (CsResource *resource, CsRecoveryStep step, CsEvidence evidence, gint64 retry_us)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  g_free (run->recovery.cause);
  run->recovery = (CsRecoveryRun){ step, evidence, NULL, retry_us };
}

/* Whether the steady time @when_us has come. If not, the group is reconciled again at that time or earlier. */
gboolean
cs_recovery_await (CsEngine *self, const CsResource *resource, gint64 when_us)
{
  gint64 set_us = cs_timers_get (self->timers, CS_TIMER_PENDING, resource->id);

  if (when_us > self->now.steady_us && (set_us <= self->now.steady_us || when_us < set_us))
    cs_timers_set (self->timers, CS_TIMER_PENDING, resource->id, when_us);
  return when_us <= self->now.steady_us;
}

gboolean
cs_recovery_is_at (CsResource *resource, CsRecoveryStep step)
{
  return cs_engine_resource_run (resource)->recovery.step == step;
}

/* Whether this node stops @resource for its health check. */
gboolean
cs_recovery_is_stopping (CsResource *resource)
{
  return cs_engine_resource_run (resource)->recovery.cause != NULL
         && (cs_recovery_is_at (resource, CS_RECOVERY_STOPPING_TO_RESTART)
             || cs_recovery_is_at (resource, CS_RECOVERY_STOPPING_TO_LEAVE));
}

/* Whether @resource is left running although it does not serve. */
gboolean
cs_recovery_lets_run (CsResource *resource)
{
  return cs_recovery_is_at (resource, CS_RECOVERY_REPORTING) || cs_recovery_is_at (resource, CS_RECOVERY_KEPT);
}

/* Returns the steady time at which a resource that is down is retried, or 0. */
gint64
cs_retry_get_time (CsResource *resource)
{
  return cs_recovery_is_at (resource, CS_RECOVERY_WAITING) ? cs_engine_resource_run (resource)->recovery.due_us : 0;
}

/* Whether the configuration of @resource allows automatic retries. */
gboolean
cs_retry_is_allowed (CsResource *resource)
{
  const CsProperties *properties = &resource->properties;

  return !g_str_equal (cs_properties_get_string (properties, CS_RESOURCE_RESTART_ACTION), "none")
         && cs_properties_get_uint (properties, CS_RESOURCE_RETRY_PERIOD) != G_MAXUINT32;
}

/* Whether @resource was given up because no other node could take its group. Valid on any node. */
gboolean
cs_retry_awaits_failover (CsResource *resource)
{
  return cs_recovery_is_at (resource, CS_RECOVERY_WAITING)
         && cs_engine_resource_run (resource)->recovery.evidence != CS_EVIDENCE_MISCONFIGURED
         && g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_RESTART_ACTION), "failover");
}

/* The outage is over, or an operator has intervened: the next back-off is the shortest again. */
void
cs_retry_reset (CsEngine *self, CsResource *resource)
{
  CsRetry *retry = &cs_engine_resource_run (resource)->retry;

  retry->waits = 0;
  retry->early_retries = 0;
  retry->outage_us = cs_agreed_time_get (self);
}

/* Call this before the state of @resource changes, whichever node owns it. */
void
cs_retry_note_leaving_state (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  /* If new evidence stops the resource at once, other nodes learn of it only with the step. */
  gboolean is_stopped_for_errors = run->recovery.evidence == CS_EVIDENCE_ERRORS && !cs_recovery_lets_run (resource);
  CsEvidence evidence = is_stopped_for_errors ? CS_EVIDENCE_ERRORS : resource->check.evidence;

  /* A server that answers with errors after a restart gets one try elsewhere too. If the errors begin with a move, each
   * node gets one try, so only the node that stops it remembers them. */
  if (resource->state == CS_RESOURCE_ONLINE_PENDING && resource->check.evidence == CS_EVIDENCE_ERRORS
      && (resource->failures->len > 0 || cs_recovery_is_stopping (resource)))
    run->retry.last_run = CS_EVIDENCE_ERRORS;
  if (resource->state != CS_RESOURCE_ONLINE)
    return;
  run->retry.last_run = evidence;
  if (self->now.wall_us - resource->state_since_us >= STABLE_US && resource->check.evidence == CS_EVIDENCE_NONE)
    cs_retry_reset (self, resource);
}

/* Schedules the next retry, if the configuration allows one. The wait doubles from @first_ms. */
void
cs_retry_back_off (CsEngine *self, CsResource *resource, guint64 first_ms)
{
  CsRetry *retry = &cs_engine_resource_run (resource)->retry;
  guint limit_ms = cs_properties_get_uint (&resource->properties, CS_RESOURCE_RETRY_PERIOD);

  if (!cs_retry_is_allowed (resource))
    return;
  retry->wait_ms = (guint) MIN (first_ms << MIN (retry->waits, 20), limit_ms);
  retry->waits++;
  cs_recovery_schedule (self, resource, self->now.steady_us + (gint64) retry->wait_ms * 1000);
}

/* An event may have removed the cause. Every node does this, because any may be the next owner. */
void
cs_retry_bring_forward (CsEngine *self, CsResource *resource, gboolean is_on_owner)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsRetry *retry = &run->retry;
  gboolean is_first_in_burst = retry->early_us <= self->now.steady_us;

  if (cs_retry_get_time (resource) == 0 || (!is_on_owner && !cs_retry_awaits_failover (resource)))
    return;
  if (is_first_in_burst)
    {
      gboolean is_prompt = retry->early_retries++ < PROMPT_RETRIES;
      gint64 earliest_us = is_prompt ? 0 : retry->early_us + EVENT_INTERVAL_US;

      retry->early_us = MAX (self->now.steady_us + SETTLE_US, earliest_us);
      retry->waits = is_prompt ? 0 : retry->waits;
    }
  if (resource->group == NULL || !cs_ownership_is_mine (self, resource->group))
    return;
  retry->prefers_failover = !is_on_owner && (is_first_in_burst || retry->prefers_failover);
  cs_recovery_schedule (self, resource, MIN (run->recovery.due_us, retry->early_us));
}
