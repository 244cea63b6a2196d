/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-gate-declarations.h"

/* The syntax of the properties that say what must be the same on all nodes. A typo would compare nothing, silently. */

#define ENTRIES_MAX 1000

static gboolean
is_word (const char *text)
{
  return *text != '\0' && *text != '-' && strpbrk (text, " \t\n,;/") == NULL;
}

static gboolean
is_unit (const char *entry)
{
  return g_str_has_prefix (entry, "unit:") && is_word (entry + strlen ("unit:"));
}

static gboolean
is_path (const char *entry)
{
  g_autofree char *path = g_canonicalize_filename (entry, "/");

  return is_unit (entry) || (*entry == '/' && !g_regex_match_simple ("^/+((proc|sys|dev)(/|$)|$)", path, 0, 0));
}

/* A user of a directory service may have a space in its name. */
static gboolean
is_user (const char *entry)
{
  return is_unit (entry) || g_str_equal (entry, "samba:")
         || (entry[*entry == '@'] != '\0' && strpbrk (entry, "\n,;:") == NULL);
}

static gboolean
is_name (const char *entry)
{
  return *entry != '\0';
}

static const struct
{
  const char *property;
  gboolean (*is_valid) (const char *entry);
  const char *advice;
} lists[] = {
  { "ConfigurationPaths", is_path, N_ ("Use the absolute path of a file or directory, or unit:NAME") },
  { "Packages", is_word, N_ ("Use the name of one package for each entry") },
  { "Users", is_user, N_ ("Use USER, @GROUP, unit:NAME or samba:") },
  { "AcceptedDifferences", is_name, N_ ("Use a path, package:NAME, user:NAME or group:NAME") },
};

static gboolean
check_list (guint row, GVariant *value, GError **error)
{
  g_autofree const char **entries = g_variant_get_strv (value, NULL);

  for (guint i = 0; entries[i] != NULL; i++)
    {
      if (i == ENTRIES_MAX)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s can have at most %d entries"),
                     lists[row].property, ENTRIES_MAX);
      else if (!lists[row].is_valid (entries[i]) && g_str_has_prefix (entries[i], "unit:")
               && strpbrk (entries[i], " ,;") != NULL)
        g_set_error (
          error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
          _ ("“%s” is not the name of one unit. For a group with several units, run: cluster adopt UNIT UNIT"),
          entries[i] + strlen ("unit:"));
      else if (!lists[row].is_valid (entries[i]))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not valid in %s. %s"),
                     entries[i], lists[row].property, _ (lists[row].advice));
      else
        continue;
      return FALSE;
    }
  return TRUE;
}

/* @value has its declared type. Any other property passes. */
gboolean
cs_gate_check_declaration (const CsKey *parts, GVariant *value, GError **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (cs_key_is (parts, CS_OBJECT_RESOURCE, lists[i].property))
      return check_list (i, value, error);
  return TRUE;
}
