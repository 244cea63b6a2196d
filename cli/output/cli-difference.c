/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-difference.h"
#include "cli-value.h"

/* Folders of the database that hold objects, and the kinds of these. */
static const struct
{
  const char *folder;
  const char *noun;
} folders[] = {
  { "/groups/", "group" }, { "/resources/", "resource" }, { "/nodes/", "node" }, { "/types/", "type" }, { "/networks/", "network" },
  { "/interfaces/", "interface" }, { "/fence-devices/", "fence" },
};

/* `group/SQL Priority` for /groups/ID/Priority; the key itself where it is about no object, or about one that is gone. */
static char *
describe_key (CliModel   *model,
              const char *key)
{
  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    {
      const char *id = key + strlen (folders[i].folder), *slash;
      g_autofree char *name = NULL, *reference = NULL;
      const CliObject *object;

      if (!g_str_has_prefix (key, folders[i].folder) || (slash = strchr (id, '/')) == NULL)
        continue;
      name = g_strndup (id, slash - id);
      object = cli_model_lookup (model, cli_kind_find (folders[i].noun), name);
      if (object == NULL)
        return g_strdup (key);
      reference = cli_object_get_reference (object);
      return g_strdup_printf ("%s %s", reference, slash + 1);
    }
  return g_strdup (key);
}

/* What the service notes for itself: who has a name, where something was removed. */
static gboolean
is_own_note (const char *key)
{
  return g_str_has_suffix (key, "/Revised") || g_str_equal (key, "/structure") || g_str_has_prefix (key, "/names/");
}

/**
 * cli_difference_format:
 * @model: the objects, for their names
 * @change: `key`, `before` and `after`, as revisions and plans have them
 *
 * Returns: (transfer full) (nullable): what changes, for people, not yet clean for a terminal: `group/SQL Priority: 2000 -> 3000`; %NULL for what
 *   the service notes for itself
 */
char *
cli_difference_format (CliModel *model,
                       GVariant *change)
{
  g_autoptr(GVariant) before = g_variant_lookup_value (change, "before", NULL);
  g_autoptr(GVariant) after = g_variant_lookup_value (change, "after", NULL);
  const char *key = "", *property;
  g_autofree char *described = NULL, *old = NULL, *new = NULL;

  g_variant_lookup (change, "key", "&s", &key);
  if (is_own_note (key))
    return NULL;
  property = strrchr (key, '/') != NULL ? strrchr (key, '/') + 1 : key;
  described = describe_key (model, key);
  old = before != NULL ? cli_value_format (model, property, before) : g_strdup ("-");
  new = after != NULL ? cli_value_format (model, property, after) : g_strdup ("-");
  return g_strdup_printf ("%s: %s -> %s", described, old, new);
}
