/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-kind-choice.h"
#include "admin-property-hint.h"
#include "cluster-event-kinds.h"

/* Edits the event kinds of an alert: a button that names them, and opens a checklist. */

#define LIST_HEIGHT 300

static void
toggled_cb (GtkCheckButton *check, AdminProperty *property)
{
  g_auto (GStrv) chosen = g_strsplit (admin_property_get_text (property), "\n", -1);
  const char *kind = gtk_widget_get_name (GTK_WIDGET (check));
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; chosen[i] != NULL; i++)
    if (!g_str_equal (chosen[i], kind))
      g_string_append_printf (text, "%s\n", chosen[i]);
  if (gtk_check_button_get_active (check))
    g_string_append (text, kind);
  admin_property_set_text (property, g_strchomp (text->str));
}

static gboolean
is_class (const char *kind)
{
  for (guint i = 0; cluster_event_classes[i].name != NULL; i++)
    if (g_str_equal (cluster_event_classes[i].name, kind))
      return TRUE;
  return FALSE;
}

static void
add_kind (GtkWidget *box, AdminProperty *property, const char *kind, gboolean is_chosen)
{
  g_autofree char *label = is_class (kind) ? g_strdup_printf (_ ("All “%s” events"), kind) : g_strdup (kind);
  GtkWidget *check = g_object_new (GTK_TYPE_CHECK_BUTTON, "label", label, "name", kind, "active", is_chosen, NULL);

  g_signal_connect_object (check, "toggled", G_CALLBACK (toggled_cb), property, 0);
  gtk_box_append (GTK_BOX (box), check);
}

/* The chosen kinds come first, including those that only a newer service knows. */
static void
open_cb (GtkMenuButton *button, gpointer property)
{
  g_auto (GStrv) chosen = g_strsplit (admin_property_get_text (property), "\n", -1);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", box, "hscrollbar-policy", GTK_POLICY_NEVER,
                                      "max-content-height", LIST_HEIGHT, "propagate-natural-height", TRUE, NULL);

  for (guint i = 0; chosen[i] != NULL; i++)
    add_kind (box, property, chosen[i], TRUE);
  for (guint i = 0; cluster_event_classes[i].name != NULL; i++)
    if (!g_strv_contains ((const char *const *) chosen, cluster_event_classes[i].name))
      add_kind (box, property, cluster_event_classes[i].name, FALSE);
  for (guint i = 0; cluster_event_kinds[i].name != NULL; i++)
    if (!g_strv_contains ((const char *const *) chosen, cluster_event_kinds[i].name))
      add_kind (box, property, cluster_event_kinds[i].name, FALSE);
  admin_accessible_set_name (scrolled, admin_property_get_field (property)->label);
  gtk_viewport_set_scroll_to_focus (GTK_VIEWPORT (gtk_widget_get_parent (box)), TRUE);
  gtk_popover_set_child (gtk_menu_button_get_popover (button), scrolled);
}

static void
show_kinds (GtkLabel *label, AdminProperty *property)
{
  g_auto (GStrv) chosen = g_strsplit (admin_property_get_text (property), "\n", -1);
  g_autofree char *text = chosen[0] != NULL ? g_strjoinv (", ", chosen) : admin_property_get_placeholder (property);

  gtk_label_set_text (label, text);
}

GtkWidget *
admin_kind_choice_new (AdminProperty *property)
{
  GtkLabel *label = g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "xalign", 0.0, "hexpand", TRUE, NULL);
  GtkWidget *button =
    g_object_new (GTK_TYPE_MENU_BUTTON, "child", label, "always-show-arrow", TRUE, "popover", gtk_popover_new (), NULL);

  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (button), open_cb, g_object_ref (property), g_object_unref);
  admin_accessible_set_name_of_parts (button, admin_property_get_field (property)->label);
  g_signal_connect_object (property, "changed", G_CALLBACK (show_kinds), label, G_CONNECT_SWAPPED);
  show_kinds (label, property);
  return button;
}
