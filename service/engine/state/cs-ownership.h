/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-placement.h"

G_BEGIN_DECLS

/* cs-ownership.c: who runs a group */
gboolean cs_ownership_is_mine      (CsEngine *engine, CsGroup *group);
guint64  cs_ownership_get_token    (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_cold_held (CsEngine *engine, CsGroup *group);
void     cs_ownership_arm_cold     (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_free      (CsEngine *engine, CsGroup *group);
gboolean cs_ownership_is_moving    (CsGroup *group);
gboolean cs_ownership_is_stopped   (CsNode *node);
char    *cs_ownership_why_silent   (CsEngine *engine, CsGroup *group, CsGroupState *state, gboolean *is_down);
void     cs_ownership_look         (CsEngine *engine, CsGroup *group);

/* cs-ownership-change.c: how that changes. Every change has conditions, so that two nodes never own a group by the log */
void     cs_ownership_require_same (CsEngine *engine, CsTransaction *change, CsObjectKind kind, const char *id, const char *property);
void     cs_ownership_require_node (CsEngine *engine, CsTransaction *change, CsNode *node);
void     cs_ownership_require_idle (CsEngine *engine, CsTransaction *change, CsNode *node);
void     cs_ownership_drop         (CsEngine *engine, CsTransaction *change, CsObjectKind kind, const char *id, const char *property);
void     cs_ownership_give         (CsEngine *engine, CsTransaction *change, CsGroup *group, CsNode *node);
void     cs_ownership_give_new     (CsEngine *engine, CsTransaction *change, const char *group_id);
void     cs_ownership_send         (CsEngine *engine, CsTransaction *change, CsGroup *group, CsNode *node, const char *reason);
void     cs_ownership_call_back    (CsEngine *engine, CsTransaction *change, CsGroup *group);
void     cs_ownership_keep         (CsEngine *engine, CsTransaction *change, CsGroup *group);
void     cs_ownership_add_stopped  (CsEngine *engine, CsTransaction *change, CsNode *node, const char *basis);

/* cs-failover.c */
gint64   cs_failover_get_barred    (CsEngine *engine, CsGroup *group, CsNode *node);
guint    cs_failover_count         (CsEngine *engine, CsGroup *group);
char    *cs_failover_why_not_again (CsEngine *engine, CsGroup *group, CsNode *node);
void     cs_failover_note          (CsEngine *engine, CsTransaction *change, CsGroup *group, gboolean has_failed);
void     cs_failover_take_back     (CsEngine *self, CsTransaction *change, CsGroup *group);
char    *cs_failover_why_not       (CsEngine *engine, CsGroup *group);
CsNode  *cs_failover_get_target    (CsEngine *engine, CsGroup *group, gboolean may_return);
gboolean cs_failover_begin         (CsEngine *engine, CsResource *resource, const char *why, gboolean may_return);

/* cs-moves.c: what the owner does about it */
void     cs_moves_check_target     (CsEngine *engine, CsGroup *group);
void     cs_moves_look             (CsEngine *engine, CsGroup *group);
void     cs_moves_commit           (CsEngine *engine, CsGroup *group, CsTransaction *change);

/* cs-drain.c, cs-failback.c, cs-leaving.c: groups that go by themselves */
void     cs_drain_forget           (CsEngine *engine, CsTransaction *change, CsNode *node);
void     cs_drain_look             (CsEngine *engine);
CsNode  *cs_failback_get_target    (CsEngine *engine, CsPlacement *placement, CsGroup *group, gint64 *wait_us);
void     cs_failback_look          (CsEngine *engine);
void     cs_leaving_begin          (CsEngine *engine, const char *reason, gboolean with_all);
void     cs_leaving_look           (CsEngine *engine);
gboolean cs_leaving_still_decides  (CsEngine *engine);
gboolean cs_leaving_is_unattended  (CsEngine *engine, CsNode *node);
gboolean cs_leaving_is_all_down    (CsEngine *engine);

/* cs-coordinator.c, cs-admission.c, cs-node-loss.c: what the node that leads decides */
void     cs_coordinator_look       (CsEngine *engine);
gboolean cs_admission_is_cold_start (CsEngine *engine);

G_END_DECLS
