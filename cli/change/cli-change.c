/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "cli-change.h"
#include "cli-json.h"
#include "cli-outcome.h"
#include "cli-plan.h"
#include "cli-wait.h"
#include "cluster-error.h"

/* Where an option makes the act grave, there is no question without it. */
static gboolean
is_grave (CliCommand *command)
{
  guint64 grave = command->verb->options & (CLI_OPTION_DESTROY | CLI_OPTION_RECURSIVE);

  return command->verb->question != NULL && (grave == 0 || (command->context->options->given & grave) != 0);
}

/* Asks what has to be asked before anything is done; adds the option `confirm` where the service wants it. */
static GVariant *
confirm (CliCommand  *command,
         GPtrArray   *calls,
         GVariant    *options,
         GError     **error)
{
  CliContext *context = command->context;
  CliCall *first = calls->pdata[0];
  g_autofree char *question = NULL;
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (options);
  char name[512] = "";

  if (!is_grave (command) || context->options->plan)
    return g_variant_ref (options);
  if ((command->verb->options & CLI_OPTION_NAME_NEEDED) == 0 || context->options->confirm != NULL)
    {
      question = g_strdup_printf (context->options->keep_running ? _("Delete %s, and leave its resources running without failover?") : _(command->verb->question),
                                  first->reference);
      /* Who wrote the name of the cluster has answered already. */
      if (context->options->confirm == NULL && !cli_context_ask (context, question, error))
        return NULL;
      return g_variant_ref (options);
    }
  if (!cli_context_may_ask (context))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_CONFIRMATION,
                   _("“%s” requires confirmation. Repeat the command with --confirm=CLUSTER-NAME"), command->verb->name);
      return NULL;
    }
  question = g_strdup_printf (_(command->verb->question), first->reference);
  cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("%s Type the cluster name to continue: "), question);
  fflush (context->err.file);
  if (fgets (name, sizeof name, stdin) == NULL || *g_strstrip (name) == '\0')
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_CONFIRMATION, _("Canceled. Nothing was changed"));
      return NULL;
    }
  g_variant_dict_insert (&dict, "confirm", "s", name);
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

static gboolean
has_witness (CliContext *context)
{
  CliModel *model = cli_context_open_model (context, NULL);
  const CliObject *quorum = model != NULL ? cli_model_get_single (model, "quorum") : NULL;
  g_autoptr(GVariant) witness = quorum != NULL ? cli_object_get (quorum, "Witness") : NULL;
  const char *kind;

  return witness != NULL && g_variant_lookup (witness, "kind", "&s", &kind) && !g_str_equal (kind, "none");
}

/* Whether @call adds a resource to a group that fails over without fencing. */
static gboolean
extends_safe_group (CliContext    *context,
                    const CliCall *call)
{
  const char *path = call->path;
  const CliObject *group;
  CliModel *model;

  if (g_str_has_suffix (call->method, "MoveToGroup"))
    g_variant_get_child (call->arguments, 0, "&o", &path);
  else if (!g_str_has_suffix (call->method, "CreateResource"))
    return FALSE;
  model = cli_context_open_model (context, NULL);
  group = model != NULL ? cli_model_get (model, path) : NULL;
  return group != NULL && g_str_equal (cli_object_get_string (group, "FailoverProtection"), "safe");
}

/* Whether @call declares a resource safe without fencing, which its type may overrule. */
static gboolean
claims_safety (const CliCall *call)
{
  gboolean is_new = g_str_has_suffix (call->method, "CreateResource");
  g_autoptr(GVariant) values = is_new || g_str_equal (call->method, "SetProperties") ? g_variant_get_child_value (call->arguments, is_new ? 2 : 0) : NULL;
  const char *claim;

  return values != NULL && g_variant_lookup (values, "SafeWithoutFencing", "&s", &claim) && g_str_equal (claim, "yes");
}

