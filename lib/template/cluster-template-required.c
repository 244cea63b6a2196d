/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-key-file.h"
#include "cluster-template-required.h"

/* The questions of a part that a template cannot do without. */

#define SECTION "Requirement"

/* The choice `none` is not offered if it would skip the question @required. */
static void
remove_evading_choices (ClusterTemplate *template, const ClusterTemplateQuestion *required)
{
  for (guint i = 0; required->when[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (required->when[i], "=", 2);
      ClusterTemplateQuestion *other = *required->when[i] == '!' && g_strcmp0 (parts[1], "none") == 0
                                         ? cluster_template_find_question (template, parts[0] + 1)
                                         : NULL;

      for (guint j = other != NULL ? other->choices->len : 0; j-- > 0;)
        if (g_str_equal (((ClusterTemplateChoice *) other->choices->pdata[j])->value, "none"))
          {
            g_ptr_array_remove_index (other->choices, j);
            g_free (other->advice);
            other->advice = g_strdup (required->advice);
          }
    }
}

/* @entry is a question, or several with `|` between them. The first one is asked for if none has an answer. */
static gboolean
require (ClusterReader *reader, const char *section, const char *key, const char *entry, const char *advice)
{
  g_auto (GStrv) ids = g_strsplit (*entry != '\0' ? entry : "|", "|", -1);
  ClusterTemplateQuestion *question = cluster_template_find_question (reader->template, ids[0]);

  for (guint i = 0; ids[i] != NULL; i++)
    if (cluster_template_find_question (reader->template, ids[i]) == NULL)
      return cluster_reader_fail (reader, section, key, _ ("question “%s” is not defined"), ids[i]);
  question->is_required = TRUE;
  g_strfreev (question->substitutes);
  question->substitutes = g_strdupv (ids + 1);
  g_free (question->advice);
  question->advice = advice != NULL && *advice != '\0' ? g_strdup (advice) : NULL;
  remove_evading_choices (reader->template, question);
  return TRUE;
}

static gboolean
require_all (ClusterReader *reader, const char *section, const char *key, const char *advice)
{
  g_auto (GStrv) entries = cluster_key_file_get_list (reader->file, section, key);

  for (guint i = 0; entries[i] != NULL; i++)
    if (!require (reader, section, key, entries[i], advice))
      return FALSE;
  return TRUE;
}

/* Reads `Required` of [Template], and the section [Requirement]. All questions must have been read. */
gboolean
cluster_template_required_read (ClusterReader *reader)
{
  static const char *const known[] = { "Needs", "Comment", NULL };
  g_autofree char *advice = NULL;

  if (!require_all (reader, "Template", "Required", NULL))
    return FALSE;
  if (!g_key_file_has_group (reader->file, SECTION))
    return TRUE;
  advice = cluster_reader_get_text (reader, SECTION, "Comment");
  return cluster_reader_check_keys (reader, SECTION, known) && require_all (reader, SECTION, "Needs", advice);
}
