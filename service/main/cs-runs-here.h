/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

/* Keeps the file that cluster-runs-here reads. */
typedef struct CsRunsHere CsRunsHere;

CsRunsHere *cs_runs_here_new (CsEngine *engine, const char *run_dir);
void cs_runs_here_free (CsRunsHere *self);
void cs_runs_here_update (CsRunsHere *self);
