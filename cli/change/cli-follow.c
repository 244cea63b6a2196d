/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <signal.h>

#include "cli-follow.h"
#include "cli-steps.h"

/* Follows a drill or an update. It polls, because an update restarts the service that would send the signals. */

#define POLL_MS 300
#define CALL_TIMEOUT_MS (15 * 1000)
#define RECONNECT_US (5 * G_TIME_SPAN_SECOND)
#define SILENCE_MAX_US (15 * G_TIME_SPAN_MINUTE) /* enough for the reboot of the only reachable node */

typedef struct
{
  CliContext *context;
  const char *verb;
  const char *property;
  GVariant *sequence; /* the latest state that is known */
  guint n_printed;
  gint64 silent_since_us; /* 0: the last poll got current data */
  gint64 reconnect_us;
  gboolean is_interrupted;
} Follower;

static gboolean
set_flag_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_CONTINUE;
}

static guint64
get_start (GVariant *sequence)
{
  guint64 started_us = 0;

  g_variant_lookup (sequence, "started", "t", &started_us);
  return started_us;
}

/* Shows the current step on a terminal until the next poll is due. */
static void
rest (Follower *self)
{
  const CliTerminal *err = &self->context->err;
  gboolean is_shown = err->is_terminal && !cli_context_is_json (self->context), is_due = FALSE;
  guint timer = g_timeout_add (POLL_MS, set_flag_cb, &is_due);

  if (is_shown)
    {
      g_autofree char *line = self->silent_since_us != 0 ? g_strdup (_ ("Waiting for the cluster service"))
                                                         : cli_steps_describe_progress (self->sequence);
      g_autofree char *clean = cli_terminal_clean (err, line);
      g_autofree char *cut = cli_terminal_cut (err, clean, MAX (cli_terminal_get_width (err) - 1, 1));

      cli_terminal_print (err, CLI_COLOUR_ACCENT, "%s", cut);
    }
  while (!is_due && !self->is_interrupted)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (timer);
  if (is_shown)
    fputs ("\r\033[K", err->file);
}

/* Tries the nodes of a remote cluster again. The old connection stays if none answers. */
static void
reconnect (Follower *self)
{
  CliContext *context = self->context;
  CliConnection *connection;

  if (context->connection->remote == NULL || g_get_monotonic_time () < self->reconnect_us)
    return;
  connection = cli_connection_open_remote (context->connection->remote, NULL);
  self->reconnect_us = g_get_monotonic_time () + RECONNECT_US;
  if (connection == NULL)
    return;
  cli_context_forget (context);
  cli_connection_free (context->connection);
  context->connection = connection;
}

/* Returns NULL if the node does not answer, or if its data is out of date. */
static GVariant *
fetch (Follower *self)
{
  const CliKind *kind = &cluster_kinds[CLUSTER_KIND_CLUSTER];
  g_autoptr (GVariant) properties = NULL;
  gboolean is_stale;

  self->context->connection->timeout_ms = CALL_TIMEOUT_MS;
  properties = cli_connection_read (self->context->connection, kind->path, kind, NULL);
  if (properties == NULL)
    reconnect (self);
  if (properties == NULL || (g_variant_lookup (properties, "Stale", "b", &is_stale) && is_stale))
    return NULL;
  return g_variant_lookup_value (properties, self->property, G_VARIANT_TYPE_VARDICT);
}

static gboolean
refresh (Follower *self, GError **error)
{
  g_autoptr (GVariant) latest = fetch (self);
  const CliConnection *connection = self->context->connection;

  if (latest != NULL && g_str_equal (cli_steps_get_text (latest, "id"), cli_steps_get_text (self->sequence, "id")))
    {
      g_variant_unref (self->sequence);
      self->sequence = g_steal_pointer (&latest);
      self->silent_since_us = 0;
      return TRUE;
    }
  if (self->silent_since_us == 0)
    self->silent_since_us = g_get_monotonic_time ();
  if (latest != NULL && get_start (latest) > get_start (self->sequence))
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_CONFLICT,
                         _ ("A newer drill or update has replaced this one. To see how it ended, run: cluster events"));
  else if (g_get_monotonic_time () - self->silent_since_us > SILENCE_MAX_US
           || (connection->remote == NULL && g_dbus_connection_is_closed (connection->bus)))
    g_set_error (
      error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE,
      _ ("Contact with the cluster was lost, so the result is unknown. On another node, run: cluster %s --status"),
      self->verb);
  else
    return TRUE;
  return FALSE;
}

static void
print_news (Follower *self, gboolean is_last)
{
  if (!cli_context_is_json (self->context))
    self->n_printed = cli_steps_print_results (&self->context->out, self->sequence, self->n_printed, is_last);
}

/**
 * cli_follow_sequence:
 * @command: a connected command
 * @property: the property of the cluster that holds @sequence
 * @sequence: its last known state
 * @limit_us: how long to wait at most
 * @error: %CLI_EXIT_UNREACHABLE, %CLI_EXIT_CONFLICT
 *
 * Prints each step as it ends. Ctrl-C ends only the wait. May replace the context's connection and forget its objects.
 *
 * Returns: (transfer full) (nullable): the latest state, which may still be running
 */
GVariant *
cli_follow_sequence (CliCommand *command, const char *property, GVariant *sequence, gint64 limit_us, GError **error)
{
  Follower self = { command->context, command->verb->name, property, g_variant_ref (sequence) };
  guint interrupt = g_unix_signal_add (SIGINT, set_flag_cb, &self.is_interrupted);
  gint64 begin_us = g_get_monotonic_time ();
  gboolean is_known = TRUE;

  while (is_known && cli_steps_are_running (self.sequence) && !self.is_interrupted
         && g_get_monotonic_time () - begin_us < limit_us)
    {
      print_news (&self, FALSE);
      rest (&self);
      is_known = self.is_interrupted || refresh (&self, error);
    }
  g_source_remove (interrupt);
  if (is_known)
    print_news (&self, TRUE);
  else
    g_clear_pointer (&self.sequence, g_variant_unref);
  return self.sequence;
}
