/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-change.h"
#include "cli-json.h"
#include "cli-overview.h"
#include "cli-platform.h"
#include "cli-problems.h"
#include "cli-settings.h"
#include "cli-setup.h"
#include "cli-ssh.h"
#include "cluster-text-file.h"

#define SETUP "/org/cluster/Setup"
#define START_LIMIT_US (90 * G_USEC_PER_SEC)
#define LOOK_AGAIN_US (G_USEC_PER_SEC / 5)
#define FIRST_PORT 5405
#define TOKEN_MAX (256 * 1024)

/* Machines become nodes: the service on each does it, and ssh brings the one what the other says. */

static char **
no_addresses (void)
{
  return g_new0 (char *, 1);
}

/* Whether the service says so now; while it begins anew it says nothing. */
static gboolean
state_is (CliContext *context,
          const char *state)
{
  CliModel *model;
  const CliObject *setup;

  cli_context_forget (context);
  model = cli_context_get_model (context, NULL);
  setup = model != NULL ? cli_model_get_single (model, "setup") : NULL;
  return setup != NULL && g_str_equal (cli_object_get_string (setup, "State"), state);
}

static gboolean
runs (CliContext *context)
{
  return state_is (context, "running");
}

/* A node that has just joined shows the past until it has caught up. */
static gboolean
is_up (CliContext *context)
{
  const CliObject *cluster = runs (context) ? cli_model_get_single (context->model, "cluster") : NULL;
  const CliObject *node = cluster != NULL ? cli_model_get (context->model, cli_object_get_string (cluster, "LocalNode")) : NULL;

  return node != NULL && g_str_equal (cli_object_get_string (node, "State"), "up");
}

static gboolean
belongs_to_none (CliContext  *context,
                 GError     **error)
{
  if (!runs (context))
    return TRUE;
  g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("configuration: This machine is already in a cluster. "
                                                                  "To leave that cluster, run: cluster setup remove"));
  return FALSE;
}

/* What stops it before anything is changed; the first is the message, the others are told before. */
static gboolean
check_machine (CliContext         *context,
               const char         *name,
               const char         *host,
               const char *const  *addresses,
               GError            **error)
{
  g_autoptr(GVariant) reply = NULL, findings = NULL;
  const char *at = host != NULL ? strrchr (host, '@') : NULL;
  GVariantDict what;

  g_variant_dict_init (&what, NULL);
  g_variant_dict_insert (&what, "name", "s", name);
  g_variant_dict_insert (&what, "addresses", "^as", addresses);
  g_variant_dict_insert (&what, "replace", "b", context->options->replace);
  if (host != NULL)
    g_variant_dict_insert (&what, "host", "s", at != NULL ? at + 1 : host);
  reply = cli_context_call (context, SETUP, "Setup", "Check", g_variant_new ("(@a{sv})", g_variant_dict_end (&what)), "(aa{sv})", error);
  if (reply == NULL)
    return FALSE;
  findings = g_variant_get_child_value (reply, 0);
  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);
      const char *severity = "", *topic = "", *text = "", *advice = "";

      g_variant_lookup (finding, "severity", "&s", &severity);
      g_variant_lookup (finding, "topic", "&s", &topic);
      g_variant_lookup (finding, "what", "&s", &text);
      g_variant_lookup (finding, "advice", "&s", &advice);
      if (!g_str_equal (severity, "error"))
        cli_terminal_print (&context->err, CLI_COLOUR_WARNING, "%s: %s. %s\n", topic, text, advice);
      else if (error == NULL || *error == NULL)
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, "%s: %s. %s", topic, text, advice);
      else
        cli_terminal_print (&context->err, CLI_COLOUR_ERROR, "%s: %s. %s\n", topic, text, advice);
    }
  return error == NULL || *error == NULL;
}

/* The service ends and begins anew as the cluster's; then there is something to show. */
static CliExit
show_cluster (CliContext  *context,
              const char  *done,
              GError     **error)
{
  gint64 end = g_get_monotonic_time () + START_LIMIT_US;
  CliOverview overview = { context, NULL, FALSE, FALSE, NULL };
  JsonObject *document;

  while (!is_up (context))
    {
      if (g_get_monotonic_time () > end && runs (context))
        break;
      if (g_get_monotonic_time () > end)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_RUNNING, _("%s, but the cluster service has not restarted yet. "
                                                                  "To find the cause, run: journalctl -u clusterd"), done);
          return CLI_EXIT_RUNNING;
        }
      g_usleep (LOOK_AGAIN_US);
    }
  if (cli_context_is_json (context))
    {
      document = cli_json_document ("setup");
      json_object_set_object_member (document, "setup", cli_json_from_object (context->model, cli_model_get_single (context->model, "setup")));
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", done);
  overview.model = context->model;
  overview.is_new = TRUE;
  cli_problems_refresh (context, overview.model, NULL);
  cli_overview_print (&overview);
  return CLI_EXIT_DONE;
}

