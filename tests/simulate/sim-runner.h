/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "sim-story.h"

G_BEGIN_DECLS

/* What came of many seeds. */
typedef struct
{
  guint64 done;
  guint64 counts[SIM_N_COUNTS];
  guint64 failed_seed; /* 0: none */
  char violation[512];
} SimTotal;

gboolean sim_runner_run     (SimTotal *total, guint64 first, guint64 count, gint64 seconds, guint way);
gboolean sim_runner_try     (const SimStory *story, char *violation, gsize size, gboolean is_told);
void     sim_runner_shorten (SimStory *story, gint64 seconds);

G_END_DECLS
