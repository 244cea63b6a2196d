/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* What happens when: a queue of deeds on a virtual clock. */

typedef struct
{
  gint64 due_us;
  guint64 number;
  TeamNode *node;
  TeamDeed deed;
  gpointer data;
  GDestroyNotify destroy;
} Happening;

static void
happening_free (gpointer data)
{
  Happening *happening = data;

  if (happening->destroy != NULL && happening->data != NULL)
    happening->destroy (happening->data);
  g_free (happening);
}

static int
compare_happenings (gconstpointer a,
                    gconstpointer b,
                    gpointer      user_data)
{
  const Happening *first = a, *second = b;

  if (first->due_us != second->due_us)
    return first->due_us < second->due_us ? -1 : 1;
  return first->number < second->number ? -1 : first->number > second->number;
}

/* Takes over @data. */
void
team_later (Team           *self,
            guint           ms,
            TeamNode       *node,
            TeamDeed        deed,
            gpointer        data,
            GDestroyNotify  destroy)
{
  Happening *happening = g_new0 (Happening, 1);

  if (self->queue == NULL)
    self->queue = g_sequence_new (happening_free);
  happening->due_us = self->now.steady_us + (gint64) ms * 1000;
  happening->number = ++self->last_number;
  happening->node = node;
  happening->deed = deed;
  happening->data = data;
  happening->destroy = destroy;
  g_sequence_insert_sorted (self->queue, happening, compare_happenings, NULL);
}

static void
gossip_comes (Team     *self,
              TeamNode *node,
              gpointer  data)
{
  g_autoptr(GVariant) status = NULL;
  const char *from;

  if (node->engine == NULL || !node->is_connected)
    return;
  g_variant_get (data, "(&s@a{sv})", &from, &status);
  cs_engine_hear (node->engine, from, status, &self->now);
}

static void
spread (TeamNode *from,
        GVariant *status)
{
  Team *self = from->team;

  if (g_variant_lookup (status, "instance-number", "t", NULL) && !g_variant_lookup (status, "old-monitors", "@as", NULL))
    team_violate (self, "%s omits old-monitors, which release 0.5 needs", from->name);
  from->gossips++;
  for (guint i = 0; i < self->n_nodes && !from->loses_gossip; i++)
    if (&self->nodes[i] != from && self->nodes[i].engine != NULL && self->nodes[i].is_connected && from->is_connected)
      team_later (self, team_draw (self, self->gossip_ms), &self->nodes[i], gossip_comes, g_variant_ref_sink (g_variant_new ("(s@a{sv})", from->id, status)),
                  (GDestroyNotify) g_variant_unref);
}

static void
go_on_cb (Team     *self,
          TeamNode *node,
          gpointer  data)
{
  if (node->engine != NULL)
    team_go_on (node, data);
}

static void
commit_cb (CsAction *action,
           gpointer  user_data)
{
  team_commit (user_data, action);
}

void
team_order_cb (CsAction *action,
               gpointer  user_data)
{
  team_order (user_data, action->order);
}

static void
gossip_cb (CsAction *action,
           gpointer  user_data)
{
  spread (user_data, action->status);
}

static void
fence_cb (CsAction *action,
          gpointer  user_data)
{
  team_fence (user_data, action->status);
}

static void
survive_cb (CsAction *action,
            gpointer  user_data)
{
  TeamNode *node = user_data;

  team_later (node->team, 2, node, go_on_cb, g_variant_dup_string (action->status, NULL), g_free);
}

static void
reboot_cb (CsAction *action,
           gpointer  user_data)
{
  TeamNode *node = user_data;

  node->is_reboot_asked = TRUE;
}

static void
restart_cb (CsAction *action,
            gpointer  user_data)
{
  TeamNode *node = user_data;

  node->is_restart_asked = TRUE;
}

static void
exit_cb (CsAction *action,
         gpointer  user_data)
{
  TeamNode *node = user_data;

  node->has_exited = TRUE;
}

