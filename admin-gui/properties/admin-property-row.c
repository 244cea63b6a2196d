/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-field-text.h"
#include "admin-property-control.h"
#include "admin-property-hint.h"
#include "admin-property-row.h"

/**
 * AdminPropertyRow:
 *
 * A property in a boxed list: its label, what is to be said of it, a button for its default, and the control it is written with.
 */
struct _AdminPropertyRow
{
  AdwPreferencesRow parent_instance;

  AdminProperty *property; /* (owned) */
  GtkWidget *head;
  GtkWidget *hint;
  GtkWidget *reset;
  GtkWidget *control;
};

G_DEFINE_FINAL_TYPE (AdminPropertyRow, admin_property_row, ADW_TYPE_PREFERENCES_ROW)

static void
admin_property_row_finalize (GObject *object)
{
  g_clear_object (&ADMIN_PROPERTY_ROW (object)->property);
  G_OBJECT_CLASS (admin_property_row_parent_class)->finalize (object);
}

static void
admin_property_row_class_init (AdminPropertyRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_property_row_finalize;
}

static void
admin_property_row_init (AdminPropertyRow *self)
{
  gtk_widget_set_focusable (GTK_WIDGET (self), FALSE);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), FALSE);
}

static void
set_class (GtkWidget  *widget,
           const char *name,
           gboolean    is_set)
{
  if (is_set)
    gtk_widget_add_css_class (widget, name);
  else
    gtk_widget_remove_css_class (widget, name);
}

static void
update_reset (AdminPropertyRow *self)
{
  const AdminField *field = admin_property_get_field (self->property);
  gboolean has_default = field->fallback != NULL || (field->flags & ADMIN_FIELD_REQUIRED) == 0;
  g_autofree char *value = admin_field_describe (field, NULL);
  g_autofree char *label = g_strdup_printf (_("Reset to default: %s"), field->form == ADMIN_FIELD_SECRET ? _("not set") : value);

  gtk_widget_set_visible (self->reset, has_default && !admin_property_is_default (self->property));
  gtk_widget_set_tooltip_text (self->reset, label);
  admin_accessible_set_name (self->reset, label);
}

static void
update (AdminPropertyRow *self)
{
  g_autofree char *hint = admin_property_describe (self->property);
  gboolean is_wrong = admin_property_get_problem (self->property) != NULL;
  gboolean is_changed = admin_property_is_edited (self->property) && (admin_property_get_field (self->property)->flags & ADMIN_FIELD_NEW) == 0;

  gtk_label_set_text (GTK_LABEL (self->hint), hint);
  gtk_widget_set_visible (self->hint, *hint != '\0');
  set_class (self->hint, "error", is_wrong);
  set_class (self->hint, "dim-label", !is_wrong && !is_changed);
  set_class (GTK_WIDGET (self), "admin-edited", is_changed);
  set_class (self->control, "error", is_wrong);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->control), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, hint, -1);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->control), GTK_ACCESSIBLE_STATE_INVALID, is_wrong ? GTK_ACCESSIBLE_INVALID_TRUE : GTK_ACCESSIBLE_INVALID_FALSE,
                               -1);
  update_reset (self);
}

static GtkWidget *
new_label (const char *text,
           const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  return label;
}

static void
build (AdminPropertyRow *self)
{
  const char *title = admin_property_get_field (self->property)->label;
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  GtkWidget *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  gboolean is_wide = admin_property_control_is_wide (self->property);

  self->head = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  self->hint = new_label (NULL, "caption");
  self->reset = admin_icon_button_new ("edit-undo-symbolic", "", NULL);
  gtk_widget_add_css_class (self->reset, "flat");
  gtk_widget_set_valign (self->reset, GTK_ALIGN_CENTER);
  gtk_widget_set_valign (self->control, GTK_ALIGN_CENTER);
  gtk_widget_set_valign (texts, GTK_ALIGN_CENTER);
  gtk_widget_set_hexpand (texts, TRUE);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  gtk_widget_set_margin_top (box, 9);
  gtk_widget_set_margin_bottom (box, 9);
  gtk_box_append (GTK_BOX (texts), new_label (title, NULL));
  gtk_box_append (GTK_BOX (texts), self->hint);
  gtk_box_append (GTK_BOX (self->head), texts);
  gtk_box_append (GTK_BOX (self->head), self->reset);
  gtk_box_append (GTK_BOX (box), self->head);
  gtk_box_append (GTK_BOX (is_wide ? box : self->head), self->control);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (self), box);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), title);
  admin_accessible_set_name (self->control, title);
  /* the button in it takes the focus */
  if (GTK_IS_DROP_DOWN (self->control))
    admin_accessible_set_name (gtk_widget_get_first_child (self->control), title);
}

/**
 * admin_property_row_new:
 * @editor: the editor
 * @property: one of its properties
 *
 * Returns: (transfer floating): a row for it
 */
GtkWidget *
admin_property_row_new (AdminEditor   *editor,
                        AdminProperty *property)
{
  AdminPropertyRow *self = g_object_new (ADMIN_TYPE_PROPERTY_ROW, NULL);

  self->property = g_object_ref (property);
  self->control = admin_property_control_new (editor, property);
  build (self);
  update (self);
  g_signal_connect_object (self->reset, "clicked", G_CALLBACK (admin_property_set_default), property, G_CONNECT_SWAPPED);
  g_signal_connect_object (property, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/**
 * admin_property_row_get_property:
 * @self: a row
 *
 * Returns: (transfer none): the property that it shows
 */
AdminProperty *
admin_property_row_get_property (AdminPropertyRow *self)
{
  return self->property;
}

/**
 * admin_property_row_add_tool:
 * @self: a row
 * @tool: (transfer floating): a button that helps to write the property
 */
void
admin_property_row_add_tool (AdminPropertyRow *self,
                             GtkWidget        *tool)
{
  gtk_widget_set_valign (tool, GTK_ALIGN_CENTER);
  gtk_box_append (GTK_BOX (self->head), tool);
}
