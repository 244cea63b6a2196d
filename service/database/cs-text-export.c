/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-key.h"
#include "cs-object-key.h"
#include "cs-secret.h"
#include "cs-text.h"

typedef struct
{
  const char *scope;
  CsTextVisible visible;
  gpointer user_data;
  GTree *sections; /* parent key -> GString of its lines */
  gboolean has_node_numbers;
  CsTree *tree;
  gboolean shows_private;
} Export;

static int
compare_keys (gconstpointer a,
              gconstpointer b,
              gpointer      user_data)
{
  return strcmp (a, b);
}

static void
section_free (gpointer data)
{
  g_string_free (data, TRUE);
}

static gboolean
export_key (const char *key,
            GVariant   *value,
            guint64     revision,
            gpointer    user_data)
{
  Export *export = user_data;
  const char *slash = strrchr (key, '/');
  g_autofree char *parent = g_strndup (key, slash - key);
  g_autofree char *name = g_uri_escape_string (slash + 1, NULL, TRUE);
  g_autofree char *text = NULL;
  gboolean is_visible = export->visible == NULL || export->visible (key, export->user_data);
  gboolean is_secret = !is_visible && strstr (key, "/private/") != NULL;
  g_autoptr(GVariant) shown = cs_secret_show_in_export (export->tree, key, value, export->shows_private);
  GString *section;

  if (!is_visible && !is_secret)
    return TRUE;
  if (export->scope != NULL ? !cs_object_key_is_below (key, export->scope) : cs_object_key_is_below (key, CS_TEXT_NOT_CONFIGURATION))
    return TRUE;
  section = g_tree_lookup (export->sections, parent);
  if (section == NULL)
    {
      section = g_string_new (NULL);
      g_tree_insert (export->sections, g_steal_pointer (&parent), section);
    }
  if (is_secret)
    {
      g_string_append_printf (section, "# %s is a secret and stays in the database\n", name);
      return TRUE;
    }
  if (shown == NULL)
    {
      g_string_append_printf (section, "# %s has a value that cannot be exported\n", name);
      return TRUE;
    }
  export->has_node_numbers |= g_str_equal (name, "PreferredOwners") || g_str_equal (name, "PossibleOwners") || g_str_has_prefix (key, "/interfaces/");
  text = g_variant_print (shown, TRUE);
  g_string_append_printf (section, "%s = %s\n", name, text);
  return TRUE;
}

static gboolean
append_node (const char *key,
             GVariant   *value,
             guint64     revision,
             gpointer    user_data)
{
  g_autofree char *name = NULL;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || !cs_key_is (&parts, CS_OBJECT_NODE, "Name"))
    return TRUE;
  name = g_variant_print (value, FALSE);
  g_string_append_printf (user_data, CS_TEXT_NODE_COMMENT "%s = %s\n", parts.id, name);
  return TRUE;
}

/* Also an empty one: it says that the object is there, so that an import leaves its secrets alone. */
static gboolean
append_section (gpointer key,
                gpointer value,
                gpointer user_data)
{
  GString *section = value;
  g_autofree char *escaped = g_uri_escape_string (key, "/", TRUE);

  g_string_append_printf (user_data, "\n[%s]\n%s", escaped, section->str);
  return FALSE;
}

/**
 * cs_text_export:
 * @tree: a tree
 * @scope: (nullable): only this key and what is below; %NULL: the whole configuration
 * @shows_private: whether to include the values that viewers may not see
 * @visible: (nullable) (scope call): what may be shown
 * @user_data: for @visible
 *
 * Writes a configuration as text: sections of lines, in a stable order, so that two exports can be compared with diff. Names are
 * escaped as in addresses of the web, values are in GVariant's text format with their types.
 *
 * Returns: (transfer full): the text
 */
char *
cs_text_export (CsTree        *tree,
                const char    *scope,
                gboolean       shows_private,
                CsTextVisible  visible,
                gpointer       user_data)
{
  Export export = { scope, visible, user_data, NULL, FALSE, tree, shows_private };
  GString *text = g_string_new ("# Cluster Server configuration\nformat = 1\n");

  if (scope != NULL)
    {
      g_autofree char *escaped = g_uri_escape_string (scope, "/", TRUE);

      g_string_append_printf (text, "scope = %s\n", escaped);
    }
  export.sections = g_tree_new_full (compare_keys, NULL, g_free, section_free);
  cs_tree_visit (tree, scope != NULL ? scope : "", export_key, &export);
  if (scope != NULL && export.has_node_numbers)
    cs_tree_visit (tree, "/nodes/", append_node, text);
  g_tree_foreach (export.sections, append_section, text);
  g_tree_unref (export.sections);
  return g_string_free (text, FALSE);
}
