/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-answer-form.h"
#include "cluster-answers.h"
#include "cluster-plain-value.h"
#include "cluster-shell.h"
#include "cluster-spelling.h"

/* A default may name a question whose default names another one, and so on. */
#define DEPTH_MAX 8
/* A quoted value, or a word that begins with an operator or an expansion. Inside a word, these characters may be data. */
#define SHELL_SYNTAX "(^|[\\s=])[\"']|(^|\\s)([0-9]?[<>]|[|&;`]|~/|\\$[({A-Za-z_])|&&|;(\\s|$)"

static char *expand (GHashTable            *answers,
                     const ClusterTemplate *template,
                     const char            *pattern,
                     guint                  depth);
static gboolean hold (GHashTable            *answers,
                      const ClusterTemplate *template,
                      char                 **conditions,
                      guint                  depth);

/**
 * cluster_answers_new:
 *
 * Returns: (transfer full) (element-type utf8 utf8): no answers yet
 */
GHashTable *
cluster_answers_new (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
}

/* Returns the value as the template spells it, or NULL. */
static const char *
find_choice (const ClusterTemplateQuestion *question,
             const char                    *answer)
{
  for (guint i = 0; question->form == CLUSTER_TEMPLATE_CHOICE && i < question->choices->len; i++)
    {
      const ClusterTemplateChoice *choice = question->choices->pdata[i];

      if (g_ascii_strcasecmp (choice->value, answer) == 0)
        return choice->value;
    }
  return NULL;
}

/* Spells a switch or a choice as the template does. A switch that is off counts as no answer. A choice that offers yes
 * and no accepts the spellings of a switch. */
static char *
normalize (const ClusterTemplateQuestion *question,
           const char                    *answer)
{
  g_autofree char *trimmed = cluster_spelling_trim (answer);
  const char *choice = find_choice (question, trimmed), *yes = find_choice (question, "yes"), *no = find_choice (question, "no");
  g_autoptr(GVariant) is_on = NULL;

  if (choice != NULL)
    return g_strdup (choice);
  if (question->form == CLUSTER_TEMPLATE_SWITCH)
    {
      yes = "yes";
      no = "";
    }
  if (yes != NULL && no != NULL)
    is_on = cluster_plain_value_parse (question->id, "b", NULL, trimmed, NULL);
  return is_on != NULL ? g_strdup (g_variant_get_boolean (is_on) ? yes : no) : g_steal_pointer (&trimmed);
}

static char *
get (GHashTable            *answers,
     const ClusterTemplate *template,
     const char            *id,
     guint                  depth)
{
  const ClusterTemplateQuestion *question = cluster_template_find_question (template, id);
  const char *answer = g_hash_table_lookup (answers, id);

  if (depth > DEPTH_MAX || (question != NULL && !hold (answers, template, question->when, depth + 1)))
    return g_strdup ("");
  if (question == NULL)
    return g_strstrip (g_strdup (answer != NULL ? answer : ""));
  if (answer != NULL && *answer != '\0')
    return normalize (question, answer);
  return expand (answers, template, question->fallback, depth + 1);
}

/**
 * cluster_answers_get:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 * @id: a question
 *
 * Returns: (transfer full): its answer or its default; empty when there is none, or when it is not asked
 */
char *
cluster_answers_get (GHashTable            *answers,
                     const ClusterTemplate *template,
                     const char            *id)
{
  return get (answers, template, id, 0);
}

/**
 * cluster_answers_split:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 * @id: a question
 *
 * Returns: (transfer full): the items of its answer, which commas, semicolons or white space separate
 */
char **
cluster_answers_split (GHashTable            *answers,
                       const ClusterTemplate *template,
                       const char            *id)
{
  g_autofree char *answer = get (answers, template, id, 0);
  g_auto(GStrv) pieces = g_strsplit_set (answer, ",; \t\r\n", -1);
  g_autoptr(GStrvBuilder) items = g_strv_builder_new ();

  for (guint i = 0; pieces[i] != NULL; i++)
    if (*pieces[i] != '\0')
      g_strv_builder_add (items, pieces[i]);
  return g_strv_builder_end (items);
}

/**
 * cluster_answers_copy_with:
 * @answers: (element-type utf8 utf8): answers
 * @id: a question
 * @answer: its answer in the copy
 *
 * Returns: (transfer full) (element-type utf8 utf8): the copy
 */
GHashTable *
cluster_answers_copy_with (GHashTable *answers,
                           const char *id,
                           const char *answer)
{
  GHashTable *copy = cluster_answers_new ();
  GHashTableIter iter;
  gpointer key, value;

  g_hash_table_iter_init (&iter, answers);
  while (g_hash_table_iter_next (&iter, &key, &value))
    g_hash_table_insert (copy, g_strdup (key), g_strdup (value));
  g_hash_table_insert (copy, g_strdup (id), g_strdup (answer));
  return copy;
}

