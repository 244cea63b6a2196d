/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-backup-job.h"
#include "cli-backup-list.h"
#include "cli-backup.h"
#include "cli-time.h"
#include "cli-value.h"
#include "cluster-backup-client.h"
#include "cluster-lookup.h"

/* Turns the command line into the input of a job. */

typedef struct
{
  CliContext *context;
  const CliObject *group; /* (nullable) */
  const char *node_path;
  GVariantDict input;
  GVariantDict settings;
} Order;

static void
order_clear (Order *self)
{
  g_variant_dict_clear (&self->input);
  g_variant_dict_clear (&self->settings);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Order, order_clear)

static gboolean
refuse (GError **error, const char *message)
{
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, message);
  return FALSE;
}

static gboolean
read_password (Order *self, const char *source, GError **error)
{
  g_autofree char *password = cli_value_read_secret (self->context, "--password", source, error);

  if (password != NULL)
    g_variant_dict_insert (&self->settings, "Password", "s", password);
  return password != NULL;
}

static gboolean
read_variables (Order *self, char **entries, GError **error)
{
  g_autoptr (GVariantBuilder) variables = g_variant_builder_new (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; entries[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (entries[i], "=", 2);
      g_autofree char *value = NULL;

      if (g_strv_length (parts) != 2)
        return refuse (error, _ ("--env takes NAME=VALUE or NAME=@FILE"));
      value = *parts[1] == '@' || g_str_equal (parts[1], "?")
                ? cli_value_read_secret (self->context, parts[0], parts[1], error)
                : g_strdup (parts[1]);
      if (value == NULL)
        return FALSE;
      g_variant_builder_add_value (variables, g_variant_new_printf ("%s=%s", parts[0], value));
    }
  g_variant_dict_insert_value (&self->settings, "Environment", g_variant_builder_end (variables));
  return TRUE;
}

static gboolean
read_options (Order *self, GError **error)
{
  const CliOptions *options = self->context->options;
  const struct
  {
    GVariantDict *dictionary;
    const char *key, *text;
  } texts[] = {
    { &self->settings, "Repository", options->repository },
    { &self->settings, "Schedule", options->schedule },
    { &self->settings, "Keep", options->keep },
    { &self->input, "id", options->id },
    { &self->input, "to", options->to },
    { &self->input, "reason", options->reason },
    { &self->input, "second-node", options->second_node },
  };
  gint64 at_us;

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i].text != NULL)
      g_variant_dict_insert (texts[i].dictionary, texts[i].key, "s", texts[i].text);
  if (options->at != NULL && !cli_time_parse_end (options->at, g_get_real_time (), &at_us, error))
    return FALSE;
  if (options->at != NULL)
    g_variant_dict_insert (&self->input, "at", "x", at_us / G_USEC_PER_SEC);
  return (options->password == NULL || read_password (self, options->password, error))
         && (options->env == NULL || read_variables (self, options->env, error));
}

/* A job that @needs_data runs on the group's node, and any other on the connected one. With --repository, the cluster
 * need not have the group @name (nullable). */
static gboolean
order_init (Order *self, CliContext *context, const char *name, gboolean needs_data, GError **error)
{
  CliModel *model = cli_context_get_model (context, error);
  const CliObject *node = NULL;

  *self = (Order){ context, .input = G_VARIANT_DICT_INIT (NULL), .settings = G_VARIANT_DICT_INIT (NULL) };
  if (model == NULL
      || (context->options->node != NULL
          && (node = cli_model_find (model, "node", context->options->node, error)) == NULL))
    return FALSE;
  if (name != NULL && context->options->repository != NULL)
    self->group = cli_model_lookup (model, cluster_kind_find ("group"), name);
  else if (name != NULL && (self->group = cli_model_find_exactly (model, "group", name, error)) == NULL)
    return FALSE;
  if (name != NULL)
    g_variant_dict_insert (&self->input, "group", "s", self->group != NULL ? cli_object_get_name (self->group) : name);
  if (node == NULL && needs_data && self->group != NULL)
    node = cli_model_get (model, cli_object_get_string (self->group, "OwnerNode"));
  self->node_path =
    node != NULL ? node->path : cli_object_get_string (cli_model_get (model, "/org/cluster/Cluster"), "LocalNode");
  return read_options (self, error);
}

