/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-drawing-save.h"
#include "admin-drawing.h"
#include "admin-toast.h"

/* Asks for a file for the picture of dependencies, and writes it. The end of the name says what it becomes. */

static const char *const formats[] = { "png", "svg", "pdf" };

static const char *
find_format (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file), *folded = g_utf8_strdown (name, -1);

  const char *dot = strrchr (folded, '.');

  for (guint i = 0; i < G_N_ELEMENTS (formats) && dot != NULL; i++)
    if (g_str_equal (dot + 1, formats[i]))
      return formats[i];
  return NULL;
}

static void
written_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminContext) context = user_data;
  g_autoptr(GError) error = NULL;
  g_autofree char *name = g_file_get_parse_name (G_FILE (source)), *text = NULL;

  g_file_replace_contents_finish (G_FILE (source), result, NULL, &error);
  text = error != NULL ? g_strdup_printf (_("Could not export the diagram. %s"), error->message) : g_strdup_printf (_("Exported %s"), name);
  admin_context_add_toast (context, error != NULL ? admin_toast_new_problem (text) : admin_toast_new (text));
}

/**
 * admin_drawing_write:
 * @context: where the outcome is told
 * @picture: what is drawn
 * @file: where it goes; its name ends in .png, .svg or .pdf
 *
 * Writes the picture as it is now.
 */
void
admin_drawing_write (AdminContext *context,
                     AdminPicture *picture,
                     GFile        *file)
{
  const char *format = find_format (file);
  g_autoptr(GBytes) content = NULL;

  if (format == NULL)
    {
      admin_context_add_toast (context, admin_toast_new_problem (_("Could not export the diagram. The file name must end in .png, .svg or .pdf.")));
      return;
    }
  content = admin_drawing_export (picture, gtk_widget_get_default_direction () == GTK_TEXT_DIR_RTL, format);
  g_file_replace_contents_bytes_async (file, content, NULL, FALSE, G_FILE_CREATE_REPLACE_DESTINATION, NULL, written_cb, g_object_ref (context));
}

static void
chosen_cb (AdminContext    *context,
           int              response,
           GtkNativeDialog *chooser)
{
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;

  if (file != NULL)
    admin_drawing_write (context, g_object_get_data (G_OBJECT (chooser), "picture"), file);
  g_object_unref (chooser);
}

/**
 * admin_drawing_save:
 * @context: the context of a window
 * @picture: what is drawn
 * @name: what it is about
 *
 * Asks where the picture is to go, and writes it there.
 */
void
admin_drawing_save (AdminContext *context,
                    AdminPicture *picture,
                    const char   *name)
{
  GtkFileChooserNative *chooser = gtk_file_chooser_native_new (_("Export Diagram (PNG, SVG or PDF)"), admin_context_get_window (context), GTK_FILE_CHOOSER_ACTION_SAVE, _("_Save"), NULL);
  g_autoptr(GtkFileFilter) filter = gtk_file_filter_new ();
  g_autofree char *file_name = g_strconcat (name, ".png", NULL);

  gtk_file_filter_set_name (filter, _("Images"));
  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    gtk_file_filter_add_suffix (filter, formats[i]);
  gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (chooser), filter);
  gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (chooser), g_strdelimit (file_name, "/", '-'));
  g_object_set_data_full (G_OBJECT (chooser), "picture", g_object_ref (picture), g_object_unref);
  g_signal_connect_object (chooser, "response", G_CALLBACK (chosen_cb), context, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (chooser));
}
