/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-jobs.h"

G_BEGIN_DECLS

void cs_clone_jobs_add_parts (const CsJobRun *run, GPtrArray *scope, CsResource *resource);
CsGroup *cs_clone_jobs_find_destination (CsEngine *self, CsGroup *clone);
const char *cs_clone_jobs_why_not_moved (CsEngine *self, const CsJobRun *run, const char *why_not);
gboolean cs_clone_jobs_is_restarting (CsEngine *self, CsResource *resource);
gboolean cs_clone_jobs_halts_restart (CsEngine *self, CsResource *resource);
char *cs_clone_jobs_why_wait (CsEngine *self, CsJobRun *run, gboolean *is_hopeless);

G_END_DECLS
