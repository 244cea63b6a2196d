/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-properties-window.h"
#include "admin-property-row.h"
#include "seeking-fixture.h"

GtkWidget *
get_window (GType type)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GtkWidget) one = g_list_model_get_item (windows, i);

      if (G_TYPE_CHECK_INSTANCE_TYPE (one, type) && gtk_widget_get_mapped (one))
        return one;
    }
  return NULL;
}

/* The first mapped widget of @type; with @text, one that is or has a label that contains it. */
GtkWidget *
seek (GtkWidget *widget, GType type, const char *text)
{
  GtkWidget *found = NULL;

  if (widget == NULL || !gtk_widget_get_mapped (widget))
    return NULL;
  if (G_TYPE_CHECK_INSTANCE_TYPE (widget, type)
      && (text == NULL
          || (GTK_IS_LABEL (widget) ? strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL
                                    : seek (widget, GTK_TYPE_LABEL, text) != NULL)))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = seek (child, type, text);
  return found;
}

gboolean
says (GtkWidget *root, const char *text)
{
  return seek (root, GTK_TYPE_LABEL, text) != NULL;
}

gboolean
can_press (const char *label)
{
  GtkWidget *button = seek (wizard, GTK_TYPE_BUTTON, label);

  return button != NULL && gtk_widget_is_sensitive (button);
}

void
press (const char *label)
{
  wait_for (can_press (label));
  g_signal_emit_by_name (seek (wizard, GTK_TYPE_BUTTON, label), "clicked");
}

/* The window fits a narrow screen. With ADMIN_PICTURES, it is drawn at both widths. */
void
inspect (GtkWidget *root, const char *name)
{
  g_autofree char *narrow = g_strconcat (name, "-narrow", NULL);
  int minimum, width = gtk_widget_get_width (root), height = gtk_widget_get_height (root);

  gtk_widget_measure (root, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
  ck_assert_msg (minimum <= NARROW + 10, "%s needs %d pixels", name, minimum); /* 10 for the frame */
  if (g_getenv ("ADMIN_PICTURES") == NULL)
    return;
  take_picture (root, name);
  gtk_window_set_default_size (GTK_WINDOW (root), NARROW, height);
  take_picture (root, narrow);
  take_picture (root, narrow);
  gtk_window_set_default_size (GTK_WINDOW (root), width, height);
}

GtkEditable *
get_entry (const char *label)
{
  return GTK_EDITABLE (seek (seek (wizard, ADMIN_TYPE_PROPERTY_ROW, label), GTK_TYPE_EDITABLE, NULL));
}

gboolean
has_value (ClusterObject *object, const char *property, const char *text)
{
  g_autoptr (GVariant) value = object != NULL ? cluster_object_get_value (object, property) : NULL;
  g_autofree char *printed = value != NULL ? g_variant_print (value, FALSE) : NULL;

  return printed != NULL && strstr (printed, text) != NULL;
}

GtkWidget *
open_properties (ClusterObject *object)
{
  select_object (object);
  act ("properties");
  wait_for (get_window (ADMIN_TYPE_PROPERTIES_WINDOW) != NULL);
  return get_window (ADMIN_TYPE_PROPERTIES_WINDOW);
}

void
show_tab (GtkWidget *properties, const char *title)
{
  GtkNotebook *tabs = GTK_NOTEBOOK (seek (properties, GTK_TYPE_NOTEBOOK, NULL));
  GtkWidget *page;

  for (int i = 0; (page = gtk_notebook_get_nth_page (tabs, i)) != NULL; i++)
    if (g_str_has_prefix (gtk_notebook_get_tab_label_text (tabs, page), title))
      {
        gtk_notebook_set_current_page (tabs, i);
        return;
      }
  ck_abort_msg ("no tab “%s”", title);
}

void
scroll_to (GtkWidget *widget)
{
  GtkWidget *scrolled = gtk_widget_get_ancestor (widget, GTK_TYPE_SCROLLED_WINDOW);
  double top = 0;

  wait_for (gtk_widget_get_width (widget) > 0);
  gtk_widget_translate_coordinates (widget, scrolled, 0, 0, NULL, &top);
  gtk_adjustment_set_value (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled)), top);
}
