/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-jobs.h"

void cs_probe_job_watch (CsEngine *self, CsJobRun *run);
