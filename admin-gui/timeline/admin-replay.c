/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-moment.h"
#include "admin-past-states.h"
#include "admin-replay.h"

/* How often a film moves on; each picture of it is asked for. */
#define FRAME_MS 100
/* The log has a change a little after the event that tells of it. */
#define AFTER_US (100 * G_TIME_SPAN_MILLISECOND)

/**
 * AdminReplay:
 *
 * The time that is shown of a cluster, everywhere in the program: now, or one of the past. The past can be looked at only. The service is asked for one time
 * after the other; who moves through time quickly sees the newest one that was wished for.
 */
struct _AdminReplay
{
  GObject parent_instance;

  AdminConnection *connection;   /* owns this */
  AdminStory *story;             /* (owned) (nullable): until somebody looks */
  ClusterClient *past;           /* (owned) (nullable): shows it */
  GVariant *objects;             /* (owned) (nullable): what the service said of the time that is shown */
  gint64 time_us;                /* what is shown; 0: now */
  gint64 wish_us;                /* what is to be shown */
  gint64 asked_us;               /* what the service was asked for */
  GCancellable *asking;          /* (owned) (nullable) */
  char *problem;                 /* (owned) (nullable) */
  guint speed;                   /* 0: it stands still */
  guint play_id;
  gint64 frame_us;               /* when the last picture was shown, by the steady clock */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminReplay, admin_replay, G_TYPE_OBJECT)

static void ask (AdminReplay *self);

static void
tell (AdminReplay *self)
{
  g_signal_emit (self, changed_signal, 0);
}

static void
set_problem (AdminReplay *self,
             char        *problem)
{
  g_free (self->problem);
  self->problem = problem;
}

static void
stop_asking (AdminReplay *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
stop_playing (AdminReplay *self)
{
  g_clear_handle_id (&self->play_id, g_source_remove);
  self->speed = 0;
}

/* ---- what was ---- */

static void
show_objects (AdminReplay *self)
{
  g_autoptr(GVariant) complete = admin_past_states_complete (self->objects, self->story, self->time_us);

  if (self->past == NULL)
    self->past = cluster_client_new_recorded (admin_connection_get_live_client (self->connection));
  cluster_client_show_record (self->past, (guint64) self->time_us, complete, NULL);
  admin_connection_show_past (self->connection, self->past);
}

/* What is shown stays, and the wish is given up. */
static void
refuse (AdminReplay  *self,
        const GError *error)
{
  g_autofree char *when = admin_moment_format ((guint64) self->asked_us);

  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_RESYNC))
    set_problem (self, g_strdup_printf (_("The event log no longer goes back to %s."), when));
  else
    /* Translators: a time, then why the cluster of that time cannot be shown. */
    set_problem (self, g_strdup_printf (_("Cannot show the cluster as of %s: %s"), when, error->message));
  if (self->wish_us == self->asked_us)
    self->wish_us = self->time_us;
  stop_playing (self);
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminReplay) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  if (reply != NULL)
    {
      set_problem (self, NULL);
      g_clear_pointer (&self->objects, g_variant_unref);
      self->objects = g_variant_get_child_value (reply, 0);
      self->time_us = self->asked_us;
      show_objects (self);
    }
  else
    refuse (self, error);
  if (self->wish_us != self->time_us)
    ask (self);
  tell (self);
}

static void
ask (AdminReplay *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;

  if (self->asking != NULL || cluster == NULL)
    return;
  self->asked_us = self->wish_us;
  self->asking = g_cancellable_new ();
  cluster_object_query_async (CLUSTER_OBJECT (cluster), "StateAt", g_variant_new ("(t)", (guint64) self->asked_us), NULL, self->asking, answered_cb,
                              g_object_ref (self));
}

/* More is known of what ran then. */
static void
extended_cb (AdminReplay *self)
{
  if (self->time_us != 0 && self->objects != NULL)
    show_objects (self);
}

/* The cluster was reached again, by another way. */
static void
client_changed_cb (AdminReplay *self)
{
  gint64 wish_us = self->wish_us;

  g_clear_object (&self->story);
  g_clear_object (&self->past);
  if (wish_us != 0)
    {
      stop_asking (self);
      admin_replay_show (self, wish_us);
    }
  tell (self);
}

/* ---- the film ---- */

static gboolean
frame_cb (gpointer user_data)
{
  AdminReplay *self = user_data;
  gint64 now_us = g_get_monotonic_time (), passed_us = now_us - self->frame_us;

  if (self->asking != NULL)
    return G_SOURCE_CONTINUE;
  self->frame_us = now_us;
  admin_replay_show (self, self->time_us + passed_us * self->speed);
  return G_SOURCE_CONTINUE;
}

/* ---- the object ---- */

static void
admin_replay_dispose (GObject *object)
{
  AdminReplay *self = ADMIN_REPLAY (object);

  stop_asking (self);
  stop_playing (self);
  g_clear_object (&self->story);
  g_clear_object (&self->past);
  G_OBJECT_CLASS (admin_replay_parent_class)->dispose (object);
}

static void
admin_replay_finalize (GObject *object)
{
  AdminReplay *self = ADMIN_REPLAY (object);

  g_clear_pointer (&self->objects, g_variant_unref);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_replay_parent_class)->finalize (object);
}

