/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-command.h"
#include "cluster-error.h"

/**
 * cluster_command_parse:
 * @property: the property's name, for the message
 * @command: (nullable): a command with quotes as a shell understands them
 * @argv: (out) (nullable): its words; %NULL when @command is empty
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT when a quote is not closed
 *
 * Splits a command line. No shell is involved: nothing is expanded or redirected.
 *
 * Returns: whether it could be split
 */
gboolean
cluster_command_parse (const char *property, const char *command, char ***argv, GError **error)
{
  g_autoptr (GError) problem = NULL;

  *argv = NULL;
  if (command == NULL || g_shell_parse_argv (command, NULL, argv, &problem)
      || g_error_matches (problem, G_SHELL_ERROR, G_SHELL_ERROR_EMPTY_STRING))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("cannot parse %s: %s; check for unmatched quotes"), property, problem->message);
  return FALSE;
}

/* Adds to @problems, an aa{sv}, if @property is invalid. With @is_local, the program must also exist on this node. */
void
cluster_command_validate (GVariantBuilder *problems,
                          GVariant *properties,
                          const char *property,
                          gboolean is_required,
                          gboolean is_local)
{
  const char *command = "";
  g_auto (GStrv) argv = NULL;
  g_autofree char *found = NULL, *message = NULL;
  g_autoptr (GError) error = NULL;

  g_variant_lookup (properties, property, "&s", &command);
  if (!cluster_command_parse (property, command, &argv, &error))
    message = g_strdup (error->message);
  else if (argv == NULL && is_required)
    message = g_strdup_printf (_ ("%s is empty; set it to the program to run"), property);
  else if (argv != NULL && is_local)
    {
      found = g_find_program_in_path (argv[0]);
      if (found == NULL)
        message = g_strdup_printf (
          _ ("program '%.256s' was not found on this node; install it or use its absolute path"), argv[0]);
    }
  if (message != NULL)
    g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

/* Returns FALSE if it was cancelled. */
gboolean
cluster_command_pause (guint milliseconds, GCancellable *cancellable)
{
  GPollFD fd = { .fd = -1 };

  if (!g_cancellable_make_pollfd (cancellable, &fd))
    return FALSE;
  g_poll (&fd, 1, (int) milliseconds);
  g_cancellable_release_fd (cancellable);
  return !g_cancellable_is_cancelled (cancellable);
}
