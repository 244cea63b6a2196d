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
} CsSequenceDriver;

void cs_sequence_driver_look (CsEngine *self);

G_END_DECLS