static gboolean
require_resource (Order *self, GError **error)
{
  g_autofree char *name = self->group != NULL ? g_shell_quote (cli_object_get_name (self->group)) : NULL;

  if (self->group == NULL)
    return refuse (error, _ ("Name a group, or a repository with --repository"));
  if (cli_backup_find_resource (self->context->model, self->group) != NULL)
    return TRUE;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
               _ ("Group “%s” has no backups. To set them up, run: cluster backup set %s --repository=REPOSITORY"),
               cli_object_get_name (self->group), name);
  return FALSE;
}

/* The cluster knows the password only of the group's own repository. */
static gboolean
require_repository (Order *self, GError **error)
{
  const CliOptions *options = self->context->options;

  if (options->repository == NULL)
    return require_resource (self, error);
  if (options->password != NULL)
    return TRUE;
  return cli_context_may_ask (self->context)
           ? read_password (self, "?", error)
           : refuse (error, _ ("Give the repository's password with --password=@FILE"));
}

static GVariant *
run (Order *self, const char *verb, GError **error)
{
  g_autoptr (GVariant) settings = g_variant_ref_sink (g_variant_dict_end (&self->settings)), input = NULL;

  g_variant_dict_init (&self->settings, settings);
  g_variant_dict_insert_value (&self->input, "settings", settings);
  input = g_variant_ref_sink (g_variant_dict_end (&self->input));
  g_variant_dict_init (&self->input, input);
  return cli_backup_job_run (self->context, self->group, self->node_path, verb, input, error);
}

static CliExit
run_and_report (Order *self, const char *verb, GError **error)
{
  gboolean is_plan = self->context->options->plan;
  g_autoptr (GVariant) status = NULL;

  g_variant_dict_insert (&self->input, "plan", "b", is_plan);
  status = run (self, verb, error);
  return status != NULL
           ? cli_backup_job_report (self->context, status, is_plan ? CLI_EXIT_REFUSED : CLI_EXIT_FAILED, error)
           : CLI_EXIT_GENERAL;
}

/* With @asks, a script must confirm too. */
static CliExit
run_with_plan (Order *self, const char *verb, gboolean asks, GError **error)
{
  CliContext *context = self->context;
  g_autoptr (GVariant) plan = NULL, status = NULL, rest = NULL;

  if (context->options->plan)
    return run_and_report (self, verb, error);
  g_variant_dict_insert (&self->input, "plan", "b", TRUE);
  plan = run (self, verb, error);
  if (plan == NULL
      || ((!cli_context_is_json (context) || *cluster_lookup_text (plan, "error") != '\0')
          && cli_backup_job_report (context, plan, CLI_EXIT_REFUSED, error) != CLI_EXIT_DONE))
    return CLI_EXIT_REFUSED;
  if ((asks || cli_context_may_ask (context)) && !cli_context_ask (context, _ ("Carry out this plan?"), error))
    return CLI_EXIT_CONFIRMATION;
  cluster_backup_accept_plan (&self->input, plan);
  status = run (self, verb, error);
  if (status == NULL)
    return CLI_EXIT_GENERAL;
  rest = cli_context_is_json (context) ? g_variant_ref (status) : cluster_backup_drop_plan (status, plan);
  return cli_backup_job_report (context, rest, CLI_EXIT_FAILED, error);
}

