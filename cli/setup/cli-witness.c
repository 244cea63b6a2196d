/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-change.h"
#include "cli-plan.h"
#include "cli-value.h"
#include "cli-witness.h"
#include "cluster-error.h"
#include "cluster-spelling.h"

static const char *
spell_property (const char *word)
{
  static const char *const names[] = { "Host", "Path", "Token" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (cluster_spelling_is_property (names[i], word))
      return names[i];
  return word;
}

static CliCall *
make_call (const char *kind,
           GVariant   *properties)
{
  return cli_call_new (cluster_kind_find ("quorum"), "/org/cluster/Cluster", "quorum", "SetWitness", g_variant_new ("(s@a{sv})", kind, properties));
}

/* Asks for a plan, so that a refusal leaves no record on the server. */
static gboolean
may_enroll (CliContext  *context,
            const char  *host,
            GError     **error)
{
  CliCall *call = make_call ("server", g_variant_new_parsed ("{'Host': <%s>}", host));
  g_autoptr(GVariant) plan = cli_context_connect (context, error) != NULL ? cli_plan_fetch_one (context, call, NULL, error) : NULL;

  cli_call_free (call);
  return plan != NULL;
}

static char *
enroll (CliContext  *context,
        const char  *host,
        GError     **error)
{
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *const[]) { host, NULL });
  g_autoptr(GError) cause = NULL;
  const char *at = strrchr (host, '@'), *machine = at != NULL ? at + 1 : host;
  char *token;

  if (!may_enroll (context, machine, error))
    return NULL;
  cluster_remote_set_interactive (remote, cli_context_may_ask (context));
  token = cluster_remote_enroll_witness (remote, NULL, &cause);
  if (at == NULL && g_error_matches (cause, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    cli_context_warn (context, _("To log in as a user with sudo instead of root, write Host=USER@HOST."));
  if (token == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_REFUSED,
                 _("%s. Without ssh, run “cluster-witness-server enroll” there as root, and enter its token here: "
                   "cluster quorum witness server Host=%s 'Token=?'"), cause->message, machine);
  return token;
}

/* Reads the token from where the user said, or else gets one over SSH. */
static gboolean
add_token (CliCommand    *command,
           GVariantDict  *properties,
           GError       **error)
{
  g_autofree char *token = NULL;
  const char *source, *host;

  if (g_variant_dict_lookup (properties, "Token", "&s", &source))
    token = *source == '@' || g_str_equal (source, "-") || g_str_equal (source, "?")
              ? cli_value_read_secret (command->context, "Token", source, error) : g_strdup (source);
  else if (command->context->options->demo) /* its servers are simulated */
    token = g_strdup ("demo");
  else if (!command->context->options->plan && g_strv_length ((char **) command->words) == 2 && g_variant_dict_lookup (properties, "Host", "&s", &host))
    token = enroll (command->context, host, error);
  else
    return TRUE;
  if (token != NULL)
    g_variant_dict_insert (properties, "Token", "s", token);
  return token != NULL;
}

/* The user name is only for the enrollment. */
static void
remove_user (GVariantDict *properties)
{
  g_autofree char *host = NULL;

  if (g_variant_dict_lookup (properties, "Host", "s", &host) && strchr (host, '@') != NULL)
    g_variant_dict_insert (properties, "Host", "s", strrchr (host, '@') + 1);
}

/**
 * cli_witness_run:
 * @command: a command: a kind of witness, and NAME=VALUE words that are given as strings
 * @error: %CLI_EXIT_USAGE; as cli_change_run()
 *
 * Chooses the witness.
 *
 * Returns: the exit code
 */
CliExit
cli_witness_run (CliCommand  *command,
                 GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_auto(GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  g_autofree char *kind = cluster_spelling_find_choice (command->verb->arguments[0].nouns, command->words[0]);

  for (guint i = 1; command->words[i] != NULL; i++)
    {
      g_auto(GStrv) parts = g_strsplit (command->words[i], "=", 2);

      if (parts[0] == NULL || parts[1] == NULL)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not in the form NAME=VALUE"), command->words[i]);
          return CLI_EXIT_USAGE;
        }
      g_variant_dict_insert (&properties, spell_property (parts[0]), "s", parts[1]);
    }
  if (g_strcmp0 (kind, "server") == 0 && !add_token (command, &properties, error))
    return CLI_EXIT_REFUSED;
  remove_user (&properties);
  g_ptr_array_add (calls, make_call (kind != NULL ? kind : command->words[0], g_variant_dict_end (&properties)));
  return cli_change_run (command, calls, TRUE, error);
}
