/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/* A call that waits until this node may decide goes on here. */
typedef void (*CsSurvivorGoOn) (CsEngine *engine, CsRequest *request);

/**
 * CsSurvivor:
 * @tries: how often the other node could not be cut off
 * @message: (nullable): why, the last time
 * @request: (nullable): a call that waits until this node may decide
 * @go_on: how it goes on then
 * @until_us: steady time when it is given up
 * @asked_us: steady time when leave to go on alone was asked for last
 *
 * A node that is to go on without a majority.
 */
typedef struct
{
  guint tries;
  char *message;
  CsRequest *request;
  CsSurvivorGoOn go_on;
  gint64 until_us;
  gint64 asked_us;
} CsSurvivor;

void      cs_survivor_clear        (CsSurvivor *self);
gboolean  cs_survivor_is_due       (CsEngine *engine);
CsNode   *cs_survivor_get_lost     (CsEngine *engine);
gboolean  cs_survivor_may_fence    (CsEngine *engine, CsNode *lost);
gboolean  cs_survivor_runs_on      (CsEngine *engine);
guint     cs_survivor_get_delay_ms (CsEngine *engine, CsNode *lost);
void      cs_survivor_failed       (CsEngine *engine, guint tries, const char *message);
void      cs_survivor_go_on        (CsEngine *engine, const char *basis);
char     *cs_survivor_describe     (CsEngine *engine);
void      cs_survivor_confirm      (CsEngine *engine, CsRequest *request, CsSurvivorGoOn go_on);
void      cs_survivor_force        (CsEngine *engine, CsRequest *request, CsSurvivorGoOn go_on);
void      cs_survivor_look         (CsEngine *engine);

G_END_DECLS
