/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cli-check.h"
#include "cli-config.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-line.h"
#include "cli-list.h"
#include "cli-snapshot.h"
#include "cli-status.h"
#include "cli-value.h"
#include "cluster-comparison.h"
#include "cluster-snapshot-kind.h"

#define ADMINISTRATOR "cluster-administrator"

/* ---- saving ---- */

static GVariant *
fetch_objects (CliContext  *context,
               GError     **error)
{
  return cli_context_connect (context, error) != NULL ? cli_connection_list (context->connection, error) : NULL;
}

static GVariant *
ask_cluster (CliContext  *context,
             const char  *method,
             GVariant    *options,
             const char  *reply_type,
             GError     **error)
{
  g_autoptr(GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", method, g_variant_new ("(@a{sv})", options), reply_type, error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

static ClusterSnapshot *
take (CliContext  *context,
      GError     **error)
{
  g_autoptr(GVariant) objects = fetch_objects (context, error), events = NULL, configuration = NULL;
  guint64 time_us = (guint64) g_get_real_time ();
  GVariantDict filter;

  if (objects == NULL)
    return NULL;
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) CLUSTER_SNAPSHOT_EVENTS);
  events = ask_cluster (context, "Events", g_variant_dict_end (&filter), "(aa{sv})", error);
  if (events == NULL)
    return NULL;
  configuration = ask_cluster (context, "Export", g_variant_new_parsed ("{'redacted': <true>}"), "(s)", error);
  if (configuration == NULL)
    return NULL;
  return cluster_snapshot_new (time_us, objects, events, g_variant_get_string (configuration, NULL));
}

/* What save and open say: @text for people, the rest for programs. */
static void
tell (CliContext      *context,
      ClusterSnapshot *snapshot,
      const char      *path,
      const char      *text)
{
  g_autofree char *clean = cli_terminal_clean (&context->err, text);
  JsonObject *document;

  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->err, CLI_COLOUR_SUCCESS, "%s\n", clean);
      return;
    }
  document = cli_json_document ("snapshot");
  json_object_set_string_member (document, "file", path);
  cli_json_add (document, cli_context_peek_model (context), "time", g_variant_new_uint64 (snapshot->time_us));
  json_object_set_int_member (document, "objects", (gint64) g_variant_n_children (snapshot->objects));
  json_object_set_int_member (document, "events", (gint64) g_variant_n_children (snapshot->events));
  cli_json_print (context, document);
}

/**
 * cli_snapshot_run_save:
 * @command: a command: a file
 * @error: as the service answers; that of the file
 *
 * Writes the cluster into a file.
 *
 * Returns: the exit code
 */
CliExit
cli_snapshot_run_save (CliCommand  *command,
                       GError     **error)
{
  g_autoptr(ClusterSnapshot) snapshot = take (command->context, error);
  g_autoptr(GFile) file = g_file_new_for_path (command->words[0]);
  g_autofree char *path = g_file_get_path (file), *text = g_strdup_printf (_("Snapshot saved to %s"), path);

  if (snapshot == NULL || !cluster_snapshot_write (snapshot, file, NULL, error))
    return CLI_EXIT_GENERAL;
  tell (command->context, snapshot, path, text);
  return CLI_EXIT_DONE;
}

/* ---- looking ---- */

