/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* For this long, a failure on a node is recent. ClearFailures makes failures this old. */
#define CS_RECENT_FAILURE_US (10 * G_TIME_SPAN_MINUTE)
#define CS_WHOLE_PERIOD_US (G_MAXINT64 / 2)

guint cs_failover_count (CsEngine *self, CsGroup *group);
gint64 cs_failover_get_rest (CsEngine *self, CsGroup *group, CsNode *node, gint64 age_us);
gint64 cs_failover_get_back_off (CsEngine *engine, CsGroup *primary, const char *node);
char *cs_failover_why_not_again (CsEngine *self, CsGroup *group, CsNode *node);
void cs_failover_note (CsEngine *self, CsTransaction *change, CsGroup *group, gboolean has_failed);
void cs_failover_backdate (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, gint64 age_us);
gboolean cs_failover_is_counted (CsGroup *group);
void cs_failover_take_back (CsEngine *self, CsTransaction *change, CsGroup *group);

G_END_DECLS
