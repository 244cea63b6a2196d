/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "backup-definition.h"

/* Each section begins with its header, except the first. */
static GStrv
split_sections (const char *text)
{
  GStrv sections = g_strsplit (text, "\n[", -1);

  for (guint i = 0; sections[i] != NULL; i++)
    {
      g_autofree char *rest = sections[i];

      sections[i] = g_strconcat (i > 0 ? "[" : "", rest, sections[i + 1] != NULL ? "\n" : "", NULL);
    }
  return sections;
}

static gboolean
has_line (const char *section, const char *start)
{
  g_autofree char *line = g_strconcat ("\n", start, NULL);

  return strstr (section, line) != NULL;
}

/* Whether the property @key of @section belongs to the machines of the old cluster */
static gboolean
is_local (const char *section, const char *key)
{
  static const char *const always[] = { "scope",          "PreferredOwners", "PossibleOwners",
                                        "PlacementRules", "PrimaryRules",    NULL };
  static const char *const of_volumes[] = { "Source", "Network", "Port", "FirstPass", "ImportFrom", NULL };

  return g_strv_contains (always, key) || (has_line (section, "VolumeName = ") && g_strv_contains (of_volumes, key))
         || (has_line (section, "Address = ") && g_str_equal (key, "Interface"));
}

static void
detach_line (GString *result, const char *section, const char *line, GHashTable *addresses, GPtrArray *omitted)
{
  const char *equals = *line != '[' && *line != '#' ? strstr (line, " = ") : NULL;
  const char *value = equals != NULL ? equals + strlen (" = ") : "";
  g_autofree char *key = g_strndup (line, equals != NULL ? equals - line : 0),
                  *property = g_strndup (key, strcspn (key, "."));
  const char *name = section + strcspn (section, " ") + 1;

  /* The export has a comment in place of a secret property. */
  if (*section == '[' && g_str_has_prefix (line, "# "))
    g_ptr_array_add (omitted, g_strdup_printf ("%.*s: %.*s", (int) strcspn (name, "]\n"), name,
                                               (int) strcspn (line + 2, " "), line + 2));
  else if (g_str_equal (property, "DependsOn") || strstr (value, "(secret)") != NULL)
    g_ptr_array_add (omitted, g_strdup_printf ("%.*s: %s", (int) strcspn (name, "]\n"), name, key));
  else if (g_str_equal (key, "Address") && g_hash_table_contains (addresses, value))
    g_string_append_printf (result, "Address = %s\n", (const char *) g_hash_table_lookup (addresses, value));
  else if (!is_local (section, property))
    g_string_append_printf (result, "%s\n", line);
}

char *
backup_definition_remove_type (const char *text, const char *type)
{
  g_autofree char *line = g_strdup_printf ("Type = %s\n", type);
  g_auto (GStrv) sections = split_sections (text);
  GString *result = g_string_new (NULL);

  for (guint i = 0; sections[i] != NULL; i++)
    if (!has_line (sections[i], line))
      g_string_append (result, sections[i]);
  return g_string_free (result, FALSE);
}

char *
backup_definition_detach (const char *text, GHashTable *addresses, const char *owners, GPtrArray *omitted)
{
  g_auto (GStrv) sections = split_sections (text);
  GString *result = g_string_new (NULL);

  for (guint i = 0; sections[i] != NULL; i++)
    {
      g_auto (GStrv) lines = g_strsplit (sections[i], "\n", -1);

      for (guint j = 0; lines[j] != NULL; j++)
        if (*lines[j] != '\0')
          detach_line (result, sections[i], lines[j], addresses, omitted);
      if (has_line (sections[i], "VolumeName = "))
        g_string_append_printf (result, "PossibleOwners = %s\n", owners);
    }
  return g_string_free (result, FALSE);
}
