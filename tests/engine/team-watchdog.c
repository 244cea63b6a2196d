/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* Watchdogs: each machine has one that is fed as long as its engine allows, and nodes that hang. */

gboolean
team_is_there (TeamNode *node)
{
  return node->engine != NULL && node->is_connected && !node->is_frozen;
}

static void
boot_cb (Team     *self,
         TeamNode *node,
         gpointer  data)
{
  if (!node->is_on)
    team_power_on (self, node->number);
}

/* The machine ends at once, and begins anew. */
void
team_reset (TeamNode *node)
{
  Team *self = node->team;

  self->resets++;
  team_power_off (self, node->number);
  if (self->reboot_ms > 0)
    team_later (self, self->reboot_ms, node, boot_cb, NULL, NULL);
}

/* What does not depend on whether the node hangs gets it as @data. */
static void
bite (Team     *self,
      TeamNode *node)
{
  team_note (self, "the watchdog of %s bites", node->name);
  team_reset (node);
}

static void
time_is_over_cb (Team     *self,
                 TeamNode *nobody,
                 gpointer  data)
{
  TeamNode *node = data;

  if (node->is_on && self->now.steady_us >= MAX (node->fed_until_us, node->bites_us) && node->freezes % 2 == 0)
    bite (self, node);
}

/* Until then the watchdog may be fed; what was too late once stays so. It bites at once after that, or as late as it can. */
static void
feed_until (TeamNode *node,
            gint64    until_us)
{
  Team *self = node->team;
  gint64 late_us = (gint64) (self->chaos % 2 == 0 ? self->watchdog_ms : 0) * 1000 + (gint64) self->late_ms * 1000;
  gint64 before_us = node->fed_until_us;

  if (node->fed_until_us == until_us || node->fed_until_us <= self->now.steady_us)
    return;
  node->fed_until_us = until_us;
  if (until_us == G_MAXINT64)
    return;
  /* A device that was fed until now needs its whole timeout, and the immediate reset may fail. */
  node->bites_us = (late_us > 0 && until_us > self->now.steady_us && until_us < before_us
                    ? MAX (until_us, MIN (self->now.steady_us + self->lead_ms * 1000, before_us)) : until_us) + late_us;
  team_later (self, MAX (0, node->bites_us - self->now.steady_us + 999) / 1000, NULL, time_is_over_cb, node, NULL);
}

const char *
team_get_watchdog (guint    *timeout_ms,
                   gpointer  user_data)
{
  TeamNode *node = user_data;

  *timeout_ms = node->watchdog_ms;
  return node->watchdog_ms != 0 ? node->watchdog : "none";
}

/* It never refuses: a node that is too late goes on acting until the watchdog resets it, which is the harder case for the others. */
gboolean
team_feed (gint64   deadline_us,
           gpointer user_data)
{
  TeamNode *node = user_data;

  if (node->team->watchdog_ms != 0)
    feed_until (node, deadline_us);
  return TRUE;
}

typedef struct
{
  TeamNode *node;
  guint freezes;
} Hunger;

static void
hungry_cb (Team     *self,
           TeamNode *nobody,
           gpointer  data)
{
  Hunger *hunger = data;

  if (hunger->node->is_on && hunger->node->freezes == hunger->freezes)
    bite (self, hunger->node);
}

static void
tested_cb (Team     *self,
           TeamNode *node,
           gpointer  data)
{
  if (node->engine == NULL)
    return;
  if (self->late_ms == 0)
    bite (self, node);
  else
    node->watchdog_ms = 0;
}

/* A late watchdog fails the test. */
void
team_test_watchdog_cb (CsAction *action,
                       gpointer  user_data)
{
  TeamNode *node = user_data;

  team_later (node->team, node->watchdog_ms, node, tested_cb, NULL, NULL);
}

/* Its service hangs, or with it all that feeds the watchdog. The others hear nothing of it, and it does not know. */
void
team_freeze (Team     *self,
             guint     number,
             gboolean  with_machine)
{
  TeamNode *node = &self->nodes[number - 1];

  team_note (self, "%s hangs%s", node->name, with_machine ? " altogether" : "");
  node->is_frozen = TRUE;
  if (with_machine && self->watchdog_ms != 0)
    {
      Hunger *hunger = g_new0 (Hunger, 1);
      gint64 rest_ms = CLAMP ((node->fed_until_us - self->now.steady_us) / 1000, 0, self->lead_ms);

      hunger->node = node;
      hunger->freezes = ++node->freezes;
      team_later (self, rest_ms + self->watchdog_ms + self->late_ms, NULL, hungry_cb, hunger, g_free);
    }
  team_view (self);
}

void
team_thaw (Team  *self,
           guint  number)
{
  TeamNode *node = &self->nodes[number - 1];

  if (!node->is_frozen)
    return;
  team_note (self, "%s goes on", node->name);
  node->is_frozen = FALSE;
  node->freezes += node->freezes % 2;
  if (node->fed_until_us <= self->now.steady_us)
    {
      bite (self, node);
      return;
    }
  cs_engine_tick (node->engine, &self->now);
  team_flush (node);
  team_view (self);
}
