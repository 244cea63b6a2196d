/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

GPtrArray *cs_engine_parts_expand (CsEngine *self, const CsApplied *applied);
void cs_engine_parts_note_scores (CsEngine *self, const char *key);

G_END_DECLS
