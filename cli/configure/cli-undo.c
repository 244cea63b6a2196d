/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "cli-plan.h"
#include "cli-time.h"
#include "cli-undo.h"
#include "cluster-undo-summary.h"

/* The confirmation of an undo. The service's plan says which one it needs. */

static const char *const command_events[] = { "online-requested", "offline-requested", "move-requested",
                                              "restart-requested", NULL };

static gboolean
ask_name (CliContext *context, const char *question, GError **error)
{
  CliModel *model = cli_context_open_model (context, error);
  const CliObject *cluster = model != NULL ? cli_model_get_single (model, "cluster") : NULL;
  char typed[512] = "";

  if (model == NULL)
    return FALSE;
  if (context->options->confirm == NULL && cli_context_may_ask (context))
    {
      cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _ ("%s Type the cluster name to continue: "), question);
      fflush (context->err.file);
      if (fgets (typed, sizeof typed, stdin) != NULL)
        context->options->confirm = g_strdup (g_strstrip (typed));
    }
  if (cluster != NULL && g_strcmp0 (context->options->confirm, cli_object_get_name (cluster)) == 0)
    return TRUE;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_CONFIRMATION,
               _ ("%s Nothing was changed. To confirm, repeat the command with --confirm=CLUSTER-NAME"), question);
  return FALSE;
}

static char *
make_question (CliContext *context, const char *summary)
{
  const char *change;
  gboolean is_redo = cluster_undo_summary_read (summary, &change) == CLUSTER_SUMMARY_OF_REDO;
  g_autofree char *name = cli_terminal_clean (&context->err, change);

  return g_strdup_printf (is_redo ? _ ("Redo this change: %s?") : _ ("Undo this change: %s?"), name);
}

/* Commands such as `offline` leave no revision, so the user may mean one of them. */
static void
warn_of_later_command (CliContext *context, guint64 since_us)
{
  GVariant *filter = g_variant_new_parsed ("({'since': <%t>},)", since_us + 1);
  g_autoptr (GVariant) reply =
    cli_context_call (context, "/org/cluster/Cluster", "Cluster", "Events", filter, "(aa{sv})", NULL);
  g_autoptr (GVariant) events = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  for (gsize i = events != NULL ? g_variant_n_children (events) : 0; i-- > 0;)
    {
      g_autoptr (GVariant) event = g_variant_get_child_value (events, i);
      const char *kind = "", *name = "";
      g_autofree char *warning = NULL;

      if (!g_variant_lookup (event, "kind", "&s", &kind) || !g_strv_contains (command_events, kind))
        continue;
      g_variant_lookup (event, "name", "&s", &name);
      warning = g_strdup_printf (
        _ ("“%s” was started, stopped or moved after this change. An undo reverts only configuration changes."), name);
      cli_context_warn (context, warning);
      return;
    }
}

/* Says who made the last @revision of the history, and when. It may be a colleague's, or an old one. */
void
cli_undo_print_origin (CliContext *context, GVariant *revision)
{
  const char *author = "";
  guint64 number = 0, time_us = 0;
  g_autofree char *time = NULL, *clean = NULL;

  if (cli_context_is_json (context) || !g_variant_lookup (revision, "author", "&s", &author))
    return;
  g_variant_lookup (revision, "revision", "t", &number);
  g_variant_lookup (revision, "time", "t", &time_us);
  time = cli_time_format ((gint64) time_us, g_get_real_time ());
  clean = cli_terminal_clean (&context->err, author);
  cli_terminal_print (&context->err, CLI_COLOUR_NONE, _ ("The last change is revision %llu, made by %s at %s.\n"),
                      (unsigned long long) number, clean, time);
  warn_of_later_command (context, time_us);
}

/**
 * cli_undo_confirm:
 * @command: the command
 * @call: a call of Undo
 * @error: %CLI_EXIT_CONFIRMATION, or why the service refuses the undo
 *
 * Shows the plan and asks, if the undo has an effect that needs confirmation, or if a user at a terminal has named no
 * revision. A script gets the plan and continues, unless the undo needs the name of the cluster.
 *
 * Returns: whether to make the call
 */
gboolean
cli_undo_confirm (CliCommand *command, CliCall *call, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GVariant) options = cli_call_make_options (command, error), plan = NULL;
  const char *need = "none", *summary = "";
  gboolean is_confirmed = context->options->confirm != NULL || context->options->yes, needs_name;
  gboolean is_repeatable = context->options->request_id != NULL;
  g_autofree char *question = NULL;

  if (options == NULL)
    return FALSE;
  /* A repeated request has no plan any more, but the service still answers it. */
  plan = cli_plan_fetch_one (context, call, options, is_repeatable ? NULL : error);
  if (plan == NULL)
    return is_repeatable;
  g_variant_lookup (plan, "confirmation", "&s", &need);
  g_variant_lookup (plan, "summary", "&s", &summary);
  if ((g_str_equal (need, "none") && (command->words[0] != NULL || !cli_context_may_ask (context))) || *summary == '\0')
    return TRUE;
  /* A script need only pass --yes. The service itself insists on the name to turn fencing off. */
  needs_name = g_str_equal (need, "name") && !context->options->yes;
  is_confirmed |= g_str_equal (need, "ask") && !cli_context_may_ask (context);
  if (!cli_context_is_json (context) && is_confirmed)
    cli_plan_print_warnings (&context->err, plan);
  else if (!cli_context_is_json (context))
    cli_plan_print (context, plan);
  fflush (context->out.file);
  question = make_question (context, summary);
  if (needs_name)
    return ask_name (context, question, error);
  return is_confirmed || !cli_context_may_ask (context) || cli_context_ask (context, question, error);
}
