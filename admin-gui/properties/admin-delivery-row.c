/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-delivery-row.h"
#include "admin-property-row.h"

/* Chooses how an alert is delivered. It hides the rows of the other methods, and clears their properties. */

/* The first property of each method selects it. */
static const char *const methods[][5] = {
  { "Mail", "MailFrom" },
  { "Webhook", "Format", "RoutingKey", "Headers" },
  { "Program" },
};

static gboolean
is_of_other_method (AdwComboRow *self, AdminProperty *property)
{
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    if (g_strv_contains (methods[i], admin_property_get_field (property)->name))
      return i != adw_combo_row_get_selected (self);
  return FALSE;
}

static void
chosen_cb (AdwComboRow *self)
{
  for (GtkWidget *row = GTK_WIDGET (self); row != NULL; row = gtk_widget_get_next_sibling (row))
    if (ADMIN_IS_PROPERTY_ROW (row))
      {
        AdminProperty *property = admin_property_row_get_property (ADMIN_PROPERTY_ROW (row));
        gboolean is_used = !is_of_other_method (self, property);

        if (is_used && !gtk_widget_get_visible (row) && admin_property_is_default (property))
          admin_property_reset (property);
        else if (!is_used && !admin_property_is_default (property))
          admin_property_set_default (property);
        gtk_widget_set_visible (row, is_used);
      }
}

/* A draft or Reset can bring another method back. */
static void
follow_cb (AdwComboRow *self, AdminProperty *property)
{
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    if (g_str_equal (methods[i][0], admin_property_get_field (property)->name) && !admin_property_is_default (property))
      adw_combo_row_set_selected (self, i);
}

/* Returns: (transfer floating): the row for the form of one alert. It governs the rows that follow it. */
GtkWidget *
admin_delivery_row_new (AdminForm *form)
{
  const char *const titles[] = { _ ("Mail"), _ ("Webhook"), _ ("Program"), NULL };
  g_autoptr (GtkStringList) texts = gtk_string_list_new (titles);
  AdwComboRow *self = g_object_new (ADW_TYPE_COMBO_ROW, "title", _ ("Method"), "model", texts, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    {
      AdminProperty *property = admin_form_find (form, methods[i][0]);

      g_signal_connect_object (property, "changed", G_CALLBACK (follow_cb), self, G_CONNECT_SWAPPED);
      follow_cb (self, property);
    }
  g_signal_connect (self, "notify::selected", G_CALLBACK (chosen_cb), NULL);
  g_signal_connect (self, "realize", G_CALLBACK (chosen_cb), NULL);
  return GTK_WIDGET (self);
}