/* Whether the cost of a change shows only when a node fails. */
static gboolean
has_hidden_cost (CliContext    *context,
                 const CliCall *call)
{
  g_autoptr(GVariant) values = NULL;

  /* A reboot usually follows, and a failed witness is easier to overlook than a failed node. */
  if (g_str_has_suffix (call->method, "Pause"))
    return has_witness (context);
  if (!g_str_equal (call->method, "SetProperties"))
    return g_str_has_suffix (call->method, "SetVotes") || g_str_has_suffix (call->method, "Evict");
  values = g_variant_get_child_value (call->arguments, 0);
  return g_variant_lookup (values, "Detection", "&s", NULL);
}

/* Whether @call creates a replicated group, whose first start may change a server that is in use. */
static gboolean
may_take_over (const CliCall *call)
{
  g_autoptr(GVariant) group = g_str_equal (call->method, "CreateApplication") ? g_variant_get_child_value (call->arguments, 1) : NULL;

  return group != NULL && g_variant_lookup (group, "PrimaryCount", "u", NULL);
}

/* Prints the plan's warnings for such a change. If there is no plan, the call itself will say why. */
static void
warn_unasked (CliContext *context,
              GPtrArray  *calls,
              GVariant   *options)
{
  g_autoptr(GVariant) plan = NULL;
  gboolean is_costly = FALSE;

  for (guint i = 0; i < calls->len; i++)
    is_costly |= has_hidden_cost (context, calls->pdata[i]) || extends_safe_group (context, calls->pdata[i]) || may_take_over (calls->pdata[i])
                 || claims_safety (calls->pdata[i]);
  if (context->options->strict || cli_context_is_json (context) || !is_costly)
    return;
  plan = cli_plan_fetch (context, calls, options, NULL);
  if (plan == NULL)
    return;
  cli_plan_print_notes (&context->err, plan);
  cli_plan_print_warnings (&context->err, plan);
}

static gboolean
only_adds_files (GVariant *plan)
{
  g_autoptr(GVariant) differences = g_variant_lookup_value (plan, "differences", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; differences != NULL && i < g_variant_n_children (differences); i++)
    {
      g_autoptr(GVariant) difference = g_variant_get_child_value (differences, i);

      if (!g_variant_lookup (difference, "missing", "b", NULL))
        return FALSE;
    }
  return TRUE;
}

/* These calls replace files on other nodes only in some cases, which their plan shows. A person is asked, and a script
 * needs --yes. If there is no plan, the call itself will say why. */
static gboolean
confirm_replacement (CliContext *context,
                     GPtrArray  *calls,
                     GVariant   *options,
                     GError    **error)
{
  const char *method = ((CliCall *) calls->pdata[0])->method, *source;
  g_autofree char *question = NULL, *clean = NULL;
  g_autoptr(GVariant) plan = NULL;

  if (!g_str_equal (method, "Reload") && !g_str_equal (method, "AddCheckpoint"))
    return TRUE;
  plan = cli_plan_fetch (context, calls, options, NULL);
  /* Only the edits of a standby give a reload a warning. Those of a running node are saved anyway. */
  if (plan == NULL || (g_str_equal (method, "Reload") && !cli_plan_has_warnings (plan)))
    return TRUE;
  if (g_variant_lookup (plan, "source", "&s", &source))
    clean = cli_terminal_clean (&context->err, source);
  if (clean == NULL || context->options->yes || (!cli_context_may_ask (context) && only_adds_files (plan)))
    {
      if (cli_context_is_json (context))
        return TRUE;
      if (clean != NULL)
        cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("The files of %s replace those on the other nodes, which keep a copy.\n"), clean);
      if (g_str_equal (method, "AddCheckpoint"))
        cli_plan_print_warnings (&context->err, plan);
      return TRUE;
    }
  if (cli_context_may_ask (context) && !cli_context_is_json (context))
    cli_plan_print (context, plan);
  question = g_strdup_printf (_("Replace the files on the other nodes with those of %s?"), clean);
  return cli_context_ask (context, question, error);
}

