/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_probes_look (CsEngine *self);
void cs_probes_note_obstacle (CsEngine *self, CsResource *resource, const CsReport *report);
void cs_probes_report (CsEngine *self, CsReport *report);
void cs_probes_repeat_failed (CsEngine *self, const CsGroup *group);

G_END_DECLS
