/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-adopt-progress.h"
#include "cli-adopt.h"
#include "cli-call.h"

/* `cluster adopt` fetches the plan, shows it, asks, and has the service carry it out. */

/* The method returns when the adoption has ended or has been undone. */
#define TIMEOUT_MS (15 * 60 * 1000)

/* The method that plans and carries out the change */
typedef struct
{
  const char *path;
  const char *interface;
  const char *method;
  char **words;          /* (nullable): its first argument */
  GVariant *application; /* (nullable): instead, the arguments of CreateApplication */
  gboolean imports;
} Target;

static gboolean
check_usage (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;
  guint64 for_units = CLI_OPTION_ADOPT | CLI_OPTION_VOLUME | CLI_OPTION_ADDRESS | CLI_OPTION_GROUP | CLI_OPTION_CLONE
                      | CLI_OPTION_DEPENDENCY;
  const char *fault = NULL;

  if (options->guests && (command->words[0] != NULL || (options->given & (for_units | CLI_OPTION_NODE)) != 0))
    fault = _ ("--guests adopts the guests of all nodes, and takes no units or options for units");
  else if (command->words[0] == NULL && (options->given & for_units) != 0)
    fault = _ ("Name the units to adopt. To list the candidates, run: cluster adopt");
  else if (options->clone != NULL && *options->clone != '\0')
    fault = _ ("--clone takes no count here. Set InstanceCount after the adoption");
  if (fault != NULL)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, fault);
  return fault == NULL;
}

static gboolean
add_object (CliModel *model, GVariantDict *all, const char *key, const char *noun, const char *name, GError **error)
{
  const CliObject *object = name != NULL ? cli_model_find (model, noun, name, error) : NULL;

  if (object != NULL)
    g_variant_dict_insert (all, key, "o", object->path);
  return name == NULL || object != NULL;
}

static gboolean
replicates (const CliContext *context)
{
  return context->options->data != NULL && g_strv_contains ((const char *const *) context->options->data, "replicated");
}

/* Returns a floating a{sv}. */
static GVariant *
make_options (CliContext *context, gboolean is_plan, GError **error)
{
  const CliOptions *options = context->options;
  const char *texts[][2] = { { "group", options->group },
                             { "check", options->check },
                             { "reason", options->reason },
                             { "size", options->size },
                             { "second-node", options->second_node } };
  const char *flags[] = { is_plan ? "plan" : NULL, options->clone != NULL ? "clone" : NULL,
                          options->primary ? "primary" : NULL, options->harmless_copies ? "harmless-copies" : NULL,
                          options->copy_configuration ? "copy-configuration" : NULL };
  g_autofree char *joined = options->address != NULL ? g_strjoinv (",", options->address) : NULL;
  g_auto (GStrv) addresses = joined != NULL ? g_strsplit (joined, ",", -1) : NULL;
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i][1] != NULL)
      g_variant_dict_insert (&all, texts[i][0], "s", texts[i][1]);
  for (guint i = 0; i < G_N_ELEMENTS (flags); i++)
    if (flags[i] != NULL)
      g_variant_dict_insert (&all, flags[i], "b", TRUE);
  if (addresses != NULL)
    g_variant_dict_insert (&all, "addresses", "^as", addresses);
  if (options->data != NULL)
    g_variant_dict_insert (&all, "data", "^as", options->data);
  if (!add_object (context->model, &all, "node", "node", options->node, error)
      || !add_object (context->model, &all, "with", "group", options->with, error))
    return NULL;
  return g_variant_dict_end (&all);
}

static CliExit
list_candidates (CliContext *context, GError **error)
{
  GVariant *options = make_options (context, FALSE, error);
  g_autoptr (GVariant) reply = NULL, candidates = NULL;

  if (options != NULL)
    reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "ListCandidates",
                              g_variant_new_tuple (&options, 1), "(aa{sv})", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  candidates = g_variant_get_child_value (reply, 0);
  cli_adopt_print_candidates (context, candidates);
  return CLI_EXIT_DONE;
}

static GVariant *
make_parameters (CliCommand *command, const Target *target, gboolean is_plan, GError **error)
{
  GVariant *application = target->application;
  g_autoptr (GVariant) common = application != NULL ? cli_call_make_options (command, error) : NULL;
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (common);
  GVariant *options = application == NULL ? make_options (command->context, is_plan, error) : NULL;

  if (options != NULL)
    return target->words == NULL ? g_variant_new_tuple (&options, 1)
                                 : g_variant_new ("(^as@a{sv})", target->words, options);
  if (common == NULL)
    return NULL;
  g_variant_dict_insert (&all, "start", "b", TRUE);
  g_variant_dict_insert (&all, "plan", "b", is_plan);
  return cli_call_join (application, g_variant_dict_end (&all));
}

/* Returns the plan. With @agreed, the plan that the user has seen, it has been carried out. */
static GVariant *
call (CliCommand *command, const Target *target, GVariant *agreed, GError **error)
{
  CliContext *context = command->context;
  GVariant *parameters = make_parameters (command, target, agreed == NULL, error), *plan;
  g_autoptr (GVariant) reply = NULL, result = NULL;

  if (parameters == NULL)
    return NULL;
  if (agreed != NULL && target->imports)
    reply = cli_adopt_call_with_progress (context, cli_adopt_get_text (agreed, "group"), target->path,
                                          target->interface, target->method, parameters, error);
  else
    reply = cli_context_call (context, target->path, target->interface, target->method, parameters, "(oa{sv})", error);
  if (reply == NULL)
    return NULL;
  result = g_variant_get_child_value (reply, 1);
  plan = g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
  return plan != NULL ? plan : g_steal_pointer (&result);
}

