/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run.h"

G_BEGIN_DECLS

const char *cs_recovery_step_to_string (CsRecoveryStep step);
void
cs_recovery_enter (CsEngine *self, CsResource *resource, CsRecoveryStep step, CsEvidence evidence, const char *cause);
void cs_recovery_end (CsEngine *self, CsResource *resource);
void cs_recovery_schedule (CsEngine *self, CsResource *resource, gint64 when_us);
void cs_recovery_note_remote (CsResource *resource, CsRecoveryStep step, CsEvidence evidence, gint64 retry_us);
gboolean cs_recovery_await (CsEngine *self, const CsResource *resource, gint64 when_us);
gboolean cs_recovery_is_at (CsResource *resource, CsRecoveryStep step);
gboolean cs_recovery_is_stopping (CsResource *resource);
gboolean cs_recovery_lets_run (CsResource *resource);

gint64 cs_retry_get_time (CsResource *resource);
gboolean cs_retry_is_allowed (CsResource *resource);
gboolean cs_retry_awaits_failover (CsResource *resource);
void cs_retry_reset (CsEngine *self, CsResource *resource);
void cs_retry_note_leaving_state (CsEngine *self, CsResource *resource);
void cs_retry_back_off (CsEngine *self, CsResource *resource, guint64 first_ms);
void cs_retry_bring_forward (CsEngine *self, CsResource *resource, gboolean is_on_owner);

G_END_DECLS
