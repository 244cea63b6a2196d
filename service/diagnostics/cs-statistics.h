/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/* Counts and times failovers, restarts and fencing from the events of the whole cluster. */
typedef struct CsStatistics CsStatistics;

CsStatistics *cs_statistics_new (CsEngine *engine);
void cs_statistics_free (CsStatistics *self);
void cs_statistics_add_event (CsStatistics *self, GVariant *event);
GVariant *cs_statistics_list (CsStatistics *self);

G_END_DECLS
