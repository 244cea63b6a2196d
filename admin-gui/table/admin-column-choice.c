/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-column-choice.h"
#include "admin-settings.h"

/* Which columns people want to see: the same in all lists of one kind, and kept in the settings. */

#define KEY "hidden-columns"

static char *
dup_name (const AdminColumn *column)
{
  return g_strconcat (column->interface, "-", column->property, NULL);
}

static gboolean
is_shown (const char *name)
{
  g_auto(GStrv) hidden = admin_settings_get () != NULL ? g_settings_get_strv (admin_settings_get (), KEY) : NULL;

  return hidden == NULL || !g_strv_contains ((const char *const *) hidden, name);
}

static void
chosen_cb (GAction  *action,
           GVariant *state)
{
  g_auto(GStrv) before = g_settings_get_strv (admin_settings_get (), KEY), after = NULL;
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();

  for (guint i = 0; before[i] != NULL; i++)
    if (!g_str_equal (before[i], g_action_get_name (action)))
      g_strv_builder_add (builder, before[i]);
  if (!g_variant_get_boolean (state))
    g_strv_builder_add (builder, g_action_get_name (action));
  after = g_strv_builder_end (builder);
  g_settings_set_strv (admin_settings_get (), KEY, (const char *const *) after);
}

static void
setting_changed_cb (GSimpleAction *action)
{
  g_simple_action_set_state (action, g_variant_new_boolean (is_shown (g_action_get_name (G_ACTION (action)))));
}

/**
 * admin_column_choice_is_shown:
 * @column: a column
 *
 * Returns: whether people want to see it
 */
gboolean
admin_column_choice_is_shown (const AdminColumn *column)
{
  g_autofree char *name = dup_name (column);

  return is_shown (name);
}

/**
 * admin_column_choice_attach:
 * @table: gets the actions `column.*`
 * @item_type: class of its objects
 * @changed: called with @table when other columns are wanted
 *
 * Returns: (transfer full) (nullable): the menu of all columns but the name; %NULL in a program that has no settings
 */
GMenuModel *
admin_column_choice_attach (GtkWidget *table,
                            GType      item_type,
                            GCallback  changed)
{
  g_autoptr(GSimpleActionGroup) actions = g_simple_action_group_new ();
  g_autoptr(GMenu) menu = g_menu_new ();
  const AdminColumn *column = admin_column_next (item_type, NULL);

  if (admin_settings_get () == NULL)
    return NULL;
  g_signal_connect_object (admin_settings_get (), "changed::" KEY, changed, table, G_CONNECT_SWAPPED);
  while ((column = admin_column_next (item_type, column)) != NULL)
    {
      g_autofree char *name = dup_name (column), *detailed = g_strconcat ("column.", name, NULL);
      g_autoptr(GSimpleAction) action = g_simple_action_new_stateful (name, NULL, g_variant_new_boolean (is_shown (name)));

      g_signal_connect (action, "change-state", G_CALLBACK (chosen_cb), NULL);
      g_signal_connect_object (admin_settings_get (), "changed::" KEY, G_CALLBACK (setting_changed_cb), action, G_CONNECT_SWAPPED);
      g_action_map_add_action (G_ACTION_MAP (actions), G_ACTION (action));
      g_menu_append (menu, admin_column_get_title (column), detailed);
    }
  gtk_widget_insert_action_group (table, "column", G_ACTION_GROUP (actions));
  return G_MENU_MODEL (g_steal_pointer (&menu));
}
