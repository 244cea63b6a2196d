/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-resource-log.h"
#include "cli-time.h"

#define FOLLOW_INTERVAL_MS 500

typedef struct
{
  CliContext *context;
  const char *resource; /* its path */
  GVariant *position;   /* `node` and `cursor` of the last reply */
  GMainLoop *loop;
  GError **error;
} Log;

static GVariant *
call (Log *self, GVariant *options, GError **error)
{
  return cli_context_call (self->context, self->resource, "Resource", "ReadLog", g_variant_new ("(@a{sv})", options),
                           "(asa{sv})", error);
}

static const char *
get_node (GVariant *fields)
{
  const char *path = "/";

  g_variant_lookup (fields, "node", "&o", &path);
  return path;
}

static const char *
get_node_name (Log *self, GVariant *fields)
{
  const CliObject *node = cli_model_get (self->context->model, get_node (fields));

  return node != NULL ? cli_object_get_name (node) : get_node (fields);
}

static void
print_line (Log *self, CliColour colour, const char *line)
{
  g_autofree char *clean = cli_terminal_clean (&self->context->out, line);

  cli_terminal_print (&self->context->out, colour, "%s\n", clean);
}

static void
print_lines (Log *self, GVariant *lines)
{
  GVariantIter iter;
  const char *line;

  for (g_variant_iter_init (&iter, lines); g_variant_iter_next (&iter, "&s", &line);)
    print_line (self, CLI_COLOUR_NONE, line);
}

