/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* The control verb "hand-back" of the bundled modules; see docs/resource-api.md. Not installed. */

#define CLUSTER_HAND_BACK_VERB "hand-back"

/* @flag is "plan" or "at-boot" in the input, or "has-unit" in the output. */
static inline gboolean
cluster_hand_back_has (GVariant *input, const char *flag)
{
  gboolean is_set;

  return g_variant_lookup (input, flag, "b", &is_set) && is_set;
}

/* Adds a line to @key, "notes" or "warnings", of the floating @output, which may be NULL. Returns success. */
G_GNUC_PRINTF (3, 4)
static inline ClusterResourceResult
cluster_hand_back_add (GVariant **output, const char *key, const char *format, ...)
{
  g_autoptr (GVariant) before = *output;
  g_autoptr (GVariantDict) reply = g_variant_dict_new (before);
  g_autofree const char **earlier = NULL;
  g_autofree char *line = NULL;
  GVariantBuilder lines;
  va_list arguments;

  va_start (arguments, format);
  line = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_variant_builder_init (&lines, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_dict_lookup (reply, key, "^a&s", &earlier);
  for (guint i = 0; earlier != NULL && earlier[i] != NULL; i++)
    g_variant_builder_add (&lines, "s", earlier[i]);
  g_variant_builder_add_value (&lines, g_variant_new_take_string (g_utf8_make_valid (line, -1)));
  g_variant_dict_insert_value (reply, key, g_variant_builder_end (&lines));
  *output = g_variant_dict_end (reply);
  return CLUSTER_RESOURCE_DONE;
}

G_END_DECLS
