/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

/* The kind of the event that records a retry. */
#define CS_RETRY_EVENT "retry"

void cs_retry_give_up (CsEngine *self, CsResource *resource, CsEvidence evidence, const char *cause);
CsWhy *cs_retry_describe (CsEngine *self, CsResource *resource);
void cs_retry_begin_round (CsEngine *self, CsGroup *group, gint64 round_us);
void cs_retry_now (CsEngine *self, CsResource *resource);
gboolean cs_retry_is_triggered_by (const char *property);
gboolean cs_retry_update_candidates (CsEngine *self, CsGroup *group, char ***candidates, gboolean *gains_owner);

void cs_retry_look (CsEngine *self, CsGroup *group);
void cs_retry_note_configuration (CsEngine *self, CsResource *resource, const char *property);
void cs_retry_note_remote_give_up (CsEngine *self, CsGroup *group);
void cs_retry_note_remote_round (CsGroup *group, gint64 round_us);
void cs_retry_note_remote_change (CsEngine *self);

void cs_retry_note_machine_change (CsEngine *self, gboolean may_be_own);

G_END_DECLS