static ClusterSnapshot *
read_snapshot (const char  *path,
               GError     **error)
{
  g_autoptr(GError) problem = NULL;
  ClusterSnapshot *snapshot = cluster_snapshot_read (path, &problem);

  /* Errors from reading the file name it already. */
  if (snapshot == NULL && strstr (problem->message, path) != NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, problem->message);
  else if (snapshot == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Cannot read “%s”: %s"), path, problem->message);
  return snapshot;
}

/**
 * cli_snapshot_can_run:
 * @verb: a verb
 *
 * Returns: whether it needs no more than a snapshot has
 */
gboolean
cli_snapshot_can_run (const CliVerb *verb)
{
  static const CliVerbRun runs[] = { cli_status_run, cli_check_run, cli_check_run_problems, cli_list_run, cli_show_run, cli_events_run, cli_config_run_export };
  const CliKind *kind = verb->noun != NULL ? cluster_kind_find (verb->noun) : NULL;

  if (kind != NULL && cluster_snapshot_kind_find (kind->interface, NULL) == NULL)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    if (verb->run == runs[i])
      return TRUE;
  return FALSE;
}

/**
 * cli_snapshot_run_show:
 * @command: a command: a file, and the words of another command that only looks; none: `status`
 * @error: %CLI_EXIT_USAGE when the file is no snapshot; %CLI_EXIT_REFUSED when the cluster itself is needed; as that command
 *
 * Carries a command out on the cluster in a file.
 *
 * Returns: the exit code of that command
 */
CliExit
cli_snapshot_run_show (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  CliCommand inner = { context };
  g_autofree char *name = NULL;
  CliExit code = CLI_EXIT_USAGE;

  if (!cli_line_parse (context, command->words + 1, &inner, error))
    return CLI_EXIT_USAGE;
  name = cli_verb_get_name (inner.verb);
  if (!cli_snapshot_can_run (inner.verb))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("“%s” requires a live cluster and cannot run on a snapshot"), name);
  else if (cli_options_check (context->options, inner.verb->options, name, error) && (context->snapshot = read_snapshot (command->words[0], error)) != NULL)
    code = inner.verb->run (&inner, error);
  g_strfreev (inner.words);
  return code;
}

/* ---- comparing ---- */

/* %NULL when its path does not fit its kind, which only a forged file can say. */
static const CliObject *
find_object (CliModel                  *model,
             const ClusterObjectChange *change)
{
  return g_str_equal (change->interface, "org.cluster.Quorum") ? cli_model_get_single (model, "quorum") : cli_model_get (model, change->path);
}

/* What is not there, or empty, is a dash. */
static char *
format (CliModel   *model,
        const char *name,
        GVariant   *value)
{
  g_autofree char *text = value != NULL ? cli_value_format (model, name, value) : NULL;

  return text != NULL && *text != '\0' ? g_steal_pointer (&text) : g_strdup ("-");
}

static void
print_changes (CliContext                *context,
               const ClusterObjectChange *change,
               CliModel                  *before,
               CliModel                  *after)
{
  const CliTerminal *out = &context->out;
  const CliObject *object = find_object (change->is_gone ? before : after, change);
  g_autofree char *reference = object != NULL ? cli_object_get_reference (object) : g_strdup (change->path), *clean = cli_terminal_clean (out, reference);

  if (change->is_new)
    cli_terminal_print (out, CLI_COLOUR_SUCCESS, _("%s: added\n"), clean);
  if (change->is_gone)
    cli_terminal_print (out, CLI_COLOUR_ERROR, _("%s: removed\n"), clean);
  for (guint i = 0; i < change->values->len; i++)
    {
      const ClusterValueChange *value = change->values->pdata[i];
      g_autofree char *old = format (before, value->name, value->before), *new = format (after, value->name, value->after);
      g_autofree char *text = g_strdup_printf ("%s: %s -> %s", value->name, old, new), *clean_text = cli_terminal_clean (out, text);

      cli_terminal_print (out, CLI_COLOUR_NONE, "%s %s\n", clean, clean_text);
    }
}

static JsonArray *
list_values (const ClusterObjectChange *change,
             CliModel                  *before,
             CliModel                  *after)
{
  JsonArray *values = json_array_new ();

  for (guint i = 0; i < change->values->len; i++)
    {
      const ClusterValueChange *value = change->values->pdata[i];
      g_autofree char *key = value->is_private ? g_strdup (value->name) : cli_json_make_key (value->name);
      JsonObject *item = json_object_new ();

      json_object_set_string_member (item, "property", key);
      json_object_set_boolean_member (item, "private", value->is_private);
      json_object_set_member (item, "before", value->before != NULL ? cli_json_from_variant (before, value->name, value->before) : json_node_new (JSON_NODE_NULL));
      json_object_set_member (item, "after", value->after != NULL ? cli_json_from_variant (after, value->name, value->after) : json_node_new (JSON_NODE_NULL));
      json_array_add_object_element (values, item);
    }
  return values;
}

