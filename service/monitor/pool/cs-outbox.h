/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-order.h"

/* So many starts are sent before the monitor is asked for room. */
#define CS_OUTBOX_ROUND 32
/* After a start has overtaken the others, some rounds are short, so that its next step finds both main loops free. */
#define CS_OUTBOX_SHORT_ROUND 4
#define CS_OUTBOX_N_SHORT_ROUNDS 16

/* The orders for one monitor that have not been sent yet. */
typedef struct _CsOutbox CsOutbox;

CsOutbox *cs_outbox_new (void);
void cs_outbox_free (CsOutbox *self);
void cs_outbox_add (CsOutbox *self, CsOrder *order);
GPtrArray *cs_outbox_take (CsOutbox *self, gboolean *ends_round);
void cs_outbox_begin_round (CsOutbox *self);
gboolean cs_outbox_is_empty (const CsOutbox *self);
