/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

typedef struct _CsSequenceDriver
{
  guint64 revision; /* of the newest record that was seen */
  gboolean is_active;
  gboolean is_committing;
  gint64 earliest_us; /* steady time of the next look */
  guint step;         /* identifies the step that is being timed; 0: none */
  gint64 step_since_us;
  guint64 review_rounds[2]; /* the one that this step has asked for, and its repetition; 0: none */
  gint64 review_us;         /* steady time of the first */
} CsSequenceDriver;

void cs_sequence_driver_look (CsEngine *self);

G_END_DECLS
