/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-accept.h"
#include "cli-change.h"
#include "cli-drift.h"

/* `cluster resource accept` adds to AcceptedDifferences. */

/* A directory covers its contents. */
static void
add_name (GPtrArray *names, const char *name)
{
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *directory = g_strconcat (names->pdata[i], "/", NULL);

      if (g_str_equal (name, names->pdata[i]) || g_str_has_prefix (name, directory))
        return;
    }
  g_ptr_array_add (names, (gpointer) name);
}

static gboolean
add_word (GPtrArray *names, const char *word, GError **error)
{
  if (*word != '/' && strchr (word, ':') == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                   _ ("“%s” is not an absolute path, package:NAME, user:NAME or group:NAME"), word);
      return FALSE;
    }
  add_name (names, word);
  return TRUE;
}

CliExit
cli_accept_run (CliCommand *command, GError **error)
{
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autoptr (GVariant) reply = NULL, differences = NULL, before = NULL;
  const CliObject *resource = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  const char *name;

  if (resource == NULL)
    return CLI_EXIT_NOT_FOUND;
  if (command->words[1] == NULL && (reply = cli_drift_compare (command, &resource, error)) == NULL)
    return CLI_EXIT_GENERAL;
  before = cli_object_get (resource, "AcceptedDifferences");
  for (gsize i = 0; before != NULL && i < g_variant_n_children (before); i++)
    {
      g_variant_get_child (before, i, "&s", &name);
      g_ptr_array_add (names, (gpointer) name);
    }
  for (guint i = 1; command->words[i] != NULL; i++)
    if (!add_word (names, command->words[i], error))
      return CLI_EXIT_USAGE;
  differences = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  for (gsize i = 0; differences != NULL && i < g_variant_n_children (differences); i++)
    {
      g_autoptr (GVariant) difference = g_variant_get_child_value (differences, i);

      if (g_variant_lookup (difference, "name", "&s", &name) && !g_variant_lookup (difference, "checkpoint", "s", NULL))
        add_name (names, name);
    }
  g_ptr_array_add (calls,
                   cli_call_new_for_object (
                     resource, "SetProperties",
                     g_variant_new_parsed ("({'AcceptedDifferences': %v},)",
                                           g_variant_new_strv ((const char *const *) names->pdata, names->len))));
  return cli_change_run (command, calls, TRUE, error);
}
