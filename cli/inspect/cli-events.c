/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <signal.h>

#include "cli-call.h"
#include "cli-event-kinds.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-time.h"
#include "cli-value.h"
#include "cluster-translate.h"

/* How often a stream that lost the service tries to continue. */
#define RECONNECT_INTERVAL_MS 250

/* From the least to the most severe. */
static const struct
{
  const char *name;
  CliColour colour;
} severities[] = {
  { "info", CLI_COLOUR_NONE },
  { "notice", CLI_COLOUR_ACCENT },
  { "warning", CLI_COLOUR_WARNING },
  { "error", CLI_COLOUR_ERROR },
  { "critical", CLI_COLOUR_ERROR },
};

typedef struct
{
  CliContext *context;
  CliModel *model;
  const char *object; /* (nullable): path */
  guint64 began_us;   /* microseconds UTC */
  guint64 last;       /* number of the last event that was shown */
  GMainLoop *loop;
  gboolean is_lost;
  gboolean is_interrupted;
} Stream;

static guint
rank (const char *severity)
{
  for (guint i = 0; i < G_N_ELEMENTS (severities); i++)
    if (g_str_equal (severities[i].name, severity))
      return i;
  return 0;
}

static void
print_event (Stream   *self,
             GVariant *event)
{
  const CliTerminal *out = &self->context->out;
  const char *severity = "info", *kind = "", *name = "", *message = "", *object = "/", *node;
  g_autofree char *time = NULL, *located = NULL, *clean_name = NULL, *clean_message = NULL, *clean_kind = NULL;
  guint64 time_us = 0, id = 0;

  g_variant_lookup (event, "id", "t", &id);
  g_variant_lookup (event, "time", "t", &time_us);
  g_variant_lookup (event, "severity", "&s", &severity);
  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "name", "&s", &name);
  g_variant_lookup (event, "message", "&s", &message);
  g_variant_lookup (event, "object", "&o", &object);
  if (g_str_has_prefix (object, "/org/cluster/resource/") && g_variant_lookup (event, "node", "&s", &node) && *node != '\0'
      && rank (severity) >= rank ("warning") && !g_str_has_prefix (kind, "problem-"))
    message = located = g_strdup_printf (_("on node “%s”: %s"), node, message);
  time = cli_time_format ((gint64) time_us, g_get_real_time ());
  clean_name = cli_terminal_clean (out, name);
  clean_kind = cli_terminal_clean (out, kind);
  clean_message = cli_terminal_clean (out, message);
  cli_terminal_print (out, CLI_COLOUR_DIM, "%6" G_GUINT64_FORMAT "  ", id);
  cli_terminal_print (out, CLI_COLOUR_NONE, "%s  ", time);
  cli_terminal_print (out, severities[rank (severity)].colour, "%-8s", severity);
  cli_terminal_print (out, CLI_COLOUR_NONE, "  %s  %s  %s\n", clean_kind, *clean_name != '\0' ? clean_name : "-",
                      clean_message);
}

static void
show_event (Stream   *self,
            GVariant *event)
{
  JsonObject *document;

  g_variant_lookup (event, "id", "t", &self->last);
  if (!cli_context_is_json (self->context))
    print_event (self, event);
  else
    {
      document = cli_json_document ("event");
      cli_json_add (document, self->model, "event", event);
      cli_json_print_line (self->context, document);
    }
  if (self->context->options->follow && (fflush (self->context->out.file) != 0 || ferror (self->context->out.file)))
    {
      self->is_interrupted = TRUE;
      g_main_loop_quit (self->loop);
    }
}

/* The service tells every event; the same filter as in Events is done here. */
static gboolean
is_wanted (Stream   *self,
           GVariant *event)
{
  const CliOptions *options = self->context->options;
  const char *severity = "info", *kind = "", *object = "/";
  guint64 id = 0;

  g_variant_lookup (event, "id", "t", &id);
  g_variant_lookup (event, "severity", "&s", &severity);
  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "object", "&o", &object);
  return (id == 0 || id > self->last) && (options->severity == NULL || rank (severity) >= rank (options->severity))
         && (options->event_kind == NULL || g_str_equal (options->event_kind, kind))
         && (self->object == NULL || g_str_equal (self->object, object));
}

