/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

typedef struct
{
  gint64 until_us; /* the deadline that was read last, in CLOCK_BOOTTIME; 0: there is none */
  gboolean is_frozen;
  gboolean has_looked;   /* for what an earlier monitor has frozen */
  gboolean is_inherited; /* an earlier monitor has frozen it */
} CsHostedFreeze;

gint64 cs_hosted_tick_freeze (CsHosted *self, gint64 now);

G_END_DECLS