CliExit
cli_backup_run_set (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;
  guint n_tools = (options->repository != NULL) + (options->command != NULL) + (options->external != FALSE);
  g_auto (Order) order = { 0 };

  if (!order_init (&order, command->context, command->words[0], TRUE, error)
      || (n_tools > 1 && !refuse (error, _ ("Use only one of --repository, --command and --external")))
      || (n_tools == 0 && !require_resource (&order, error)))
    return CLI_EXIT_GENERAL;
  if (n_tools == 1)
    {
      g_variant_dict_insert (&order.settings, "External", "b", options->external);
      g_variant_dict_insert (&order.settings, "Command", "s", options->command != NULL ? options->command : "");
    }
  if (options->size != NULL)
    g_variant_dict_insert (&order.settings, "SnapshotSize", "s", options->size);
  if (options->path != NULL)
    g_variant_dict_insert (&order.settings, "Paths", "^as", options->path);
  return run_with_plan (&order, "set", FALSE, error);
}

CliExit
cli_backup_run_confirm (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_auto (Order) order = { 0 };

  if (!order_init (&order, context, command->words[0], TRUE, error) || !require_resource (&order, error)
      || !read_password (&order, cli_context_may_ask (context) ? "?" : "-", error))
    return CLI_EXIT_GENERAL;
  return run_and_report (&order, "confirm", error);
}

/* `run` and `test` */
CliExit
cli_backup_run_now (CliCommand *command, GError **error)
{
  g_auto (Order) order = { 0 };

  if (!order_init (&order, command->context, command->words[0], TRUE, error) || !require_resource (&order, error))
    return CLI_EXIT_GENERAL;
  return run_and_report (&order, command->verb->name, error);
}

CliExit
cli_backup_run_exec (CliCommand *command, GError **error)
{
  g_auto (Order) order = { 0 };

  if (!order_init (&order, command->context, command->words[0], TRUE, error))
    return CLI_EXIT_GENERAL;
  g_variant_dict_insert (&order.input, "command", "^as", command->words + 1);
  return run_and_report (&order, "exec", error);
}

static CliExit
list (CliCommand *command, const char *verb, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GVariant) status = NULL;
  g_auto (Order) order = { 0 };

  if (!order_init (&order, context, command->words[0], TRUE, error) || !require_repository (&order, error))
    return CLI_EXIT_GENERAL;
  if (command->words[0] != NULL)
    g_variant_dict_insert (&order.input, "paths", "^as", command->words + 1);
  status = run (&order, verb, error);
  if (status == NULL || cli_backup_job_report (context, status, CLI_EXIT_FAILED, error) != CLI_EXIT_DONE)
    return CLI_EXIT_GENERAL;
  if (!cli_context_is_json (context))
    cli_backup_list_print (context, status);
  return CLI_EXIT_DONE;
}

CliExit
cli_backup_run_list (CliCommand *command, GError **error)
{
  if (command->words[0] == NULL && command->context->options->repository == NULL)
    return cli_backup_list_groups (command->context, error);
  return list (command, "list", error);
}

CliExit
cli_backup_run_files (CliCommand *command, GError **error)
{
  return list (command, "files", error);
}

CliExit
cli_backup_run_restore (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;
  char **words = command->words;
  /* With --repository, the paths need no group before them. */
  const char *name = words[0] != NULL && *words[0] != '/' ? words[0] : NULL;
  g_autofree char *joined = options->address != NULL ? g_strjoinv (",", options->address) : g_strdup ("");
  g_auto (GStrv) addresses = g_strsplit (joined, ",", -1);
  g_auto (Order) order = { 0 };

  if (!order_init (&order, command->context, name, options->to == NULL, error) || !require_repository (&order, error))
    return CLI_EXIT_GENERAL;
  g_variant_dict_insert (&order.input, "paths", "^as", words + (name != NULL));
  g_variant_dict_insert (&order.input, "addresses", "^as", addresses);
  g_variant_dict_insert (&order.input, "size", "s", options->size != NULL ? options->size : "");
  if (options->to != NULL)
    return run_and_report (&order, "restore", error);
  return run_with_plan (&order, "restore", TRUE, error);
}
