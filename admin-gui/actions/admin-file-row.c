/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-file-row.h"
#include "cluster-text-file.h"

/* The most that a request may carry. */
#define MAX_BYTES (16 * 1024 * 1024)

/**
 * AdminFileRow:
 *
 * A row to choose a text file of the workstation, which it reads.
 */
struct _AdminFileRow
{
  AdwActionRow parent_instance;

  GFile *file;              /* (owned) (nullable) */
  char *path;               /* (owned) (nullable) */
  char *content;            /* (owned) (nullable) */
  GCancellable *reading;    /* (owned) (nullable) */
  GtkNativeDialog *chooser; /* (owned) (nullable): while it is open */
};

static guint read_signal;

G_DEFINE_FINAL_TYPE (AdminFileRow, admin_file_row, ADW_TYPE_ACTION_ROW)

static void
stop_reading (AdminFileRow *self)
{
  if (self->reading != NULL)
    g_cancellable_cancel (self->reading);
  g_clear_object (&self->reading);
}

static void
admin_file_row_dispose (GObject *object)
{
  AdminFileRow *self = ADMIN_FILE_ROW (object);

  stop_reading (self);
  g_clear_object (&self->chooser);
  g_clear_object (&self->file);
  G_OBJECT_CLASS (admin_file_row_parent_class)->dispose (object);
}

static void
admin_file_row_finalize (GObject *object)
{
  g_free (ADMIN_FILE_ROW (object)->path);
  g_free (ADMIN_FILE_ROW (object)->content);
  G_OBJECT_CLASS (admin_file_row_parent_class)->finalize (object);
}

static void
admin_file_row_class_init (AdminFileRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_file_row_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_file_row_finalize;

  /**
   * AdminFileRow::read:
   *
   * Another file was read, or cannot be.
   */
  read_signal = g_signal_new ("read", ADMIN_TYPE_FILE_ROW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
chosen_cb (AdminFileRow    *self,
           int              response,
           GtkNativeDialog *chooser)
{
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;

  if (file != NULL)
    admin_file_row_set_file (self, file);
  g_clear_object (&self->chooser);
}

static void
choose_cb (AdminFileRow *self)
{
  GtkFileChooserNative *chooser;

  if (self->chooser != NULL)
    return;
  chooser = gtk_file_chooser_native_new (_("Import Configuration"), GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))), GTK_FILE_CHOOSER_ACTION_OPEN,
                                         _("_Open"), NULL);
  self->chooser = GTK_NATIVE_DIALOG (chooser);
  if (self->file != NULL)
    gtk_file_chooser_set_file (GTK_FILE_CHOOSER (chooser), self->file, NULL);
  g_signal_connect_object (chooser, "response", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (self->chooser);
}

static void
admin_file_row_init (AdminFileRow *self)
{
  GtkWidget *button = admin_text_button_new (_("C_hoose…"));

  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  g_signal_connect_object (button, "clicked", G_CALLBACK (choose_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (self), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), _("File"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self), _("No file selected"));
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), button);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (self), button);
}

/* Returns what is wrong with the file, or NULL and its text in @text. */
static char *
decode (const char  *content,
        gsize        length,
        char       **text)
{
  g_autoptr(GError) error = NULL;

  if (length > MAX_BYTES)
    return g_strdup (_("The file is larger than 16 MiB, which is too large for a configuration file."));
  if (length == 0)
    return g_strdup (_("The file is empty."));
  *text = cluster_text_decode (content, length, &error);
  return *text != NULL ? NULL : g_strdup (error->message);
}

static void
read_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminFileRow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autofree char *content = NULL, *problem = NULL;
  gsize length = 0;

  g_file_load_contents_finish (G_FILE (source), result, &content, &length, NULL, &error);
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->reading);
  g_clear_pointer (&self->content, g_free);
  problem = error != NULL ? g_strdup (error->message) : decode (content, length, &self->content);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self), problem != NULL ? problem : self->path);
  g_signal_emit (self, read_signal, 0);
}

/**
 * admin_file_row_new:
 *
 * Returns: (transfer floating): a row without a file
 */
GtkWidget *
admin_file_row_new (void)
{
  return g_object_new (ADMIN_TYPE_FILE_ROW, NULL);
}

/**
 * admin_file_row_set_file:
 * @self: a row
 * @file: a file
 *
 * Reads it.
 */
void
admin_file_row_set_file (AdminFileRow *self,
                         GFile        *file)
{
  stop_reading (self);
  g_set_object (&self->file, file);
  g_free (self->path);
  self->path = g_file_get_parse_name (file);
  self->reading = g_cancellable_new ();
  g_file_load_contents_async (file, self->reading, read_cb, g_object_ref (self));
}

/**
 * admin_file_row_get_path:
 * @self: a row
 *
 * Returns: (transfer none) (nullable): the path of the file
 */
const char *
admin_file_row_get_path (AdminFileRow *self)
{
  return self->path;
}

/**
 * admin_file_row_get_content:
 * @self: a row
 *
 * Returns: (transfer none) (nullable): what is in the file; %NULL when there is none that can be read
 */
const char *
admin_file_row_get_content (AdminFileRow *self)
{
  return self->content;
}
