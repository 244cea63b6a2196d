/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "cli-change.h"
#include "cli-database.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-value.h"
#include "cluster-lookup.h"

#define DATABASE_PATH "/org/cluster/Database"

static GVariant *
call (CliCommand  *command,
      const char  *method,
      GVariant    *arguments,
      const char  *reply_type,
      GError     **error)
{
  return cli_context_call (command->context, DATABASE_PATH, "Database", method, arguments, reply_type, error);
}

/* The options of reading methods that were given. */
static GVariant *
make_options (CliCommand *command)
{
  const CliOptions *options = command->context->options;
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (NULL);

  if (options->recursive)
    g_variant_dict_insert (&dict, "recursive", "b", TRUE);
  if (options->values)
    g_variant_dict_insert (&dict, "values", "b", TRUE);
  if (options->linearizable)
    g_variant_dict_insert (&dict, "linearizable", "b", TRUE);
  return g_variant_dict_end (&dict);
}

/* A value with its type: what was stored comes back exactly. */
static JsonObject *
make_json (CliContext *context,
           const char *key,
           GVariant   *value)
{
  JsonObject *json = json_object_new ();
  g_autofree char *text = g_variant_print (value, FALSE);

  json_object_set_string_member (json, "key", key);
  json_object_set_string_member (json, "type", g_variant_get_type_string (value));
  json_object_set_string_member (json, "text", text);
  json_object_set_member (json, "value", cli_json_from_variant (cli_context_peek_model (context), "values", value));
  return json;
}

/* A string as it is, anything else as GVariant text. */
static void
print_value (CliContext *context,
             const char *key,
             GVariant   *value)
{
  gboolean is_string = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING);
  g_autofree char *text = is_string ? g_variant_dup_string (value, NULL) : g_variant_print (value, FALSE);
  g_autofree char *clean = context->out.is_terminal || key != NULL ? cli_terminal_clean (&context->out, text)
                                                                   : g_strdup (text);

  if (key != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s = %s\n", key, clean);
  else
    fprintf (context->out.file, "%s\n", clean);
}

/* Keys with or without values, and the revision that was read. */
static void
print_values (CliContext *context,
              char      **keys,
              GVariant   *values,
              guint64     revision)
{
  JsonObject *document = cli_json_document ("database-list");
  JsonArray *items = json_array_new ();

  for (guint i = 0; keys[i] != NULL; i++)
    {
      g_autoptr(GVariant) value = g_variant_lookup_value (values, keys[i], NULL);
      JsonObject *item;

      if (cli_context_is_json (context))
        {
          item = value != NULL ? make_json (context, keys[i], value) : json_object_new ();
          json_object_set_string_member (item, "key", keys[i]);
          json_array_add_object_element (items, item);
        }
      else if (value != NULL)
        print_value (context, keys[i], value);
      else
        cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", keys[i]);
    }
  json_object_set_int_member (document, "revision", (gint64) revision);
  json_object_set_array_member (document, "items", items);
  if (cli_context_is_json (context))
    cli_json_print (context, document);
  else
    json_object_unref (document);
}

static char **
get_keys (GVariant *values)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  GVariantIter iter;
  const char *key;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_next (&iter, "{&sv}", &key, NULL))
    g_strv_builder_add (builder, key);
  return g_strv_builder_end (builder);
}

