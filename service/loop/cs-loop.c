/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-freeze.h"
#include "cs-loop.h"

static void
read_watchdog (const CsLoop *self, const CsClock *now)
{
  guint timeout_ms = 0;
  const char *kind = self->host->get_watchdog (&timeout_ms, self->user_data);

  if (kind != NULL)
    cs_engine_set_watchdog (self->engine, kind, timeout_ms, now);
}

static CsLoopAction
find_action (const CsLoopHost *host, CsActionKind kind)
{
  switch (kind)
    {
    case CS_ACTION_COMMIT:
      return host->commit;
    case CS_ACTION_ORDER:
      return host->order;
    case CS_ACTION_GOSSIP:
      return host->gossip;
    case CS_ACTION_FENCE:
      return host->fence;
    case CS_ACTION_OBSERVE:
      return host->observe;
    case CS_ACTION_SURVIVE:
      return host->survive;
    case CS_ACTION_FORCE:
      return host->force;
    case CS_ACTION_REBOOT:
      return host->reboot;
    case CS_ACTION_TEST_WATCHDOG:
      return host->test_watchdog;
    case CS_ACTION_RESTART:
      return host->restart;
    case CS_ACTION_EXIT:
      return host->exit;
    }
  g_assert_not_reached ();
}

/**
 * cs_loop_start:
 * @self: a loop
 * @now: the time
 *
 * Starts the engine, which first has to know the machine's watchdog.
 */
void
cs_loop_start (const CsLoop *self, const CsClock *now)
{
  read_watchdog (self, now);
  cs_engine_start (self->engine, now);
}

/**
 * cs_loop_apply:
 * @self: a loop
 * @applied: a committed transaction that has changed the tree
 * @now: the time
 *
 * Updates the model, then the engine.
 */
void
cs_loop_apply (const CsLoop *self, CsApplied *applied, const CsClock *now)
{
  cs_model_applied (cs_engine_get_model (self->engine), applied);
  cs_engine_applied (self->engine, applied, now);
}

/**
 * cs_loop_turn:
 * @self: a loop
 * @now: the time
 *
 * Carries out what follows from all events since the last turn. The watchdog and the monitors get their new
 * deadlines first. If that fails, the actions are dropped, because the other nodes rely on those deadlines.
 *
 * Returns: the number of actions that were carried out
 */
guint
cs_loop_turn (const CsLoop *self, const CsClock *now)
{
  g_autoptr (GPtrArray) actions = NULL;
  g_autoptr (GVariant) deadlines = NULL;
  gint64 deadline_us;

  read_watchdog (self, now);
  actions = cs_engine_take_actions (self->engine, now);
  deadline_us = cs_engine_get_deadline (self->engine);
  if (deadline_us != 0 && !self->host->feed_watchdog (deadline_us, self->user_data))
    return 0;
  deadlines = cs_freeze_take_deadlines (self->engine);
  if (deadlines != NULL && !self->host->set_deadlines (deadlines, self->user_data))
    return 0;
  for (guint i = 0; i < actions->len; i++)
    {
      CsAction *action = actions->pdata[i];

      if (action->kind == CS_ACTION_OBSERVE && self->host->observe == NULL)
        cs_engine_observed (self->engine, action->ticket, NULL, now);
      else
        find_action (self->host, action->kind) (action, self->user_data);
    }
  return actions->len;
}
