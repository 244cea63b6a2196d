/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-aim.h"
#include "admin-command-toast.h"
#include "admin-comparison-window.h"
#include "admin-snapshot-actions.h"
#include "admin-snapshot.h"
#include "admin-toast.h"
#include "cluster-snapshot.h"

/* Snapshots: a cluster is written into a file, shown from it, and compared. */

/* A file that is being written. */
typedef struct
{
  AdminContext *context; /* (owned) */
  GFile *file;           /* (owned) */
  char *command;         /* (owned): that does the same, but for the name of the file */
} Saving;

static void
saved_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  Saving *self = user_data;
  g_autoptr(GError) error = NULL;

  if (admin_snapshot_save_finish (result, &error))
    {
      g_autofree char *name = g_file_get_parse_name (self->file), *quoted = g_shell_quote (name);

      admin_command_toast_add (self->context, _("Snapshot saved"), g_strconcat (self->command, quoted, NULL));
    }
  else
    {
      g_autofree char *text = g_strdup_printf (_("Could not save the snapshot: %s"), error->message);

      admin_context_add_toast (self->context, admin_toast_new_problem (text));
    }
  g_object_unref (self->context);
  g_object_unref (self->file);
  g_free (self->command);
  g_free (self);
}

/**
 * admin_snapshot_actions_save:
 * @context: the context of a window
 * @file: what is written
 *
 * Writes the cluster that the window shows into a file, and tells when it is done.
 */
void
admin_snapshot_actions_save (AdminContext *context,
                             GFile        *file)
{
  ClusterClient *client = admin_connection_get_client (admin_context_get_connection (context));
  Saving *saving;

  if (client == NULL)
    return;
  saving = g_new0 (Saving, 1);
  saving->context = g_object_ref (context);
  saving->file = g_object_ref (file);
  saving->command = admin_aim_commands (client, g_strdup ("cluster snapshot save "));
  admin_snapshot_save_async (client, file, NULL, saved_cb, saving);
}

static void
file_to_save_cb (AdminContext         *context,
                 int                   response,
                 GtkFileChooserNative *chooser)
{
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;

  if (file != NULL)
    admin_snapshot_actions_save (context, file);
  g_object_unref (chooser);
}

static void
save_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       context)
{
  g_autoptr(GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *when = g_date_time_format (now, "%Y-%m-%d %H.%M");
  g_autofree char *name = g_strdup_printf ("%s %s" CLUSTER_SNAPSHOT_SUFFIX, admin_connection_get_title (admin_context_get_connection (context)), when);
  GtkFileChooserNative *chooser;

  if (admin_connection_get_client (admin_context_get_connection (context)) == NULL)
    {
      admin_context_add_toast (context, admin_toast_new_problem (_("Cannot save a snapshot until the cluster is connected.")));
      return;
    }
  chooser = gtk_file_chooser_native_new (_("Save Snapshot"), admin_context_get_window (context), GTK_FILE_CHOOSER_ACTION_SAVE, _("_Save"), NULL);
  gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (chooser), g_strdelimit (name, "/", '-'));
  g_signal_connect_object (chooser, "response", G_CALLBACK (file_to_save_cb), context, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (chooser));
}

static void
file_to_open_cb (AdminContext         *context,
                 int                   response,
                 GtkFileChooserNative *chooser)
{
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;
  g_autofree char *path = file != NULL ? g_file_get_path (file) : NULL;
  g_autofree char *key = path != NULL ? g_strconcat ("snapshot:", path, NULL) : NULL;

  if (key != NULL)
    g_action_group_activate_action (G_ACTION_GROUP (gtk_window_get_application (admin_context_get_window (context))), "open", g_variant_new_string (key));
  else if (file != NULL)
    admin_context_add_toast (context, admin_toast_new_problem (_("Only local files can be opened. Copy the file to this computer first.")));
  g_object_unref (chooser);
}

static void
open_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       context)
{
  GtkFileChooserNative *chooser = gtk_file_chooser_native_new (_("Open Snapshot"), admin_context_get_window (context), GTK_FILE_CHOOSER_ACTION_OPEN, _("_Open"), NULL);
  GtkFileFilter *filter = gtk_file_filter_new ();

  gtk_file_filter_set_name (filter, _("Cluster snapshots"));
  gtk_file_filter_add_pattern (filter, "*" CLUSTER_SNAPSHOT_SUFFIX);
  gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (chooser), filter);
  g_object_unref (filter);
  g_signal_connect_object (chooser, "response", G_CALLBACK (file_to_open_cb), context, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (chooser));
}

static void
compare_cb (GSimpleAction *action,
            GVariant      *parameter,
            gpointer       context)
{
  GListModel *connections = admin_context_get_connections (context);

  gtk_window_present (GTK_WINDOW (admin_comparison_window_new (admin_context_get_window (context), connections, admin_context_get_connection (context))));
}

/**
 * admin_snapshot_actions_add:
 * @context: the context of a window
 *
 * Adds the actions `win.save-snapshot`, `win.open-snapshot` and `win.compare`.
 */
void
admin_snapshot_actions_add (AdminContext *context)
{
  static const GActionEntry actions[] = {
    { "save-snapshot", save_cb, NULL, NULL, NULL },
    { "open-snapshot", open_cb, NULL, NULL, NULL },
    { "compare", compare_cb, NULL, NULL, NULL },
  };

  g_action_map_add_action_entries (G_ACTION_MAP (admin_context_get_window (context)), actions, G_N_ELEMENTS (actions), context);
}