/* Before a primary loses data, a person is asked, and a script needs --yes. */
static gboolean
confirm_losses (CliContext *context,
                GPtrArray  *calls,
                GVariant   *options,
                GError    **error)
{
  static const char *const methods[] = { "Move", "Offline", "Pause", "Promote", "Restart", "Stop", NULL };
  g_autoptr(GVariant) plan = NULL;

  if (context->options->yes || !g_strv_contains (methods, ((CliCall *) calls->pdata[0])->method))
    return TRUE;
  plan = cli_plan_fetch (context, calls, options, NULL);
  if (plan == NULL || !g_variant_lookup (plan, "losses", "as", NULL))
    return TRUE;
  cli_plan_print_warnings (&context->err, plan);
  return cli_context_ask (context, _("Continue, and lose this data?"), error);
}

/* --strict: what a plan warns of is not done. */
static gboolean
check_warnings (CliContext  *context,
                GPtrArray   *calls,
                GVariant    *options,
                GError     **error)
{
  g_autoptr(GVariant) plan = NULL;

  if (!context->options->strict)
    return TRUE;
  plan = cli_plan_fetch (context, calls, options, error);
  if (plan == NULL)
    return FALSE;
  if (!cli_plan_has_warnings (plan))
    return TRUE;
  if (!cli_context_is_json (context))
    cli_plan_print (context, plan);
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
                       _("The plan has warnings and --strict is set. Nothing was changed"));
  return FALSE;
}

/* Whether a refusal only says that the cluster already is as --if-exists or --if-not-exists wants it. */
static gboolean
is_excused (CliContext   *context,
            CliCall      *call,
            const GError *error)
{
  g_auto(GStrv) parts = g_strsplit (call->reference, "/", 2);
  CliModel *model;

  if (context->options->if_exists)
    return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENCY_MISSING)
           || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_OBJECT);
  if (!context->options->if_not_exists || !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    return FALSE;
  if (!g_str_equal (call->method, "CreateApplication"))
    return TRUE;
  /* The name that is taken may be that of a resource of the template, instead of the group. */
  model = cli_context_open_model (context, NULL);
  return model != NULL && cli_model_lookup (model, cluster_kind_find (parts[0]), parts[1]) != NULL;
}

/* Returns the calls that are not needless. With @options, asks the service about each one first. */
static GPtrArray *
choose_needed (CliContext *context,
               GPtrArray  *calls,
               GVariant   *options)
{
  GPtrArray *needed = g_ptr_array_new ();

  for (guint i = 0; i < calls->len; i++)
    {
      CliCall *call = calls->pdata[i];
      g_autoptr(GVariant) plan = NULL;
      g_autoptr(GError) error = NULL;

      if (options != NULL && !call->is_needless)
        plan = cli_plan_fetch_one (context, call, options, &error);
      call->is_needless |= error != NULL && is_excused (context, call, error);
      if (!call->is_needless)
        g_ptr_array_add (needed, call);
    }
  return needed;
}

static void
make_call (CliContext *context,
           CliCall    *call,
           GVariant   *options,
           CliOutcome *outcome)
{
  g_autoptr(GVariant) reply = NULL;

  cli_context_set_subject (context, call->reference);
  if (!call->is_needless)
    reply = cli_context_call (context, call->path, call->kind->name, call->method, cli_call_get_parameters (call, options),
                              "(oa{sv})", &outcome->error);
  if (reply != NULL)
    g_variant_get (reply, "(o@a{sv})", &outcome->job, &outcome->result);
  else if (call->is_needless || is_excused (context, call, outcome->error))
    {
      call->is_needless = TRUE;
      outcome->job = g_strdup ("/");
      g_clear_error (&outcome->error);
    }
}

