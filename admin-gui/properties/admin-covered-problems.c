/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-covered-problems.h"

static void
update (GtkLabel *label, AdminForm *form)
{
  GPtrArray *properties = admin_form_get_properties (form);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);
      const char *problem = admin_property_get_problem (properties->pdata[i]);

      if (problem != NULL && field->road == ADMIN_ROAD_PRIVATE && (field->flags & ADMIN_FIELD_COVERED))
        g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", problem);
    }
  gtk_label_set_text (label, text->str);
  gtk_widget_set_visible (GTK_WIDGET (label), text->len > 0);
}

/* Returns: (transfer floating): a label with the problems of the properties that an extension covers, which have no row
 * to show them */
GtkWidget *
admin_covered_problems_new (AdminForm *form)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE,
                                   "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, "margin-top", 6, NULL);

  gtk_widget_add_css_class (label, "error");
  g_signal_connect_object (form, "changed", G_CALLBACK (update), label, G_CONNECT_SWAPPED);
  update (GTK_LABEL (label), form);
  return label;
}
