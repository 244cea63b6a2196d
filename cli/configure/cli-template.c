/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-adopt.h"
#include "cli-change.h"
#include "cli-inspection.h"
#include "cli-json.h"
#include "cli-secrets.h"
#include "cli-settings.h"
#include "cli-table.h"
#include "cli-template.h"
#include "cli-value.h"
#include "cli-volume.h"
#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-spelling.h"
#include "cluster-template-list.h"

static void
print_list (CliContext *context,
            GPtrArray  *templates)
{
  g_autoptr(CliTable) table = cli_table_new (2);

  cli_table_add (table, _("NAME"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("DESCRIPTION"), CLI_COLOUR_BOLD);
  for (guint i = 0; i < templates->len; i++)
    {
      const ClusterTemplate *template = templates->pdata[i];
      g_autofree char *text = *template->help != '\0' ? g_strdup_printf ("%s: %s", template->label, template->help) : g_strdup (template->label);

      cli_table_add (table, template->id, CLI_COLOUR_NONE);
      cli_table_add (table, text, CLI_COLOUR_NONE);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

static JsonObject *
make_item (const char *name,
           const char *label,
           const char *help)
{
  JsonObject *item = json_object_new ();

  json_object_set_string_member (item, "name", name);
  json_object_set_string_member (item, "label", label);
  json_object_set_string_member (item, "description", help);
  return item;
}

/**
 * cli_template_run_list:
 * @command: a command
 * @error: not set
 *
 * Lists the templates of this machine, and says which files are wrong. Connects to no cluster.
 *
 * Returns: the exit code
 */
CliExit
cli_template_run_list (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_free), templates = cluster_template_list (problems);
  JsonArray *items;
  JsonObject *document;

  for (guint i = 0; i < problems->len; i++)
    cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("Skipped: %s\n"), (char *) problems->pdata[i]);
  if (!cli_context_is_json (context))
    {
      print_list (context, templates);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("template-list");
  items = json_array_new ();
  for (guint i = 0; i < templates->len; i++)
    {
      const ClusterTemplate *template = templates->pdata[i];

      json_array_add_object_element (items, make_item (template->id, template->label, template->help));
    }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

/* What people may say, what it is without them, and whether it can be left out. */
static char *
describe_answer (const ClusterTemplateQuestion *question)
{
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; i < question->choices->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? "|" : "", ((ClusterTemplateChoice *) question->choices->pdata[i])->value);
  if (question->form == CLUSTER_TEMPLATE_SWITCH)
    g_string_append (text, "yes|no");
  if (*question->fallback != '\0')
    g_string_append_printf (text, text->len > 0 ? _(", default %s") : _("default %s"), question->fallback);
  else if (question->is_required)
    g_string_append (text, _("required"));
  if (question->is_required && *question->fallback == '\0' && question->when[0] != NULL)
    {
      g_autofree char *conditions = g_strjoinv (", ", question->when);

      g_string_append_printf (text, " (%s)", conditions);
    }
  return text->len > 0 ? g_strdup (text->str) : g_strdup ("-");
}

static void
show_json (CliContext            *context,
           const ClusterTemplate *template)
{
  JsonObject *document = cli_json_document ("template");
  JsonArray *questions = json_array_new ();

  json_object_set_string_member (document, "name", template->id);
  json_object_set_string_member (document, "label", template->label);
  json_object_set_string_member (document, "description", template->help);
  json_object_set_string_member (document, "preparation", template->preparation != NULL ? template->preparation : "");
  json_object_set_string_member (document, "file", template->path);
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      JsonObject *item = make_item (question->id, question->label, question->help);
      g_autofree char *when = g_strjoinv (";", question->when);

      json_object_set_string_member (item, "default", question->fallback);
      json_object_set_boolean_member (item, "required", question->is_required);
      json_object_set_string_member (item, "when", when);
      json_array_add_object_element (questions, item);
    }
  json_object_set_array_member (document, "questions", questions);
  cli_json_print (context, document);
}

/**
 * cli_template_run_show:
 * @command: a command: a template
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_INVALID_ARGUMENT: its file is wrong
 *
 * Shows the questions of a template. Connects to no cluster.
 *
 * Returns: the exit code
 */
CliExit
cli_template_run_show (CliCommand  *command,
                       GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(ClusterTemplate) template = cluster_template_list_find (command->words[0], error);
  g_autoptr(CliTable) table = cli_table_new (3);

  if (template == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      show_json (context, template);
      return CLI_EXIT_DONE;
    }
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "%s\n", template->label);
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n\n", template->help);
  if (template->preparation != NULL)
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n\n", template->preparation);
  cli_table_add (table, _("QUESTION"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("ANSWER"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("DESCRIPTION"), CLI_COLOUR_BOLD);
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      g_autofree char *answer = describe_answer (question);
      g_autofree char *text = *question->help != '\0' ? g_strdup_printf ("%s: %s", question->label, question->help) : g_strdup (question->label);

      cli_table_add (table, question->id, CLI_COLOUR_NONE);
      cli_table_add (table, answer, CLI_COLOUR_NONE);
      cli_table_add (table, text, CLI_COLOUR_NONE);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  return CLI_EXIT_DONE;
}

/* The id of the question that the user means, or the word itself when there is none. */
static char *
find_question (const ClusterTemplate *template,
               const char            *word,
               gsize                  length)
{
  g_autofree char *written = g_strndup (word, length);

  for (guint i = 0; cluster_template_find_question (template, written) == NULL && i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];

      if (cluster_spelling_is_property (question->id, written))
        return g_strdup (question->id);
    }
  return g_steal_pointer (&written);
}

static gboolean
takes_several (const ClusterTemplate *template,
               const char            *id)
{
  for (guint i = 0; i < template->resources->len; i++)
    if (g_str_equal (((const ClusterTemplateResource *) template->resources->pdata[i])->each, id))
      return TRUE;
  return FALSE;
}

/* Returns the answer after @text. @earlier (nullable) comes from other --set options for the same question. */
static char *
add_answer (CliContext                    *context,
            const ClusterTemplateQuestion *question,
            const char                    *earlier,
            const char                    *text)
{
  gboolean has_lines = question != NULL && question->form == CLUSTER_TEMPLATE_LINES;
  g_autofree char *warning = NULL;

  if (has_lines && g_regex_match_simple ("^\\w+=[^,\\n]*, *\\w+=", text, 0, 0))
    warning = g_strdup_printf (_("A comma does not separate the entries of “%s”. For several entries, repeat --set."), question->id);
  else if (!has_lines && question != NULL && earlier != NULL && !g_str_equal (earlier, text))
    warning = g_strdup_printf (_("%s is given more than once, and only the last value is used."), question->id);
  if (warning != NULL)
    cli_context_warn (context, warning);
  return has_lines && earlier != NULL ? g_strjoin ("\n", earlier, text, NULL) : g_strdup (text);
}

static GHashTable *
read_answers (CliCommand             *command,
              const ClusterTemplate  *template,
              GError                **error)
{
  g_autoptr(GHashTable) answers = cluster_answers_new ();
  char **given = command->context->options->set;

  g_hash_table_insert (answers, g_strdup (CLUSTER_TEMPLATE_NAME), g_strdup (command->words[0]));
  for (guint i = 0; given != NULL && given[i] != NULL; i++)
    {
      const char *equals = strchr (given[i], '=');
      const ClusterTemplateQuestion *question;
      g_autofree char *id = NULL;
      char *answer;

      if (equals == NULL || equals == given[i] || strncmp (given[i], CLUSTER_TEMPLATE_NAME "=", strlen (CLUSTER_TEMPLATE_NAME "=")) == 0)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--set=%s is not a valid QUESTION=ANSWER. To list the "
                                                                "questions, run: cluster template show %s"), given[i],
                       command->context->options->template);
          return NULL;
        }
      id = find_question (template, given[i], equals - given[i]);
      question = cluster_template_find_question (template, id);
      if (question != NULL && question->is_secret && equals[1] != '\0')
        answer = cli_value_read_secret (command->context, id, equals + 1, error);
      else if (takes_several (template, id) && g_hash_table_contains (answers, id))
        answer = g_strjoin (",", g_hash_table_lookup (answers, id), equals + 1, NULL);
      else
        answer = add_answer (command->context, question, g_hash_table_lookup (answers, id), equals + 1);
      if (answer == NULL)
        return NULL;
      g_hash_table_insert (answers, g_steal_pointer (&id), answer);
    }
  return g_steal_pointer (&answers);
}

