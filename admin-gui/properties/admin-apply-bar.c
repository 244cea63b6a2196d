/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-apply-bar.h"
#include "admin-settings.h"
#include "admin-wrap-layout.h"

/* Pixels: about five lines */
#define COMMAND_HEIGHT 80

/**
 * AdminApplyBar:
 *
 * Below a form, while something in it is edited: how much, the command that does the same, and what can be done with it by the actions
 * `properties.reset`, `properties.review` and `properties.apply`.
 */
struct _AdminApplyBar
{
  GtkBox parent_instance;

  AdminEditor *editor; /* (owned) */
  GtkWidget *revealer;
  GtkWidget *count;
  GtkWidget *command;
  GtkWidget *command_line;
};

G_DEFINE_FINAL_TYPE (AdminApplyBar, admin_apply_bar, GTK_TYPE_BOX)

static void
admin_apply_bar_finalize (GObject *object)
{
  g_clear_object (&ADMIN_APPLY_BAR (object)->editor);
  G_OBJECT_CLASS (admin_apply_bar_parent_class)->finalize (object);
}

static void
admin_apply_bar_class_init (AdminApplyBarClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_apply_bar_finalize;
}

static void
copy_cb (AdminApplyBar *self)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (self)), gtk_label_get_text (GTK_LABEL (self->command)));
}

static GtkWidget *
build_command (AdminApplyBar *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6), *copy = admin_icon_button_new ("edit-copy-symbolic", _("Copy Command"), NULL);
  GtkWidget *scrolled = gtk_scrolled_window_new ();

  self->command = gtk_label_new (NULL);
  gtk_label_set_selectable (GTK_LABEL (self->command), TRUE);
  gtk_label_set_wrap (GTK_LABEL (self->command), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->command), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (self->command), 0);
  /* one line for each object: there may be many */
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scrolled), COMMAND_HEIGHT);
  gtk_scrolled_window_set_propagate_natural_height (GTK_SCROLLED_WINDOW (scrolled), TRUE);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->command);
  gtk_widget_set_focusable (scrolled, FALSE);
  gtk_widget_set_hexpand (scrolled, TRUE);
  gtk_widget_set_valign (scrolled, GTK_ALIGN_CENTER);
  gtk_widget_set_valign (self->command, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (self->command, "monospace");
  gtk_widget_add_css_class (self->command, "caption");
  gtk_widget_add_css_class (copy, "flat");
  gtk_widget_set_valign (copy, GTK_ALIGN_CENTER);
  g_signal_connect_object (copy, "clicked", G_CALLBACK (copy_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (line), scrolled);
  gtk_box_append (GTK_BOX (line), copy);
  return line;
}

static GtkWidget *
new_button (const char *label,
            const char *action_name)
{
  GtkWidget *button = admin_text_button_new (label);

  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action_name);
  return button;
}

static GtkWidget *
build_buttons (AdminApplyBar *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6), *apply = new_button (_("_Apply"), "properties.apply");

  self->count = gtk_label_new (NULL);
  /* In some languages the buttons need two lines in a narrow window. */
  gtk_widget_set_layout_manager (line, admin_wrap_layout_new (6));
  gtk_widget_set_halign (line, GTK_ALIGN_END);
  gtk_label_set_ellipsize (GTK_LABEL (self->count), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (self->count), 0);
  gtk_widget_set_hexpand (self->count, TRUE);
  gtk_widget_add_css_class (apply, "suggested-action");
  gtk_box_append (GTK_BOX (line), new_button (_("_Reset"), "properties.reset"));
  gtk_box_append (GTK_BOX (line), new_button (_("Re_view…"), "properties.review"));
  gtk_box_append (GTK_BOX (line), apply);
  return line;
}

static void
admin_apply_bar_init (AdminApplyBar *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  self->revealer = gtk_revealer_new ();
  gtk_revealer_set_transition_type (GTK_REVEALER (self->revealer), GTK_REVEALER_TRANSITION_TYPE_SLIDE_UP);
  self->command_line = build_command (self);
  gtk_box_append (GTK_BOX (box), self->command_line);
  gtk_box_append (GTK_BOX (box), build_buttons (self));
  gtk_box_prepend (GTK_BOX (box), self->count);
  gtk_widget_add_css_class (box, "admin-apply-bar");
  gtk_widget_set_hexpand (self->revealer, TRUE);
  gtk_revealer_set_child (GTK_REVEALER (self->revealer), box);
  gtk_box_append (GTK_BOX (self), self->revealer);
}

/* What is wrong may have been scrolled away. */
static char *
summarise (AdminApplyBar *self,
           guint          n_edited)
{
  AdminProperty *problem = admin_form_find_problem (admin_editor_get_form (self->editor));

  if (problem != NULL)
    return g_strdup_printf (_("Invalid value: %s"), admin_property_get_field (problem)->label);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u change", "%u changes", n_edited), n_edited);
}

static void
update (AdminApplyBar *self)
{
  guint n_edited = admin_form_count_edited (admin_editor_get_form (self->editor));
  g_autofree char *command = admin_editor_get_command (self->editor);
  g_autofree char *count = summarise (self, n_edited);

  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), n_edited > 0);
  if (n_edited == 0)
    return;
  gtk_label_set_text (GTK_LABEL (self->count), count);
  gtk_widget_set_tooltip_text (self->count, count);
  gtk_label_set_text (GTK_LABEL (self->command), command);
  gtk_widget_set_visible (self->command_line, *command != '\0' && admin_settings_get_on ("show-commands", TRUE));
}

/**
 * admin_apply_bar_new:
 * @editor: an editor
 *
 * Returns: (transfer floating): a bar for it, hidden while nothing is edited
 */
GtkWidget *
admin_apply_bar_new (AdminEditor *editor)
{
  AdminApplyBar *self = g_object_new (ADMIN_TYPE_APPLY_BAR, NULL);

  self->editor = g_object_ref (editor);
  update (self);
  g_signal_connect_object (editor, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
