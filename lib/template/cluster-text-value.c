/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-plain-value.h"
#include "cluster-text-value.h"

/* Values of properties from the plain text of templates and answers. */

/* `NAME=VALUE`; one without a value is as if it were not there. */
static gboolean
add_entry (GVariantBuilder  *builder,
           const char       *text,
           guint            *count,
           GError          **error)
{
  const char *equals = strchr (text, '=');
  g_autofree char *name = equals != NULL ? g_strstrip (g_strndup (text, equals - text)) : NULL, *value = NULL;

  if (name == NULL || *name == '\0')
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not in the form NAME=VALUE"), text);
      return FALSE;
    }
  value = g_strstrip (g_strdup (equals + 1));
  if (*value == '\0')
    return TRUE;
  g_variant_builder_add (builder, "{ss}", name, value);
  (*count)++;
  return TRUE;
}

static gboolean
parse_list (const char  *type,
            char       **texts,
            GVariant   **value,
            GError     **error)
{
  g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (type));
  gboolean is_dictionary = g_str_equal (type, "a{ss}");
  guint count = 0;

  for (guint i = 0; texts[i] != NULL; i++)
    {
      g_auto(GStrv) lines = g_strsplit (texts[i], "\n", -1);

      for (guint j = 0; lines[j] != NULL; j++)
        {
          if (*g_strstrip (lines[j]) == '\0')
            continue;
          if (is_dictionary && !add_entry (&builder, lines[j], &count, error))
            return FALSE;
          if (is_dictionary)
            continue;
          g_variant_builder_add (&builder, "s", lines[j]);
          count++;
        }
    }
  if (count > 0)
    *value = g_variant_ref_sink (g_variant_builder_end (&builder));
  return TRUE;
}

/**
 * cluster_text_value_parse:
 * @name: a property
 * @type: its type on the bus
 * @unit: (nullable): its declared unit
 * @texts: its value; of a list several, each a line or more: `NAME=VALUE` for a dictionary
 * @value: (out) (nullable) (transfer full): the value; %NULL: there is nothing in @texts
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether the text could be read
 */
gboolean
cluster_text_value_parse (const char  *name,
                          const char  *type,
                          const char  *unit,
                          char       **texts,
                          GVariant   **value,
                          GError     **error)
{
  const char *text = texts[0] != NULL ? texts[0] : "";

  *value = NULL;
  if (g_str_equal (type, "as") || g_str_equal (type, "a{ss}"))
    return parse_list (type, texts, value, error);
  if (*text == '\0')
    return TRUE;
  *value = cluster_plain_value_parse (name, type, unit, text, error);
  return *value != NULL;
}
