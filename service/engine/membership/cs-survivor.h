/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-pair.h"

G_BEGIN_DECLS

void      cs_survivor_clear        (CsSurvivor *self);
guint     cs_survivor_get_delay_ms (CsEngine *engine, CsNode *lost);
gboolean  cs_survivor_serves_less  (CsEngine *engine);
void      cs_survivor_failed       (CsEngine *engine, guint tries, const char *message);
void      cs_survivor_go_on        (CsEngine *engine, const char *basis);
void      cs_survivor_confirm      (CsEngine *engine, CsRequest *request, CsSurvivorGoOn go_on);
void      cs_survivor_force        (CsEngine *engine, CsRequest *request, CsSurvivorGoOn go_on);
void      cs_survivor_look         (CsEngine *engine);

gboolean cs_survivor_try_correction (CsEngine *self, CsRequest *request, CsTransaction *change, CsSurvivorGoOn go_on);
GVariant *cs_survivor_use_levels (CsEngine *self, CsNode *target);
void cs_survivor_went_on (CsEngine *self, const GError *error);

G_END_DECLS
