/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdarg.h>
#include <string.h>

#include "cluster-answer-form.h"
#include "cluster-answers.h"
#include "cluster-error.h"
#include "cluster-key-file.h"
#include "cluster-reader.h"

gboolean
cluster_reader_fail (ClusterReader *reader, const char *section, const char *key, const char *format, ...)
{
  g_autofree char *what = NULL;
  va_list arguments;

  va_start (arguments, format);
  what = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  if (key != NULL)
    /* Translators: a file, a section of it, a key in that section, and what is wrong with it. */
    g_set_error (reader->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s, [%s] %s: %s"), reader->path,
                 section, key, what);
  else
    g_set_error (reader->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s, [%s]: %s"), reader->path,
                 section, what);
  return FALSE;
}

/* Refuses unknown keys, so that a typing error is not silently ignored. */
gboolean
cluster_reader_check_keys (ClusterReader *reader, const char *section, const char *const *known)
{
  g_auto (GStrv) keys = g_key_file_get_keys (reader->file, section, NULL, NULL);

  for (guint i = 0; keys[i] != NULL; i++)
    if (strchr (keys[i], '[') == NULL && !g_strv_contains (known, keys[i]))
      return cluster_reader_fail (reader, section, keys[i], _ ("unknown key"));
  return TRUE;
}

char *
cluster_reader_get_text (ClusterReader *reader, const char *section, const char *key)
{
  char *text = g_key_file_get_locale_string (reader->file, section, key, NULL, NULL);

  return text != NULL ? text : g_strdup ("");
}

/* @words: the allowed values, in the order of an enumeration */
gboolean
cluster_reader_get_word (ClusterReader *reader,
                         const char *section,
                         const char *key,
                         const char *const *words,
                         guint *value)
{
  g_autofree char *word = cluster_reader_get_text (reader, section, key), *all = NULL;

  *value = 0;
  if (*word == '\0')
    return TRUE;
  for (guint i = 0; words[i] != NULL; i++)
    if (g_ascii_strcasecmp (words[i], word) == 0)
      {
        *value = i;
        return TRUE;
      }
  all = g_strjoinv (", ", (char **) words);
  return cluster_reader_fail (reader, section, key, _ ("“%s” is not one of %s"), word, all);
}

gboolean
cluster_reader_get_switch (ClusterReader *reader, const char *section, const char *key, gboolean *value)
{
  static const char *const words[] = { "false", "true", "no", "yes", "off", "on", "0", "1", NULL };
  guint index;

  if (!cluster_reader_get_word (reader, section, key, words, &index))
    return FALSE;
  *value = index % 2 == 1;
  return TRUE;
}

/* Each `!a`, `a` or `a=word`. */
gboolean
cluster_reader_check_conditions (ClusterReader *reader, const char *section, char **conditions)
{
  for (guint i = 0; conditions[i] != NULL; i++)
    {
      const char *begin = conditions[i] + (*conditions[i] == '!');
      g_autofree char *id = g_strndup (begin, strcspn (begin, "="));
      char *colon = strchr (id, ':');

      if (colon != NULL && cluster_answer_form_is_known (colon + 1))
        *colon = '\0';
      if (cluster_template_find_question (reader->template, id) == NULL)
        return cluster_reader_fail (reader, section, "When", _ ("question “%s” is not defined earlier in the template"),
                                    id);
    }
  return TRUE;
}

/* Every placeholder must name a question. */
gboolean
cluster_reader_check_pattern (ClusterReader *reader, const char *section, const char *key, const char *pattern)
{
  g_autofree char *unknown = cluster_answers_find_unknown (reader->template, pattern);

  return unknown == NULL
         || cluster_reader_fail (reader, section, key, _ ("“{%s}” is not a question or “{%s}”"), unknown,
                                 CLUSTER_TEMPLATE_NAME);
}

gboolean
cluster_reader_get_settings (ClusterReader *reader, const char *section, GPtrArray *settings)
{
  g_auto (GStrv) keys = g_key_file_get_keys (reader->file, section, NULL, NULL);

  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    {
      ClusterTemplateSetting *setting = g_new0 (ClusterTemplateSetting, 1);

      setting->name = g_strdup (keys[i]);
      setting->text = g_key_file_get_string (reader->file, section, keys[i], NULL);
      setting->list = cluster_key_file_get_list (reader->file, section, keys[i]);
      g_ptr_array_add (settings, setting);
      if (setting->text != NULL && !cluster_reader_check_pattern (reader, section, keys[i], setting->text))
        return FALSE;
      for (guint j = 0; setting->list[j] != NULL; j++)
        if (!cluster_reader_check_pattern (reader, section, keys[i], setting->list[j]))
          return FALSE;
    }
  return TRUE;
}

/* Like cluster_reader_get_settings(), but the key When has the conditions for the other keys of the section. */
gboolean
cluster_reader_get_conditional_settings (ClusterReader *reader, const char *section, GPtrArray *settings)
{
  g_auto (GStrv) when = cluster_key_file_get_list (reader->file, section, "When");
  guint first = settings->len;

  g_key_file_remove_key (reader->file, section, "When", NULL);
  if (!cluster_reader_check_conditions (reader, section, when)
      || !cluster_reader_get_settings (reader, section, settings))
    return FALSE;
  for (guint i = first; i < settings->len; i++)
    ((ClusterTemplateSetting *) settings->pdata[i])->when = g_strdupv (when);
  return TRUE;
}
