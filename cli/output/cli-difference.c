/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-difference.h"
#include "cli-value.h"
#include "cluster-database-key.h"
#include "cluster-text-diff.h"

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

/* Prints a line that may come from a user's file. Only its tabs reach the terminal as control characters. */
void
cli_difference_print_line (CliTerminal *terminal, CliColour colour, const char *line)
{
  g_auto(GStrv) pieces = g_strsplit (line, "\t", -1);

  for (guint i = 0; pieces[i] != NULL; i++)
    {
      g_autofree char *clean = cli_terminal_clean (terminal, pieces[i]);

      cli_terminal_print (terminal, colour, "%s%s", i > 0 ? "\t" : "", clean);
    }
  cli_terminal_print (terminal, CLI_COLOUR_NONE, "\n");
}

static gboolean
print_texts (CliTerminal *terminal, const char *path, const char *const *sides, const char *const *texts, GError **error)
{
  g_autofree char *first = g_strconcat (sides[0], ":", path, NULL), *second = g_strconcat (sides[1], ":", path, NULL);
  g_autofree char *text = cluster_text_diff (first, texts[0], second, texts[1], error);
  g_auto(GStrv) lines = NULL;

  if (text == NULL)
    return FALSE;
  if (*text == '\0' && strstr (texts[0], "(secret)") != NULL)
    cli_difference_print_line (terminal, CLI_COLOUR_DIM, _("Only a secret differs, and secrets are not shown."));
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL && lines[i + 1] != NULL; i++)
    cli_difference_print_line (terminal,
                               *lines[i] == '+'   ? CLI_COLOUR_SUCCESS
                               : *lines[i] == '-' ? CLI_COLOUR_ERROR
                                                  : CLI_COLOUR_NONE,
                               lines[i]);
  return TRUE;
}

/* Prints an item of the reply to Resource.Compare, with the names of its @reference and its @node. For an item of a
 * plan, both are NULL, and the reference is shown as the new side. */
gboolean
cli_difference_print_file (CliTerminal *terminal, GVariant *difference, const char *reference, const char *node, GError **error)
{
  const char *path = "", *message = "", *withheld = "", *sides[] = { "", "" }, *texts[2];
  guint at = reference != NULL ? 0 : 1;

  if (reference != NULL)
    {
      sides[0] = reference;
      sides[1] = node;
    }
  g_variant_lookup (difference, "reference-label", "&s", &sides[at]);
  g_variant_lookup (difference, "label", "&s", &sides[1 - at]);
  g_variant_lookup (difference, "name", "&s", &path);
  g_variant_lookup (difference, "message", "&s", &message);
  g_variant_lookup (difference, "withheld", "&s", &withheld);
  cli_difference_print_line (terminal, CLI_COLOUR_BOLD, message);
  if (g_str_equal (withheld, "permission"))
    cli_difference_print_line (terminal, CLI_COLOUR_DIM, _("To see the contents, use sudo or join the group cluster-admin."));
  else if (*withheld != '\0')
    cli_difference_print_line (terminal, CLI_COLOUR_DIM, _("The contents are secret, binary or too large, and are not shown."));
  return !g_variant_lookup (difference, "reference-text", "&s", &texts[at])
         || !g_variant_lookup (difference, "text", "&s", &texts[1 - at]) || print_texts (terminal, path, sides, texts, error);
}
