/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <time.h>

#include "cs-database-cluster.h"
#include "cs-freeze-record.h"
#include "cs-problem-watch.h"
#include "cs-service-private.h"

/* What the engine decides is carried out, once for all that happened in one turn of the loop. */

typedef struct
{
  CsService *service;
  guint64 ticket;
} Commit;

CsClock
cs_service_read_clock (void)
{
  struct timespec time;
  CsClock clock;

  clock_gettime (CLOCK_BOOTTIME, &time);
  clock.steady_us = (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
  clock.wall_us = g_get_real_time ();
  return clock;
}

/* Seconds that the local time is ahead of UTC now. */
int
cs_service_get_utc_offset (void)
{
  g_autoptr(GDateTime) now = g_date_time_new_now_local ();

  return (int) (g_date_time_get_utc_offset (now) / G_TIME_SPAN_SECOND);
}

static void
commit_done (guint64       index,
             const GError *error,
             gpointer      user_data)
{
  g_autofree Commit *commit = user_data;
  g_autoptr(CsService) self = commit->service;
  CsClock now = cs_service_read_clock ();

  if (error != NULL && commit->ticket == 0)
    g_warning ("Events could not be recorded: %s", error->message);
  cs_engine_committed (self->engine, commit->ticket, index, error, &now);
  cs_service_schedule (self);
}

static void
went_on (guint64       index,
         const GError *error,
         gpointer      user_data)
{
  g_autoptr(CsService) self = user_data;
  CsClock now = cs_service_read_clock ();

  if (error != NULL)
    g_warning ("This node cannot continue alone: %s", error->message);
  cs_engine_went_on (self->engine, error, &now);
  cs_service_schedule (self);
}

static void
commit_cb (CsAction *action,
           gpointer  user_data)
{
  CsService *self = user_data;
  Commit *commit = g_new0 (Commit, 1);

  commit->service = g_object_ref (self);
  commit->ticket = action->ticket;
  cs_database_submit (self->database, g_steal_pointer (&action->transaction), action->timeout_ms, commit_done, commit);
}

static void
order_cb (CsAction *action,
          gpointer  user_data)
{
  CsService *self = user_data;

  if (self->checkpoint_sync != NULL)
    cs_checkpoint_sync_note_order (self->checkpoint_sync, action->order);
  cs_monitors_give (self->monitors, g_steal_pointer (&action->order));
}

static void
gossip_cb (CsAction *action,
           gpointer  user_data)
{
  CsService *self = user_data;

  if (self->cluster != NULL)
    cs_cluster_gossip (self->cluster, action->status);
}

static void
fence_cb (CsAction *action,
          gpointer  user_data)
{
  CsService *self = user_data;

  cs_fences_give (self->fences, action->status);
}

static void
survive_cb (CsAction *action,
            gpointer  user_data)
{
  CsService *self = user_data;

  g_message ("The other node is known to be off (%s), so this node continues alone", g_variant_get_string (action->status, NULL));
  cs_database_survive (self->database, g_variant_get_string (action->status, NULL), 0, went_on, g_object_ref (self));
}

static void
force_cb (CsAction *action,
          gpointer  user_data)
{
  CsService *self = user_data;

  g_warning ("An operator forced quorum, so this node continues with its own copy of the database");
  cs_database_force (self->database, 0, went_on, g_object_ref (self));
}

static void
reboot_cb (CsAction *action,
           gpointer  user_data)
{
  CsService *self = user_data;

  cs_service_reboot (self, g_variant_get_string (action->status, NULL));
}

static void
test_watchdog_cb (CsAction *action,
                  gpointer  user_data)
{
  CsService *self = user_data;

  g_message (_("A drill is testing the watchdog, which will reset this machine"));
  cs_watchdog_test (self->watchdog);
}

static void
restart_cb (CsAction *action,
            gpointer  user_data)
{
  CsService *self = user_data;

  g_message (_("The cluster service is restarting: %s"), g_variant_get_string (action->status, NULL));
  g_signal_emit_by_name (self, "ended", CS_EXIT_AGAIN);
}

static void
exit_cb (CsAction *action,
         gpointer  user_data)
{
  CsService *self = user_data;

  self->exit_status = CS_EXIT_SHUT_DOWN;
  if (action->status != NULL)
    cs_service_leave (self);
  else
    cs_service_finish (self, CS_EXIT_SHUT_DOWN);
}

static gboolean
set_deadlines_cb (GVariant *deadlines, gpointer user_data)
{
  CsService *self = user_data;
  g_autoptr(GError) error = NULL;

  if (cs_freeze_record_save (self->options.run_dir, deadlines, &error))
    return TRUE;
  g_critical (_("The cluster service is restarting, because it cannot tell the resource monitors how long servers may run: %s"), error->message);
  g_signal_emit_by_name (self, "ended", CS_EXIT_AGAIN);
  return FALSE;
}

const CsLoopHost cs_service_loop_host = {
  .get_watchdog = cs_service_get_watchdog,
  .feed_watchdog = cs_service_feed_watchdog,
  .set_deadlines = set_deadlines_cb,
  .commit = commit_cb,
  .order = order_cb,
  .gossip = gossip_cb,
  .fence = fence_cb,
  .observe = cs_service_observe,
  .survive = survive_cb,
  .force = force_cb,
  .reboot = reboot_cb,
  .test_watchdog = test_watchdog_cb,
  .restart = restart_cb,
  .exit = exit_cb,
};

static gboolean
wake_cb (gpointer user_data)
{
  CsService *self = user_data;
  CsClock now = cs_service_read_clock ();

  self->wake_id = 0;
  cs_engine_set_utc_offset (self->engine, cs_service_get_utc_offset ()); /* summer time begins while it runs */
  cs_engine_tick (self->engine, &now);
  cs_service_schedule (self);
  return G_SOURCE_REMOVE;
}

static void
set_wake (CsService *self)
{
  CsClock now = cs_service_read_clock ();
  gint64 wake_us = cs_engine_get_wake (self->engine);

  g_clear_handle_id (&self->wake_id, g_source_remove);
  if (wake_us != G_MAXINT64)
    self->wake_id = g_timeout_add (CLAMP ((wake_us - now.steady_us + 999) / 1000, 0, G_MAXINT / 2), wake_cb, self);
}

static void
show_problems (CsService *self)
{
  GVariant *problems = self->bus != NULL ? cs_problem_watch_take_list (self->engine) : NULL;

  if (problems != NULL)
    cs_bus_set_fact (self->bus, "org.cluster.Cluster", "Problems", problems);
}

static gboolean
flush_cb (gpointer user_data)
{
  CsService *self = user_data;
  CsClock now = cs_service_read_clock ();

  self->flush_id = 0;
  cs_loop_turn (&self->loop, &now);
  if (self->runs_here != NULL)
    cs_runs_here_update (self->runs_here);
  show_problems (self);
  if (self->probe_ports != NULL)
    cs_probe_ports_update (self->probe_ports);
  cs_service_look_at_outages (self);
  cs_service_look_whether_withdrawn (self);
  set_wake (self);
  return G_SOURCE_REMOVE;
}

/* What the engine decides is carried out once for all that happened in one turn of the loop, and before anybody is told of it. */
void
cs_service_schedule (CsService *self)
{
  if (self->flush_id == 0 && self->monitors != NULL)
    self->flush_id = g_idle_add_full (G_PRIORITY_DEFAULT - 1, flush_cb, self, NULL);
}
