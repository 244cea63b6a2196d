/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

guint cs_failover_count (CsEngine *self, CsGroup *group);
gint64 cs_failover_get_rest (CsEngine *self, CsGroup *group, CsNode *node, gint64 age_us);
gint64 cs_failover_get_barred (CsEngine *self, CsGroup *group, CsNode *node);
char *cs_failover_why_not_again (CsEngine *self, CsGroup *group, CsNode *node);
void cs_failover_note (CsEngine *self, CsTransaction *change, CsGroup *group, gboolean has_failed);
void cs_failover_backdate (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, gint64 age_us);
void cs_failover_take_back (CsEngine *self, CsTransaction *change, CsGroup *group);

G_END_DECLS