/**
 * cli_database_run_get:
 * @command: a command: keys
 * @error: as the service answers; %CLI_EXIT_NOT_FOUND when one of several keys has no value
 *
 * Reads values: one as it is; several of the same revision, with their keys.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_get (CliCommand  *command,
                      GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) reply = NULL, value = NULL;
  guint64 revision;
  JsonObject *document;

  if (command->words[1] != NULL)
    {
      reply = call (command, "GetMany", g_variant_new ("(^as@a{sv})", command->words, make_options (command)),
                    "(a{sv}t)", error);
      if (reply == NULL)
        return CLI_EXIT_GENERAL;
      g_variant_get (reply, "(@a{sv}t)", &value, &revision);
      print_values (context, command->words, value, revision);
      if (g_variant_n_children (value) < g_strv_length (command->words))
        g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _("Some of these keys have no value"));
      return CLI_EXIT_DONE;
    }
  reply = call (command, "Get", g_variant_new ("(s@a{sv})", command->words[0], make_options (command)), "(vt)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(vt)", &value, &revision);
  if (cli_context_is_json (context))
    {
      document = cli_json_document ("database-value");
      json_object_set_object_member (document, "item", make_json (context, command->words[0], value));
      json_object_set_int_member (document, "revision", (gint64) revision);
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  print_value (context, NULL, value);
  return CLI_EXIT_DONE;
}

/**
 * cli_database_run_set:
 * @command: a command: a key and a value
 * @error: %CLI_EXIT_USAGE when the value is not of the type of --signature; as cli_change_run()
 *
 * Writes a value: a string unless --signature says otherwise.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_set (CliCommand  *command,
                      GError     **error)
{
  const char *type = command->context->options->signature;
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr(GVariant) value = cli_value_parse (command->words[0], type != NULL ? type : "s", NULL, command->words[1],
                                               error);

  if (value == NULL)
    return CLI_EXIT_USAGE;
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("database"), DATABASE_PATH, command->words[0], "Set",
                                        g_variant_new ("(sv)", command->words[0], value)));
  return cli_change_run (command, calls, TRUE, error);
}

/**
 * cli_database_run_list:
 * @command: a command: a key, else the root
 * @error: as the service answers
 *
 * Lists what is below a key.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_list (CliCommand  *command,
                       GError     **error)
{
  const char *key = command->words[0] != NULL ? command->words[0] : "/";
  g_autoptr(GVariant) reply = NULL, values = NULL;
  g_auto(GStrv) keys = NULL;
  guint64 revision;

  reply = call (command, "List", g_variant_new ("(s@a{sv})", key, make_options (command)), "(asa{sv}t)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(^as@a{sv}t)", &keys, &values, &revision);
  print_values (command->context, keys, values, revision);
  return CLI_EXIT_DONE;
}

/**
 * cli_database_run_snapshot:
 * @command: a command: a key, else the root
 * @error: as the service answers
 *
 * Shows all keys and values at or below a key, of one revision.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_snapshot (CliCommand  *command,
                           GError     **error)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL, values = NULL;
  g_auto(GStrv) keys = NULL;
  guint64 revision;

  if (command->words[0] != NULL)
    g_variant_dict_insert (&options, "key", "s", command->words[0]);
  reply = call (command, "Snapshot", g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(a{sv}t)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(@a{sv}t)", &values, &revision);
  keys = get_keys (values);
  qsort (keys, g_strv_length (keys), sizeof (char *), cluster_compare_strings);
  print_values (command->context, keys, values, revision);
  return CLI_EXIT_DONE;
}

/**
 * cli_database_run_changes:
 * @command: a command: a revision
 * @error: as the service answers; %CLUSTER_ERROR_RESYNC when the log no longer reaches that far
 *
 * Lists what changed after a revision.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_changes (CliCommand  *command,
                          GError     **error)
{
  CliContext *context = command->context;
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) since = cli_value_parse ("REVISION", "t", NULL, command->words[0], error), reply = NULL;
  g_autoptr(GVariantIter) iter = NULL;
  JsonObject *document;
  JsonArray *items;
  guint64 revision;
  char **keys;

  if (since == NULL || !cli_events_add_filter (context, &options, error))
    return CLI_EXIT_USAGE;
  if (command->words[1] != NULL)
    g_variant_dict_insert (&options, "key", "s", command->words[1]);
  reply = call (command, "ChangesSince", g_variant_new ("(@t@a{sv})", since, g_variant_dict_end (&options)), "(a(tas))",
                error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  document = cli_json_document ("database-changes");
  items = json_array_new ();
  g_variant_get (reply, "(a(tas))", &iter);
  while (g_variant_iter_loop (iter, "(t^as)", &revision, &keys))
    {
      g_autofree char *joined = g_strjoinv (" ", keys);
      JsonObject *item = json_object_new ();
      JsonArray *list = json_array_new ();

      for (guint i = 0; keys[i] != NULL; i++)
        json_array_add_string_element (list, keys[i]);
      json_object_set_int_member (item, "revision", (gint64) revision);
      json_object_set_array_member (item, "keys", list);
      json_array_add_object_element (items, item);
      if (!cli_context_is_json (context))
        cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%" G_GUINT64_FORMAT "  %s\n", revision, joined);
    }
  json_object_set_array_member (document, "items", items);
  if (cli_context_is_json (context))
    cli_json_print (context, document);
  else
    json_object_unref (document);
  return CLI_EXIT_DONE;
}

/**
 * cli_database_run_request:
 * @command: a command: what was given as --request-id
 * @error: as the service answers
 *
 * Tells what became of a request whose answer was lost.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_request (CliCommand  *command,
                          GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) reply = call (command, "GetRequest", g_variant_new ("(s)", command->words[0]), "(st)", error);
  const char *state;
  guint64 revision;
  JsonObject *document;

  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(&st)", &state, &revision);
  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, revision != 0
                          ? "%s, revision %" G_GUINT64_FORMAT "\n" : "%s\n", state, revision);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("request");
  json_object_set_string_member (document, "state", state);
  json_object_set_int_member (document, "revision", (gint64) revision);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

/**
 * cli_database_run_flush:
 * @command: a command
 * @error: as the service answers
 *
 * Waits until all that was acknowledged is in force on the node that answers.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_flush (CliCommand  *command,
                        GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) options = cli_call_make_options (command, error), reply = NULL;
  JsonObject *document;
  guint64 revision;

  if (options == NULL)
    return CLI_EXIT_USAGE;
  reply = call (command, "Flush", g_variant_new ("(@a{sv})", options), "(t)", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (reply, "(t)", &revision);
  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("revision %" PRIu64 "\n"), revision);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("flush");
  json_object_set_int_member (document, "revision", (gint64) revision);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

typedef struct
{
  CliContext *context;
  const char *below;
  GMainLoop *loop;
  gboolean is_lost;
} Watch;

static void
changed_cb (GDBusConnection *bus,
            const char      *sender,
            const char      *path,
            const char      *interface,
            const char      *signal,
            GVariant        *parameters,
            gpointer         user_data)
{
  Watch *self = user_data;
  g_autofree const char **keys = NULL;
  guint64 revision;

  if (!g_variant_is_of_type (parameters, G_VARIANT_TYPE ("(stas)")))
    return;
  g_variant_get (parameters, "(&st^a&s)", NULL, &revision, &keys);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      JsonObject *document;

      if (!g_str_has_prefix (keys[i], self->below))
        continue;
      if (!cli_context_is_json (self->context))
        {
          cli_terminal_print (&self->context->out, CLI_COLOUR_NONE, "%" G_GUINT64_FORMAT "  %s\n", revision, keys[i]);
          continue;
        }
      document = cli_json_document ("database-change");
      json_object_set_int_member (document, "revision", (gint64) revision);
      json_object_set_string_member (document, "key", keys[i]);
      cli_json_print_line (self->context, document);
    }
  if (fflush (self->context->out.file) != 0 || ferror (self->context->out.file))
    g_main_loop_quit (self->loop);
}

static void
lost (gpointer user_data)
{
  Watch *self = user_data;

  self->is_lost = TRUE;
  g_main_loop_quit (self->loop);
}

static gboolean
quit_cb (gpointer user_data)
{
  g_main_loop_quit (user_data);
  return G_SOURCE_CONTINUE;
}

/**
 * cli_database_run_watch:
 * @command: a command: a key, else all
 * @error: %CLI_EXIT_UNREACHABLE
 *
 * Writes a line for each key that changes at or below a key, until Ctrl-C.
 *
 * Returns: the exit code
 */