/* `a`: there is an answer; `!a`: there is none; `a=word|other`: it matches one of these patterns. `a:form` tests that form of it */
static gboolean
holds (GHashTable            *answers,
       const ClusterTemplate *template,
       const char            *condition,
       guint                  depth)
{
  gboolean is_negated = *condition == '!';
  const char *begin = condition + is_negated, *equals = strchr (begin, '=');
  g_autofree char *subject = g_strndup (begin, strcspn (begin, "="));
  g_autofree char *id = g_strndup (subject, strcspn (subject, ":"));
  g_autofree char *given = get (answers, template, id, depth);
  g_autofree char *answer = cluster_answer_form_apply (strchr (subject, ':') != NULL ? strchr (subject, ':') + 1 : "", given);
  g_auto(GStrv) words = g_strsplit (equals != NULL ? equals + 1 : "", "|", -1);
  gboolean is_so = equals != NULL ? g_str_equal (answer, equals + 1) : *answer != '\0';

  for (guint i = 0; words[i] != NULL; i++)
    is_so |= g_pattern_match_simple (words[i], answer);
  return is_so != is_negated;
}

static gboolean
hold (GHashTable            *answers,
      const ClusterTemplate *template,
      char                 **conditions,
      guint                  depth)
{
  for (guint i = 0; conditions[i] != NULL; i++)
    if (!holds (answers, template, conditions[i], depth))
      return FALSE;
  return TRUE;
}

/**
 * cluster_answers_hold:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 * @conditions: `When` of a question or a resource
 *
 * Returns: whether all of them are so
 */
gboolean
cluster_answers_hold (GHashTable            *answers,
                      const ClusterTemplate *template,
                      char                 **conditions)
{
  return hold (answers, template, conditions, 0);
}

/* `{id}` or `{id:form}`. Returns the end of it, NULL when there is none. */
static const char *
scan (const char  *begin,
      char       **id,
      char       **form)
{
  const char *end = *begin == '{' ? strchr (begin, '}') : NULL;
  char *colon;

  if (end == NULL)
    return NULL;
  *id = g_strndup (begin + 1, end - begin - 1);
  colon = strchr (*id, ':');
  *form = g_strdup (colon != NULL ? colon + 1 : "");
  if (colon != NULL)
    *colon = '\0';
  return end + 1;
}

static char *
expand (GHashTable            *answers,
        const ClusterTemplate *template,
        const char            *pattern,
        guint                  depth)
{
  GString *text = g_string_new (NULL);
  gboolean has_answer = FALSE, has_question = FALSE;

  while (*pattern != '\0')
    {
      g_autofree char *id = NULL, *form = NULL, *whole = NULL, *answer = NULL;
      const char *next = scan (pattern, &id, &form);

      if (next == NULL)
        {
          g_string_append_c (text, *pattern++);
          continue;
        }
      whole = get (answers, template, id, depth);
      answer = cluster_answer_form_apply (form, whole);
      has_question = TRUE;
      has_answer |= *answer != '\0';
      g_string_append (text, answer);
      pattern = next;
    }
  /* What only says where an answer goes says nothing without one. */
  if (has_question && !has_answer)
    g_string_truncate (text, 0);
  return g_strstrip (g_string_free (text, FALSE));
}

/**
 * cluster_answers_expand:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 * @pattern: text with questions in braces
 *
 * Returns: (transfer full): the text with their answers; empty when it names questions, and none of them has one
 */
char *
cluster_answers_expand (GHashTable            *answers,
                        const ClusterTemplate *template,
                        const char            *pattern)
{
  return expand (answers, template, pattern, 0);
}

/**
 * cluster_answers_find_unknown:
 * @template: a template
 * @pattern: text with questions in braces
 *
 * Returns: (transfer full) (nullable): what is in braces there and is no question
 */
char *
cluster_answers_find_unknown (const ClusterTemplate *template,
                              const char            *pattern)
{
  for (; *pattern != '\0'; pattern++)
    {
      g_autofree char *id = NULL, *form = NULL;

      if (scan (pattern, &id, &form) == NULL)
        continue;
      if ((!g_str_equal (id, CLUSTER_TEMPLATE_NAME) && cluster_template_find_question (template, id) == NULL) || !cluster_answer_form_is_known (form))
        return *form != '\0' ? g_strconcat (id, ":", form, NULL) : g_steal_pointer (&id);
    }
  return NULL;
}

/**
 * cluster_answers_use:
 * @pattern: text with questions in braces
 * @id: a question
 *
 * Returns: whether it is there
 */
gboolean
cluster_answers_use (const char *pattern,
                     const char *id)
{
  for (; *pattern != '\0'; pattern++)
    {
      g_autofree char *found = NULL, *form = NULL;

      if (scan (pattern, &found, &form) != NULL && g_str_equal (found, id))
        return TRUE;
    }
  return FALSE;
}

