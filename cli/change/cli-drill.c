/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-drill.h"
#include "cli-sequence.h"

static CliExit
drill_fence (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  CliModel *model = cli_context_open_model (context, error);
  const CliObject *node = model != NULL ? cli_model_find_exactly (model, "node", context->options->fence, error) : NULL;
  g_autofree char *name = NULL, *question = NULL;
  g_autoptr (CliCall) call = NULL;

  if (node == NULL)
    return CLI_EXIT_GENERAL;
  call = cli_call_new_for_object (node, "DrillFence", NULL);
  name = cli_terminal_clean (&context->err, cli_object_get_name (node));
  question = g_strdup_printf (
    context->options->watchdog
      ? _ ("Let the watchdog reset node “%s”? It stops without a clean shutdown.")
      : _ ("Fence node “%s”? It stops without a clean shutdown. A misconfigured device may stop another machine."),
    name);
  return cli_sequence_start (command, "LastDrill", call, question, error);
}

CliExit
cli_drill_run (CliCommand *command, GError **error)
{
  const CliOptions *options = command->context->options;
  gboolean attends = options->status || options->cancel;
  g_autoptr (GPtrArray) calls = NULL;

  if ((command->words[0] != NULL) + (options->fence != NULL) + options->status + options->cancel != 1
      || (attends && options->plan))
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                           _ ("Give exactly one of: GROUP… [--plan], --fence NODE [--plan], --status, --cancel"));
      return CLI_EXIT_USAGE;
    }
  if ((options->watchdog && options->fence == NULL) || (options->cold && command->words[0] == NULL))
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                           _ ("--watchdog needs --fence NODE, and --cold needs a group"));
      return CLI_EXIT_USAGE;
    }
  if (attends)
    return cli_sequence_attend (command, "LastDrill", error);
  if (options->fence != NULL)
    return drill_fence (command, error);
  calls = cli_call_build (command, error);
  return calls != NULL ? cli_sequence_start (command, "LastDrill", calls->pdata[0], _ (command->verb->question), error)
                       : CLI_EXIT_GENERAL;
}
