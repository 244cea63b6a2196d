/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-delivery-row.h"
#include "admin-property-row.h"
#include "admin-property-section.h"

/* The properties of a form stand in sections, each a boxed list with a title. */

/**
 * admin_property_section_list:
 * @form: a form
 *
 * Returns: (transfer container) (element-type utf8): the titles of its sections: the one that every object has first, then what is special of this one
 */
GPtrArray *
admin_property_section_list (AdminForm *form)
{
  GPtrArray *properties = admin_form_get_properties (form), *sections = g_ptr_array_new ();

  for (guint i = 0; i < properties->len && sections->len == 0; i++)
    if (admin_property_get_field (properties->pdata[i])->road != ADMIN_ROAD_PRIVATE)
      g_ptr_array_add (sections, admin_property_get_field (properties->pdata[i])->section);
  for (guint i = 0; i < properties->len; i++)
    if (!g_ptr_array_find_with_equal_func (sections, admin_property_get_field (properties->pdata[i])->section, g_str_equal, NULL))
      g_ptr_array_add (sections, admin_property_get_field (properties->pdata[i])->section);
  return sections;
}

/* Seldom needed, and found by their names. */
static GtkWidget *
build_advanced (AdminEditor *editor,
                GPtrArray   *properties)
{
  GtkWidget *row = adw_expander_row_new ();
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < properties->len; i++)
    {
      g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", admin_property_get_field (properties->pdata[i])->label);
      adw_expander_row_add_row (ADW_EXPANDER_ROW (row), admin_property_row_new (editor, properties->pdata[i]));
    }
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), _("Advanced"));
  admin_accessible_name_lists (row, _("Advanced"));
  adw_expander_row_set_subtitle (ADW_EXPANDER_ROW (row), names->str);
  g_string_free (names, TRUE);
  return row;
}

/**
 * admin_property_section_new:
 * @editor: an editor
 * @title: of one of the sections of its form
 *
 * Returns: (transfer floating): the rows of that section; hidden if it has none
 */
GtkWidget *
admin_property_section_new (AdminEditor *editor,
                            const char  *title)
{
  GPtrArray *properties = admin_form_get_properties (admin_editor_get_form (editor));
  g_autoptr(GPtrArray) advanced = g_ptr_array_new ();
  g_autofree char *markup = g_markup_escape_text (title, -1);
  GtkWidget *group = adw_preferences_group_new ();

  gtk_widget_set_visible (group, FALSE);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), markup);
  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);

      if (!g_str_equal (field->section, title) || (field->flags & ADMIN_FIELD_COVERED))
        continue;
      gtk_widget_set_visible (group, TRUE);
      if (field->road == ADMIN_ROAD_COMMON && g_str_equal (field->name, "Mail") && admin_property_get_n_objects (properties->pdata[i]) == 1)
        adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), admin_delivery_row_new (admin_editor_get_form (editor)));
      if (field->flags & ADMIN_FIELD_ADVANCED)
        g_ptr_array_add (advanced, properties->pdata[i]);
      else
        adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), admin_property_row_new (editor, properties->pdata[i]));
    }
  if (advanced->len > 0)
    adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), build_advanced (editor, advanced));
  return group;
}