static gboolean
call (CliCommand  *command,
      const char  *method,
      GVariant    *arguments,
      GError     **error)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (arguments), options = cli_call_make_options (command, error), reply = NULL;

  if (options == NULL)
    return FALSE;
  cli_context_set_subject (command->context, "setup");
  reply = cli_context_call (command->context, SETUP, "Setup", method, cli_call_join (owned, options), "(oa{sv})", error);
  return reply != NULL;
}

/* The host name may not resolve on another machine, and root may be unable to log in. */
static void
describe_join (CliContext  *context,
               char       **addresses)
{
  g_autoptr(GPtrArray) interfaces = cli_model_list (context->model, cluster_kind_find ("interface"));
  const char *user = context->options->host == NULL ? g_getenv ("SUDO_USER") : NULL;
  const char *host = addresses[0] != NULL ? addresses[0]
                     : interfaces->len > 0 ? cli_object_get_string (interfaces->pdata[0], "Address") : g_get_host_name ();
  g_autoptr(GString) ports = g_string_new (G_STRINGIFY (FIRST_PORT)), command = g_string_new (NULL);
  guint n_networks = g_strv_length (addresses);

  if (user != NULL)
    g_string_printf (command, "sudo cluster join %s@%s", user, host);
  else
    g_string_printf (command, "cluster join %s", host);
  if (n_networks > 1)
    g_string_append_printf (ports, "-%u", FIRST_PORT + n_networks - 1);
  for (guint i = 0; n_networks > 1 && i < n_networks; i++)
    g_string_append_printf (command, " --address=ADDRESS%u", i + 1);
  cli_terminal_print (&context->out, CLI_COLOUR_NONE,
                      n_networks > 1 ? _("To add a node, allow UDP ports %s and TCP port 22 between the nodes, then run on the new machine: %s\n")
                                     : _("To add a node, allow UDP port %s and TCP port 22 between the nodes, then run on the new machine: %s\n"),
                      ports->str, command->str);
}

/**
 * cli_setup_run_create:
 * @command: a command: the name of the cluster
 * @error: what is in the way, its topic first; or as the service answers
 *
 * Makes a cluster of this machine, and shows it.
 *
 * Returns: the exit code
 */
CliExit
cli_setup_run_create (CliCommand  *command,
                      GError     **error)
{
  CliContext *context = command->context;
  g_auto(GStrv) addresses = context->options->address != NULL ? g_strdupv (context->options->address) : no_addresses ();
  g_autofree char *done = g_strdup_printf (_("The cluster “%s” was created"), command->words[0]);
  GVariantDict properties;
  CliExit code;

  if (!belongs_to_none (context, error) || (*addresses != NULL && !check_machine (context, command->words[0], NULL, (const char *const *) addresses, error)))
    return CLI_EXIT_REFUSED;
  g_variant_dict_init (&properties, NULL);
  g_variant_dict_insert (&properties, "addresses", "^as", addresses);
  g_variant_dict_insert (&properties, "replace", "b", context->options->replace);
  if (context->options->node != NULL)
    g_variant_dict_insert (&properties, "node", "s", context->options->node);
  if (!call (command, "Create", g_variant_new ("(s@a{sv})", command->words[0], g_variant_dict_end (&properties)), error))
    return CLI_EXIT_GENERAL;
  code = show_cluster (context, done, error);
  if (code == CLI_EXIT_DONE && !cli_context_is_json (context))
    describe_join (context, addresses);
  if (code == CLI_EXIT_DONE && !cli_context_is_json (context))
    cli_platform_describe (context);
  return code;
}

static const char *
get_node_name (CliContext *context)
{
  return context->options->node != NULL ? context->options->node : g_get_host_name ();
}

/* What the cluster has found on its way to this machine. */
static void
print_warnings (CliContext *context,
                JsonNode   *answer)
{
  g_autoptr(JsonNode) found = json_path_query ("$.items[0].warnings[*]", answer, NULL);
  JsonArray *warnings = json_node_get_array (found);

  for (guint i = 0; i < json_array_get_length (warnings); i++)
    {
      g_autofree char *clean = cli_terminal_clean (&context->err, json_array_get_string_element (warnings, i));

      cli_terminal_print (&context->err, CLI_COLOUR_WARNING, "%s\n", clean);
    }
}

