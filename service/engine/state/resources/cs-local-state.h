/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-run.h"
#include "cs-why.h"

G_BEGIN_DECLS

void cs_engine_give_order (CsEngine *self, CsResource *resource, CsOrderKind kind);
void cs_engine_set_state (CsEngine *self, CsResource *resource, CsResourceState state, const char *detail);
void cs_engine_set_reason (CsEngine *self, CsResource *resource, const CsWhy *why);
void cs_local_state_take_check (CsEngine *self, const CsReport *report);
void cs_local_state_take_health (CsEngine *self, const CsReport *report);
gboolean cs_local_state_is_shown (CsEngine *self, CsResource *resource);
void cs_remains_forget (CsEngine *self, CsResource *resource);
gboolean cs_remains_are_told (CsResource *resource);
CsResource *cs_remains_find (CsGroup *group);
void cs_local_state_terminate (CsEngine *self, CsResource *resource, const char *why);
void cs_local_state_attach (CsEngine *self, CsResource *resource, const CsReport *report);
void cs_local_state_set_failing (CsResource *resource, gboolean is_failing);
void cs_local_state_set_left (CsResource *resource, gboolean is_left);
void cs_local_state_note_change_asked (CsGroup *group);
void cs_local_state_end_timing (CsResource *resource);
void cs_remains_advance (CsEngine *self, CsResource *resource, CsRemains remains);
gboolean cs_local_state_is_up (CsResource *resource);

G_END_DECLS
