/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

/**
 * CsLoopAction:
 * @action: what the engine decided; its transaction or order may be stolen
 * @user_data: of the loop
 *
 * Starts an action and does not wait for it. #CsActionKind says how the outcome is reported to the engine.
 */
typedef void (*CsLoopAction) (CsAction *action, gpointer user_data);

/**
 * CsLoopHost:
 * @get_watchdog: returns the kind of the machine's watchdog and its timeout; %NULL: the node uses none
 * @feed_watchdog: allows the watchdog to be fed until @deadline_us; %FALSE: it cannot protect the node any more
 * @set_deadlines: gives %CS_FREEZE_DEADLINES_TYPE to the monitors; %FALSE: they do not have them
 * @observe: (nullable): a simulated machine may have no network to observe
 *
 * The machine that a loop runs on, real or simulated. The other members each carry out one #CsActionKind.
 */
typedef struct
{
  const char *(*get_watchdog) (guint *timeout_ms, gpointer user_data);
  gboolean (*feed_watchdog) (gint64 deadline_us, gpointer user_data);
  gboolean (*set_deadlines) (GVariant *deadlines, gpointer user_data);
  CsLoopAction commit;
  CsLoopAction order;
  CsLoopAction gossip;
  CsLoopAction fence;
  CsLoopAction observe;
  CsLoopAction survive;
  CsLoopAction force;
  CsLoopAction reboot;
  CsLoopAction test_watchdog;
  CsLoopAction restart;
  CsLoopAction exit;
} CsLoopHost;

/**
 * CsLoop:
 * @engine: (not owned): the engine of the node
 * @host: carries out its actions
 * @user_data: for the functions of @host
 */
typedef struct
{
  CsEngine *engine;
  const CsLoopHost *host;
  gpointer user_data;
} CsLoop;

void cs_loop_start (const CsLoop *self, const CsClock *now);
void cs_loop_apply (const CsLoop *self, CsApplied *applied, const CsClock *now);
guint cs_loop_turn (const CsLoop *self, const CsClock *now);

G_END_DECLS
