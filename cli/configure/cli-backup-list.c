/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-backup-job.h"
#include "cli-backup-list.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cluster-backup-client.h"
#include "cluster-lookup.h"

static char *
format_time (GVariant *entry, const char *key)
{
  g_autoptr (GDateTime) time = NULL;
  gint64 seconds = 0;

  if (g_variant_lookup (entry, key, "x", &seconds) || g_variant_lookup (entry, key, "t", &seconds))
    time = g_date_time_new_from_unix_local (seconds);
  return time != NULL ? g_date_time_format (time, "%F %R") : g_strdup ("");
}

static void
add_backup (CliContext *context, CliTable *table, GVariant *backup)
{
  g_autofree char *id = g_strndup (cluster_lookup_text (backup, "id"), 8), *time = format_time (backup, "time");
  gboolean is_complete = cluster_lookup_flag (backup, "complete");

  cli_table_add_cells (
    table, &context->out,
    (const char *[]){ id, time, cluster_lookup_text (backup, "series"), is_complete ? "complete" : "incomplete", NULL },
    is_complete ? CLI_COLOUR_NONE : CLI_COLOUR_WARNING);
}

static void
add_file (CliContext *context, CliTable *table, GVariant *file)
{
  g_autofree char *time = format_time (file, "time"), *size = NULL;
  gint64 bytes = 0;

  g_variant_lookup (file, "size", "x", &bytes);
  size = g_str_equal (cluster_lookup_text (file, "type"), "file") ? g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS)
                                                                  : g_strdup ("");
  cli_table_add_cells (
    table, &context->out,
    (const char *[]){ cluster_lookup_text (file, "permissions"), size, time, cluster_lookup_text (file, "path"), NULL },
    CLI_COLOUR_NONE);
}

static GVariant *
describe_group (CliModel *model, const CliObject *group)
{
  const CliObject *resource = cli_backup_find_resource (model, group);
  g_autoptr (GPtrArray) health = resource != NULL ? cli_adopt_get_list (resource->properties, "Health") : NULL;
  g_autoptr (GVariant) figures = health != NULL && health->len > 0
                                   ? g_variant_lookup_value (health->pdata[0], "figures", G_VARIANT_TYPE_VARDICT)
                                   : NULL;
  g_auto (GVariantDict) item = G_VARIANT_DICT_INIT (figures);
  gboolean is_online = resource != NULL && g_str_equal (cli_object_get_string (resource, "State"), "online");

  g_variant_dict_insert (&item, "group", "s", cli_object_get_name (group));
  g_variant_dict_insert (&item, "state", "s",
                         resource != NULL ? cluster_backup_get_state (figures, is_online)->name : "none");
  return g_variant_ref_sink (g_variant_dict_end (&item));
}

void
cli_backup_list_print (CliContext *context, GVariant *status)
{
  gboolean has_files = g_variant_lookup (status, "files", "*", NULL);
  g_autoptr (GPtrArray) items = cli_adopt_get_list (status, has_files ? "files" : "backups");
  g_autoptr (CliTable) table = cli_table_new (4);

  cli_table_add_cells (table, &context->out,
                       has_files ? (const char *[]){ _ ("MODE"), _ ("SIZE"), _ ("TIME"), _ ("PATH"), NULL }
                                 : (const char *[]){ _ ("ID"), _ ("TIME"), _ ("SERIES"), _ ("STATE"), NULL },
                       CLI_COLOUR_BOLD);
  for (guint i = 0; i < items->len; i++)
    (has_files ? add_file : add_backup) (context, table, items->pdata[i]);
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

CliExit
cli_backup_list_groups (CliContext *context, GError **error)
{
  CliModel *model = cli_context_get_model (context, error);
  g_autoptr (GPtrArray) groups = model != NULL ? cli_model_list (model, cluster_kind_find ("group")) : NULL;
  g_autoptr (GVariantBuilder) items = g_variant_builder_new (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (CliTable) table = cli_table_new (5);
  g_autoptr (GVariant) list = NULL;
  JsonObject *document;

  if (groups == NULL)
    return CLI_EXIT_GENERAL;
  cli_table_add_cells (table, &context->out,
                       (const char *[]){ _ ("GROUP"), _ ("STATE"), _ ("LAST"), _ ("NEXT"), _ ("REHEARSED"), NULL },
                       CLI_COLOUR_BOLD);
  for (guint i = 0; i < groups->len; i++)
    {
      g_autoptr (GVariant) item = describe_group (model, groups->pdata[i]);
      g_autofree char *last = format_time (item, "last-backup-at"), *next = format_time (item, "next-backup-at"),
                      *test = format_time (item, "last-test-at");

      g_variant_builder_add_value (items, item);
      cli_table_add_cells (table, &context->out,
                           (const char *[]){ cluster_lookup_text (item, "group"), cluster_lookup_text (item, "state"),
                                             last, next, test, NULL },
                           CLI_COLOUR_NONE);
    }
  if (!cli_context_is_json (context))
    {
      cli_table_print (table, &context->out, "", !context->options->no_legend);
      return CLI_EXIT_DONE;
    }
  list = g_variant_ref_sink (g_variant_builder_end (items));
  document = cli_json_document ("backup-state-list");
  cli_json_add (document, model, "items", list);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}
