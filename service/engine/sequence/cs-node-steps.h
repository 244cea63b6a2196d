/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

/* A replica reports trouble only when it has lasted 3 s. */
#define CS_STEP_SETTLE_MS 5000

/* Whether a drill or an update has paused @node, and no operator has paused or resumed it since. */
gboolean cs_step_owns_pause (CsEngine *self, CsNode *node);
/* Pauses and drains the node, and waits until its groups run elsewhere. An operator's pause remains the operator's. */
CsStepState cs_step_drain (CsStepRun *run);
void cs_step_forget_reviews (CsEngine *self);
gboolean cs_step_awaits_reviews (CsStepRun *run);
/* Resumes the node without sending groups back. Skipped unless cs_step_owns_pause(). */
CsStepState cs_step_resume (CsStepRun *run);
/* Waits until the cluster has recovered from the absence of the node. */
CsStepState cs_step_await_health (CsStepRun *run);
/* Runs the deep health checks of the groups that are on the node, or have left it for the sequence. */
CsStepState cs_step_check_node (CsStepRun *run);

G_END_DECLS