/* All calls first, then all waits: what can be done at the same time is. */
static void
make_calls (CliContext *context,
            GPtrArray  *calls,
            GVariant   *options,
            gboolean    stop_at_error,
            GPtrArray  *outcomes)
{
  g_autoptr(CliWait) wait = cli_wait_new (context);

  for (guint i = 0; i < calls->len; i++)
    {
      CliOutcome *outcome = cli_outcome_new (calls->pdata[i]);

      g_ptr_array_add (outcomes, outcome);
      make_call (context, calls->pdata[i], options, outcome);
      if (outcome->error != NULL && stop_at_error)
        break;
    }
  for (guint i = 0; i < outcomes->len && !context->options->no_wait; i++)
    {
      CliOutcome *outcome = outcomes->pdata[i];

      if (outcome->error != NULL || g_str_equal (outcome->job, "/"))
        continue;
      cli_context_set_subject (context, outcome->call->reference);
      cli_wait_run (wait, outcome->job, outcome->call->reference, &outcome->error);
    }
}

/* What the command exits with, from what became of each call. */
static CliExit
conclude (CliContext  *context,
          GPtrArray   *outcomes,
          GError     **error)
{
  guint failed = 0;
  CliOutcome *first = NULL;

  for (guint i = 0; i < outcomes->len; i++)
    {
      CliOutcome *outcome = outcomes->pdata[i];

      if (outcome->error == NULL)
        continue;
      first = first != NULL ? first : outcome;
      failed++;
    }
  if (failed == 0)
    return CLI_EXIT_DONE;
  if (outcomes->len > 1)
    for (guint i = 0; i < outcomes->len; i++)
      cli_outcome_print_error (outcomes->pdata[i], context);
  if (failed < outcomes->len)
    {
      cli_context_set_subject (context, NULL);
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_PARTLY, _("%u of %u changes did not complete"), failed, outcomes->len);
      return CLI_EXIT_PARTLY;
    }
  cli_context_set_subject (context, first->call->reference);
  *error = g_error_copy (first->error);
  return cli_exit_from_error (first->error);
}

/**
 * cli_change_run:
 * @command: a command
 * @calls: (element-type CliCall): what it stands for, at least one
 * @stop_at_error: whether the calls belong together: the first that is refused ends them
 * @error: what the service refused; %CLI_EXIT_PARTLY when some calls were done, %CLI_EXIT_CONFIRMATION, %CLI_EXIT_FAILED, %CLI_EXIT_RUNNING
 *
 * Asks where it has to, plans with --plan, else makes the calls, waits for their operations and tells what became of them.
 *
 * Returns: the exit code
 */
CliExit
cli_change_run (CliCommand  *command,
                GPtrArray   *calls,
                gboolean     stop_at_error,
                GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GVariant) options = cli_call_make_options (command, error), confirmed = NULL;
  g_autoptr(GPtrArray) outcomes = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_outcome_free);
  g_autoptr(GPtrArray) needed = NULL;
  gboolean is_conditional;

  if (options == NULL || cli_context_connect (context, error) == NULL)
    return CLI_EXIT_GENERAL;
  cli_context_set_subject (context, ((CliCall *) calls->pdata[0])->reference);
  is_conditional = context->options->if_exists || context->options->if_not_exists;
  needed = choose_needed (context, calls, is_conditional && (context->options->plan || context->options->strict) ? options : NULL);
  if (context->options->plan)
    return cli_plan_run_calls (context, needed, options, error);
  if (needed->len > 0)
    {
      confirmed = confirm (command, needed, options, error);
      if (confirmed == NULL || !check_warnings (context, needed, confirmed, error)
          || !confirm_replacement (context, needed, confirmed, error) || !confirm_losses (context, needed, confirmed, error))
        return CLI_EXIT_GENERAL;
      warn_unasked (context, needed, confirmed);
    }
  make_calls (context, calls, confirmed, stop_at_error, outcomes);
  cli_outcome_report (outcomes, context);
  return conclude (context, outcomes, error);
}

/**
 * cli_change_run_verb:
 * @command: a command whose verb names its method
 * @error: as cli_call_build() and cli_change_run()
 *
 * Carries out a verb that is one call an object.
 *
 * Returns: the exit code
 */
CliExit
cli_change_run_verb (CliCommand  *command,
                     GError     **error)
{
  g_autoptr(GPtrArray) calls = cli_call_build (command, error);

  return calls != NULL ? cli_change_run (command, calls, FALSE, error) : CLI_EXIT_GENERAL;
}
