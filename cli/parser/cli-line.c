/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-line.h"
#include "cluster-spelling.h"

/* Whether a word is a kind of objects that can stand before a name, as in `pause node B`. */
static gboolean
is_kind (const CliVerb *verb,
         const char    *word)
{
  g_auto(GStrv) nouns = verb->arguments[0].nouns != NULL ? g_strsplit (verb->arguments[0].nouns, ",", -1) : NULL;

  return nouns != NULL && g_strv_contains ((const char *const *) nouns, word);
}

/* `pause node B` is `pause node/B`: only short verbs, only where more words follow, so that an object may be called `node`. */
static char **
join_kind (const CliVerb *verb,
           char         **words)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *first = NULL;

  if (verb->noun != NULL || words[0] == NULL || words[1] == NULL || verb->arguments[0].form != CLI_ARGUMENT_SELF
      || !is_kind (verb, words[0]))
    return g_strdupv (words);
  first = g_strconcat (words[0], "/", words[1], NULL);
  g_strv_builder_add (builder, first);
  g_strv_builder_addv (builder, (const char **) words + 2);
  return g_strv_builder_end (builder);
}

/* Words from other cluster managers and tools, and the verbs that do the same here. */
static const struct
{
  const char *word;
  const char *verb;
} synonyms[] = {
  { "start", "online" }, { "enable", "online" }, { "stop", "offline" }, { "disable", "offline" }, { "remove", "delete" }, { "rm", "delete" },
  { "add", "create" }, { "ls", "list" }, { "migrate", "move" }, { "relocate", "move" }, { "update", "set" }, { "standby", "drain" },
  { "unstandby", "resume" }, { "cleanup", "reset" }, { "import", "apply" }, { "status", "show" },
};

/* @noun: the chapter that has no verb @word; the first one also stands for the nouns */
static gboolean
complain (const char     *word,
          const CliNoun  *noun,
          GError        **error)
{
  g_autofree char *line = noun->name != NULL ? g_strconcat ("cluster help ", noun->name, NULL) : g_strdup ("cluster help");
  ClusterSuggestion suggestion = { word };

  for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
    cluster_suggestion_consider (&suggestion, verb->name);
  for (const CliNoun *other = noun + 1; noun->name == NULL && other->verbs != NULL; other++)
    cluster_suggestion_consider (&suggestion, other->name);
  for (guint i = 0; i < G_N_ELEMENTS (synonyms); i++)
    if (g_str_equal (synonyms[i].word, word) && cli_verb_find (noun, synonyms[i].verb, FALSE) != NULL)
      suggestion.best = synonyms[i].verb;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("Unknown command “%s”. To list the commands, run “%s”"), word, line);
  cluster_suggestion_add_to_error (&suggestion, error);
  return FALSE;
}

/* The name that a new or renamed object gets has no stray blanks. */
static void
trim_new_names (CliCommand *command)
{
  for (guint i = 0; command->words[i] != NULL; i++)
    {
      const CliArgument *argument = cli_verb_get_argument (command->verb, i);
      g_autofree char *written = NULL;

      if (argument->form != CLI_ARGUMENT_TEXT || !g_str_equal (argument->label, "NAME"))
        continue;
      written = command->words[i];
      command->words[i] = cluster_spelling_trim (written);
    }
}

/**
 * cli_line_parse:
 * @context: a context
 * @words: a command line without program and options
 * @command: (out caller-allocates): the verb and its words; free the words
 * @error: %CLI_EXIT_USAGE
 *
 * Finds the verb. On a terminal the beginning of a noun or verb is enough; in scripts it is not, for a later version may have another word
 * that begins so. A noun alone means `list`, or `show` where there is nothing to list.
 *
 * Returns: whether there is such a verb, and its words are neither too few nor too many
 */
gboolean
cli_line_parse (CliContext  *context,
                char       **words,
                CliCommand  *command,
                GError     **error)
{
  gboolean prefix = context->out.is_terminal;
  const CliNoun *noun;

  command->context = context;
  command->verb = words[0] != NULL ? cli_verb_find (context->nouns, words[0], FALSE) : cli_verb_find (context->nouns, "status",
                                                                                                 FALSE);
  noun = words[0] != NULL && command->verb == NULL ? cli_noun_find (context->nouns, words[0], prefix) : NULL;
  if (noun != NULL)
    {
      if (words[1] == NULL)
        command->verb = cli_verb_find (noun, "list", FALSE) != NULL ? cli_verb_find (noun, "list",
                                                                                     FALSE) : cli_verb_find (noun,
                                                                                                             "show", FALSE);
      else
        command->verb = cli_verb_find (noun, words[1], prefix);
      if (command->verb == NULL)
        return complain (words[1] != NULL ? words[1] : words[0], noun, error);
      words += words[1] != NULL ? 2 : 1;
    }
  else if (words[0] != NULL)
    {
      if (command->verb == NULL)
        command->verb = cli_verb_find (context->nouns, words[0], prefix);
      if (command->verb == NULL)
        return complain (words[0], context->nouns, error);
      words++;
    }
  command->words = join_kind (command->verb, words);
  if (!cli_verb_check_words (command->verb, command->words, error))
    {
      g_clear_pointer (&command->words, g_strfreev);
      return FALSE;
    }
  trim_new_names (command);
  return TRUE;
}
