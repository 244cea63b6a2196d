/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/**
 * CsListening:
 * @since_us: steady time since which this node could have heard the others; 0: it cannot yet
 * @is_over: nobody is waited for any more, as long as this service runs
 * @rival: a reachable node whose database has another history, or 0
 * @why: (nullable): for people: why this node does not act on its database now; %NULL: it does
 *
 * Whether an operator has overruled this node's database, or may have.
 */
typedef struct _CsListening
{
  gint64 since_us;
  gboolean is_over;
  guint32 rival;
  char *why;
} CsListening;

void  cs_listening_look     (CsEngine *engine);
char *cs_listening_describe (CsEngine *engine);
void cs_listening_set_rival (CsEngine *engine, guint32 node);
char *cs_listening_dup_rival_name (CsEngine *engine);

CsListening *cs_listening_new (void);
void cs_listening_free (CsListening *self);

G_END_DECLS
