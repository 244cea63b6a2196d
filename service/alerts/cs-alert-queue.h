/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert.h"

G_BEGIN_DECLS

#define CS_ALERT_QUEUE_MAX 1000

/* The recorded events that one alert has yet to deliver. All zeros is an empty queue. */
typedef struct
{
  GQueue events;      /* GVariant, oldest first */
  guint64 seen;       /* id of the newest event that was offered */
  guint dropped;      /* events that were pushed out since this was last reset */
  GHashTable *recent; /* (nullable): the failures that were queued since @recent_us */
  guint64 recent_us;
} CsAlertQueue;

gboolean cs_alert_wants (CsAlert *alert, GVariant *event);
guint64 cs_alert_get_event_id (GVariant *event);
gboolean cs_alert_queue_has_problem_resolved_by (CsAlertQueue *self, GVariant *event);
void cs_alert_queue_offer (CsAlertQueue *self, CsAlert *alert, GVariant *event, gboolean is_open);
void cs_alert_queue_advance (CsAlertQueue *self, guint64 done);
guint64 cs_alert_queue_get_position (CsAlertQueue *self);
void cs_alert_queue_clear (CsAlertQueue *self);

G_END_DECLS
