/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-command-group.h"
#include "admin-outlook-page.h"

/* Runs a procedure that plans a change, and shows its outlook. The page is complete if nothing is refused.
 * It emits `entered` whenever it is shown, and when the user asks for another check. */
struct _AdminOutlookPage
{
  AdminWizardPage parent_instance;

  AdminOutlookFunc describe;
  gpointer user_data;
  GCancellable *cancellable;

  GtkBox *content;
  GtkWidget *waiting;
  GtkLabel *refusals;
  GtkLabel *steps;
  GtkLabel *warnings;
  AdminCommandGroup *commands;
};

G_DEFINE_FINAL_TYPE (AdminOutlookPage, admin_outlook_page, ADMIN_TYPE_WIZARD_PAGE)

static guint entered_signal;

static void
show_lines (GtkLabel *label, GPtrArray *lines)
{
  g_autofree char *text = admin_outlook_join (lines);

  gtk_label_set_text (label, text);
  gtk_widget_set_visible (gtk_widget_get_ancestor (GTK_WIDGET (label), ADW_TYPE_PREFERENCES_GROUP), lines->len > 0);
}

static void
show (AdminOutlookPage *self, AdminOutlook *outlook)
{
  if (outlook->refusals->len > 0)
    g_ptr_array_set_size (outlook->steps, 0);
  show_lines (self->refusals, outlook->refusals);
  show_lines (self->steps, outlook->steps);
  show_lines (self->warnings, outlook->warnings);
  gtk_widget_set_visible (self->waiting, FALSE);
}

static void
planned_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminOutlookPage) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) replies = admin_procedure_run_finish (ADMIN_PROCEDURE (source), result, &error);
  g_autoptr (AdminOutlook) outlook = NULL;

  /* The wizard, which is the user data, may be gone. */
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || gtk_widget_get_root (GTK_WIDGET (self)) == NULL)
    return;
  outlook =
    replies != NULL ? self->describe (self->user_data, ADMIN_PROCEDURE (source), replies) : admin_outlook_new ();
  if (outlook == NULL)
    return;
  if (error != NULL)
    g_ptr_array_add (outlook->refusals, g_strdup (error->message));
  show (self, outlook);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), outlook->refusals->len == 0);
}

static void
admin_outlook_page_entered (AdminWizardPage *page)
{
  g_signal_emit (page, entered_signal, 0);
}

static void
again_cb (AdminOutlookPage *self)
{
  gtk_widget_grab_focus (gtk_widget_get_first_child (GTK_WIDGET (self)));
  g_signal_emit (self, entered_signal, 0);
}

static void
admin_outlook_page_unroot (GtkWidget *widget)
{
  g_cancellable_cancel (ADMIN_OUTLOOK_PAGE (widget)->cancellable);
  GTK_WIDGET_CLASS (admin_outlook_page_parent_class)->unroot (widget);
}

static void
admin_outlook_page_finalize (GObject *object)
{
  g_object_unref (ADMIN_OUTLOOK_PAGE (object)->cancellable);
  G_OBJECT_CLASS (admin_outlook_page_parent_class)->finalize (object);
}

static void
admin_outlook_page_class_init (AdminOutlookPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_outlook_page_finalize;
  widget_class->unroot = admin_outlook_page_unroot;
  ADMIN_WIZARD_PAGE_CLASS (klass)->entered = admin_outlook_page_entered;
  entered_signal =
    g_signal_new ("entered", ADMIN_TYPE_OUTLOOK_PAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_type_ensure (ADMIN_TYPE_COMMAND_GROUP);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/adoption/admin-outlook-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, content);
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, waiting);
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, refusals);
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, steps);
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, warnings);
  gtk_widget_class_bind_template_child (widget_class, AdminOutlookPage, commands);
  gtk_widget_class_bind_template_callback (widget_class, again_cb);
}

static void
admin_outlook_page_init (AdminOutlookPage *self)
{
  self->cancellable = g_cancellable_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
}

AdminOutlookPage *
admin_outlook_page_new (const char *title, AdminOutlookFunc describe, gpointer user_data)
{
  AdminOutlookPage *self = g_object_new (ADMIN_TYPE_OUTLOOK_PAGE, "title", title, NULL);

  self->describe = describe;
  self->user_data = user_data;
  admin_outlook_page_clear (self);
  return self;
}

/* Returns the box at the top of the page, which is hidden until this is called. */
GtkBox *
admin_outlook_page_get_content (AdminOutlookPage *self)
{
  gtk_widget_set_visible (gtk_widget_get_ancestor (GTK_WIDGET (self->content), ADW_TYPE_PREFERENCES_GROUP), TRUE);
  return self->content;
}

/* Replaces the procedure that is running. */
void
admin_outlook_page_run (AdminOutlookPage *self, AdminProcedure *procedure, gboolean shows_commands)
{
  g_autofree char *commands = admin_procedure_dup_commands (procedure);

  admin_outlook_page_clear (self);
  admin_command_group_set (self->commands, commands);
  gtk_widget_set_visible (GTK_WIDGET (self->commands), shows_commands && *commands != '\0');
  gtk_widget_set_visible (self->waiting, TRUE);
  admin_procedure_run_async (procedure, self->cancellable, planned_cb, g_object_ref (self));
}

/* The outlook no longer holds, so the page is incomplete. */
void
admin_outlook_page_clear (AdminOutlookPage *self)
{
  g_autoptr (AdminOutlook) nothing = admin_outlook_new ();

  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  self->cancellable = g_cancellable_new ();
  show (self, nothing);
  gtk_widget_set_visible (GTK_WIDGET (self->commands), FALSE);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), FALSE);
}
