/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-gossip.h"
#include "cs-retry-state.h"
#include "cs-run.h"
#include "cs-timers.h"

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

/* The resource no longer counts as given up. The back-off is kept. */
void
cs_retry_cancel (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  run->is_given_up = FALSE;
  run->retry_us = 0;
  run->retry.prefers_failover = FALSE;
  g_clear_pointer (&run->retry.cause, g_free);
  cs_timers_clear (self->timers, CS_TIMER_RETRY, resource->id);
  cs_gossip_note_resource (self, resource);
}

/* The outage is over, or an operator has intervened: the next back-off is the shortest again. */
void
cs_retry_reset (CsResource *resource)
{
  CsRetry *retry = &cs_engine_resource_run (resource)->retry;

  retry->waits = 0;
  retry->early_retries = 0;
}

/* Call this before the state of @resource changes, whichever node owns it. */
void
cs_retry_note_leaving_state (CsEngine *self, CsResource *resource)
{
  if (resource->state == CS_RESOURCE_ONLINE && self->now.wall_us - resource->state_since_us >= STABLE_US)
    cs_retry_reset (resource);
}
