/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "cs-retry-state.h"
#include "cs-run.h"
#include "cs-timers.h"

#define FIRST_WAIT_MS 5000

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
  CsResourceRun *run = cs_engine_resource_run (resource);
  const char *rule = NULL;

  return run->is_given_up && run->decision != NULL && g_variant_lookup (run->decision, "rule", "&s", &rule)
         && g_str_equal (rule, "FailoverImpossible");
}

static void
schedule (CsEngine *self, CsResource *resource, gint64 when_us)
{
  cs_engine_resource_run (resource)->retry_us = when_us;
  cs_timers_set (self->timers, CS_TIMER_RETRY, resource->id, when_us);
  cs_gossip_note_resource (self, resource);
}

void
cs_retry_unschedule (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->retry_us = 0;
  run->retry.prefers_failover = FALSE;
  cs_timers_clear (self->timers, CS_TIMER_RETRY, resource->id);
}

/* The resource no longer counts as given up. The back-off is kept. */
void
cs_retry_cancel (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->is_given_up = FALSE;
  g_clear_pointer (&run->retry.cause, g_free);
  cs_retry_unschedule (self, resource);
  cs_gossip_note_resource (self, resource);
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
  if (resource->state == CS_RESOURCE_ONLINE && self->now.wall_us - resource->state_since_us >= STABLE_US)
    cs_retry_reset (self, resource);
}

/* See cs_retry_give_up(). */
void
cs_retry_back_off (CsEngine *self, CsResource *resource, const char *cause)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  guint limit_ms = cs_properties_get_uint (&resource->properties, CS_RESOURCE_RETRY_PERIOD);
  guint64 wait_ms = (guint64) FIRST_WAIT_MS << MIN (run->retry.waits, 20);

  cs_retry_cancel (self, resource);
  run->is_given_up = TRUE;
  run->retry.cause = g_strdup (cause);
  if (!cs_retry_is_allowed (resource))
    return;
  run->retry.wait_ms = (guint) MIN (wait_ms, limit_ms);
  run->retry.waits++;
  schedule (self, resource, self->now.steady_us + (gint64) run->retry.wait_ms * 1000);
}

/* An event may have removed the cause. Every node does this, because any may be the next owner. */
void
cs_retry_bring_forward (CsEngine *self, CsResource *resource, gboolean is_on_owner)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsRetry *retry = &run->retry;
  gboolean is_first_in_burst = retry->early_us <= self->now.steady_us;

  if (run->retry_us == 0 || (!is_on_owner && !cs_retry_awaits_failover (resource)))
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
  schedule (self, resource, MIN (run->retry_us, retry->early_us));
}

/* Notes what is known about the retries on another node. @retry_us is in this node's steady time. */
void
cs_retry_note_remote (CsResource *resource, gboolean is_given_up, gint64 retry_us)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->is_given_up = is_given_up;
  run->retry_us = retry_us;
}

/* The bit that stands for a node in the result of cs_retry_get_candidates(). */
guint64
cs_retry_get_node_bit (const char *node_id)
{
  return G_GUINT64_CONSTANT (1) << (g_ascii_strtoull (node_id, NULL, 10) % 64);
}
