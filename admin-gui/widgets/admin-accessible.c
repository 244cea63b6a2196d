/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>

#include "admin-accessible.h"

/* What a screen reader says. GTK names a widget without text after its type, and takes no tooltip for a name. */

/**
 * admin_accessible_set_name:
 * @widget: a widget
 * @name: what it is called
 */
void
admin_accessible_set_name (GtkWidget  *widget,
                           const char *name)
{
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
}

/**
 * admin_accessible_set_name_of_parts:
 * @widget: one whose parts take the focus in its place and have no name of their own, as a #GtkDropDown or a #GtkSearchEntry
 * @name: what it is called
 */
void
admin_accessible_set_name_of_parts (GtkWidget  *widget,
                                    const char *name)
{
  admin_accessible_set_name (widget, name);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (!GTK_IS_POPOVER (child))
      admin_accessible_set_name_of_parts (child, name);
}

/**
 * admin_accessible_is_list_row:
 * @widget: a widget
 *
 * The row types are private to GTK. Since GTK 4.12, a column view has its own.
 *
 * Returns: whether @widget is a row of a #GtkListView or a #GtkColumnView
 */
gboolean
admin_accessible_is_list_row (GtkWidget *widget)
{
  const char *type = G_OBJECT_TYPE_NAME (widget);

  return g_str_equal (type, "GtkListItemWidget") || g_str_equal (type, "GtkColumnViewRowWidget");
}

/**
 * admin_accessible_set_row_name:
 * @child: what a factory put into a row or a cell
 * @name: what the row is called
 *
 * GTK 4.8 has no way to name a row; it is the ancestor that takes the focus.
 */
void
admin_accessible_set_row_name (GtkWidget  *child,
                               const char *name)
{
  for (GtkWidget *widget = gtk_widget_get_parent (child); widget != NULL; widget = gtk_widget_get_parent (widget))
    {
      const char *type = G_OBJECT_TYPE_NAME (widget);
      gboolean is_cell = g_str_equal (type, "GtkColumnViewCell") || g_str_equal (type, "GtkColumnViewCellWidget");
      gboolean is_row = admin_accessible_is_list_row (widget) || GTK_IS_LIST_BOX_ROW (widget);

      if (is_row || is_cell || GTK_IS_TREE_EXPANDER (widget))
        admin_accessible_set_name (widget, name);
      if (is_row)
        return;
    }
}

/**
 * admin_accessible_set_cell_name:
 * @child: what a factory put into a cell of a table
 * @name: what the cell is called; its row keeps its name
 */
void
admin_accessible_set_cell_name (GtkWidget  *child,
                                const char *name)
{
  GtkWidget *cell = gtk_widget_get_parent (child);

  if (cell != NULL)
    admin_accessible_set_name (cell, name);
}

/**
 * admin_accessible_name_lists:
 * @widget: what libadwaita built, as rows that open, or groups of rows
 * @name: what it is called
 *
 * Names the lists inside, which have no name of their own and take the focus.
 */
void
admin_accessible_name_lists (GtkWidget  *widget,
                             const char *name)
{
  if (ADW_IS_EXPANDER_ROW (widget) || GTK_IS_LIST_BOX (widget) || GTK_IS_LIST_VIEW (widget))
    admin_accessible_set_name (widget, name);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    admin_accessible_name_lists (child, name);
}

/**
 * admin_icon_button_new:
 * @icon_name: name of its icon
 * @label: what it does; its tooltip, and its name for screen readers
 * @action_name: (nullable): what it does, as `win.back`
 *
 * Returns: (transfer floating): a button that shows an icon only
 */
GtkWidget *
admin_icon_button_new (const char *icon_name,
                       const char *label,
                       const char *action_name)
{
  GtkWidget *button = gtk_button_new_from_icon_name (icon_name);

  gtk_widget_set_tooltip_text (button, label);
  admin_accessible_set_name (button, label);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action_name);
  return button;
}

/**
 * admin_icon_toggle_new:
 * @icon_name: name of its icon
 * @label: what it switches; its tooltip, and its name for screen readers
 * @action_name: an action that is on or off
 *
 * Returns: (transfer floating): a button that shows an icon only, and stays pressed
 */
GtkWidget *
admin_icon_toggle_new (const char *icon_name,
                       const char *label,
                       const char *action_name)
{
  GtkWidget *button = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "icon-name", icon_name, "tooltip-text", label, "action-name", action_name, NULL);

  admin_accessible_set_name (button, label);
  return button;
}

static void
forget_name (GtkWidget *button)
{
  gtk_accessible_reset_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL);
}

/**
 * admin_text_button_new:
 * @label: what it does, with an access key, as `_Cancel`; may be set anew
 *
 * GTK names such a button twice, after the text as it was given and after the label that shows it: “_Cancel Cancel”. Here only the latter remains.
 *
 * Returns: (transfer floating): a button that shows text
 */
GtkWidget *
admin_text_button_new (const char *label)
{
  GtkWidget *button = gtk_button_new_with_mnemonic (label);

  g_signal_connect (button, "notify::label", G_CALLBACK (forget_name), NULL);
  forget_name (button);
  return button;
}

/**
 * admin_page_button_new:
 * @icon_name: (nullable): a symbolic icon
 * @label: its text, with an access key
 * @has_access_key: %FALSE where a page may have several such buttons
 *
 * Returns: (transfer floating): a button whose text is shortened in a narrow window
 */
GtkWidget *
admin_page_button_new (const char *icon_name,
                       const char *label,
                       gboolean    has_access_key)
{
  GtkWidget *button = gtk_button_new (), *content = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkLabel *text = GTK_LABEL (gtk_label_new_with_mnemonic (label));
  g_autofree char *plain = g_strdup (gtk_label_get_text (text));

  if (has_access_key)
    gtk_label_set_mnemonic_widget (text, button);
  else
    gtk_label_set_text (text, plain);
  gtk_label_set_ellipsize (text, PANGO_ELLIPSIZE_END);
  if (icon_name != NULL)
    gtk_box_append (GTK_BOX (content), gtk_image_new_from_icon_name (icon_name));
  gtk_box_append (GTK_BOX (content), GTK_WIDGET (text));
  gtk_button_set_child (GTK_BUTTON (button), content);
  gtk_accessible_reset_relation (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_RELATION_LABELLED_BY);
  admin_accessible_set_name (button, plain);
  return button;
}
