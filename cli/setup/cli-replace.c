/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-change.h"
#include "cli-replace.h"

/* Standard output has the token alone, for scripts. */
static void
print_next_steps (CliContext *context, const char *cluster_name, gboolean is_same_machine)
{
  g_autofree char *clean = cli_terminal_clean (&context->err, cluster_name);
  g_autofree char *quoted = g_shell_quote (clean);

  if (is_same_machine)
    cli_terminal_print (&context->err, CLI_COLOUR_NONE,
                        _ ("The node is down until it rejoins with its new addresses. Run on that node:\n"
                           "  cluster setup remove --confirm=%s\n"
                           "  cluster join --token-file=FILE\n"
                           "FILE holds the token. Keep it secret.\n"),
                        quoted);
  else
    cli_terminal_print (&context->err, CLI_COLOUR_NONE,
                        _ ("Check that the node's fence devices control the new machine. Then run on the new machine:\n"
                           "  cluster join --token-file=FILE\n"
                           "FILE holds the token. Keep it secret.\n"));
}

static CliExit
set_all_addresses (CliCommand *command, GError **error)
{
  CliModel *model = cli_context_open_model (command->context, error);
  const CliObject *cluster = model != NULL ? cli_model_get_single (model, "cluster") : NULL;
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  CliVerb verb = *command->verb;
  CliCommand for_all = *command;

  if (cluster == NULL)
    {
      if (model != NULL)
        g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_GENERAL, _ ("This machine does not belong to a cluster"));
      return CLI_EXIT_GENERAL;
    }
  verb.question = N_ ("Change the addresses of all nodes of %s? This restarts Corosync on this node.");
  for_all.verb = &verb;
  g_ptr_array_add (calls, cli_call_new_for_object (cluster, "SetAddresses", g_variant_new ("(^as)", command->words)));
  return cli_change_run (&for_all, calls, TRUE, error);
}

/**
 * cli_replace_run:
 * @command: `node replace NODE`, or `node set-address NODE ADDRESS…`
 * @error: as cli_change_run()
 *
 * Prepares a node for another machine or other addresses, and prints the join token.
 *
 * Returns: the exit code
 */
CliExit
cli_replace_run (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *node = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  const CliObject *cluster = node != NULL ? cli_model_get_single (cli_context_peek_model (context), "cluster") : NULL;
  g_autofree char *cluster_name = g_strdup (cluster != NULL ? cli_object_get_string (cluster, "Name") : "");
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  gboolean is_local = cluster != NULL && g_str_equal (cli_object_get_string (cluster, "LocalNode"), node->path);
  gboolean is_same_machine = command->words[1] != NULL;
  char **addresses = is_same_machine ? command->words + 1 : context->options->address;
  GVariantDict properties;
  CliExit code;

  if (node == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_dict_init (&properties, NULL);
  if (addresses != NULL)
    g_variant_dict_insert (&properties, "Addresses", "^as", addresses);
  g_ptr_array_add (
    calls, cli_call_new_for_object (node, "Replace", g_variant_new ("(@a{sv})", g_variant_dict_end (&properties))));
  code = cli_change_run (command, calls, TRUE, error);
  /* The local node is accepted only if it is the only one, and then it need not join again. */
  if (code == CLI_EXIT_DONE && !is_local && !context->options->plan && !cli_context_is_json (context))
    print_next_steps (context, cluster_name, is_same_machine);
  return code;
}

/* `node set-address NODE ADDRESS…`, or `node set-address NODE=ADDRESS…` for all nodes. */
CliExit
cli_replace_set_address (CliCommand *command, GError **error)
{
  if (strchr (command->words[g_strv_length (command->words) - 1], '=') != NULL)
    return set_all_addresses (command, error);
  if (command->words[1] != NULL)
    return cli_replace_run (command, error);
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                       _ ("The address is missing. Give NODE ADDRESS…, or NODE=ADDRESS for all nodes"));
  return CLI_EXIT_USAGE;
}
