/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-explanation.h"

/* Collects the sentences of an explanation and builds the reply of Explain. */

void
cs_explanation_init (CsExplanation *explanation)
{
  explanation->summary = g_ptr_array_new_with_free_func (g_free);
  explanation->details = g_ptr_array_new_with_free_func (g_free);
  explanation->advice = g_ptr_array_new_with_free_func (g_free);
  explanation->commands = g_array_new (FALSE, FALSE, sizeof (guint32));
  explanation->steps = g_ptr_array_new ();
  explanation->room = CS_EXPLAIN_SUMMARY_MAX;
  explanation->restates = FALSE;
}

/* Takes @sentence. Returns: whether it is new */
static gboolean
add (CsExplanation *explanation, GPtrArray *list, char *sentence)
{
  if (g_ptr_array_find_with_equal_func (explanation->summary, sentence, g_str_equal, NULL)
      || g_ptr_array_find_with_equal_func (list, sentence, g_str_equal, NULL))
    {
      g_free (sentence);
      return FALSE;
    }
  g_ptr_array_add (list, sentence);
  return TRUE;
}

/* Adds a sentence to the summary, or to the details if the summary is full. */
void
cs_explain_lead (CsExplanation *explanation, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  if (explanation->room == 0)
    add (explanation, explanation->details, g_strdup_vprintf (format, arguments));
  else if (add (explanation, explanation->summary, g_strdup_vprintf (format, arguments)))
    explanation->room--;
  va_end (arguments);
}

/* Like cs_explain_lead(), for a sentence that a client can omit if it already shows the state. */
void
cs_explain_state (CsExplanation *explanation, const char *format, ...)
{
  g_autofree char *sentence = NULL;
  va_list arguments;

  va_start (arguments, format);
  sentence = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  explanation->restates |= explanation->summary->len == 0 && explanation->room > 0;
  cs_explain_lead (explanation, "%s", sentence);
}

/* Adds a sentence to the details. */
void
cs_explain_say (CsExplanation *explanation, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add (explanation, explanation->details, g_strdup_vprintf (format, arguments));
  va_end (arguments);
}

/* Adds a hint that every client shows. */
void
cs_explain_advise (CsExplanation *explanation, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add (explanation, explanation->advice, g_strdup_vprintf (format, arguments));
  va_end (arguments);
}

/* Adds a hint that only gives a complete `cluster` command. A client with buttons can omit it. */
void
cs_explain_advise_command (CsExplanation *explanation, const char *format, ...)
{
  guint32 index = explanation->advice->len;
  va_list arguments;

  va_start (arguments, format);
  if (add (explanation, explanation->advice, g_strdup_vprintf (format, arguments)))
    g_array_append_val (explanation->commands, index);
  va_end (arguments);
}

/* Returns: (transfer full): @text (nullable) without a final period */
static char *
dup_clause (const char *text)
{
  return text != NULL ? g_strndup (text, strlen (text) - (g_str_has_suffix (text, ".") ? 1 : 0)) : g_strdup ("");
}

/* Adds the remedy of @why as a hint. Returns: (transfer full): its cause, without a final period */
char *
cs_explain_take_cause (CsExplanation *explanation, const CsWhy *why)
{
  if (why->remedy == NULL)
    return dup_clause (why->cause);
  (why->is_external ? cs_explain_advise : cs_explain_advise_command) (
    explanation, "%c%s", g_ascii_toupper (why->remedy[0]), why->remedy + 1);
  return g_strdup (why->cause);
}

/* Returns the status message of @resource without a final period. It is empty if there is none. */
char *
cs_explain_dup_detail (const CsResource *resource)
{
  return dup_clause (resource->detail);
}

/* In @text (nullable), a line break ends a sentence that has no period. */
static void
insert_sentences (GVariantDict *result, const char *key, GPtrArray *list, GString *text)
{
  g_variant_dict_insert_value (result, key, g_variant_new_strv ((const char *const *) list->pdata, list->len));
  for (guint i = 0; text != NULL && i < list->len; i++)
    g_string_append_printf (text, "%s%s",
                            text->len == 0                      ? ""
                            : g_str_has_suffix (text->str, ".") ? " "
                                                                : "\n",
                            (const char *) list->pdata[i]);
  g_ptr_array_unref (list);
}

/* Frees the contents of @explanation. Returns: the a{sv} of the Explain methods */
GVariant *
cs_explanation_end (CsExplanation *explanation, const char *state, gint64 since_us, GVariant *decision)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GPtrArray) steps = explanation->steps;
  g_autoptr (GArray) commands = explanation->commands;
  g_autoptr (GVariant) inputs = NULL;
  const char *rule = "configuration";
  GVariantDict result;

  if (decision != NULL)
    {
      g_variant_lookup (decision, "rule", "&s", &rule);
      inputs = g_variant_lookup_value (decision, "inputs", G_VARIANT_TYPE_VARDICT);
    }
  g_variant_dict_init (&result, NULL);
  insert_sentences (&result, "summary", explanation->summary, text);
  insert_sentences (&result, "details", explanation->details, text);
  insert_sentences (&result, "advice", explanation->advice, NULL);
  if (commands->len > 0)
    g_variant_dict_insert_value (
      &result, "commands",
      g_variant_new_fixed_array (G_VARIANT_TYPE_UINT32, commands->data, commands->len, sizeof (guint32)));
  if (explanation->restates)
    g_variant_dict_insert (&result, "restates", "b", TRUE);
  g_variant_dict_insert (&result, "text", "s", text->str);
  g_variant_dict_insert (&result, "state", "s", state);
  g_variant_dict_insert (&result, "since", "t", (guint64) since_us);
  g_variant_dict_insert (&result, "rule", "s", rule);
  g_variant_dict_insert_value (&result, "inputs", inputs != NULL ? inputs : g_variant_new ("a{sv}", NULL));
  g_variant_dict_insert_value (&result, "steps",
                               g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) steps->pdata, steps->len));
  return g_variant_dict_end (&result);
}
