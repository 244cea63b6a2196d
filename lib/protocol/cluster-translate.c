/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-translate.h"

/* Finds the service's messages in replies, properties, signals and errors, and translates them. */

static GVariant *translate (ClusterTranslator *translator, GVariant *value, gboolean is_message);

/* Keys whose strings are messages. */
static const char *const message_keys[] = {
  "DisplayName", "NetworkProblem", "Phase",   "Problem",  "Reason",     "StateDetail", "StatusInformation",
  "advice",      "description",    "details", "excluded", "message",    "summary",     "text",
  "warnings",    "what",           "cause",   "remedy",   "cause-text", "ended-text",  NULL,
};

/* Keys whose values belong to users, whatever keys they contain. */
static const char *const data_keys[] = { "PrivateProperties", "Settings", "changes", "default", NULL };

/* Whether the string at @index of the tuple @value is a message. */
static gboolean
is_message_field (GVariant *value, gsize index)
{
  const char *type = g_variant_get_type_string (value), *action;

  /* The reply of CanDependOn, and the signal Finished. */
  if (g_str_equal (type, "(bs)") || g_str_equal (type, "(bss)"))
    return index == g_variant_n_children (value) - 1;
  if (!g_str_equal (type, "(sossu)") || index != 2)
    return FALSE;
  /* This step of a plan has a summary in place of a name. */
  g_variant_get_child (value, 0, "&s", &action);
  return g_str_equal (action, "configure");
}

/* @entry is a {sv} of @dictionary. */
static GVariant *
translate_entry (ClusterTranslator *translator, GVariant *dictionary, GVariant *entry)
{
  g_autoptr (GVariant) key = g_variant_get_child_value (entry, 0);
  g_autoptr (GVariant) value = g_variant_get_child_value (entry, 1);
  const char *name = g_variant_get_string (key, NULL);
  /* Users write the description of every object except a resource type. */
  gboolean is_message = g_strv_contains (message_keys, name)
                        || (g_str_equal (name, "Description") && g_variant_lookup (dictionary, "Module", "&s", NULL));
  /* In the reply of Compare, `text` is the contents of a file. The `cause` of an outage is a keyword. */
  gboolean is_data = g_strv_contains (data_keys, name)
                     || (g_str_equal (name, "text") && g_variant_lookup (dictionary, "reference-text", "&s", NULL))
                     || (g_str_equal (name, "cause") && g_variant_lookup (dictionary, "cause-text", "&s", NULL));
  g_autoptr (GVariant) translated = is_data ? NULL : translate (translator, value, is_message);

  return translated != NULL ? g_variant_ref_sink (g_variant_new_dict_entry (key, translated)) : NULL;
}

static GVariant *
translate_child (ClusterTranslator *translator, GVariant *value, gsize index, GVariant *child, gboolean is_message)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
    return translate_entry (translator, value, child);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_DICT_ENTRY) && index == 0)
    return NULL;
  return translate (translator, child, is_message || is_message_field (value, index));
}

static GVariant *
translate_container (ClusterTranslator *translator, GVariant *value, gboolean is_message)
{
  g_autoptr (GPtrArray) children = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  gboolean is_changed = FALSE;
  GVariantBuilder builder;

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr (GVariant) child = g_variant_get_child_value (value, i);
      GVariant *translated = translate_child (translator, value, i, child, is_message);

      is_changed |= translated != NULL;
      g_ptr_array_add (children, translated != NULL ? translated : g_steal_pointer (&child));
    }
  if (!is_changed)
    return NULL;
  g_variant_builder_init (&builder, g_variant_get_type (value));
  for (guint i = 0; i < children->len; i++)
    g_variant_builder_add_value (&builder, children->pdata[i]);
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

/* Takes @explanation. Its text is the sentences of the summary and the details, which are translated one by one. */
static GVariant *
join_sentences (GVariant *explanation)
{
  g_autofree const char **summary = NULL, **details = NULL;
  g_autofree char *first = NULL, *second = NULL, *text = NULL;
  GVariantDict result;

  if (!g_variant_lookup (explanation, "summary", "^a&s", &summary)
      || !g_variant_lookup (explanation, "details", "^a&s", &details))
    return explanation;
  first = g_strjoinv (" ", (char **) summary);
  second = g_strjoinv (" ", (char **) details);
  text = g_strjoin (*second != '\0' ? " " : "", first, second, NULL);
  g_variant_dict_init (&result, explanation);
  g_variant_dict_insert (&result, "text", "s", text);
  g_variant_unref (explanation);
  return g_variant_ref_sink (g_variant_dict_end (&result));
}

/* Returns: (transfer full) (nullable): %NULL if nothing changes */
static GVariant *
translate (ClusterTranslator *translator, GVariant *value, gboolean is_message)
{
  g_autofree char *text = NULL;
  GVariant *translated;

  if (is_message && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    {
      text = cluster_translator_translate (translator, g_variant_get_string (value, NULL));
      return g_str_equal (text, g_variant_get_string (value, NULL)) ? NULL
                                                                    : g_variant_ref_sink (g_variant_new_string (text));
    }
  if (!g_variant_is_container (value) || strpbrk (g_variant_get_type_string (value), "sv") == NULL)
    return NULL;
  translated = translate_container (translator, value, is_message);
  if (translated == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
    return translated;
  return join_sentences (translated);
}

/* @translator: (nullable). Returns: (transfer full): @value with its messages translated */
GVariant *
cluster_translate_with (ClusterTranslator *translator, GVariant *value)
{
  GVariant *translated = translator != NULL ? translate (translator, value, FALSE) : NULL;

  return translated != NULL ? translated : g_variant_ref (value);
}

/* Returns: (transfer full): @value with its messages translated */
GVariant *
cluster_translate_value (GVariant *value)
{
  g_autoptr (ClusterTranslator) translator = cluster_translator_new ();

  return cluster_translate_with (translator, value);
}

/* Returns: (transfer full): the translation of one message */
char *
cluster_translate_text (const char *text)
{
  g_autoptr (ClusterTranslator) translator = cluster_translator_new ();

  return translator != NULL ? cluster_translator_translate (translator, text) : g_strdup (text);
}

/* Whether the reply of a method is translated. The cache translates objects, and the rest here is raw data. */
gboolean
cluster_translate_is_for (const char *interface, const char *method)
{
  return g_str_has_prefix (interface, "org.cluster.") && !g_str_equal (interface, "org.cluster.Database")
         && !g_str_equal (method, "Control") && !g_str_has_suffix (method, "Objects")
         && !g_str_equal (method, "StateAt");
}

/* Translates the message of an error that the service has sent, and keeps the prefix that GDBus gave it. */
void
cluster_translate_error (GError *error)
{
  const char *end = g_dbus_error_is_remote_error (error) ? strstr (error->message, ": ") : NULL;
  g_autofree char *text = end != NULL ? cluster_translate_text (end + 2) : NULL;
  g_autofree char *before = NULL;

  if (text == NULL)
    return;
  before = error->message;
  error->message = g_strdup_printf ("%.*s: %s", (int) (end - before), before, text);
}