static char *
find_token (CliContext  *context,
            const char  *output,
            const char  *host,
            GError     **error)
{
  g_autoptr(JsonParser) parser = json_parser_new ();
  g_autoptr(JsonNode) found = NULL;
  JsonArray *tokens;

  if (json_parser_load_from_data (parser, output, -1, error))
    found = json_path_query ("$.items[0].token", json_parser_get_root (parser), NULL);
  tokens = found != NULL ? json_node_get_array (found) : NULL;
  if (tokens != NULL && json_array_get_length (tokens) == 1)
    {
      print_warnings (context, json_parser_get_root (parser));
      return g_strdup (json_array_get_string_element (tokens, 0));
    }
  g_clear_error (error);
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_GENERAL, _("version: Cannot parse the output of “cluster node add” on "
                                                          "“%s”. Install the same version on both machines"), host);
  return NULL;
}

/* What a command there said of its failure, without what only programs read. */
static void
make_readable (const char  *host,
               GError     **error)
{
  g_autoptr(JsonParser) parser = json_parser_new ();
  g_autoptr(JsonNode) found = NULL;
  const char *start = strchr ((*error)->message, '{');

  if (start != NULL && json_parser_load_from_data (parser, start, -1, NULL))
    found = json_path_query ("$.error.message", json_parser_get_root (parser), NULL);
  if (found == NULL || json_array_get_length (json_node_get_array (found)) != 1)
    return;
  g_clear_error (error);
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED, _("%s reports: %s"), host, json_array_get_string_element (json_node_get_array (found), 0));
}

/* (transfer full) (nullable): what the cluster compares before it takes this machine into its list */
static char *
make_speaks (CliContext *context)
{
  CliModel *model = cli_context_get_model (context, NULL);
  const CliObject *setup = model != NULL ? cli_model_get_single (model, "setup") : NULL;
  guint64 level = setup != NULL ? cli_object_get_number (setup, "ProtocolLevel") : 0;

  return level != 0 ? g_strdup_printf ("--speaks=%" G_GUINT64_FORMAT "/%s", level, cli_object_get_string (setup, "Version")) : NULL;
}

/* Has HOST take this machine into the list of nodes: the answer holds what is needed to join. */
static char *
fetch_token (CliContext         *context,
             const char         *host,
             const char *const  *addresses,
             GError            **error)
{
  g_autoptr(GPtrArray) words = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *output = NULL, *speaks = NULL;

  for (guint i = 0; i < 4; i++)
    g_ptr_array_add (words, g_strdup (((const char *const[]) { "cluster", "--json=short", "node", "add" })[i]));
  g_ptr_array_add (words, g_strdup (get_node_name (context)));
  for (; *addresses != NULL; addresses++)
    g_ptr_array_add (words, g_strdup_printf ("--address=%s", *addresses));
  speaks = make_speaks (context);
  if (speaks != NULL)
    g_ptr_array_add (words, g_steal_pointer (&speaks));
  g_ptr_array_add (words, NULL);
  output = cli_ssh_run (host, (const char *const *) words->pdata, cli_context_may_ask (context), error);
  if (output == NULL && error != NULL)
    make_readable (host, error);
  return output != NULL ? find_token (context, output, host, error) : NULL;
}

static char *
get_token (CliContext   *context,
           const char   *host,
           GError      **error)
{
  g_auto(GStrv) addresses = g_strdupv (context->options->address);

  if ((context->options->token != NULL || context->options->token_file != NULL) && (addresses != NULL || context->options->node != NULL))
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("The join token already contains the node's name "
                                                                    "and addresses. Omit --node and --address"));
      return NULL;
    }
  if (context->options->token != NULL)
    return g_strdup (context->options->token);
  if (context->options->token_file != NULL)
    return cluster_text_read_file (context->options->token_file, TOKEN_MAX, error);
  if (host == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("A cluster node or a join token is required. Run "
                                                                    "“cluster join HOST”, or “cluster join "
                                                                    "--token-file=FILE” with a token from “cluster node "
                                                                    "add”"));
      return NULL;
    }
  if (addresses == NULL)
    {
      addresses = g_new0 (char *, 2);
      addresses[0] = cli_ssh_find_own_address (host, error);
      if (addresses[0] == NULL)
        return NULL;
    }
  if (!check_machine (context, get_node_name (context), host, (const char *const *) addresses, error))
    return NULL;
  return fetch_token (context, host, (const char *const *) addresses, error);
}

