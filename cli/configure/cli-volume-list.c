/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cli-volume.h"

/* `cluster volume list` and `show` */

/* Only the primary knows it. */
static char *
describe_use (GPtrArray *copies)
{
  guint percent;

  for (guint i = 0; i < copies->len; i++)
    if (g_variant_lookup (copies->pdata[i], "used-percent", "u", &percent))
      return g_strdup_printf ("%u%%", percent);
  return g_strdup ("");
}

static char *
describe_state (GVariant *volume, GPtrArray *copies)
{
  const char *state = cli_adopt_get_text (volume, "state");
  guint percent;

  for (guint i = 0; i < copies->len && g_str_equal (state, "resynchronizing"); i++)
    if (g_variant_lookup (copies->pdata[i], "resync-percent", "u", &percent))
      return g_strdup_printf ("%s %u%%", state, percent);
  return g_strdup (state);
}

static void
print_volumes (CliContext *context, GVariant **volumes, guint count)
{
  const char *headings[] = { _ ("NAME"), _ ("GROUP"), _ ("STATE"),       _ ("SIZE"),
                             _ ("USED"), _ ("NODES"), _ ("DIRECTORIES"), NULL };
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings) - 1);

  cli_table_add_cells (table, &context->out, headings, CLI_COLOUR_BOLD);
  for (guint i = 0; i < count; i++)
    {
      g_autoptr (GPtrArray) copies = cli_adopt_get_list (volumes[i], "copies");
      g_autoptr (GString) nodes = g_string_new (NULL);
      g_autofree char *size = NULL, *joined = NULL, *used = describe_use (copies);
      g_autofree char *state = describe_state (volumes[i], copies);
      g_auto (GStrv) directories = NULL;
      guint64 bytes = 0;

      g_variant_lookup (volumes[i], "size-bytes", "t", &bytes);
      g_variant_lookup (volumes[i], "directories", "^as", &directories);
      size = g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);
      joined = g_strjoinv (", ", directories);
      for (guint j = 0; j < copies->len; j++)
        g_string_append_printf (nodes, j > 0 ? ", %s" : "%s", cli_adopt_get_text (copies->pdata[j], "node"));
      cli_table_add_cells (table, &context->out,
                           (const char *[]){ cli_adopt_get_text (volumes[i], "name"),
                                             cli_adopt_get_text (volumes[i], "group"), state, bytes != 0 ? size : "",
                                             used, nodes->str, joined, NULL },
                           CLI_COLOUR_NONE);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

static char *
describe_replication (GVariant *copy)
{
  guint64 bytes;
  guint percent;

  if (g_variant_lookup (copy, "resync-percent", "u", &percent)
      && g_variant_lookup (copy, "out-of-sync-bytes", "t", &bytes))
    {
      g_autofree char *rest = g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);

      return g_strdup_printf (_ ("%s %u%%, %s left"), cli_adopt_get_text (copy, "replication"), percent, rest);
    }
  if (g_variant_lookup (copy, "resync-percent", "u", &percent)
      || g_variant_lookup (copy, "verify-percent", "u", &percent))
    return g_strdup_printf ("%s %u%%", cli_adopt_get_text (copy, "replication"), percent);
  return g_strdup (cli_adopt_get_text (copy, "replication"));
}

static char *
describe_verification (GVariant *copy)
{
  g_autoptr (GDateTime) time = NULL;
  guint64 seconds = 0;

  if (g_variant_lookup (copy, "verified-at", "t", &seconds) && seconds != 0)
    time = g_date_time_new_from_unix_local ((gint64) seconds);
  return time != NULL ? g_date_time_format (time, "%F %R") : g_strdup ("");
}

static void
print_copies (CliContext *context, GVariant *volume)
{
  const char *headings[] = {
    _ ("NODE"), _ ("ROLE"), _ ("CURRENT"), _ ("DISK"), _ ("REPLICATION"), _ ("VERIFIED"), NULL
  };
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings) - 1);
  g_autoptr (GPtrArray) copies = cli_adopt_get_list (volume, "copies");

  cli_table_add_cells (table, &context->out, headings, CLI_COLOUR_BOLD);
  for (guint i = 0; i < copies->len; i++)
    {
      GVariant *copy = copies->pdata[i];
      g_autofree char *replication = describe_replication (copy), *verification = describe_verification (copy);
      gboolean is_current = FALSE;

      g_variant_lookup (copy, "current", "b", &is_current);
      cli_table_add_cells (table, &context->out,
                           (const char *[]){ cli_adopt_get_text (copy, "node"), cli_adopt_get_text (copy, "role"),
                                             is_current ? "yes" : "no", cli_adopt_get_text (copy, "disk"), replication,
                                             verification, NULL },
                           is_current ? CLI_COLOUR_NONE : CLI_COLOUR_WARNING);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

static CliExit
print_json (CliContext *context, const char *kind, const char *key, GVariant *value)
{
  JsonObject *document = cli_json_document (kind);

  cli_json_add (document, context->model, key, value);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

CliExit
cli_volume_run_list (CliCommand *command, GError **error)
{
  g_autoptr (GPtrArray) volumes = cli_volume_list (command->context, error);
  g_autoptr (GVariant) items = NULL;

  if (volumes == NULL)
    return CLI_EXIT_GENERAL;
  items = g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) volumes->pdata, volumes->len));
  if (cli_context_is_json (command->context))
    return print_json (command->context, "volume-list", "items", items);
  print_volumes (command->context, (GVariant **) volumes->pdata, volumes->len);
  return CLI_EXIT_DONE;
}

CliExit
cli_volume_run_show (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GVariant) volume = cli_volume_find (context, command->words[0], error);

  if (volume == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    return print_json (context, "volume", "item", volume);
  print_volumes (context, &volume, 1);
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
  print_copies (context, volume);
  return CLI_EXIT_DONE;
}
