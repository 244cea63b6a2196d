/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "ocf-program.h"
#include "ocf-storage.h"

/* @parameters may be NULL. As in an agent, an empty value counts as unset. */
const char *
ocf_storage_get_parameter (GVariant *parameters, const char *name, const char *fallback)
{
  const char *value;

  return parameters != NULL && g_variant_lookup (parameters, name, "&s", &value) && *value != '\0' ? value : fallback;
}

/* As ocf_is_true in the agents' shell library. */
gboolean
ocf_storage_is_true (const char *value)
{
  return g_regex_match_simple ("^(yes|true|1|ja|on)$", value, G_REGEX_CASELESS, 0);
}

/* With @prevents_start, the service lists the node as a failed standby. */
void
ocf_storage_report (OcfStorageCheck *check, gboolean prevents_start, const char *format, ...)
{
  GVariantDict problem = G_VARIANT_DICT_INIT (NULL);
  va_list arguments;

  va_start (arguments, format);
  g_variant_dict_insert_value (&problem, "message", g_variant_new_take_string (g_strdup_vprintf (format, arguments)));
  va_end (arguments);
  g_variant_dict_insert (&problem, "property", "s", "Parameters");
  if (prevents_start)
    g_variant_dict_insert (&problem, "missing", "b", TRUE);
  g_variant_builder_add_value (check->problems, g_variant_dict_end (&problem));
}

/* Returns the output of a command that the agent needs too, or reports its failure and returns NULL. Blocks. */
char *
ocf_storage_ask (OcfStorageCheck *check, const char *const *argv)
{
  g_autoptr (GError) error = NULL;
  char *output = ocf_program_ask (argv, OCF_STORAGE_TIMEOUT_MS, &error);

  if (output == NULL)
    ocf_storage_report (check, !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT), "%s", error->message);
  return output;
}

/* Returns the first group of the first match of @pattern, in which ^ and $ match at each line, or NULL. */
char *
ocf_storage_extract (const char *text, const char *pattern)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}
