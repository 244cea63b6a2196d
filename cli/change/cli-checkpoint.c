/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-call.h"
#include "cli-checkpoint.h"
#include "cli-json.h"
#include "cli-plan.h"

/* ResolveCheckpoint returns nothing, so Sync makes its plan. */
static CliExit
run_plan (CliCommand *command, const CliObject *resource, GVariantDict *options, GError **error)
{
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr (GVariant) all = NULL;

  g_variant_dict_insert (options, "checkpoint", "s", command->words[1]);
  g_variant_dict_insert (options, "version", "s", command->words[2]);
  all = g_variant_ref_sink (g_variant_dict_end (options));
  g_ptr_array_add (calls, cli_call_new_for_object (resource, "Sync", g_variant_new ("()")));
  return cli_plan_run_calls (command->context, calls, all, error);
}

/* cluster resource resolve-checkpoint RESOURCE PATH local|cluster */
CliExit
cli_checkpoint_run_resolve (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const CliObject *object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error),
                  *node;
  const char *path = command->words[1], *version = command->words[2];
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) reply = NULL;

  if (object == NULL)
    return CLI_EXIT_USAGE;
  if (context->options->node != NULL)
    {
      node = cli_model_find (context->model, "node", context->options->node, error);
      if (node == NULL)
        return CLI_EXIT_NOT_FOUND;
      g_variant_dict_insert (&options, "node", "o", node->path);
    }
  if (context->options->reason != NULL)
    g_variant_dict_insert (&options, "reason", "s", context->options->reason);
  if (context->options->request_id != NULL)
    g_variant_dict_insert (&options, "request-id", "s", context->options->request_id);
  if (context->options->plan)
    return run_plan (command, object, &options, error);
  reply = cli_context_call (context, object->path, object->kind->name, "ResolveCheckpoint",
                            g_variant_new ("(ss@a{sv})", path, version, g_variant_dict_end (&options)), "()", error);
  if (reply == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("checkpoint");

      json_object_set_string_member (document, "path", path);
      json_object_set_string_member (document, "version", version);
      cli_json_print (context, document);
    }
  else
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, path);

      cli_terminal_print (&context->out, CLI_COLOUR_NONE,
                          g_str_equal (version, "local") ? _ ("%s: the node's version is saved for all nodes\n")
                                                         : _ ("%s: the node has the cluster's version\n"),
                          clean);
    }
  return CLI_EXIT_DONE;
}
