/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-heard-stream.h"
#include "cluster-pulse.h"

/*
 * A machine without power closes no connection, and ssh needs half a minute to be sure. So a node that has nothing to tell is asked for a sign of life. Nothing
 * is ended here: one that was only slow goes on. Time is counted in beats, so that a program that was busy or asleep does not blame the node.
 */

#define BEAT_MS 500
#define ASK_BEATS 2
/* How long the answer may take: at least and at most; between them twice as long as the last one took. */
#define MIN_PATIENCE_BEATS 5
#define MAX_PATIENCE_BEATS 20

struct _ClusterPulse
{
  GDBusConnection *connection;   /* (owned) */
  ClusterPulseChanged changed;
  gpointer user_data;
  GSource *beat;                 /* (owned) */
  guint n_quiet;                 /* beats since something was heard */
  guint patience;                /* beats */
  gboolean is_silent;
};

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  /* Its bytes were heard; that there is no service is an answer, too. */
  GVariant *reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}

static gboolean
beat_cb (gpointer user_data)
{
  ClusterPulse *self = user_data;
  GInputStream *input = g_io_stream_get_input_stream (g_dbus_connection_get_stream (self->connection));
  gboolean was_silent = self->is_silent;

  if (g_dbus_connection_is_closed (self->connection))
    return G_SOURCE_REMOVE;
  if (cluster_heard_stream_take (CLUSTER_HEARD_STREAM (input)))
    {
      if (self->n_quiet >= ASK_BEATS)
        self->patience = CLAMP (2 * (self->n_quiet - ASK_BEATS + 1), MIN_PATIENCE_BEATS, MAX_PATIENCE_BEATS);
      self->n_quiet = 0;
    }
  else if (++self->n_quiet == ASK_BEATS)
    g_dbus_connection_call (self->connection, CLUSTER_SERVICE_NAME, CLUSTER_ROOT_PATH, "org.freedesktop.DBus.Peer", "Ping", NULL, NULL,
                            G_DBUS_CALL_FLAGS_NO_AUTO_START, CLUSTER_CALL_TIMEOUT_MS, NULL, answered_cb, NULL);
  self->is_silent = self->n_quiet >= ASK_BEATS + self->patience;
  if (self->is_silent != was_silent)
    self->changed (self->user_data); /* which may free it */
  return G_SOURCE_CONTINUE;
}

/*
 * cluster_pulse_new:
 * @connection: over the stream of cluster_ssh_open()
 * @changed: called in the thread-default main context of now
 *
 * Returns: (transfer full): what listens from now on
 */
ClusterPulse *
cluster_pulse_new (GDBusConnection     *connection,
                   ClusterPulseChanged  changed,
                   gpointer             user_data)
{
  ClusterPulse *self = g_new0 (ClusterPulse, 1);

  self->connection = g_object_ref (connection);
  self->changed = changed;
  self->user_data = user_data;
  self->patience = MIN_PATIENCE_BEATS;
  self->beat = g_timeout_source_new (BEAT_MS);
  g_source_set_callback (self->beat, beat_cb, self, NULL);
  g_source_attach (self->beat, g_main_context_get_thread_default ());
  return self;
}

void
cluster_pulse_free (ClusterPulse *self)
{
  g_source_destroy (self->beat);
  g_source_unref (self->beat);
  g_object_unref (self->connection);
  g_free (self);
}

gboolean
cluster_pulse_is_silent (ClusterPulse *self)
{
  return self->is_silent;
}
