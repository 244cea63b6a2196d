/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-report.h"

G_BEGIN_DECLS

/* For each resource ID: the token of its role, and the steady time from which it is frozen */
#define CS_FREEZE_DEADLINES_TYPE "a{s(tx)}"

void cs_freeze_inherit (CsEngine *self, GVariant *deadlines);
GVariant *cs_freeze_take_deadlines (CsEngine *self);
void cs_freeze_note_attached (CsEngine *self, const CsReport *report);
void cs_freeze_look (CsEngine *self);
void cs_freeze_look_at_promise (CsEngine *self);
void cs_freeze_withdraw (CsEngine *self);
gboolean cs_freeze_is_withdrawing (CsEngine *self);
gboolean cs_freeze_needs_service (CsEngine *self);
gboolean cs_freeze_needs_vote (CsEngine *self);

G_END_DECLS
