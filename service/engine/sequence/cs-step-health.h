/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

/* A check may fail for this long in a step. After a switchover, a database can stall until its replicas follow. */
#define CS_STEP_STALL_MS 30000

GPtrArray *cs_step_list_servers (CsEngine *self, CsGroup *group, const char *node);
CsStepState cs_step_await_checks (CsStepRun *run, CsGroup *group);
CsStepState cs_step_await_reach (CsStepRun *run, CsGroup *group);
gboolean cs_step_has_accepted_check (CsEngine *self, CsGroup *group);

G_END_DECLS
