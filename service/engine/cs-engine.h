/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-action.h"

G_BEGIN_DECLS

CsEngine  *cs_engine_new          (CsModel *model);
void       cs_engine_free         (CsEngine *self);
CsModel   *cs_engine_get_model    (CsEngine *self);

void       cs_engine_start        (CsEngine *self, const CsClock *now);
gboolean   cs_engine_handles      (CsEngine *self, CsRequest *request);
void       cs_engine_request      (CsEngine *self, CsRequest *request, const CsClock *now);
void       cs_engine_committed    (CsEngine *self, guint64 ticket, guint64 index, const GError *error, const CsClock *now);
void       cs_engine_applied      (CsEngine *self, CsApplied *applied, const CsClock *now);
void       cs_engine_report       (CsEngine *self, CsReport *report, const CsClock *now);
void       cs_engine_tick         (CsEngine *self, const CsClock *now);
void       cs_engine_reload       (CsEngine *self, guint64 revision, const CsClock *now);
void       cs_engine_look         (CsEngine *self, const CsClock *now);
void       cs_engine_machine_changed (CsEngine *self, gboolean may_be_own, const CsClock *now);
GVariant  *cs_engine_get_config   (CsEngine *self, const char *resource_id);
gboolean   cs_engine_check_tree   (CsEngine *self, CsTree *after, char **key, GError **error);
GVariant  *cs_engine_plan         (CsEngine *self, CsTransaction *change, const CsClock *now);
void       cs_engine_shut_down    (CsEngine *self, gboolean with_machine, const CsClock *now);

/* membership, leases and fencing; a node starts nothing until it is a member */
void       cs_engine_set_membership (CsEngine *self, const CsMembership *membership, const CsClock *now);
void       cs_engine_set_lease    (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now);
void       cs_engine_set_watchdog (CsEngine *self, const char *watchdog, guint timeout_ms, const CsClock *now);
gint64     cs_engine_get_deadline (CsEngine *self);
gint64     cs_engine_get_lease_end (CsEngine *self);
gboolean   cs_engine_is_past_lease (CsEngine *self);
gboolean   cs_engine_needs_traits (CsEngine *self);
gboolean   cs_engine_may_be_replaced (CsEngine *self, CsGroup *group);
void       cs_engine_withdraw     (CsEngine *self, const CsClock *now);
gboolean   cs_engine_is_counted_on (CsEngine *self);
gboolean   cs_engine_is_shutting_down (CsEngine *self);
gboolean   cs_engine_leaves_running (CsEngine *self);
void       cs_engine_set_utc_offset (CsEngine *self, int seconds);
void       cs_engine_set_size     (CsEngine *self, guint64 memory_mib, guint n_cpus);
void       cs_engine_note_links   (CsEngine *self);
void       cs_engine_hear         (CsEngine *self, const char *node, GVariant *status, const CsClock *now);
void       cs_engine_fence_result  (CsEngine *self, const char *id, gboolean ok, const char *device, const char *const *failed, const char *message, const CsClock *now);
void       cs_engine_observed     (CsEngine *self, guint64 ticket, GVariant *output, const CsClock *now);
void       cs_engine_greet        (CsEngine *self, const CsClock *now);
CsTransaction *cs_engine_take_leave (CsEngine *self, const CsClock *now);
void       cs_engine_went_on      (CsEngine *self, const GError *error, const CsClock *now);
gboolean   cs_engine_serves_less  (CsEngine *self);
gboolean   cs_engine_survives_next (CsEngine *self);

gint64     cs_engine_get_wake     (CsEngine *self);
GPtrArray *cs_engine_take_actions (CsEngine *self, const CsClock *now);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsEngine, cs_engine_free)

void     cs_engine_enable_reviews    (CsEngine *self);
void     cs_engine_review_here       (CsEngine *self, const CsClock *now);
void     cs_engine_review_everywhere (CsEngine *self, const char *object, const CsClock *now);
gboolean cs_engine_set_node_review   (CsEngine *self, GVariant *answer, const CsClock *now);

G_END_DECLS