/**
 * cli_setup_run_join:
 * @command: a command: a node of the cluster
 * @error: what is in the way, its topic first; or as the services answer
 *
 * Joins this machine to a cluster, and shows it.
 *
 * Returns: the exit code
 */
CliExit
cli_setup_run_join (CliCommand  *command,
                    GError     **error)
{
  CliContext *context = command->context;
  const char *host = command->words[0];
  g_autofree char *token = belongs_to_none (context, error) ? get_token (context, host, error) : NULL;
  GVariantDict properties;

  if (token == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_dict_init (&properties, NULL);
  g_variant_dict_insert (&properties, "token", "s", token);
  g_variant_dict_insert (&properties, "replace", "b", context->options->replace);
  if (call (command, "Join", g_variant_new ("(s@a{sv})", host != NULL ? host : "", g_variant_dict_end (&properties)), error))
    return show_cluster (context, _("This machine has joined the cluster"), error);
  if (context->options->token == NULL && context->options->token_file == NULL)
    g_prefix_error (error, _("“%1$s” was added to the cluster but has not joined. Repeat this command, or run “cluster "
                             "node evict %1$s” on a member. Cause: "),
                    get_node_name (context));
  return CLI_EXIT_GENERAL;
}

/**
 * cli_setup_run_remove:
 * @command: a command
 * @error: as cli_change_run_verb()
 *
 * Takes this machine out of its cluster, and waits until it can be taken into another one: the service begins anew.
 *
 * Returns: the exit code
 */
CliExit
cli_setup_run_remove (CliCommand  *command,
                      GError     **error)
{
  gint64 end = g_get_monotonic_time () + START_LIMIT_US;
  CliExit code = cli_change_run_verb (command, error);

  while (code == CLI_EXIT_DONE && !command->context->options->plan && !state_is (command->context, "none"))
    {
      if (g_get_monotonic_time () > end)
        {
          g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_RUNNING,
                               _("This machine has left the cluster, but the cluster service has not restarted yet. To "
                                 "find the cause, run: journalctl -u clusterd"));
          return CLI_EXIT_RUNNING;
        }
      g_usleep (LOOK_AGAIN_US);
    }
  return code;
}

static GVariant *
read_properties (CliCommand  *command,
                 GError     **error)
{
  g_autoptr(CliSettings) settings = cli_settings_parse (command->context, cluster_kind_find ("node"), NULL, NULL, command->words + 1, error);

  if (settings != NULL && g_hash_table_size (settings->private) > 0)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Private properties cannot be set at creation. Set them "
                                                          "afterward with: cluster %s set NAME --private PROPERTY=VALUE"), "node");
  else if (settings != NULL)
    return g_variant_ref_sink (cli_settings_to_variant (settings->common));
  return NULL;
}

/**
 * cli_setup_run_add:
 * @command: a command: the name of the new node, and properties
 * @error: as cli_change_run()
 *
 * Takes a machine into the list of nodes, and prints what it needs to join.
 *
 * Returns: the exit code
 */
CliExit
cli_setup_run_add (CliCommand  *command,
                   GError     **error)
{
  const CliOptions *options = command->context->options;
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autofree char *reference = g_strdup_printf ("node/%s", command->words[0]);
  g_autoptr(GVariant) given = NULL;
  GVariantDict properties;
  const char *version;
  gint64 clock;

  if (options->address == NULL)
    {
      g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("--address is missing. Give one for each network: "
                                                                    "cluster node add NAME --address=ADDRESS"));
      return CLI_EXIT_USAGE;
    }
  given = read_properties (command, error);
  if (given == NULL)
    return CLI_EXIT_USAGE;
  g_variant_dict_init (&properties, given);
  g_variant_dict_insert (&properties, "Addresses", "^as", options->address);
  if (options->clock != NULL && g_ascii_string_to_signed (options->clock, 10, 0, G_MAXINT64, &clock, NULL))
    g_variant_dict_insert (&properties, "Clock", "x", clock);
  if (options->speaks != NULL && (version = strchr (options->speaks, '/')) != NULL)
    {
      g_variant_dict_insert (&properties, "ProtocolLevel", "u", (guint) g_ascii_strtoull (options->speaks, NULL, 10));
      g_variant_dict_insert (&properties, "Version", "s", version + 1);
    }
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("cluster"), "/org/cluster/Cluster", reference, "AddNode",
                                        g_variant_new ("(s@a{sv})", command->words[0], g_variant_dict_end (&properties))));
  return cli_change_run (command, calls, TRUE, error);
}
