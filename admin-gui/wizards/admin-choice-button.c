/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-choice-button.h"

/* What a node has for a property, behind a button: it can be searched, and what is chosen is written into the property. */

static gboolean
is_sought_cb (GtkListBoxRow *row,
              gpointer       user_data)
{
  return g_str_match_string (gtk_editable_get_text (user_data), g_object_get_data (G_OBJECT (row), "text"), TRUE);
}

static void
chosen_cb (GtkListBox    *list,
           GtkListBoxRow *row,
           AdminProperty *property)
{
  admin_property_set_text (property, g_object_get_data (G_OBJECT (row), "value"));
  gtk_popover_popdown (GTK_POPOVER (gtk_widget_get_ancestor (GTK_WIDGET (list), GTK_TYPE_POPOVER)));
}

static GtkWidget *
new_line (const char *text,
          const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_max_width_chars (GTK_LABEL (label), 40);
  gtk_widget_set_tooltip_text (label, text);
  if (style != NULL)
    {
      gtk_widget_add_css_class (label, style);
      gtk_widget_add_css_class (label, "dim-label");
    }
  return label;
}

static GtkWidget *
new_row (GVariant *choice)
{
  GtkWidget *row = gtk_list_box_row_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  const char *value = "", *description = "";
  g_autofree char *text = NULL;

  g_variant_lookup (choice, "value", "&s", &value);
  g_variant_lookup (choice, "description", "&s", &description);
  text = g_strdup_printf ("%s %s", value, description);
  gtk_box_append (GTK_BOX (box), new_line (value, NULL));
  if (*description != '\0')
    gtk_box_append (GTK_BOX (box), new_line (description, "caption"));
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), box);
  admin_accessible_set_name (row, text);
  g_object_set_data_full (G_OBJECT (row), "value", g_strdup (value), g_free);
  g_object_set_data_full (G_OBJECT (row), "text", g_steal_pointer (&text), g_free);
  return row;
}

static GtkWidget *
build_popover (AdminProperty *property,
               GVariant      *choices,
               const char    *name)
{
  GtkWidget *popover = gtk_popover_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6), *search = gtk_search_entry_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new (), *list = gtk_list_box_new ();

  for (gsize i = 0; i < g_variant_n_children (choices); i++)
    {
      g_autoptr(GVariant) choice = g_variant_get_child_value (choices, i);

      gtk_list_box_append (GTK_LIST_BOX (list), new_row (choice));
    }
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_list_box_set_filter_func (GTK_LIST_BOX (list), is_sought_cb, search, NULL);
  g_signal_connect_object (search, "search-changed", G_CALLBACK (gtk_list_box_invalidate_filter), list, G_CONNECT_SWAPPED);
  g_signal_connect_object (list, "row-activated", G_CALLBACK (chosen_cb), property, 0);
  admin_accessible_set_name (search, _("Search"));
  admin_accessible_set_name (list, name);
  admin_accessible_set_name (scrolled, name);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_propagate_natural_height (GTK_SCROLLED_WINDOW (scrolled), TRUE);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scrolled), 300);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), list);
  gtk_box_append (GTK_BOX (box), search);
  gtk_box_append (GTK_BOX (box), scrolled);
  gtk_popover_set_child (GTK_POPOVER (popover), box);
  return popover;
}

/**
 * admin_choice_button_new:
 * @property: what is chosen for
 * @choices: `aa{sv}`, each with `value` (s) and `description` (s)
 * @node: name of the node that has them
 *
 * Returns: (transfer floating): a button that shows them
 */
GtkWidget *
admin_choice_button_new (AdminProperty *property,
                         GVariant      *choices,
                         const char    *node)
{
  GtkWidget *button = gtk_menu_button_new ();
  /* Translators: the first %s is a property, the second a node: “Device: choose from what n1 has” */
  g_autofree char *name = g_strdup_printf (_("%s: choose from the values available on %s"), admin_property_get_field (property)->label, node);

  gtk_menu_button_set_label (GTK_MENU_BUTTON (button), _("Choose"));
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), build_popover (property, choices, name));
  gtk_widget_set_tooltip_text (button, name);
  admin_accessible_set_name (button, name);
  admin_accessible_set_name (gtk_widget_get_first_child (button), name);
  return button;
}
