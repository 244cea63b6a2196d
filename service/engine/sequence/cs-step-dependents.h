/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

/* The dependents of a group are the groups outside its tie that restart or follow when it moves. */

/* Records in @sequence which dependents of @group are running, and returns them. */
GPtrArray *cs_step_note_dependents (CsEngine *self, CsSequence *sequence, CsGroup *group);
/* Watches the recorded dependents of @group. Returns one that is not back yet, or NULL. */
CsGroup *cs_step_watch_dependents (CsStepRun *run, CsGroup *group);

G_END_DECLS