static void
event_cb (GDBusConnection *bus,
          const char      *sender,
          const char      *path,
          const char      *interface,
          const char      *signal,
          GVariant        *parameters,
          gpointer         user_data)
{
  Stream *self = user_data;
  g_autoptr(GVariant) translated = cluster_translate_value (parameters);
  g_autoptr(GVariant) event = NULL;

  if (!g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(a{sv})")))
    return;
  event = g_variant_get_child_value (translated, 0);
  if (is_wanted (self, event))
    show_event (self, event);
}

static void
lost (gpointer user_data)
{
  Stream *self = user_data;

  self->is_lost = TRUE;
  g_main_loop_quit (self->loop);
}

static gboolean
quit_cb (gpointer user_data)
{
  g_main_loop_quit (user_data);
  return G_SOURCE_CONTINUE;
}

static gboolean
interrupt_cb (gpointer user_data)
{
  Stream *self = user_data;

  self->is_interrupted = TRUE;
  return quit_cb (self->loop);
}

/* A script that computes its period gets an empty list. The record of outages, which is asked for `gaps`, also gives
 * the availability, and an empty period has none. */
static gboolean
accept_empty_period (CliContext    *context,
                     GVariantDict  *filter,
                     GError       **error)
{
  g_autofree char *text = g_strdup_printf (_("--until (%s) is earlier than --since (%s)"), context->options->until, context->options->since);

  if (cli_context_may_ask (context) || g_variant_dict_contains (filter, "gaps"))
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, text);
      return FALSE;
    }
  cli_context_warn (context, text);
  return TRUE;
}

/**
 * cli_events_add_filter:
 * @context: a context
 * @filter: where --since, --until, --after and --limit go
 * @error: %CLI_EXIT_USAGE
 *
 * Returns: whether the options are understood
 */
gboolean
cli_events_add_filter (CliContext    *context,
                       GVariantDict  *filter,
                       GError       **error)
{
  const CliOptions *options = context->options;
  const struct { const char *name; const char *text; } times[] = { { "since", options->since },
                                                                   { "until", options->until } };
  const struct { const char *name; const char *type; const char *text; } numbers[] = {
    { "after", "t", options->after }, { "limit", "u", options->limit },
  };
  gint64 time_us, since_us = G_MININT64;

  for (guint i = 0; i < G_N_ELEMENTS (times); i++)
    {
      if (times[i].text == NULL)
        continue;
      if (!cli_time_parse (times[i].text, g_get_real_time (), FALSE, &time_us, error))
        return FALSE;
      if (time_us < since_us && !accept_empty_period (context, filter, error))
        return FALSE;
      since_us = time_us;
      g_variant_dict_insert (filter, times[i].name, "t", (guint64) time_us);
    }
  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    {
      g_autoptr(GVariant) value = NULL;

      if (numbers[i].text == NULL)
        continue;
      value = cli_value_parse (numbers[i].name, numbers[i].type, NULL, numbers[i].text, error);
      if (value == NULL)
        return FALSE;
      g_variant_dict_insert_value (filter, numbers[i].name, value);
    }
  return TRUE;
}

static GVariant *
make_filter (Stream  *self,
             GError **error)
{
  const CliOptions *options = self->context->options;
  g_auto(GVariantDict) filter = G_VARIANT_DICT_INIT (NULL);

  if (!cli_events_add_filter (self->context, &filter, error))
    return NULL;
  if (options->severity != NULL && rank (options->severity) == 0 && !g_str_equal (options->severity, "info"))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                   _("--severity must be info, notice, warning, error or critical, not “%s”"), options->severity);
      return NULL;
    }
  if (options->severity != NULL)
    g_variant_dict_insert (&filter, "severity", "s", options->severity);
  if (options->event_kind != NULL)
    g_variant_dict_insert (&filter, "kind", "s", options->event_kind);
  if (self->object != NULL)
    g_variant_dict_insert (&filter, "object", "o", self->object);
  return g_variant_dict_end (&filter);
}

/* What was recorded. */
static gboolean
show_recorded (Stream    *self,
               GVariant  *filter,
               GError   **error)
{
  g_autoptr(GVariant) reply = NULL, events = NULL;
  gboolean as_lines = self->context->options->follow || self->context->options->json_form == CLI_JSON_LINES;

  reply = cli_context_call (self->context, "/org/cluster/Cluster", "Cluster", "Events",
                            g_variant_new ("(@a{sv})", filter), "(aa{sv})", error);
  if (reply == NULL)
    return FALSE;
  events = g_variant_get_child_value (reply, 0);
  if (cli_context_is_json (self->context) && !as_lines)
    {
      JsonObject *document = cli_json_document ("event-list");

      cli_json_add (document, self->model, "items", events);
      cli_json_print (self->context, document);
      return TRUE;
    }
  for (gsize i = 0; i < g_variant_n_children (events); i++)
    {
      g_autoptr(GVariant) event = g_variant_get_child_value (events, i);

      show_event (self, event);
    }
  return TRUE;
}

/* The filter for the events that have not been shown yet, oldest first. */
static GVariant *
make_next_filter (Stream   *self,
                  GVariant *filter)
{
  g_auto(GVariantDict) next = G_VARIANT_DICT_INIT (filter);

  g_variant_dict_remove (&next, "limit");
  if (self->last > 0 || !g_variant_dict_contains (&next, "after"))
    g_variant_dict_insert (&next, "after", "t", self->last);
  if (self->last == 0 && !g_variant_dict_contains (&next, "since"))
    g_variant_dict_insert (&next, "since", "t", self->began_us);
  return g_variant_ref_sink (g_variant_dict_end (&next));
}