static guint
count (GVariant *plan, const char *key)
{
  g_autoptr (GPtrArray) items = cli_adopt_get_list (plan, key);

  return items->len;
}

static gboolean
check_plan (CliContext *context, GVariant *plan, GError **error)
{
  g_autoptr (GPtrArray) refusals = cli_adopt_get_list (plan, "refusals");
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < refusals->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ". " : "", cli_adopt_get_text (refusals->pdata[i], "message"));
  if (text->len == 0 && context->options->strict && count (plan, "warnings") + count (plan, "lacks") > 0)
    g_string_append (text, _ ("The plan has warnings and --strict is set. Nothing was changed"));
  if (text->len > 0)
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, text->str);
  return text->len == 0;
}

static CliExit
carry_out (CliCommand *command, const Target *target, GVariant *plan, GError **error)
{
  CliContext *context = command->context;
  g_autofree char *group =
    g_shell_quote (context->options->primary ? context->options->with : cli_adopt_get_text (plan, "group"));
  gboolean may_be_harmless = FALSE;
  g_autoptr (GVariant) done = NULL;

  g_variant_lookup (plan, "may-be-harmless", "b", &may_be_harmless);
  if (may_be_harmless && !context->options->yes && cli_context_may_ask (context))
    context->options->harmless_copies = cli_context_ask (
      context,
      replicates (context)
        ? _ ("Should the group fail over without fencing, as the warning describes?")
        : _ ("Is it harmless if two nodes run this at the same time? The group then fails over without fencing."),
      NULL);
  if ((target->application == NULL || cli_context_may_ask (context))
      && !cli_context_ask (context, _ ("Carry out this plan?"), error))
    return CLI_EXIT_CONFIRMATION;
  if (context->options->timeout == NULL)
    context->connection->timeout_ms = TIMEOUT_MS;
  done = call (command, target, plan, error);
  if (done == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    cli_adopt_print_json (context, done, TRUE);
  else if (context->options->guests)
    cli_terminal_print (&context->out, CLI_COLOUR_SUCCESS,
                        ngettext ("Adopted %u guest.\n", "Adopted %u guests.\n", count (done, "steps")),
                        count (done, "steps"));
  else
    cli_terminal_print (&context->out, CLI_COLOUR_SUCCESS,
                        _ ("Group “%s” is online. To test a failover, run: cluster drill %s\n"),
                        cli_adopt_get_text (done, "group"), group);
  return CLI_EXIT_DONE;
}

static CliExit
run_plan (CliCommand *command, const Target *target, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GVariant) plan = call (command, target, NULL, error);

  if (plan == NULL)
    return CLI_EXIT_GENERAL;
  if (!cli_context_is_json (context))
    cli_adopt_print_plan (context, plan);
  else if (context->options->plan || count (plan, "steps") + count (plan, "refusals") == 0)
    cli_adopt_print_json (context, plan, FALSE);
  if (!check_plan (context, plan, error))
    return CLI_EXIT_REFUSED;
  if (count (plan, "steps") == 0 && !cli_context_is_json (context))
    cli_terminal_print (&context->err, CLI_COLOUR_NONE, "%s\n", _ ("There is nothing to adopt."));
  return context->options->plan || count (plan, "steps") == 0 ? CLI_EXIT_DONE
                                                              : carry_out (command, target, plan, error);
}

/* @application: the arguments of CreateApplication, for a template with a replicated volume */
CliExit
cli_adopt_run_plan (CliCommand *command, GVariant *application, GError **error)
{
  return run_plan (command,
                   &(Target){ "/org/cluster/Cluster", "Cluster", "CreateApplication", NULL, application, TRUE }, error);
}

CliExit
cli_adopt_run_addition (CliCommand *command, GError **error)
{
  CliModel *model = cli_context_open_model (command->context, error);
  const CliObject *group = model != NULL ? cli_model_find (model, "group", command->words[0], error) : NULL;
  g_autofree char *path = group != NULL ? g_strdup (group->path) : NULL;

  if (group == NULL)
    return CLI_EXIT_GENERAL;
  return run_plan (command, &(Target){ path, "Group", "Replicate", command->words + 1, NULL, TRUE }, error);
}

CliExit
cli_adopt_run (CliCommand *command, GError **error)
{
  gboolean is_for_guests = command->context->options->guests;
  Target target = { "/org/cluster/Cluster",
                    "Cluster",
                    is_for_guests ? "AdoptGuests" : "Adopt",
                    is_for_guests ? NULL : command->words,
                    NULL,
                    replicates (command->context) };

  if (!check_usage (command, error) || cli_context_open_model (command->context, error) == NULL)
    return CLI_EXIT_GENERAL;
  if (command->words[0] == NULL && !command->context->options->guests)
    return list_candidates (command->context, error);
  return run_plan (command, &target, error);
}
