/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* How long a promotion waits for an instance that is starting and has no better score. */
#define CS_CLONE_GRACE_US (10 * G_TIME_SPAN_SECOND)

guint cs_clone_placement_count_instances (const CsPlacement *self, const CsGroup *clone);
char *cs_clone_placement_why_not (CsPlacement *self, CsGroup *part, CsNode *node);
const char *cs_clone_placement_get_objection (CsGroup *primary);
char *cs_clone_placement_why_no_switchover (CsPlacement *self, CsGroup *group, CsNode *node);
gboolean cs_clone_placement_is_sick (const CsGroup *clone, const char *node);
gint64 cs_clone_placement_rank (CsEngine *engine, CsGroup *primary, CsNode *node);
CsWhy *cs_clone_placement_why_wait (CsEngine *engine, CsGroup *primary, CsNode *best, gint64 *until_us);
gboolean cs_clone_placement_acts_as_primary (CsEngine *engine, CsGroup *clone, const char *node);
char *cs_clone_placement_why_no_score (CsEngine *engine, CsGroup *clone, const char *node);
char *cs_clone_placement_why_no_promotion (CsEngine *engine, CsResource *role);
gboolean cs_clone_placement_has_failed (CsEngine *engine, CsGroup *primary);

G_END_DECLS
