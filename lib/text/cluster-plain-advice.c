/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-plain-advice.h"

/*
 * Reads the advice of senders that have only a text: errors, reviews, status messages, explanations, and the modules
 * and services of release 0.5. Such advice ends in a colon and a `cluster` command. Give new advice a ClusterRemedy
 * instead.
 *
 * Remedies are read from the English text. Only an error, and a text that is shortened for display, arrive here
 * translated. The test `administrator-remedies` checks those in every language.
 */

#define COMMANDS_MAX 8
#define NODE_OPTION "--node"

/* The command begins where this ends. */
#define INTRODUCTION "(?:: |：)(?=cluster )"
/* It ends with its clause. */
#define COMMAND "(?:'[^']*'|\\\\.|[^.;,。；，؛،\n]|[.;,](?! |$))+"
/* Explain suggests a drill in quotation marks. */
#define QUOTED_DRILL "[\\p{Pi}\\p{Ps}]\\s?cluster drill "
#define CLAUSE ".+?(?:[.;؛] |[。；]|\\z)"

static gboolean
is_verb (const ClusterAdvice *self, const char *noun, const char *verb)
{
  return g_str_equal (self->words[1], noun) && g_str_equal (self->words[2], verb);
}

static void
read_settings (ClusterAdvice *self)
{
  gboolean is_cluster = g_str_equal (self->words[1], "cluster");
  char **settings = self->words + (is_cluster ? 3 : 4);

  for (guint i = 0; settings[i] != NULL; i++)
    if (!g_regex_match_simple ("^[A-Za-z0-9]+=", settings[i], 0, 0))
      return;
  if (settings[0] == NULL)
    return;
  self->name = is_cluster ? NULL : self->name;
  self->remedy.action = "properties";
  self->remedy.settings = (const char *const *) settings;
}

static void
read_volume_command (ClusterAdvice *self)
{
  if (is_verb (self, "volume", "grow"))
    {
      self->remedy.action = "grow-volume";
      return;
    }
  if (is_verb (self, "volume", "replace"))
    self->remedy.action = "replace-copy";
  else if (is_verb (self, "volume", "use"))
    self->remedy.action = "use-copy";
  else if (is_verb (self, "volume", "pool"))
    self->remedy.action = "set-pool";
  if (self->remedy.action != NULL && !g_str_equal (self->words[4], "NODE"))
    self->remedy.node = self->words[4];
}

/* Whether @words are empty, or only name a node. */
static gboolean
read_node_option (ClusterAdvice *self, char **words)
{
  guint count = g_strv_length (words);

  if (count == 1 && g_str_has_prefix (words[0], NODE_OPTION "="))
    self->remedy.node = words[0] + strlen (NODE_OPTION "=");
  else if (count == 2 && g_str_equal (words[0], NODE_OPTION))
    self->remedy.node = words[1];
  return count == 0 || self->remedy.node != NULL;
}

static void
read_resource_command (ClusterAdvice *self)
{
  gboolean is_log = is_verb (self, "resource", "log"), is_control = is_verb (self, "resource", "control");
  gboolean has_path = is_verb (self, "resource", "accept") || is_verb (self, "resource", "add-checkpoint");

  if (!is_log && (self->words[4] == NULL || !(is_control || has_path)))
    return;
  if (!read_node_option (self, self->words + (is_log ? 4 : 5)))
    return;
  self->remedy.action = self->words[2];
  self->remedy.control = is_control ? self->words[4] : NULL;
  self->remedy.path = has_path ? self->words[4] : NULL;
}

/* Returns NULL if a shell could not read @command. */
ClusterAdvice *
cluster_advice_new (const char *command)
{
  g_autoptr (ClusterAdvice) self = g_new0 (ClusterAdvice, 1);
  int count;

  self->remedy.command = self->command = g_strstrip (g_strdup (command));
  if (!g_shell_parse_argv (command, &count, &self->words, NULL))
    return NULL;
  if (count < 4)
    return g_steal_pointer (&self);
  self->noun = self->words[1];
  self->name = self->words[3];
  if (is_verb (self, "cluster", "set") || is_verb (self, "group", "set") || is_verb (self, "resource", "set"))
    read_settings (self);
  else if (g_str_equal (self->noun, "volume") && count > 4)
    read_volume_command (self);
  else
    read_resource_command (self);
  return g_steal_pointer (&self);
}

