/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reach.h"

G_BEGIN_DECLS

/* The observations of this node. */
typedef struct _CsObserver CsObserver;

CsObserver *cs_observer_new (void);
void cs_observer_free (CsObserver *self);
gint64 cs_observer_look (CsEngine *engine, const GPtrArray *nodes);
void cs_observer_take (CsEngine *engine, guint64 ticket, GVariant *output);

G_END_DECLS
