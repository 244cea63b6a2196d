/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-explanation.h"
#include "cs-jobs.h"

G_BEGIN_DECLS

void cs_probes_watch_job (CsEngine *self, CsJobRun *run);
void cs_probes_explain (CsEngine *self, CsResource *resource, CsExplanation *explanation);
void cs_probes_validate (CsEngine *self, CsResource *resource, GVariantBuilder *findings);

G_END_DECLS