static const CsLoopHost team_host = {
  .get_watchdog = team_get_watchdog,
  .feed_watchdog = team_feed,
  .set_deadlines = team_set_deadlines,
  .commit = commit_cb,
  .order = team_order_cb,
  .gossip = gossip_cb,
  .fence = fence_cb,
  .survive = survive_cb,
  .force = survive_cb,
  .reboot = reboot_cb,
  .test_watchdog = team_test_watchdog_cb,
  .restart = restart_cb,
  .exit = exit_cb,
};

CsLoop
team_get_loop (TeamNode *node)
{
  return (CsLoop) { node->engine, node->team->host != NULL ? node->team->host : &team_host, node };
}

/* Runs turns of the service's loop until the engine of the node decides nothing more. */
void
team_flush (TeamNode *node)
{
  for (guint turn = 0; turn < 1000 && node->engine != NULL && !node->is_frozen; turn++)
    {
      CsLoop loop = team_get_loop (node);

      if (cs_loop_turn (&loop, &node->team->now) == 0)
        return;
    }
  if (node->engine != NULL && !node->is_frozen)
    team_violate (node->team, "the engine of %s never comes to rest", node->name);
}

static gint64
wake_of_all (Team      *self,
             TeamNode **first)
{
  gint64 wake_us = G_MAXINT64;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamNode *node = &self->nodes[i];
      gint64 one_us = node->engine != NULL && !node->is_frozen ? cs_engine_get_wake (node->engine) : G_MAXINT64;

      if (one_us >= wake_us)
        continue;
      wake_us = one_us;
      *first = node;
    }
  return wake_us;
}

/* When the next thing happens; G_MAXINT64: nothing does. */
gint64
team_get_next (Team *self)
{
  GSequenceIter *first = g_sequence_get_begin_iter (self->queue);
  TeamNode *sleeper;
  gint64 wake_us = wake_of_all (self, &sleeper);

  return g_sequence_iter_is_end (first) ? wake_us : MIN (wake_us, ((Happening *) g_sequence_get (first))->due_us);
}

static void
start_cb (Team     *self,
          TeamNode *node,
          gpointer  data)
{
  if (node->is_on && node->engine == NULL)
    team_start_service (self, node->number);
}

static void
flush_all (Team *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      team_flush (&self->nodes[i]);
      if (self->nodes[i].is_reboot_asked)
        team_reset (&self->nodes[i]);
      if (self->nodes[i].is_restart_asked)
        {
          self->nodes[i].is_restart_asked = FALSE;
          team_kill_service (self, i + 1);
          team_later (self, 1000, &self->nodes[i], start_cb, NULL, NULL);
        }
      if (self->nodes[i].has_exited && self->nodes[i].engine != NULL)
        team_kill_service (self, i + 1);
    }
  team_check (self);
}

/* Takes the next thing that happens until then; FALSE: nothing does, and it is then. */
gboolean
team_step (Team   *self,
           gint64  until_us)
{
  GSequenceIter *first = g_sequence_get_begin_iter (self->queue);
  Happening *happening = g_sequence_iter_is_end (first) ? NULL : g_sequence_get (first);
  TeamNode *sleeper = NULL;
  gint64 wake_us = wake_of_all (self, &sleeper);
  gint64 next_us = MIN (happening != NULL ? happening->due_us : G_MAXINT64, wake_us);
  gint64 then_us = MAX (self->now.steady_us, MIN (next_us, until_us));

  self->now.wall_us += then_us - self->now.steady_us;
  self->now.steady_us = then_us;
  if (next_us > until_us)
    return FALSE;
  if (happening != NULL && happening->due_us <= wake_us && happening->node != NULL && happening->node->is_frozen)
    {
      happening->due_us += 10000; /* it waits there */
      g_sequence_sort_changed (first, compare_happenings, NULL);
      return TRUE;
    }
  if (happening != NULL && happening->due_us <= wake_us)
    {
      happening->deed (self, happening->node, happening->data);
      g_sequence_remove (first);
    }
  else
    cs_engine_tick (sleeper->engine, &self->now);
  flush_all (self);
  return TRUE;
}

void
team_run (Team  *self,
          guint  ms)
{
  gint64 until_us = self->now.steady_us + (gint64) ms * 1000;

  flush_all (self);
  for (guint i = 0; team_step (self, until_us); i++)
    if (i > 2000000)
      {
        team_violate (self, "it goes round in circles");
        return;
      }
}
