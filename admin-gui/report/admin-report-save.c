/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-report-html.h"
#include "admin-report-save.h"

/* Asks where a report is to be saved, and writes it there. */

typedef struct
{
  GtkFileChooserNative *chooser;   /* (owned) */
  GBytes *content;                 /* (owned) */
  GtkWindow *parent;               /* (owned) */
} Saving;

static void
saving_free (Saving *self)
{
  gtk_native_dialog_destroy (GTK_NATIVE_DIALOG (self->chooser));
  g_object_unref (self->chooser);
  g_bytes_unref (self->content);
  g_object_unref (self->parent);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Saving, saving_free)

static void
close_cb (GtkWidget *dialog)
{
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
written_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(Saving) saving = user_data;
  g_autoptr(GError) error = NULL;
  GtkWidget *dialog;

  if (g_file_replace_contents_finish (G_FILE (source), result, NULL, &error) || !gtk_widget_get_visible (GTK_WIDGET (saving->parent)))
    return;
  dialog = adw_message_dialog_new (saving->parent, _("Could Not Save Report"), error->message);
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _("_Close"));
  g_signal_connect (dialog, "response", G_CALLBACK (close_cb), NULL);
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
chosen_cb (GtkNativeDialog *dialog,
           int              response,
           gpointer         user_data)
{
  g_autoptr(Saving) saving = user_data;
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (dialog)) : NULL;
  GBytes *content = saving->content;

  if (file != NULL)
    g_file_replace_contents_bytes_async (file, content, NULL, FALSE, G_FILE_CREATE_REPLACE_DESTINATION, NULL, written_cb, g_steal_pointer (&saving));
}

/* Asks for a file, such as “Finance 2026-12-21.html”, and writes the report into it. */
void
admin_report_save_as_html (AdminReport *report,
                           GtkWindow   *parent)
{
  char *html = admin_report_html_new (report, gtk_widget_get_default_direction () == GTK_TEXT_DIR_RTL);
  GBytes *content = g_bytes_new_take (html, strlen (html));
  Saving *saving = g_new (Saving, 1);
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_local (admin_report_get_time (report) / G_USEC_PER_SEC);
  g_autofree char *day = g_date_time_format (time, "%F");
  g_autofree char *name = g_strdup_printf ("%.100s %s.html", admin_report_get_cluster (report), day);
  g_autofree char *valid = NULL;

  g_strdelimit (name, "/", '-');
  valid = g_utf8_make_valid (name, -1);
  *saving = (Saving) { gtk_file_chooser_native_new (_("Save Report"), parent, GTK_FILE_CHOOSER_ACTION_SAVE, _("_Save"), _("_Cancel")), content, g_object_ref (parent) };
  gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (saving->chooser), valid);
  g_signal_connect (saving->chooser, "response", G_CALLBACK (chosen_cb), saving);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (saving->chooser));
}
