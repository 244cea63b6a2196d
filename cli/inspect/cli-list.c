/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-columns.h"
#include "cli-contract.h"
#include "cli-instances.h"
#include "cli-json.h"
#include "cli-list.h"
#include "cli-problems.h"
#include "cli-state.h"
#include "cli-table.h"
#include "cli-value.h"
#include "cluster-spelling.h"

/* The property that a field means, as on the bus. `Id` is a field of every kind, and each of the cluster's @settings (nullable) is one too. */
static const char *
find_field (const CliKind  *kind,
            GVariant       *settings,
            const char     *written,
            GError        **error)
{
  GDBusPropertyInfo *property = cli_contract_find_property (kind, written);
  ClusterSuggestion suggestion = { written };

  if (property != NULL)
    return property->name;
  if (g_ascii_strcasecmp (written, "id") == 0)
    return "Id";
  for (gsize i = 0; settings != NULL && i < g_variant_n_children (settings); i++)
    {
      const char *name;

      g_variant_get_child (settings, i, "{&sv}", &name, NULL);
      if (g_ascii_strcasecmp (written, name) == 0)
        return g_intern_string (name);
      cluster_suggestion_consider (&suggestion, g_intern_string (name));
    }
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Unknown %s field “%s”. To list the fields, run “cluster %s "
                                                        "show%s”"),
               kind->noun, written, kind->noun, cluster_kind_is_single (kind) ? "" : " NAME");
  for (GDBusPropertyInfo **known = cli_contract_get_interface (kind)->properties; *known != NULL; known++)
    cluster_suggestion_consider (&suggestion, (*known)->name);
  cluster_suggestion_add_to_error (&suggestion, error);
  return NULL;
}

static GPtrArray *
find_fields (const CliKind  *kind,
             GVariant       *settings,
             const char     *list,
             GError        **error)
{
  g_autoptr(GPtrArray) fields = g_ptr_array_new ();
  g_auto(GStrv) written = g_strsplit (list, ",", -1);

  for (guint i = 0; written[i] != NULL; i++)
    {
      const char *field = find_field (kind, settings, g_strstrip (written[i]), error);

      if (field == NULL)
        return NULL;
      g_ptr_array_add (fields, (gpointer) field);
    }
  return g_steal_pointer (&fields);
}

/* The columns that -o asks for. */
static GPtrArray *
choose_columns (CliContext     *context,
                const CliKind  *kind,
                GError        **error)
{
  const char *output = context->options->output;
  g_autofree char *wide = g_strconcat (cli_columns[kind->id].normal, *cli_columns[kind->id].wide != '\0' ? "," : "", cli_columns[kind->id].wide, NULL);

  if (output == NULL)
    return find_fields (kind, NULL, cli_columns[kind->id].normal, error);
  return find_fields (kind, NULL, g_str_equal (output, "wide") ? wide : output, error);
}

/**
 * cli_list_print_cell:
 * @context: a context
 * @model: the objects
 * @object: an object
 * @field: a property
 * @text: (out) (transfer full): its value for people
 * @colour: (out): its colour
 *
 * Makes a cell of a table.
 */
