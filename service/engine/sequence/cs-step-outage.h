/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

void cs_step_outage_begin (CsStepRun *run);
void cs_step_outage_follow (CsStepRun *run);
void cs_step_outage_report (CsStepRun *run);

G_END_DECLS