static void
warn_about_unused (CliContext            *context,
                   const ClusterTemplate *template,
                   GHashTable            *answers)
{
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      g_autofree char *conditions = g_strjoinv (", ", question->when);

      if (g_hash_table_contains (answers, question->id) && !cluster_answers_hold (answers, template, question->when))
        cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("Ignoring “%s”, which applies only with: %s\n"), question->id, conditions);
    }
}

static GHashTable *
list_types (CliModel              *model,
            const ClusterTemplate *template)
{
  GHashTable *types = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  for (guint i = 0; i < template->resources->len; i++)
    {
      const ClusterTemplateResource *resource = template->resources->pdata[i];
      const CliObject *type = cli_model_lookup_type (model, resource->type);
      GVariant *table = type != NULL ? cli_object_get (type, "Properties") : NULL;

      if (table != NULL)
        g_hash_table_insert (types, g_strdup (resource->type), table);
    }
  return types;
}

/* Reads the passwords that the answers name among the parameters of @resource. */
static gboolean
read_secrets (CliContext                *context,
              ClusterBlueprintResource  *resource,
              GError                   **error)
{
  g_autoptr(CliSecrets) secrets = cli_secrets_new (context, cluster_kind_find ("resource"), NULL, NULL);
  g_auto(GVariantDict) values = G_VARIANT_DICT_INIT (NULL);

  for (gsize i = 0; i < g_variant_n_children (resource->private_properties); i++)
    {
      g_autoptr(GVariant) written = NULL, value = NULL;
      const char *name;

      g_variant_get_child (resource->private_properties, i, "{&sv}", &name, &written);
      value = cli_secrets_read_entries_of (secrets, name, written, error);
      if (value == NULL)
        return FALSE;
      g_variant_dict_insert_value (&values, name, value);
    }
  g_variant_unref (resource->private_properties);
  resource->private_properties = g_variant_ref_sink (g_variant_dict_end (&values));
  return TRUE;
}