static void
print_changes_json (CliContext *context,
                    GPtrArray  *changes,
                    CliModel   *before,
                    CliModel   *after)
{
  JsonObject *document = cli_json_document ("snapshot-difference");
  JsonArray *items = json_array_new ();

  for (guint i = 0; i < changes->len; i++)
    {
      const ClusterObjectChange *change = changes->pdata[i];
      JsonObject *item = json_object_new (), *reference = cli_json_reference (change->is_gone ? before : after, change->path);

      /* It shares its path with the cluster. */
      if (g_str_equal (change->interface, "org.cluster.Quorum") && reference != NULL)
        json_object_set_string_member (reference, "kind", "quorum");
      json_object_set_object_member (item, "object", reference);
      json_object_set_string_member (item, "change", change->is_new ? "new" : change->is_gone ? "gone" : "changed");
      json_object_set_array_member (item, "properties", list_values (change, before, after));
      json_array_add_object_element (items, item);
    }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

/**
 * cli_snapshot_run_diff:
 * @command: a command: a file, and a later one; none: the cluster as it is
 * @error: %CLI_EXIT_USAGE when a file is no snapshot; as the service answers
 *
 * Lists what is different.
 *
 * Returns: %CLI_EXIT_DONE when nothing is, %CLI_EXIT_GENERAL when something is, as diff(1) does
 */
CliExit
cli_snapshot_run_diff (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(ClusterSnapshot) one = read_snapshot (command->words[0], error), other = NULL;
  g_autoptr(GVariant) objects = NULL;
  g_autoptr(GPtrArray) changes = NULL;
  g_autoptr(CliModel) before = NULL, after = NULL;

  if (one == NULL)
    return CLI_EXIT_USAGE;
  if (command->words[1] == NULL)
    objects = fetch_objects (context, error);
  else if ((other = read_snapshot (command->words[1], error)) != NULL)
    objects = g_variant_ref (other->objects);
  if (objects == NULL)
    return CLI_EXIT_GENERAL;
  changes = cluster_comparison_make (one->objects, objects);
  before = cli_model_new_from_objects (one->objects);
  after = cli_model_new_from_objects (objects);
  if (cli_context_is_json (context))
    print_changes_json (context, changes, before, after);
  else
    for (guint i = 0; i < changes->len; i++)
      print_changes (context, changes->pdata[i], before, after);
  return changes->len > 0 ? CLI_EXIT_GENERAL : CLI_EXIT_DONE;
}

/* ---- in a window ---- */

static gboolean
has_screen (void)
{
  const char *x11 = g_getenv ("DISPLAY"), *wayland = g_getenv ("WAYLAND_DISPLAY");

  return (x11 != NULL && *x11 != '\0') || (wayland != NULL && *wayland != '\0');
}

/* It lives on when the terminal is closed; who reads what this command writes does not wait for it. */
static void
leave_terminal (gpointer user_data)
{
  setsid ();
}

/**
 * cli_snapshot_run_open:
 * @command: a command: a file
 * @error: %CLI_EXIT_USAGE when the file is no snapshot; %CLI_EXIT_REFUSED when there is no Cluster Administrator, or no screen
 *
 * Starts Cluster Administrator with a snapshot.
 *
 * Returns: the exit code
 */
CliExit
cli_snapshot_run_open (CliCommand  *command,
                       GError     **error)
{
  g_autoptr(ClusterSnapshot) snapshot = read_snapshot (command->words[0], error);
  g_autoptr(GFile) file = g_file_new_for_path (command->words[0]);
  g_autofree char *path = g_file_get_path (file), *program = g_find_program_in_path (ADMINISTRATOR);
  g_autofree char *text = g_strdup_printf (_("Opened %s in Cluster Administrator"), path);
  char *words[] = { program, path, NULL };

  if (snapshot == NULL)
    return CLI_EXIT_USAGE;
  if (program == NULL || !has_screen ())
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, program == NULL
                   ? _("Cluster Administrator is not installed on this machine. To view the snapshot as text, run: "
                       "cluster snapshot show %s")
                   : _("No graphical session is available. To view the snapshot as text, run: cluster snapshot show %s"), path);
      return CLI_EXIT_REFUSED;
    }
  if (!g_spawn_async (NULL, words, NULL, G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL, leave_terminal, NULL, NULL, error))
    return CLI_EXIT_GENERAL;
  tell (command->context, snapshot, path, text);
  return CLI_EXIT_DONE;
}