CliExit
cli_database_run_watch (CliCommand  *command,
                        GError     **error)
{
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  Watch self = { command->context, command->words[0] != NULL ? command->words[0] : "/", loop, FALSE };
  g_autoptr(GVariant) there = NULL;
  GDBusConnection *bus;
  guint interrupt, subscription;

  if (cli_context_connect (command->context, error) == NULL)
    return CLI_EXIT_UNREACHABLE;
  bus = command->context->connection->bus;
  subscription = g_dbus_connection_signal_subscribe (bus, CLUSTER_SERVICE_NAME, "org.cluster.Database", "Changed",
                                                         DATABASE_PATH, NULL,
                                                         G_DBUS_SIGNAL_FLAGS_NONE, changed_cb, &self, NULL);
  cli_connection_watch (command->context->connection, lost, &self);
  there = cli_connection_call (command->context->connection, DATABASE_PATH, "org.freedesktop.DBus.Properties", "GetAll",
                               g_variant_new ("(s)", "org.cluster.Database"), "(a{sv})", error);
  if (there != NULL)
    {
      interrupt = g_unix_signal_add (SIGINT, quit_cb, loop);
      g_main_loop_run (loop);
      g_source_remove (interrupt);
    }
  cli_connection_watch (command->context->connection, NULL, NULL);
  g_dbus_connection_signal_unsubscribe (bus, subscription);
  if (self.is_lost)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_UNREACHABLE, _("The connection to the cluster service was "
                                                                        "lost. To check the service, run: systemctl "
                                                                        "status clusterd"));
  return CLI_EXIT_DONE;
}
