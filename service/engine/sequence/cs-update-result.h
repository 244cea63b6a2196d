/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

void cs_update_result_note_kept_back (CsStepRun *run, const char *packages);
void cs_update_result_write_note (CsEngine *self, CsSequence *update);

G_END_DECLS
