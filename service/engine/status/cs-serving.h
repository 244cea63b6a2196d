/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* The groups about which this node knows the truth. */
typedef enum
{
  CS_OUTLOOK_NONE,    /* the service is starting */
  CS_OUTLOOK_RUNNING, /* without quorum, a group that does not run in this partition may run in another */
  CS_OUTLOOK_ALL,
} CsOutlook;

typedef enum
{
  CS_SERVING_ONLINE,
  CS_SERVING_STOPPED,   /* on purpose */
  CS_SERVING_UNCHECKED, /* it runs, but nothing shows that clients are served */
  CS_SERVING_UNKNOWN,
  CS_SERVING_PENDING,
  CS_SERVING_BLOCKED,
  CS_SERVING_FAILED,
} CsServingState;

/* Whether a group serves its clients. No string is NULL. */
typedef struct
{
  CsServingState state;
  const char *node;    /* online: the name of its owner or first primary, if it has one */
  gint64 since_us;     /* of the group's state, as its owner says */
  gboolean is_awaited; /* unknown: its owner is reachable, and about to report */
  const char *cause;   /* not online: a keyword of Cluster.GetOutages */
  char *text;
  gint64 silent_us;    /* online or failed: for so long it may already not have served */
  gboolean is_idle;    /* pending or blocked: it looks like a group whose owner has yet to reattach to its monitors */
  CsEvidence evidence; /* if it has failed only by its health check */
} CsServing;

gboolean cs_serving_is_any_running (const GPtrArray *parts);
gboolean cs_serving_is_running (CsGroup *group);
CsResource *cs_serving_find_sick (CsEngine *engine, CsGroup *group);
CsOutlook cs_serving_get_sight (CsEngine *engine);
gint64 cs_serving_get_detection_us (CsEngine *engine);
CsServing cs_serving_judge (CsEngine *engine, CsGroup *group);
CsServing cs_serving_judge_server (CsEngine *engine, CsGroup *server);
CsServing cs_serving_judge_resource (CsEngine *engine, CsResource *resource);
GPtrArray *cs_serving_list_followed (CsEngine *engine, CsGroup *group, const char *node);
gboolean cs_serving_is_up (CsServing serving);
void cs_serving_clear (CsServing *self);
GPtrArray *cs_serving_list_unreachable (CsEngine *engine);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsServing, cs_serving_clear)

G_END_DECLS
