/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-call.h"
#include "cli-events.h"
#include "cli-json.h"
#include "cli-outages.h"
#include "cli-table.h"
#include "cli-time.h"
#include "cluster-availability.h"

/* `cluster outages` */

static GVariant *
fetch (CliContext *context, GVariant *filter, GError **error)
{
  return cli_context_call (context, "/org/cluster/Cluster", "Cluster", "GetOutages", g_variant_new ("(@a{sv})", filter),
                           "(aa{sv}aa{sv})", error);
}

static guint64
get_number (GVariant *entry, const char *key)
{
  guint64 number = 0;

  g_variant_lookup (entry, key, "t", &number);
  return number;
}

static void
add_taken (CliTable *table, char *text)
{
  cli_table_add (table, text, CLI_COLOUR_NONE);
  g_free (text);
}

static void
add_text (CliTable *table, CliContext *context, GVariant *entry, const char *key)
{
  const char *text = _ ("ongoing");

  g_variant_lookup (entry, key, "&s", &text);
  add_taken (table, cli_terminal_clean (&context->out, text));
}

static void
add_outage (CliTable *table, CliContext *context, GVariant *outage)
{
  const char *kind = "";

  g_variant_lookup (outage, "kind", "&s", &kind);
  add_taken (table, cli_time_format ((gint64) get_number (outage, "start"), g_get_real_time ()));
  add_text (table, context, outage, "name");
  add_taken (table, cluster_availability_format_time (get_number (outage, "duration")));
  if (g_str_equal (kind, "planned"))
    cli_table_add (table, _ ("planned"), CLI_COLOUR_NONE);
  else if (g_str_equal (kind, "unknown"))
    cli_table_add (table, _ ("unknown"), CLI_COLOUR_WARNING);
  else
    cli_table_add (table, _ ("unplanned"), CLI_COLOUR_WARNING);
  add_text (table, context, outage, "cause-text");
  add_text (table, context, outage, "ended-text");
}

static void
add_availability (CliTable *table, CliContext *context, GVariant *entry)
{
  static const char *const times[] = { "unplanned", "planned", "unknown" };
  guint count = 0;

  g_variant_lookup (entry, "count", "u", &count);
  add_text (table, context, entry, "name");
  add_taken (table, cluster_availability_format (entry));
  add_taken (table, g_strdup_printf ("%u", count));
  for (guint i = 0; i < G_N_ELEMENTS (times); i++)
    add_taken (table, cluster_availability_format_time (get_number (entry, times[i])));
}

static int
compare_names (gconstpointer first, gconstpointer second)
{
  const char *a = "", *b = "";

  g_variant_lookup (*(GVariant *const *) first, "name", "&s", &a);
  g_variant_lookup (*(GVariant *const *) second, "name", "&s", &b);
  return g_utf8_collate (a, b);
}

static GPtrArray *
list_entries (GVariant *reply, gsize index)
{
  g_autoptr (GVariant) list = g_variant_get_child_value (reply, index);
  GPtrArray *entries = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (list); i++)
    g_ptr_array_add (entries, g_variant_get_child_value (list, i));
  return entries;
}

