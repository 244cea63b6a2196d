/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-difference.h"
#include "cli-value.h"
#include "cluster-database-key.h"

#define ID_LENGTH 16

/* Returns a table from the ids of the objects that @changes (nullable) creates or deletes to their names. */
GHashTable *
cli_difference_list_names (GVariant *changes)
{
  GHashTable *names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  for (gsize i = 0; changes != NULL && i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      const char *key = "", *property, *name;
      g_autofree char *id = NULL;

      g_variant_lookup (change, "key", "&s", &key);
      if (cluster_database_key_parse (key, &id, &property) != NULL && *id != '\0' && g_str_equal (property, "Name")
          && g_variant_lookup (change, "before", "&s", &name) != g_variant_lookup (change, "after", "&s", &name))
        g_hash_table_insert (names, g_steal_pointer (&id), g_strdup (name));
    }
  return names;
}

/* Returns @text with the names of groups and resources in place of their ids. */
static char *
replace_ids (CliModel *model, GHashTable *names, const char *text)
{
  static const char *const nouns[] = { "group", "resource" };
  GString *replaced = g_string_new (NULL);

  while (*text != '\0')
    {
      g_autofree char *word = g_strndup (text, MAX (1, strspn (text, "0123456789abcdef")));
      const char *name = NULL;

      for (guint i = 0; i < G_N_ELEMENTS (nouns) && name == NULL && strlen (word) == ID_LENGTH; i++)
        {
          const CliObject *object = cli_model_lookup (model, cluster_kind_find (nouns[i]), word);

          name = object != NULL ? cli_object_get_name (object) : g_hash_table_lookup (names, word);
        }
      g_string_append (replaced, name != NULL ? name : word);
      text += strlen (word);
    }
  return g_string_free (replaced, FALSE);
}

/* Returns `group/SQL Priority` for /groups/ID/Priority. Sets @is_whole if the object is created or deleted. */
static char *
describe_key (CliModel *model, GHashTable *names, const char *key, gboolean *is_whole)
{
  g_autofree char *id = NULL, *reference = NULL;
  const char *property = NULL;
  const CliKind *kind = cluster_database_key_parse (key, &id, &property);
  const CliObject *object = kind != NULL && !cluster_kind_is_single (kind) ? cli_model_lookup (model, kind, id) : NULL;
  const char *name = kind != NULL ? g_hash_table_lookup (names, id) : NULL;

  *is_whole = name != NULL;
  if (object == NULL && name == NULL)
    return g_str_has_prefix (key, "/checkpoints/") ? replace_ids (model, names, key) : g_strdup (key);
  reference = object != NULL ? cli_object_get_reference (object) : g_strdup_printf ("%s/%s", kind->noun, name);
  return g_strdup_printf ("%s %s", reference, property);
}

static char *
format_value (CliModel *model, GHashTable *names, const char *key, const char *property, GVariant *value)
{
  g_autofree char *text = value != NULL ? cli_value_format (model, property, value) : g_strdup ("-");
  gboolean has_ids = !g_str_has_prefix (key, "/applications/") && strstr (key, "/private/") == NULL
                     && (g_str_equal (property, "Group") || strstr (property, "Depend") != NULL);

  return has_ids ? replace_ids (model, names, text) : g_steal_pointer (&text);
}

/**
 * cli_difference_format:
 * @model: the objects, for their names
 * @names: from cli_difference_list_names()
 * @change: `key`, `before` and `after`, as revisions and plans have them
 *
 * Returns: (transfer full) (nullable): what changes, for people, not yet clean for a terminal: `group/SQL Priority: 2000 -> 3000`; %NULL for what
 *   the service notes for itself
 */
char *
cli_difference_format (CliModel *model, GHashTable *names, GVariant *change)
{
  g_autoptr(GVariant) before = g_variant_lookup_value (change, "before", NULL);
  g_autoptr(GVariant) after = g_variant_lookup_value (change, "after", NULL);
  const char *key = "", *property;
  g_autofree char *described = NULL, *old = NULL, *new = NULL;
  gboolean is_whole;

  g_variant_lookup (change, "key", "&s", &key);
  if (cluster_database_key_is_internal (key))
    return NULL;
  property = strrchr (key, '/') != NULL ? strrchr (key, '/') + 1 : key;
  described = describe_key (model, names, key, &is_whole);
  /* The service also hides the ordinary parameters of a resource that does not exist. */
  if (before == NULL && after == NULL && is_whole)
    return g_strdup_printf (_("%s: %s"), described, _("value not shown"));
  if (before == NULL && after == NULL)
    return g_strdup_printf (_("%s: changed (secret)"), described);
  old = format_value (model, names, key, property, before);
  new = format_value (model, names, key, property, after);
  if (after == NULL && g_str_equal (property, "Name") && !g_str_has_prefix (key, "/applications/") && strstr (key, "/private/") == NULL)
    return g_strdup_printf (_("%s: %s -> - (deleted)"), described, old);
  return g_strdup_printf ("%s: %s -> %s", described, old, new);
}
