/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-verb.h"

/**
 * cli_noun_find:
 * @nouns: the table of verbs
 * @name: a noun
 * @prefix: whether the beginning of a noun is enough, if no other begins so
 *
 * Returns: (nullable) (transfer none): the noun
 */
const CliNoun *
cli_noun_find (const CliNoun *nouns,
               const char    *name,
               gboolean       prefix)
{
  const CliNoun *found = NULL;

  for (const CliNoun *noun = nouns + 1; noun->verbs != NULL; noun++)
    {
      if (g_str_equal (noun->name, name))
        return noun;
      if (prefix && *name != '\0' && g_str_has_prefix (noun->name, name))
        {
          if (found != NULL)
            return NULL;
          found = noun;
        }
    }
  return found;
}

/**
 * cli_verb_find:
 * @noun: a noun
 * @name: a verb of it
 * @prefix: whether the beginning of a verb is enough, if no other of the noun begins so
 *
 * Returns: (nullable) (transfer none): the verb
 */
const CliVerb *
cli_verb_find (const CliNoun *noun,
               const char    *name,
               gboolean       prefix)
{
  const CliVerb *found = NULL;

  for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
    {
      if (g_str_equal (verb->name, name))
        return verb;
      if (prefix && *name != '\0' && g_str_has_prefix (verb->name, name))
        {
          if (found != NULL)
            return NULL;
          found = verb;
        }
    }
  return found;
}

/**
 * cli_verb_get_name:
 * @self: a verb
 *
 * Returns: (transfer full): noun and verb, as they are typed
 */
char *
cli_verb_get_name (const CliVerb *self)
{
  return self->noun != NULL ? g_strconcat (self->noun, " ", self->name, NULL) : g_strdup (self->name);
}

/**
 * cli_verb_get_usage:
 * @self: a verb
 *
 * Returns: (transfer full): noun, verb and arguments, as `group move GROUP [NODE]`
 */
char *
cli_verb_get_usage (const CliVerb *self)
{
  g_autofree char *name = cli_verb_get_name (self);
  GString *usage = g_string_new (name);

  for (const CliArgument *argument = self->arguments; argument->form != CLI_ARGUMENT_NONE; argument++)
    {
      gboolean optional = (argument->flags & CLI_ARGUMENT_OPTIONAL) != 0;

      g_string_append_printf (usage, " %s%s%s%s", optional ? "[" : "", argument->label,
                              (argument->flags & CLI_ARGUMENT_MANY) != 0 ? "…" : "", optional ? "]" : "");
    }
  return g_string_free (usage, FALSE);
}

/**
 * cli_verb_get_argument:
 * @self: a verb
 * @position: the place of a word, from 0
 *
 * Returns: (nullable) (transfer none): which argument that word is
 */
const CliArgument *
cli_verb_get_argument (const CliVerb *self,
                       guint          position)
{
  const CliArgument *argument = self->arguments;

  for (guint i = 0; argument->form != CLI_ARGUMENT_NONE; argument++, i++)
    if (i == position || (i < position && (argument->flags & CLI_ARGUMENT_MANY) != 0))
      return argument;
  return NULL;
}

/**
 * cli_verb_check_words:
 * @self: a verb
 * @words: its arguments
 * @error: %CLI_EXIT_USAGE
 *
 * Returns: whether there are neither too few nor too many
 */
gboolean
cli_verb_check_words (const CliVerb  *self,
                      char          **words,
                      GError        **error)
{
  g_autofree char *usage = cli_verb_get_usage (self);
  guint count = g_strv_length (words), position = 0;

  for (const CliArgument *argument = self->arguments; argument->form != CLI_ARGUMENT_NONE; argument++, position++)
    if (position >= count && (argument->flags & CLI_ARGUMENT_OPTIONAL) == 0)
      {
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s is missing. Usage: cluster %s"), argument->label,
                     usage);
        return FALSE;
      }
  for (guint i = 0; i < count; i++)
    if (cli_verb_get_argument (self, i) == NULL)
      {
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Unexpected argument “%s”. Usage: cluster %s"), words[i], usage);
        return FALSE;
      }
  return TRUE;
}
