/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-call.h"
#include "cli-json.h"
#include "cli-operation.h"
#include "cli-wait.h"

static void
say (CliContext      *context,
     const CliObject *operation,
     const char      *state)
{
  JsonObject *document;

  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("operation %s: %s\n"), cli_object_get_id (operation),
                          state);
      return;
    }
  document = cli_json_document ("operation");
  json_object_set_string_member (document, "id", cli_object_get_id (operation));
  json_object_set_string_member (document, "state", state);
  cli_json_print (context, document);
}

/**
 * cli_operation_run_wait:
 * @command: a command: an operation
 * @error: as cli_wait_run()
 *
 * Waits until an operation ends.
 *
 * Returns: the exit code
 */
CliExit
cli_operation_run_wait (CliCommand  *command,
                        GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(CliWait) wait = NULL;
  const CliObject *operation;

  if (cli_context_connect (context, error) == NULL)
    return CLI_EXIT_UNREACHABLE;
  wait = cli_wait_new (context);
  operation = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  if (operation == NULL)
    return CLI_EXIT_NOT_FOUND;
  if (cli_wait_run (wait, operation->path, cli_object_get_string (operation, "Kind"), error))
    say (context, operation, "done");
  return CLI_EXIT_DONE;
}

/**
 * cli_operation_run_cancel:
 * @command: a command: an operation
 * @error: as the service answers
 *
 * Asks for an operation to be stopped.
 *
 * Returns: the exit code
 */
CliExit
cli_operation_run_cancel (CliCommand  *command,
                          GError     **error)
{
  CliContext *context = command->context;
  const CliObject *operation = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr(GVariant) reply = NULL;

  if (operation == NULL)
    return CLI_EXIT_NOT_FOUND;
  if (context->options->reason != NULL)
    g_variant_dict_insert (&options, "reason", "s", context->options->reason);
  reply = cli_context_call (context, operation->path, "Job", "Cancel",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "()", error);
  if (reply != NULL)
    say (context, operation, "cancel requested");
  return CLI_EXIT_DONE;
}
