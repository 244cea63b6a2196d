/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "application-environment-row.h"

#define APPLICATION_TYPE_ENVIRONMENT_ROW (application_environment_row_get_type ())
G_DECLARE_FINAL_TYPE (ApplicationEnvironmentRow, application_environment_row, APPLICATION, ENVIRONMENT_ROW, AdwExpanderRow)

/*
 * ApplicationEnvironmentRow:
 *
 * The environment variables of a program, each with its name and its value. A line without a name is one that is being written, and not in the form.
 */
struct _ApplicationEnvironmentRow
{
  AdwExpanderRow parent_instance;

  ClusterAdminForm *form; /* (owned) */
  GPtrArray *lines;       /* (owned) (element-type GtkListBoxRow) */
  GtkWidget *add;         /* the last row */
  gboolean is_writing;    /* the form follows the lines */
};

G_DEFINE_FINAL_TYPE (ApplicationEnvironmentRow, application_environment_row, ADW_TYPE_EXPANDER_ROW)

static void
application_environment_row_finalize (GObject *object)
{
  ApplicationEnvironmentRow *self = APPLICATION_ENVIRONMENT_ROW (object);

  g_object_unref (self->form);
  g_ptr_array_unref (self->lines);
  G_OBJECT_CLASS (application_environment_row_parent_class)->finalize (object);
}

static void
application_environment_row_class_init (ApplicationEnvironmentRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = application_environment_row_finalize;
}

static void
application_environment_row_init (ApplicationEnvironmentRow *self)
{
  self->lines = g_ptr_array_new ();
}

static const char *
get_text (gpointer    line,
          const char *part)
{
  return gtk_editable_get_text (g_object_get_data (line, part));
}

static void
write_form (ApplicationEnvironmentRow *self)
{
  g_auto(GVariantBuilder) values = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

  for (guint i = 0; i < self->lines->len; i++)
    if (*get_text (self->lines->pdata[i], "name") != '\0')
      g_variant_builder_add_value (&values, g_variant_new_take_string (g_strconcat (get_text (self->lines->pdata[i], "name"), "=",
                                                                                    get_text (self->lines->pdata[i], "value"), NULL)));
  self->is_writing = TRUE;
  cluster_admin_form_write (self->form, "Environment", g_variant_builder_end (&values));
  self->is_writing = FALSE;
}

static void
remove_cb (GtkWidget                 *button,
           ApplicationEnvironmentRow *self)
{
  GtkWidget *line = g_object_get_data (G_OBJECT (button), "line");

  g_ptr_array_remove (self->lines, line);
  adw_expander_row_remove (ADW_EXPANDER_ROW (self), line);
  write_form (self);
}

static GtkWidget *
build_entry (ApplicationEnvironmentRow *self,
             GtkWidget                 *line,
             const char                *part,
             const char                *label,
             const char                *text)
{
  GtkWidget *entry = gtk_entry_new ();

  gtk_editable_set_text (GTK_EDITABLE (entry), text);
  gtk_editable_set_width_chars (GTK_EDITABLE (entry), 6);
  gtk_entry_set_placeholder_text (GTK_ENTRY (entry), label);
  gtk_accessible_update_property (GTK_ACCESSIBLE (entry), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  gtk_widget_set_hexpand (entry, TRUE);
  g_object_set_data (G_OBJECT (line), part, entry);
  g_signal_connect_object (entry, "changed", G_CALLBACK (write_form), self, G_CONNECT_SWAPPED);
  return entry;
}

/* @variable: as NAME=VALUE */
static GtkWidget *
add_line (ApplicationEnvironmentRow *self,
          const char                *variable)
{
  GtkWidget *line = gtk_list_box_row_new (), *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6), *button = gtk_button_new_from_icon_name ("list-remove-symbolic");
  g_auto(GStrv) parts = g_strsplit (variable, "=", 2);

  gtk_box_append (GTK_BOX (box), build_entry (self, line, "name", _("Name"), parts[0] != NULL ? parts[0] : ""));
  gtk_box_append (GTK_BOX (box), build_entry (self, line, "value", _("Value"), parts[0] != NULL && parts[1] != NULL ? parts[1] : ""));
  gtk_widget_set_tooltip_text (button, _("Remove Variable"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Remove Variable"), -1);
  gtk_widget_add_css_class (button, "flat");
  g_object_set_data (G_OBJECT (button), "line", line);
  g_signal_connect_object (button, "clicked", G_CALLBACK (remove_cb), self, 0);
  gtk_box_append (GTK_BOX (box), button);
  gtk_widget_set_margin_top (box, 6);
  gtk_widget_set_margin_bottom (box, 6);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (line), box);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (line), FALSE);
  gtk_widget_set_focusable (line, FALSE);
  g_ptr_array_add (self->lines, line);
  /* The button to add another stays below. */
  g_object_ref (self->add);
  adw_expander_row_remove (ADW_EXPANDER_ROW (self), self->add);
  adw_expander_row_add_row (ADW_EXPANDER_ROW (self), line);
  adw_expander_row_add_row (ADW_EXPANDER_ROW (self), self->add);
  g_object_unref (self->add);
  return line;
}

static void
show_count (ApplicationEnvironmentRow *self,
            guint                      n_variables)
{
  g_autofree char *text = g_strdup_printf (ngettext ("%u variable", "%u variables", n_variables), n_variables);

  adw_expander_row_set_subtitle (ADW_EXPANDER_ROW (self), text);
}

static void
changed_cb (ApplicationEnvironmentRow *self)
{
  GVariant *value = cluster_admin_form_get_value (self->form, "Environment");
  g_autofree const char **variables = value != NULL ? g_variant_get_strv (value, NULL) : NULL;

  show_count (self, variables != NULL ? g_strv_length ((char **) variables) : 0);
  if (self->is_writing)
    return;
  for (; self->lines->len > 0; g_ptr_array_remove_index (self->lines, 0))
    adw_expander_row_remove (ADW_EXPANDER_ROW (self), self->lines->pdata[0]);
  for (guint i = 0; variables != NULL && variables[i] != NULL; i++)
    add_line (self, variables[i]);
}

static void
add_cb (ApplicationEnvironmentRow *self)
{
  GtkWidget *line = add_line (self, "");

  gtk_widget_grab_focus (g_object_get_data (G_OBJECT (line), "name"));
}

/* Libadwaita gives the lists inside no name. */
static void
name_lists (GtkWidget  *widget,
            const char *name)
{
  if (ADW_IS_EXPANDER_ROW (widget) || GTK_IS_LIST_BOX (widget))
    gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    name_lists (child, name);
}

/**
 * application_environment_row_new:
 * @form: the properties of a resource of type `generic-application`
 *
 * Returns: (transfer floating): a row that opens and shows its environment
 */
GtkWidget *
application_environment_row_new (ClusterAdminForm *form)
{
  ApplicationEnvironmentRow *self = g_object_new (APPLICATION_TYPE_ENVIRONMENT_ROW, NULL);

  self->form = g_object_ref (form);
  self->add = adw_action_row_new ();
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->add), _("Add Variable"));
  adw_action_row_add_prefix (ADW_ACTION_ROW (self->add), gtk_image_new_from_icon_name ("list-add-symbolic"));
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self->add), TRUE);
  adw_expander_row_add_row (ADW_EXPANDER_ROW (self), self->add);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), _("Environment Variables"));
  name_lists (GTK_WIDGET (self), _("Environment Variables"));
  g_signal_connect_object (self->add, "activated", G_CALLBACK (add_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (form, "changed::Environment", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  changed_cb (self);
  return GTK_WIDGET (self);
}
