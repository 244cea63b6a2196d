/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-property-row.h"
#include "admin-property-section.h"
#include "admin-property-tabs.h"

/* A tab for each section of a form. The parameters and the extensions are on the first, because they matter most. */

static gboolean
has_parameters (AdminForm *form, const char *section)
{
  GPtrArray *properties = admin_form_get_properties (form);

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);

      if (field->road == ADMIN_ROAD_PRIVATE && g_str_equal (field->section, section))
        return TRUE;
    }
  return FALSE;
}

/* Apply acts on all tabs, so a tab shows whether it has changes or errors. */
static void
mark_cb (GtkWidget *label, AdminForm *form)
{
  GPtrArray *properties = admin_form_get_properties (form),
            *sections = g_object_get_data (G_OBJECT (label), "sections");
  gboolean is_edited = FALSE, is_wrong = FALSE;
  g_autofree char *text = NULL;

  for (guint i = 0; i < properties->len; i++)
    if (g_ptr_array_find_with_equal_func (sections, admin_property_get_field (properties->pdata[i])->section,
                                          g_str_equal, NULL))
      {
        is_edited |= admin_property_is_edited (properties->pdata[i]);
        is_wrong |= admin_property_get_problem (properties->pdata[i]) != NULL;
      }
  text = g_strconcat (sections->pdata[0], is_wrong ? " ▲" : is_edited ? " •" : "", NULL);
  gtk_label_set_text (GTK_LABEL (label), text);
  if (is_wrong)
    gtk_widget_add_css_class (label, "error");
  else
    gtk_widget_remove_css_class (label, "error");
}

static GtkWidget *
add_tab (GtkNotebook *tabs, AdminForm *form, const char *title)
{
  GtkWidget *page = adw_preferences_page_new (), *label = gtk_label_new (title);

  g_object_set_data_full (G_OBJECT (label), "sections", g_ptr_array_new_with_free_func (g_free),
                          (GDestroyNotify) g_ptr_array_unref);
  g_signal_connect_object (form, "changed", G_CALLBACK (mark_cb), label, G_CONNECT_SWAPPED);
  gtk_notebook_append_page (tabs, page, label);
  admin_accessible_set_name (gtk_widget_get_parent (label), title);
  admin_accessible_set_name (gtk_widget_get_first_child (page), title);
  return page;
}

/* Returns: (transfer floating): a #GtkNotebook with the rows of @editor and the groups in @extensions */
GtkWidget *
admin_property_tabs_new (AdminEditor *editor, GPtrArray *extensions)
{
  AdminForm *form = admin_editor_get_form (editor);
  GtkNotebook *tabs = g_object_new (GTK_TYPE_NOTEBOOK, "scrollable", TRUE, "show-border", FALSE, NULL);
  g_autoptr (GPtrArray) sections = admin_property_section_list (form);

  for (guint i = 0; i < sections->len; i++)
    {
      const char *title = sections->pdata[i];
      gboolean has_tab = i == 0 || !has_parameters (form, title);
      GtkWidget *page = has_tab ? add_tab (tabs, form, title) : gtk_notebook_get_nth_page (tabs, 0);
      AdwPreferencesGroup *group = ADW_PREFERENCES_GROUP (admin_property_section_new (editor, title));

      g_ptr_array_add (g_object_get_data (G_OBJECT (gtk_notebook_get_tab_label (tabs, page)), "sections"),
                       g_strdup (title));
      adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), group);
      for (guint j = 0; i == 0 && j < extensions->len; j++)
        adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), extensions->pdata[j]);
      if (i > 0 && has_tab)
        gtk_widget_set_visible (page, gtk_widget_get_visible (GTK_WIDGET (group)));
    }
  gtk_notebook_set_show_tabs (tabs, gtk_notebook_get_n_pages (tabs) > 1);
  admin_accessible_set_name (GTK_WIDGET (tabs), _ ("Properties"));
  return GTK_WIDGET (tabs);
}

static GtkWidget *
find_row (GtkWidget *widget, AdminProperty *property)
{
  GtkWidget *found = NULL;

  if (ADMIN_IS_PROPERTY_ROW (widget))
    return admin_property_row_get_property (ADMIN_PROPERTY_ROW (widget)) == property ? widget : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_row (child, property);
  return found;
}

/* The focus scrolls only to a row that has its place. */
static gboolean
focus_cb (GtkWidget *row, GdkFrameClock *clock, gpointer user_data)
{
  if (gtk_widget_get_mapped (row) && gtk_widget_get_height (row) == 0)
    return G_SOURCE_CONTINUE;
  gtk_widget_child_focus (row, GTK_DIR_TAB_FORWARD);
  return G_SOURCE_REMOVE;
}

/* Turns to the tab in @window that has @property, and gives its row the focus. */
void
admin_property_tabs_reveal (GtkWidget *window, AdminProperty *property)
{
  GtkWidget *row = find_row (window, property);
  GtkWidget *tabs = row != NULL ? gtk_widget_get_ancestor (row, GTK_TYPE_NOTEBOOK) : NULL;

  if (tabs == NULL)
    return;
  for (GtkWidget *above = row; above != tabs; above = gtk_widget_get_parent (above))
    if (ADW_IS_EXPANDER_ROW (above))
      adw_expander_row_set_expanded (ADW_EXPANDER_ROW (above), TRUE);
    else if (ADW_IS_PREFERENCES_PAGE (above))
      gtk_notebook_set_current_page (GTK_NOTEBOOK (tabs), gtk_notebook_page_num (GTK_NOTEBOOK (tabs), above));
  gtk_widget_add_tick_callback (row, focus_cb, NULL, NULL);
}