static void
print_tables (CliContext *context, const GPtrArray *outages, const GPtrArray *groups)
{
  static const char *const headings[2][6] = {
    { N_ ("START"), N_ ("GROUP"), N_ ("DURATION"), N_ ("KIND"), N_ ("CAUSE"), N_ ("ENDED BY") },
    { N_ ("GROUP"), N_ ("AVAILABILITY (30 DAYS)"), N_ ("OUTAGES"), N_ ("UNPLANNED"), N_ ("PLANNED"), N_ ("UNKNOWN") },
  };
  g_autoptr (CliTable) first = cli_table_new (6), second = cli_table_new (6);

  for (guint i = 0; i < 6; i++)
    {
      cli_table_add (first, _ (headings[0][i]), CLI_COLOUR_BOLD);
      cli_table_add (second, i == 1 && context->options->until != NULL ? _ ("AVAILABILITY") : _ (headings[1][i]),
                     CLI_COLOUR_BOLD);
    }
  for (guint i = outages->len; i-- > 0;)
    add_outage (first, context, outages->pdata[i]);
  for (guint i = 0; i < groups->len; i++)
    add_availability (second, context, groups->pdata[i]);
  if (outages->len > 0)
    cli_table_print (first, &context->out, "", !context->options->no_legend);
  else if (context->options->since != NULL || context->options->until != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", _ ("No outages were recorded in this period."));
  else
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", _ ("No outages were recorded."));
  if (groups->len == 0)
    return;
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
  cli_table_print (second, &context->out, "", !context->options->no_legend);
}

/* Converts @entries, with the microseconds of @durations as seconds. */
static JsonArray *
make_array (CliModel *model, const GPtrArray *entries)
{
  static const char *const durations[] = { "duration", "online", "planned", "unplanned", "unknown", NULL };
  JsonArray *array = json_array_new ();

  for (guint i = 0; i < entries->len; i++)
    {
      JsonObject *object = json_object_new ();
      GVariantIter iter;
      const char *key;
      GVariant *value;

      g_variant_iter_init (&iter, entries->pdata[i]);
      while (g_variant_iter_loop (&iter, "{&sv}", &key, &value))
        {
          g_autofree char *seconds = g_strconcat (key, "_seconds", NULL);

          if (g_strv_contains (durations, key))
            json_object_set_double_member (object, seconds,
                                           (double) get_number (entries->pdata[i], key) / G_USEC_PER_SEC);
          else if (g_str_equal (key, "start") || g_str_equal (key, "end"))
            cli_json_add_time (object, key, (gint64) get_number (entries->pdata[i], key));
          else
            cli_json_add (object, model, key, value);
        }
      json_array_add_object_element (array, object);
    }
  return array;
}

/* Returns the path of the newest group in the record that has @name, or NULL. */
static char *
find_recorded_group (CliContext *context, const char *name)
{
  GVariant *filter = g_variant_new_parsed ("{'limit': <%u>, 'periods': <true>, 'availability': <false>}", G_MAXUINT32);
  g_autoptr (GVariant) reply = fetch (context, filter, NULL);
  g_autoptr (GPtrArray) periods = reply != NULL ? list_entries (reply, 0) : NULL;
  const char *recorded;
  char *path;

  for (guint i = 0; periods != NULL && i < periods->len; i++)
    if (g_variant_lookup (periods->pdata[i], "name", "&s", &recorded) && g_str_equal (recorded, name)
        && g_variant_lookup (periods->pdata[i], "group", "o", &path))
      return path;
  return NULL;
}

/* Returns the path of the group that the command names. A deleted group's full name wins over an abbreviation. */
static char *
find_group (CliCommand *command, CliModel *model, GError **error)
{
  const CliArgument *argument = &command->verb->arguments[0];
  const char *word = command->words[0];
  const CliObject *group = cli_model_find_exactly (model, argument->nouns, word, NULL);
  char *deleted = group == NULL ? find_recorded_group (command->context, word) : NULL;

  if (deleted != NULL)
    return deleted;
  group = cli_call_find_object (command, argument, word, error);
  return group != NULL ? g_strdup (group->path) : NULL;
}

CliExit
cli_outages_run (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_auto (GVariantDict) filter = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GPtrArray) outages = NULL, groups = NULL;
  g_autoptr (GVariant) reply = NULL;
  JsonObject *document;
  CliModel *model;

  g_variant_dict_insert (&filter, "limit", "u", G_MAXUINT32);
  g_variant_dict_insert (&filter, "gaps", "b", TRUE);
  if (!cli_events_add_filter (context, &filter, error))
    return CLI_EXIT_USAGE;
  model = cli_context_get_model (context, error);
  if (model == NULL)
    return CLI_EXIT_GENERAL;
  if (command->words[0] != NULL)
    {
      g_autofree char *path = find_group (command, model, error);

      if (path == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&filter, "object", "o", path);
    }
  reply = fetch (context, g_variant_dict_end (&filter), error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  outages = list_entries (reply, 0);
  groups = list_entries (reply, 1);
  g_ptr_array_sort (groups, compare_names);
  if (!cli_context_is_json (context))
    {
      print_tables (context, outages, groups);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("outages");
  json_object_set_array_member (document, "items", make_array (model, outages));
  json_object_set_array_member (document, "availability", make_array (model, groups));
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

/* Returns a table from the paths of groups to their availability, or NULL if the service does not record outages. */
GHashTable *
cli_outages_fetch_availability (CliContext *context)
{
  g_autoptr (GVariant) reply = fetch (context, g_variant_new_parsed ("{'limit': <uint32 0>}"), NULL);
  g_autoptr (GPtrArray) groups = reply != NULL ? list_entries (reply, 1) : NULL;
  GHashTable *table;
  char *path;

  if (groups == NULL)
    return NULL;
  table = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  for (guint i = 0; i < groups->len; i++)
    if (g_variant_lookup (groups->pdata[i], "group", "o", &path))
      g_hash_table_insert (table, path, g_variant_ref (groups->pdata[i]));
  return table;
}