/* Another question that has an answer and needs this one's, too. */
static const ClusterTemplateQuestion *
find_needing (GHashTable                    *answers,
              const ClusterTemplate         *template,
              const ClusterTemplateQuestion *question)
{
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *other = template->questions->pdata[i];
      g_autofree char *answer = cluster_answers_get (answers, template, other->id);

      for (guint j = 0; *answer != '\0' && other->needs[j] != NULL; j++)
        {
          g_auto(GStrv) ids = g_strsplit (other->needs[j], "|", -1);
          gboolean has_answer = FALSE;

          for (guint k = 0; ids[k] != NULL; k++)
            {
              g_autofree char *needed = cluster_answers_get (answers, template, ids[k]);

              has_answer |= *needed != '\0';
            }
          if (!has_answer && g_strv_contains ((const char *const *) ids, question->id))
            return other;
        }
    }
  return NULL;
}

static gboolean
has_substitute (GHashTable                    *answers,
                const ClusterTemplate         *template,
                const ClusterTemplateQuestion *question)
{
  for (guint i = 0; question->substitutes != NULL && question->substitutes[i] != NULL; i++)
    if (holds (answers, template, question->substitutes[i], 0))
      return TRUE;
  return FALSE;
}

static char *
check_form (const ClusterTemplateQuestion *question,
            const char                    *answer)
{
  g_autoptr(GString) words = g_string_new (NULL);

  if (question->form == CLUSTER_TEMPLATE_NUMBER && strspn (answer, "0123456789") != strlen (answer))
    return g_strdup (_("Enter a whole number."));
  if (question->form == CLUSTER_TEMPLATE_SWITCH && !g_str_equal (answer, "yes"))
    return g_strdup (_("Enter “yes” or “no”."));
  if (question->form == CLUSTER_TEMPLATE_WORDS && g_regex_match_simple (SHELL_SYNTAX, answer, 0, 0))
    return g_strdup (_("This text is only split at blanks. Quotes, variables and operators such as “&&” do not work, so put them in a script."));
  if (question->form != CLUSTER_TEMPLATE_CHOICE)
    return NULL;
  for (guint i = 0; i < question->choices->len; i++)
    {
      const ClusterTemplateChoice *choice = question->choices->pdata[i];

      if (g_str_equal (choice->value, answer))
        return NULL;
      g_string_append_printf (words, "%s%s", i > 0 ? ", " : "", choice->value);
    }
  return g_strdup_printf (_("Choose one of %s."), words->str);
}

/**
 * cluster_answers_find_problem:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 * @question: a question of it
 *
 * Returns: (transfer full) (nullable): what is wrong with the answer, in a sentence
 */
char *
cluster_answers_find_problem (GHashTable                    *answers,
                              const ClusterTemplate         *template,
                              const ClusterTemplateQuestion *question)
{
  g_autofree char *answer = cluster_answers_get (answers, template, question->id);
  const ClusterTemplateQuestion *needing;

  if (!cluster_answers_hold (answers, template, question->when))
    return NULL;
  if (question->advice != NULL && question->form == CLUSTER_TEMPLATE_CHOICE && g_str_equal (answer, "none"))
    return g_strdup (question->advice);
  if (*answer != '\0')
    return check_form (question, answer);
  if (question->is_required && !has_substitute (answers, template, question))
    return g_strdup (question->advice != NULL ? question->advice : _("A value is required."));
  needing = find_needing (answers, template, question);
  return needing != NULL ? g_strdup_printf (_("A value is required when “%s” is set."), needing->label) : NULL;
}

/**
 * cluster_answers_make_command:
 * @answers: (element-type utf8 utf8): answers
 * @template: what they are for
 *
 * Returns: (transfer full): the command that makes the same, ready for a shell; it prompts for passwords
 */
char *
cluster_answers_make_command (GHashTable            *answers,
                              const ClusterTemplate *template)
{
  GString *line = g_string_new ("cluster group create");
  g_autofree char *name = cluster_answers_get (answers, template, CLUSTER_TEMPLATE_NAME), *option = g_strconcat ("--template=", template->id, NULL);

  cluster_shell_append (line, option);
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      const char *answer = g_hash_table_lookup (answers, question->id);
      gboolean is_hidden = answer != NULL && question->is_secret && !g_str_has_prefix (answer, "secret:");
      g_autofree char *word = answer != NULL ? g_strdup_printf ("--set=%s=%s", question->id, is_hidden ? "?" : answer) : NULL;

      if (answer != NULL && *answer != '\0' && cluster_answers_hold (answers, template, question->when))
        cluster_shell_append (line, word);
    }
  /* A name may begin like an option. */
  if (*name == '-')
    g_string_append (line, " --");
  cluster_shell_append (line, name);
  return g_string_free (line, FALSE);
}
