/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* The starts, stops and controls that clusterd has ordered. */
typedef struct
{
  guint64 run;      /* of the order that has begun last */
  guint start_rank; /* of the call of the latest online order */
  CsOrder *next;    /* (owned) (nullable): waits until nothing is under way */
  GQueue controls;  /* (owned): CsCall, wait as well */
  gboolean is_closing;
} CsHostedOrders;

void cs_hosted_take_config (CsHosted *self, GVariant *config);
void cs_hosted_advance (CsHosted *self);
void cs_hosted_drop_next (CsHosted *self);

G_END_DECLS