/**
 * cli_template_run_create:
 * @command: a command: a name and NAME=VALUE words, with --template
 * @error: an answer is missing or wrong; as cli_settings_parse() and cli_change_run()
 *
 * Makes a group with all the resources of a template, all or nothing.
 *
 * Returns: the exit code
 */
CliExit
cli_template_run_create (CliCommand  *command,
                         GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(ClusterTemplate) template = cluster_template_list_find (context->options->template, error);
  g_autoptr(GHashTable) answers = template != NULL ? read_answers (command, template, error) : NULL, types = NULL;
  CliModel *model = answers != NULL ? cli_context_open_model (context, error) : NULL;
  g_autoptr(CliSettings) settings = model != NULL ? cli_settings_parse (context, cluster_kind_find ("group"), NULL, NULL, command->words + 1, error) : NULL;
  g_autoptr(ClusterBlueprint) blueprint = NULL;
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autofree char *reference = g_strconcat ("group/", command->words[0], NULL);

  if (settings == NULL)
    return CLI_EXIT_USAGE;
  if (settings->reset->len > 0 || g_hash_table_size (settings->private) > 0)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Only common group properties can be set here. "
                                                                    "Answer the template's questions with "
                                                                    "--set=QUESTION=ANSWER"));
      return CLI_EXIT_USAGE;
    }
  warn_about_unused (context, template, answers);
  types = list_types (model, template);
  blueprint = cluster_blueprint_new (template, answers, types, error);
  if (blueprint == NULL)
    return CLI_EXIT_USAGE;
  for (guint i = 0; i < blueprint->warnings->len; i++)
    cli_context_warn (context, blueprint->warnings->pdata[i]);
  for (guint i = 0; i < blueprint->resources->len; i++)
    if (!read_secrets (context, blueprint->resources->pdata[i], error))
      return CLI_EXIT_USAGE;
  if (!cli_inspection_confirm (context, blueprint, error))
    return CLI_EXIT_CONFIRMATION;
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("cluster"), "/org/cluster/Cluster", reference, "CreateApplication",
                                        cluster_blueprint_to_arguments (blueprint, cli_settings_to_variant (settings->common))));
  for (guint i = 0; i < blueprint->resources->len; i++)
    if (cli_volume_is_type (cli_model_lookup_type (model, ((ClusterBlueprintResource *) blueprint->resources->pdata[i])->from->type))
        && cli_model_lookup (model, cluster_kind_find ("group"), blueprint->name) == NULL)
      return cli_adopt_run_plan (command, ((CliCall *) calls->pdata[0])->arguments, error);
  return cli_change_run (command, calls, TRUE, error);
}