void
cli_list_print_cell (CliContext       *context,
                     CliModel         *model,
                     const CliObject  *object,
                     const char       *field,
                     char            **text,
                     CliColour        *colour)
{
  gboolean is_hosted = object->kind->id == CLUSTER_KIND_NODE && g_str_equal (field, "Groups");
  g_autoptr(GVariant) value = is_hosted ? cli_instances_list_hosted (model, object) : cli_object_get (object, field);

  *colour = CLI_COLOUR_NONE;
  if (value == NULL)
    *text = g_strdup ("");
  else if (g_str_equal (field, "State") && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    {
      *colour = cli_state_find (g_variant_get_string (value, NULL))->colour;
      *text = cli_state_format (cli_state_get_shown (object, g_variant_get_string (value, NULL)), &context->out);
    }
  else
    *text = cli_value_format (model, field, value);
}

/* A reason that an earlier row has is replaced by a reference to that row. @first maps each reason to the row's name. */
static void
shorten_repeated (GHashTable       *first,
                  const CliObject  *object,
                  char            **text)
{
  const char *name = g_hash_table_lookup (first, *text);

  if (name != NULL)
    {
      g_free (*text);
      *text = g_strdup_printf (_("(same as %s)"), name);
    }
  else if (**text != '\0')
    g_hash_table_insert (first, g_strdup (*text), (gpointer) cli_object_get_name (object));
}

static void
print_table (CliContext *context,
             CliModel   *model,
             GPtrArray  *objects,
             GPtrArray  *columns)
{
  g_autoptr(CliTable) table = cli_table_new (columns->len);
  g_autoptr(GHashTable) reasons = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < columns->len; i++)
    {
      g_autofree char *key = cli_json_make_key (columns->pdata[i]), *heading = NULL;

      heading = g_ascii_strup (g_strdelimit (key, "_", '-'), -1);
      cli_table_add (table, heading, CLI_COLOUR_BOLD);
    }
  for (guint row = 0; row < objects->len; row++)
    for (guint i = 0; i < columns->len; i++)
      {
        g_autofree char *text = NULL;
        CliColour colour;

        cli_list_print_cell (context, model, objects->pdata[row], columns->pdata[i], &text, &colour);
        if (g_str_equal (columns->pdata[i], "Reason") && !context->options->no_legend)
          shorten_repeated (reasons, objects->pdata[row], &text);
        cli_table_add (table, text, colour);
      }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

/**
 * cli_list_print_got:
 * @context: a context with -g
 * @model: the objects
 * @objects: (element-type CliObject): those to show, of one kind
 * @error: %CLI_EXIT_USAGE for an unknown field
 *
 * Writes bare values, an object a line, the fields with tabs between; values are for programs: numbers without units, names without marks.
 *
 * Returns: whether the fields are known
 */
gboolean
cli_list_print_got (CliContext  *context,
                    CliModel    *model,
                    GPtrArray   *objects,
                    GError     **error)
{
  for (guint row = 0; row < objects->len; row++)
    {
      const CliObject *object = objects->pdata[row];
      g_autoptr(GVariant) settings = cli_object_get (object, "Settings");
      g_autoptr(GPtrArray) fields = find_fields (object->kind, settings, context->options->get, error);

      if (fields == NULL)
        return FALSE;
      for (guint i = 0; i < fields->len; i++)
        {
          g_autoptr(GVariant) value = cli_object_get (object, fields->pdata[i]);
          g_autofree char *text = NULL;

          if (value == NULL && settings != NULL)
            value = g_variant_lookup_value (settings, fields->pdata[i], NULL);
          if (value != NULL && g_variant_type_is_basic (g_variant_get_type (value))
              && !g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH)
              && !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && !g_variant_is_of_type (value,
                                                                                                G_VARIANT_TYPE_BOOLEAN))
            text = g_variant_print (value, FALSE);
          else if (value != NULL)
            text = cli_value_format (model, fields->pdata[i], value);
          cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s%s", i > 0 ? "\t" : "", text != NULL ? text : "");
        }
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "\n");
    }
  return TRUE;
}

static void
print_names (CliContext *context,
             GPtrArray  *objects)
{
  for (guint i = 0; i < objects->len; i++)
    {
      g_autofree char *reference = cli_object_get_reference (objects->pdata[i]);

      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", reference);
    }
}

static void
print_json (CliContext *context,
            CliModel   *model,
            GPtrArray  *objects,
            const char *noun)
{
  g_autofree char *kind = g_strconcat (noun, "-list", NULL);
  JsonObject *document = cli_json_document (kind);
  JsonArray *items = json_array_new ();

  for (guint i = 0; i < objects->len; i++)
    json_array_add_object_element (items, cli_json_from_object (model, objects->pdata[i]));
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

static void
drop_healthy (CliContext *context,
              CliModel   *model,
              GPtrArray  *objects)
{
  g_autoptr(GHashTable) troubled = NULL;

  cli_problems_refresh (context, model, NULL);
  troubled = cli_problems_collect_paths (model);
  for (guint i = objects->len; i > 0; i--)
    if (!cli_problems_concern (troubled, objects->pdata[i - 1]))
      g_ptr_array_remove_index (objects, i - 1);
}

/**
 * cli_list_run:
 * @command: a command
 * @error: as cli_context_get_model(); %CLI_EXIT_USAGE for an unknown field
 *
 * Lists the objects of the verb's noun.
 *
 * Returns: the exit code
 */
CliExit
cli_list_run (CliCommand  *command,
              GError     **error)
{
  CliContext *context = command->context;
  const CliKind *kind = cluster_kind_find (command->verb->noun);
  CliModel *model = cli_context_get_model (context, error);
  g_autoptr(GPtrArray) objects = NULL, columns = NULL;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  objects = cli_model_list (model, kind);
  if (context->options->problems)
    drop_healthy (context, model, objects);
  if (cli_context_is_json (context))
    print_json (context, model, objects, kind->noun);
  else if (context->options->get != NULL)
    cli_list_print_got (context, model, objects, error);
  else if (g_strcmp0 (context->options->output, "name") == 0)
    print_names (context, objects);
  else if ((columns = choose_columns (context, kind, error)) != NULL)
    print_table (context, model, objects, columns);
  return CLI_EXIT_DONE;
}