/* Shows what was recorded while the stream was disconnected. One answer holds only a page of it. */
static gboolean
catch_up (Stream    *self,
          GVariant  *filter,
          GError   **error)
{
  guint64 before;

  do
    {
      g_autoptr(GVariant) next = make_next_filter (self, filter);

      before = self->last;
      if (!show_recorded (self, next, error))
        return FALSE;
    }
  while (self->last > before && !self->is_interrupted);
  return TRUE;
}

/* Shows the recorded events, then new ones until the service goes away or the user interrupts. */
static gboolean
follow (Stream    *self,
        GVariant  *filter,
        gboolean   is_resumed,
        GError   **error)
{
  GDBusConnection *bus = self->context->connection->bus;
  guint subscription = g_dbus_connection_signal_subscribe (bus, CLUSTER_SERVICE_NAME, "org.cluster.Cluster", "Event", NULL, NULL,
                                                           G_DBUS_SIGNAL_FLAGS_NONE, event_cb, self, NULL);
  gboolean shown;

  self->is_lost = FALSE;
  cli_connection_watch (self->context->connection, lost, self);
  shown = is_resumed ? catch_up (self, filter, error) : show_recorded (self, filter, error);
  if (shown && !self->is_interrupted)
    g_main_loop_run (self->loop);
  cli_connection_watch (self->context->connection, NULL, NULL);
  g_dbus_connection_signal_unsubscribe (bus, subscription);
  return shown;
}

/* Waits for the service as long as its bus is there. Over ssh, tries the other nodes first. */
static gboolean
reconnect (Stream  *self,
           GError **error)
{
  CliContext *context = self->context;
  gboolean is_told = FALSE;

  if (context->connection->remote != NULL && !cli_context_connect_again (context, error))
    return FALSE;
  while (!self->is_interrupted)
    {
      g_autoptr(GError) fault = NULL;
      guint timer;

      cli_context_forget (context);
      self->model = cli_context_get_model (context, &fault);
      if (self->model != NULL)
        return TRUE;
      if (cli_exit_from_error (fault) != CLI_EXIT_UNREACHABLE || g_dbus_connection_is_closed (context->connection->bus))
        {
          g_propagate_error (error, g_steal_pointer (&fault));
          return FALSE;
        }
      if (!is_told && !cli_context_is_json (context))
        cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("The cluster service stopped. Waiting for it to return; no event will be lost.\n"));
      is_told = TRUE;
      timer = g_timeout_add (RECONNECT_INTERVAL_MS, quit_cb, self->loop);
      g_main_loop_run (self->loop);
      g_source_remove (timer);
    }
  return FALSE;
}

static void
follow_across_restarts (Stream    *self,
                        GVariant  *filter,
                        GError   **error)
{
  guint interrupt = g_unix_signal_add (SIGINT, interrupt_cb, self);
  gboolean goes_on = follow (self, filter, FALSE, error);

  while (goes_on && self->is_lost && !self->is_interrupted && reconnect (self, error))
    {
      g_autoptr(GError) fault = NULL;

      if (follow (self, filter, TRUE, &fault))
        continue;
      goes_on = self->is_lost = cli_exit_from_error (fault) == CLI_EXIT_UNREACHABLE;
      if (!goes_on)
        g_propagate_error (error, g_steal_pointer (&fault));
    }
  g_source_remove (interrupt);
}

/**
 * cli_events_run:
 * @command: a command: an object, else all
 * @error: %CLI_EXIT_USAGE; as the service answers; %CLI_EXIT_UNREACHABLE when the bus goes away while it is followed, and no other node answers
 *
 * Lists recorded events, and with --follow goes on with those that come, also after a restart of the service.
 *
 * Returns: the exit code
 */
CliExit
cli_events_run (CliCommand  *command,
                GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  g_autofree char *path = NULL;
  /* Reading all objects also teaches a remote connection the addresses of the other nodes. */
  CliModel *model = context->options->follow ? cli_context_get_model (context, error) : cli_context_open_model (context, error);
  Stream self = { context, model, .began_us = (guint64) g_get_real_time (), .loop = loop };
  g_autoptr(GVariant) filter = NULL;

  if (self.model == NULL || !cli_event_kinds_check (context, error))
    return CLI_EXIT_GENERAL;
  if (command->words[0] != NULL)
    {
      const CliObject *object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);

      if (object == NULL)
        return CLI_EXIT_NOT_FOUND;
      self.object = path = g_strdup (object->path);
    }
  filter = make_filter (&self, error);
  if (filter == NULL)
    return CLI_EXIT_USAGE;
  g_variant_ref_sink (filter);
  if (!context->options->follow)
    show_recorded (&self, filter, error);
  else if (cli_context_connect (context, error) != NULL)
    follow_across_restarts (&self, filter, error);
  return CLI_EXIT_DONE;
}
