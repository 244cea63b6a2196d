/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-change.h"
#include "cli-create.h"
#include "cli-settings.h"
#include "cli-template.h"

static CliExit
make (CliCommand  *command,
      const char  *noun,
      const char  *path,
      const char  *reference,
      const char  *method,
      GVariant    *arguments,
      GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);

  g_ptr_array_add (calls, cli_call_new (cluster_kind_find (noun), path, reference, method, arguments));
  return cli_change_run (command, calls, TRUE, error);
}

static const CliObject *
find_option (CliCommand  *command,
             const char  *noun,
             const char  *given,
             GError     **error)
{
  const CliObject *type;
  CliModel *model;

  if (given == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--%s is missing. Usage: cluster resource create NAME "
                                                            "--group=GROUP --type=TYPE"),
                   noun);
      return NULL;
    }
  model = cli_context_open_model (command->context, error);
  if (model == NULL)
    return NULL;
  type = g_str_equal (noun, "type") ? cli_model_lookup_type (model, given) : NULL;
  return type != NULL ? type : cli_model_find (model, noun, given, error);
}

static gboolean
need_no_reset (CliSettings  *settings,
               GError      **error)
{
  if (settings->reset->len == 0)
    return TRUE;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s= has no value. Omit the property to use its default"),
               (const char *) settings->reset->pdata[0]);
  return FALSE;
}

static gboolean
add_count (CliSettings *settings,
           const char  *option,
           const char  *property,
           const char  *text,
           GError     **error)
{
  guint64 count;

  if (!g_ascii_string_to_unsigned (text, 10, 1, G_MAXUINT32, &count, NULL))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--%s must be a positive number, not “%s”"), option, text);
      return FALSE;
    }
  g_hash_table_replace (settings->common, g_strdup (property), g_variant_ref_sink (g_variant_new_uint32 (count)));
  return TRUE;
}

/* --primaries implies --clone. */
static gboolean
add_clone_options (CliSettings      *settings,
                   const CliOptions *options,
                   GError          **error)
{
  if ((options->given & CLI_OPTION_CLONE) == 0)
    return TRUE;
  g_hash_table_replace (settings->common, g_strdup ("Clone"), g_variant_ref_sink (g_variant_new_boolean (TRUE)));
  if (options->clone != NULL && *options->clone != '\0' && !add_count (settings, "clone", "InstanceCount", options->clone, error))
    return FALSE;
  return options->primaries == NULL || add_count (settings, "primaries", "PrimaryCount", options->primaries, error);
}

/* Makes something of the cluster that has a name, some arguments of its own, and common properties. */
static CliExit
make_of_cluster (CliCommand  *command,
                 const char  *noun,
                 const char  *method,
                 GVariant    *leading,
                 GError     **error)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (leading);
  g_autofree char *reference = g_strdup_printf ("%s/%s", noun, command->words[0]);
  g_autoptr(CliSettings) settings = cli_settings_parse (command->context, cluster_kind_find (noun), NULL, NULL,
                                                        command->words + 1, error);

  if (settings == NULL || !need_no_reset (settings, error) || !add_clone_options (settings, command->context->options, error))
    return CLI_EXIT_USAGE;
  if (g_hash_table_size (settings->private) > 0 && g_str_equal (noun, "fence"))
    g_hash_table_replace (settings->common, g_strdup ("PrivateProperties"), g_variant_ref_sink (cli_settings_to_variant (settings->private)));
  else if (g_hash_table_size (settings->private) > 0)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                   _("Private properties cannot be set at creation. Set them afterward with: cluster %s set NAME "
                     "--private PROPERTY=VALUE"), noun);
      return CLI_EXIT_USAGE;
    }
  return make (command, "cluster", "/org/cluster/Cluster", reference, method,
               cli_call_join (owned, cli_settings_to_variant (settings->common)), error);
}

/**
 * cli_create_run_group:
 * @command: a command: a name and NAME=VALUE words
 * @error: as cli_settings_parse() and cli_change_run()
 *
 * Makes an empty group, or with --template a whole application.
 *
 * Returns: the exit code
 */
