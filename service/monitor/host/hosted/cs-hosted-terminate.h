/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* Stopping a resource at once, until nothing is left. */
typedef struct
{
  gboolean is_active;
  CsCall *call;
  CsResourceState after;
  gboolean is_overlapped; /* it ran beside an operation, which may have started something, so it runs again */
  gint64 began;
  gint64 due;            /* when it is tried again because something remains, or 0 */
  gboolean is_confirmed; /* an operator says that nothing remains */
} CsHostedTermination;

void cs_hosted_terminate (CsHosted *self, CsResourceState after, const char *message);
void cs_hosted_give_terminate_order (CsHosted *self, const CsOrder *order);
void cs_hosted_finish_terminate (CsHosted *self);
gint64 cs_hosted_tick_terminate (CsHosted *self, gint64 now);

G_END_DECLS