void
cluster_advice_free (ClusterAdvice *self)
{
  g_free (self->command);
  g_strfreev (self->words);
  g_free (self);
}

/* Returns: (element-type ClusterAdvice): the commands that @text advises */
GPtrArray *
cluster_plain_advice_list (const char *text)
{
  GPtrArray *list = g_ptr_array_new_with_free_func ((GDestroyNotify) cluster_advice_free);
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GRegex) pattern = NULL;

  if (strstr (text, "cluster ") == NULL || !g_utf8_validate (text, -1, NULL))
    return list;
  pattern = g_regex_new (INTRODUCTION "(" COMMAND ")", 0, 0, NULL);
  for (g_regex_match (pattern, text, 0, &match); g_match_info_matches (match) && list->len < COMMANDS_MAX;
       g_match_info_next (match, NULL))
    {
      g_autofree char *command = g_match_info_fetch (match, 1);
      ClusterAdvice *advice = cluster_advice_new (command);

      if (advice != NULL)
        g_ptr_array_add (list, advice);
    }
  return list;
}

/* Whether an English @text advises a `cluster` command. */
gboolean
cluster_plain_advice_has_command (const char *text)
{
  return strstr (text, ": cluster ") != NULL;
}

/* Returns the cause of an English text "CAUSE; ADVICE run: COMMAND". @remedy points into @text, or is NULL. */
char *
cluster_plain_advice_split (const char *text, const char **remedy)
{
  const char *found = g_strrstr (text, " run: ");
  const char *clause = found != NULL ? g_strrstr_len (text, found + 1 - text, "; ") : NULL;

  *remedy = clause != NULL ? clause + strlen ("; ") : NULL;
  return clause != NULL ? g_strndup (text, clause - text) : g_strdup (text);
}

static gboolean
has_advice (const char *text)
{
  return strstr (text, "cluster ") != NULL && g_utf8_validate (text, -1, NULL)
         && g_regex_match_simple (INTRODUCTION "|" QUOTED_DRILL, text, 0, 0);
}

/* Returns @text without the sentences and clauses that advise a command, for a client that has buttons. */
char *
cluster_plain_advice_remove (const char *text)
{
  g_autoptr (GString) kept = g_string_new (NULL);
  g_autoptr (GRegex) pattern = NULL, loose_end = NULL;
  g_autoptr (GMatchInfo) match = NULL;

  if (!has_advice (text))
    return g_strdup (text);
  pattern = g_regex_new (CLAUSE, G_REGEX_DOTALL, 0, NULL);
  for (g_regex_match (pattern, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *clause = g_match_info_fetch (match, 0);

      if (!has_advice (clause))
        g_string_append (kept, clause);
    }
  loose_end = g_regex_new ("[\\s;؛；]+$", 0, 0, NULL);
  return g_regex_replace_literal (loose_end, kept->str, -1, 0, "", 0, NULL);
}

/* Likewise, but what is left ends in a period. */
char *
cluster_plain_advice_remove_from_sentence (const char *sentence)
{
  g_autofree char *kept = cluster_plain_advice_remove (sentence);
  gunichar last = *kept != '\0' ? g_utf8_get_char (g_utf8_prev_char (kept + strlen (kept))) : '.';

  if (last == '.' || last == U'。' || g_str_equal (kept, sentence))
    return g_steal_pointer (&kept);
  return g_strconcat (kept, g_unichar_iswide (last) ? "。" : ".", NULL);
}

/* Returns @text with @label in place of the first mention of @option, for a client that has a control for it. */
char *
cluster_plain_advice_rename_option (const char *text, const char *option, const char *label)
{
  const char *start = strstr (text, option), *end = start != NULL ? start + strlen (option) : NULL;
  int length;

  if (start == NULL)
    return g_strdup (text);
  /* A placeholder can be translated, but Chinese and Japanese have no space after it. */
  for (length = 0; *end == '=' && end[length + 1] != '\0';)
    {
      gunichar letter = g_utf8_get_char (end + length + 1);

      if (g_unichar_iswide (letter) || !(g_unichar_isalnum (letter) || strchr ("_/:-", end[length + 1]) != NULL))
        break;
      length += g_unichar_to_utf8 (letter, NULL);
    }
  return g_strdup_printf ("%.*s“%s%s%.*s”%s", (int) (start - text), text, label, length > 0 ? ": " : "", length,
                          end + (length > 0), end + (length > 0 ? length + 1 : 0));
}