CliExit
cli_create_run_group (CliCommand  *command,
                      GError     **error)
{
  const CliOptions *options = command->context->options;

  if (options->template != NULL && (options->given & CLI_OPTION_CLONE) != 0)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--clone and --primaries cannot be used with --template"));
      return CLI_EXIT_USAGE;
    }
  if (options->template != NULL)
    return cli_template_run_create (command, error);
  if (options->set == NULL)
    return make_of_cluster (command, "group", "CreateGroup", g_variant_new ("(s)", command->words[0]), error);
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--set requires --template. To list the templates, run: "
                                                                "cluster template list"));
  return CLI_EXIT_USAGE;
}

/**
 * cli_create_run_type:
 * @command: a command: a name, --module, and NAME=VALUE words
 * @error: as cli_settings_parse() and cli_change_run()
 *
 * Makes a resource type known.
 *
 * Returns: the exit code
 */
CliExit
cli_create_run_type (CliCommand  *command,
                     GError     **error)
{
  const char *module = command->context->options->module;

  if (module == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                           _("--module is missing. Usage: cluster type create NAME --module=FILE"));
      return CLI_EXIT_USAGE;
    }
  return make_of_cluster (command, "type", "CreateResourceType",
                          g_variant_new ("(sss)", command->words[0], command->words[0], module), error);
}

/**
 * cli_create_run_fence:
 * @command: a command: a name, --agent, and NAME=VALUE words
 * @error: as cli_settings_parse() and cli_change_run()
 *
 * Makes a fence device.
 *
 * Returns: the exit code
 */
CliExit
cli_create_run_fence (CliCommand  *command,
                      GError     **error)
{
  const char *agent = command->context->options->agent;

  if (agent == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--agent is missing. To list the fence agents, run: "
                                                                    "cluster fence agents"));
      return CLI_EXIT_USAGE;
    }
  return make_of_cluster (command, "fence", "CreateFenceDevice", g_variant_new ("(ss)", command->words[0], agent),
                          error);
}

/* The options stand for properties. */
CliExit
cli_create_run_alert (CliCommand  *command,
                      GError     **error)
{
  const CliOptions *options = command->context->options;
  const char *const given[][2] = {
    { "Program", options->program },   { "Webhook", options->webhook },  { "Mail", options->mail },
    { "Severity", options->severity }, { "Kinds", options->event_kind },
  };
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) words = NULL;
  CliCommand expanded = *command;

  g_strv_builder_addv (builder, (const char **) command->words);
  for (guint i = 0; i < G_N_ELEMENTS (given); i++)
    {
      g_autofree char *word = given[i][1] != NULL ? g_strconcat (given[i][0], "=", given[i][1], NULL) : NULL;

      if (word != NULL)
        g_strv_builder_add (builder, word);
    }
  expanded.words = words = g_strv_builder_end (builder);
  return make_of_cluster (&expanded, "alert", "CreateAlert", g_variant_new ("(s)", words[0]), error);
}

/**
 * cli_create_run_resource:
 * @command: a command: a name, --group, --type, and NAME=VALUE words
 * @error: as cli_settings_parse() and cli_change_run()
 *
 * Makes a resource, offline, with the common properties and those of its type in one change.
 *
 * Returns: the exit code
 */
CliExit
cli_create_run_resource (CliCommand  *command,
                         GError     **error)
{
  const CliOptions *options = command->context->options;
  const CliObject *group = find_option (command, "group", options->group, error), *type;
  g_autoptr(CliSettings) settings = NULL;
  g_autofree char *reference = g_strdup_printf ("resource/%s", command->words[0]);

  if (group == NULL || (type = find_option (command, "type", options->type, error)) == NULL)
    return CLI_EXIT_USAGE;
  settings = cli_settings_parse (command->context, cluster_kind_find ("resource"), NULL, type, command->words + 1, error);
  if (settings == NULL || !need_no_reset (settings, error))
    return CLI_EXIT_USAGE;
  return make (command, "group", group->path, reference, "CreateResource",
               g_variant_new ("(ss@a{sv}@a{sv})", command->words[0], cli_object_get_name (type),
                              cli_settings_to_variant (settings->common), cli_settings_to_variant (settings->private)), error);
}
