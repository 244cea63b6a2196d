/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_probes_applied (CsEngine *self, CsApplied *applied);
void cs_probes_end_maintenance (CsEngine *self, CsResource *resource);
void cs_probes_note_stop (CsEngine *self, CsResource *resource);
void cs_probes_start (CsEngine *self);
void cs_probes_note_types (CsEngine *self);
void cs_probes_look_at_members (CsEngine *self);

G_END_DECLS
