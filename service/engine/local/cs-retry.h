/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/* The kind of the event that records a retry. */
#define CS_RETRY_EVENT "retry"

/**
 * CsRetry:
 * @cause: (nullable): why restarts were given up, for people
 * @wait_ms: the current back-off
 * @waits: number of back-offs in this outage; each is twice as long as the previous one
 * @early_retries: number of retries in this outage that an event brought forward
 * @early_us: steady time of the last such retry; it may be in the future
 * @prefers_failover: only another node has changed, so the next retry skips this node
 *
 * The retry state of a resource on this node. It survives moves of the group, so that a group that
 * fails on every node still backs off.
 */
typedef struct
{
  char *cause;
  guint wait_ms;
  guint waits;
  guint early_retries;
  gint64 early_us;
  gboolean prefers_failover;
} CsRetry;

void cs_retry_give_up (CsEngine *self, CsResource *resource, const char *cause);
char *cs_retry_describe (CsEngine *self, CsResource *resource, gboolean awaits_failover);
void cs_retry_cancel (CsEngine *self, CsResource *resource);
void cs_retry_reset (CsResource *resource);
void cs_retry_now (CsEngine *self, CsResource *resource);
gboolean cs_retry_is_allowed (CsResource *resource);
gboolean cs_retry_awaits_failover (CsResource *resource);
gboolean cs_retry_is_triggered_by (const char *property);
guint64 cs_retry_get_candidates (CsEngine *self, CsGroup *group);
guint64 cs_retry_get_node_bit (const char *node_id);

void cs_retry_look (CsEngine *self, CsGroup *group);
void cs_retry_note_configuration (CsEngine *self, CsResource *resource, const char *property);
void cs_retry_note_leaving_state (CsEngine *self, CsResource *resource);
void cs_retry_note_remote_give_up (CsEngine *self, CsGroup *group);
void cs_retry_note_remote_change (CsEngine *self);

G_END_DECLS