static void
print_failure (Log *self, GVariant *failure, guint64 time_us)
{
  g_autoptr (GVariant) lines = g_variant_lookup_value (failure, "lines", G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree char *time = cli_time_format ((gint64) time_us, g_get_real_time ());
  g_autofree char *heading = g_strdup_printf (_ ("Last failure on %s (%s):"), get_node_name (self, failure), time);
  const char *message;

  print_line (self, CLI_COLOUR_BOLD, heading);
  if (lines != NULL && g_variant_n_children (lines) > 0)
    print_lines (self, lines);
  else if (g_variant_lookup (failure, "message", "&s", &message))
    print_line (self, CLI_COLOUR_NONE, message);
  print_line (self, CLI_COLOUR_NONE, "");
}

/* Prints the failures that @filter selects, except that of the node @skipped, whose journal is shown. */
static void
print_failures (Log *self, GVariant *failures, GVariant *filter, const char *skipped)
{
  guint64 since_us = 0, until_us = G_MAXUINT64;

  g_variant_lookup (filter, "since", "t", &since_us);
  g_variant_lookup (filter, "until", "t", &until_us);
  for (gsize i = 0; failures != NULL && i < g_variant_n_children (failures); i++)
    {
      g_autoptr (GVariant) failure = g_variant_get_child_value (failures, i);
      guint64 time_us = 0;

      g_variant_lookup (failure, "time", "t", &time_us);
      if (time_us >= since_us && time_us <= until_us && g_strcmp0 (get_node (failure), skipped) != 0
          && (self->context->options->node == NULL || g_str_equal (get_node (failure), get_node (filter))))
        print_failure (self, failure, time_us);
    }
}

static gboolean
is_truncated (Log *self)
{
  gboolean is_cut = FALSE;

  g_variant_lookup (self->position, "truncated", "b", &is_cut);
  return is_cut;
}

/* @failures may be NULL. */
static void
show (Log *self, GVariant *lines, GVariant *failures)
{
  CliContext *context = self->context;
  JsonObject *document;

  if (!cli_context_is_json (context))
    {
      print_lines (self, lines);
      if (is_truncated (self))
        cli_resource_log_remark_cut (context, lines);
      return;
    }
  document = cli_json_document ("log");
  json_object_set_string_member (document, "node", get_node_name (self, self->position));
  cli_json_add (document, context->model, "lines", lines);
  json_object_set_boolean_member (document, "truncated", is_truncated (self));
  if (failures != NULL)
    cli_json_add (document, context->model, "failures", failures);
  if (context->options->follow)
    cli_json_print_line (context, document);
  else
    cli_json_print (context, document);
}

/* Returns the lines, and advances the position. */
static GVariant *
read_lines (Log *self, GVariant *options)
{
  g_autoptr (GVariant) reply = call (self, options, self->error);

  if (reply == NULL)
    return NULL;
  g_clear_pointer (&self->position, g_variant_unref);
  self->position = g_variant_get_child_value (reply, 1);
  return g_variant_get_child_value (reply, 0);
}

/* The kept failures are printed even if the node is down. */
static gboolean
show_past (Log *self, GVariant *filter)
{
  g_autoptr (GVariant) kept = call (self, g_variant_new_parsed ("{'failures': <true>}"), self->error);
  g_autoptr (GVariant) result = NULL, failures = NULL, lines = NULL;
  gboolean has_lines;

  if (kept == NULL)
    return FALSE;
  result = g_variant_get_child_value (kept, 1);
  failures = g_variant_lookup_value (result, "failures", G_VARIANT_TYPE ("aa{sv}"));
  lines = read_lines (self, filter);
  has_lines = lines != NULL && g_variant_n_children (lines) > 0;
  if (!cli_context_is_json (self->context))
    print_failures (self, failures, filter, has_lines ? get_node (self->position) : NULL);
  if (lines == NULL)
    return FALSE;
  if (!cli_context_is_json (self->context) && (self->context->options->node == NULL || !has_lines))
    {
      g_autofree char *heading = g_strdup_printf (has_lines ? _ ("Log on %s:") : _ ("No log entries on %s."),
                                                  get_node_name (self, self->position));

      print_line (self, CLI_COLOUR_BOLD, heading);
    }
  show (self, lines, failures);
  return TRUE;
}

static gboolean
poll_cb (gpointer user_data)
{
  Log *self = user_data;
  g_autoptr (GVariant) lines = read_lines (self, self->position);

  if (lines != NULL && g_variant_n_children (lines) > 0)
    show (self, lines, NULL);
  if (lines == NULL || fflush (self->context->out.file) != 0 || ferror (self->context->out.file))
    g_main_loop_quit (self->loop);
  return G_SOURCE_CONTINUE;
}

static gboolean
interrupt_cb (gpointer loop)
{
  g_main_loop_quit (loop);
  return G_SOURCE_CONTINUE;
}

static void
follow (Log *self)
{
  guint interrupt = g_unix_signal_add (SIGINT, interrupt_cb, self->loop);
  guint timer = g_timeout_add (FOLLOW_INTERVAL_MS, poll_cb, self);

  if (fflush (self->context->out.file) == 0)
    g_main_loop_run (self->loop);
  g_source_remove (timer);
  g_source_remove (interrupt);
}

/* Says that there are entries before @lines (`as`), unless the user has asked for exactly as many with -n. */
void
cli_resource_log_remark_cut (CliContext *context, GVariant *lines)
{
  gsize count = g_variant_n_children (lines);
  g_autofree char *time = NULL;
  const char *first;

  if (count == 0 || (context->options->limit != NULL && g_ascii_strtoull (context->options->limit, NULL, 10) == count))
    return;
  g_variant_get_child (lines, 0, "&s", &first);
  time = g_strndup (first, strspn (first, G_CSET_DIGITS "-:.TZ"));
  fflush (context->out.file);
  if (*time != '\0')
    cli_terminal_print (&context->err, CLI_COLOUR_WARNING,
                        _ ("Earlier lines were left out. To read them, add: --until=%s\n"), time);
  else
    cli_terminal_print (&context->err, CLI_COLOUR_WARNING, "%s\n", _ ("Earlier lines were left out."));
}

CliExit
cli_resource_log_run (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  g_autoptr (GVariant) filter = NULL;
  g_autofree char *path = NULL;
  Log self = { context, .loop = loop, .error = error };
  const CliObject *object;

  if (cli_context_open_model (context, error) == NULL || !cli_events_add_filter (context, &options, error))
    return CLI_EXIT_USAGE;
  object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  if (object == NULL)
    return CLI_EXIT_NOT_FOUND;
  self.resource = path = g_strdup (object->path);
  if (context->options->node != NULL)
    {
      object = cli_model_find (context->model, "node", context->options->node, error);
      if (object == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&options, "node", "o", object->path);
    }
  filter = g_variant_ref_sink (g_variant_dict_end (&options));
  if (!show_past (&self, filter))
    return CLI_EXIT_GENERAL;
  if (context->options->follow)
    follow (&self);
  g_variant_unref (self.position);
  return CLI_EXIT_DONE;
}