static void
admin_replay_class_init (AdminReplayClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_replay_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_replay_finalize;

  /**
   * AdminReplay::changed:
   *
   * Another time is shown or wished for, it plays or stands still, or something is wrong.
   */
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_REPLAY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_replay_init (AdminReplay *self)
{
}

/**
 * admin_replay_of:
 * @connection: a cluster
 *
 * Returns: (transfer none): what shows its past
 */
AdminReplay *
admin_replay_of (AdminConnection *connection)
{
  AdminReplay *self = g_object_get_data (G_OBJECT (connection), "admin-replay");

  if (self == NULL)
    {
      self = g_object_new (ADMIN_TYPE_REPLAY, NULL);
      self->connection = connection;
      g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
      g_object_set_data_full (G_OBJECT (connection), "admin-replay", self, g_object_unref);
    }
  return self;
}

/**
 * admin_replay_show:
 * @self: a replay
 * @time_us: microseconds UTC
 *
 * Shows the cluster as it was then, as soon as the service has told. Now and later is now.
 */
void
admin_replay_show (AdminReplay *self,
                   gint64       time_us)
{
  if (time_us >= g_get_real_time ())
    {
      admin_replay_end (self);
      return;
    }
  if (admin_route_is_snapshot (admin_connection_get_route (self->connection)))
    {
      set_problem (self, g_strdup (_("A snapshot cannot be replayed. It contains one point in time and the events before it.")));
      tell (self);
      return;
    }
  self->wish_us = MAX (1, time_us);
  /* What ran then may be told by an event of long before. */
  if (admin_replay_get_story (self) != NULL)
    admin_story_reach (self->story, G_MININT64);
  ask (self);
  tell (self);
}

/**
 * admin_replay_show_moment:
 * @self: a replay
 * @time_us: when something happened
 *
 * Shows the cluster as that left it.
 */
void
admin_replay_show_moment (AdminReplay *self,
                          gint64       time_us)
{
  admin_replay_show (self, time_us + AFTER_US);
}

/**
 * admin_replay_step:
 * @self: a replay
 * @direction: 1: to the next event, -1: to the one before
 *
 * The next after the last is now.
 *
 * Returns: whether there is one
 */
gboolean
admin_replay_step (AdminReplay *self,
                   int          direction)
{
  AdminStory *story = admin_replay_get_story (self);
  gint64 from_us = self->wish_us != 0 ? self->wish_us : G_MAXINT64 - AFTER_US;
  guint index;

  if (story == NULL || (direction > 0 && self->wish_us == 0))
    return FALSE;
  stop_playing (self);
  index = admin_story_find_after (story, from_us);
  if (direction > 0)
    {
      if (index < admin_story_get_length (story))
        admin_replay_show_moment (self, admin_story_get (story, index)->time_us);
      else
        admin_replay_end (self);
      return TRUE;
    }
  /* Those at about the same time are one step: at the next, fewer have happened. */
  for (guint i = index; i > 0; i--)
    {
      gint64 time_us = admin_story_get (story, i - 1)->time_us;

      if (self->wish_us != 0 && admin_story_find_after (story, time_us + AFTER_US) >= index)
        continue;
      admin_replay_show_moment (self, time_us);
      return TRUE;
    }
  return FALSE;
}

/**
 * admin_replay_end:
 * @self: a replay
 *
 * Shows the cluster as it is.
 */
void
admin_replay_end (AdminReplay *self)
{
  stop_asking (self);
  stop_playing (self);
  set_problem (self, NULL);
  self->time_us = self->wish_us = 0;
  admin_connection_show_past (self->connection, NULL);
  g_clear_object (&self->past);
  g_clear_pointer (&self->objects, g_variant_unref);
  tell (self);
}

/**
 * admin_replay_play:
 * @self: a replay
 * @speed: how many times as fast as it was; 0: stand still
 *
 * Lets time go on from what is shown, until it is now.
 */
void
admin_replay_play (AdminReplay *self,
                   guint        speed)
{
  stop_playing (self);
  if (speed > 0 && self->time_us != 0)
    {
      self->speed = speed;
      self->frame_us = g_get_monotonic_time ();
      self->play_id = g_timeout_add (FRAME_MS, frame_cb, self);
    }
  tell (self);
}

/**
 * admin_replay_get_connection:
 * @self: a replay
 *
 * Returns: (transfer none): the cluster
 */
AdminConnection *
admin_replay_get_connection (AdminReplay *self)
{
  return self->connection;
}

/**
 * admin_replay_get_story:
 * @self: a replay
 *
 * Returns: (transfer none) (nullable): what happened; %NULL until the cluster was reached once
 */
AdminStory *
admin_replay_get_story (AdminReplay *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  if (self->story == NULL && client != NULL)
    {
      self->story = admin_story_new (client);
      g_signal_connect_object (self->story, "extended", G_CALLBACK (extended_cb), self, G_CONNECT_SWAPPED);
    }
  return self->story;
}

/**
 * admin_replay_get_time:
 * @self: a replay
 *
 * Returns: what is shown, in microseconds UTC; 0: now
 */
gint64
admin_replay_get_time (AdminReplay *self)
{
  return self->time_us;
}

/**
 * admin_replay_get_wish:
 * @self: a replay
 *
 * Returns: what is shown as soon as the service has told, in microseconds UTC; 0: now
 */
gint64
admin_replay_get_wish (AdminReplay *self)
{
  return self->wish_us;
}

guint
admin_replay_get_speed (AdminReplay *self)
{
  return self->speed;
}

/**
 * admin_replay_get_problem:
 * @self: a replay
 *
 * Returns: (transfer none) (nullable): why what was wished for is not shown
 */
const char *
admin_replay_get_problem (AdminReplay *self)
{
  return self->problem;
}

/**
 * admin_replay_dup_text:
 * @self: a replay
 *
 * Returns: (transfer full) (nullable): what time is shown; %NULL: now
 */
char *
admin_replay_dup_text (AdminReplay *self)
{
  g_autofree char *when = self->time_us != 0 ? admin_moment_format ((guint64) self->time_us) : NULL;

  /* Translators: a date and a time. */
  return when != NULL ? g_strdup_printf (_("As of %s"), when) : NULL;
}
