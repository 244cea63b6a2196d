/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-aim.h"
#include "admin-command-toast.h"
#include "admin-export.h"
#include "admin-toast.h"

/* The configuration as text, into a file of the workstation. */

typedef struct
{
  GWeakRef context;  /* its window may be closed meanwhile */
  GFile *file;       /* (owned) */
  char *command;     /* (owned): that does the same, but for the name of the file */
  char *text;        /* (owned) (nullable): once it is there */
} Export;

static void
export_free (Export *self)
{
  g_weak_ref_clear (&self->context);
  g_object_unref (self->file);
  g_free (self->command);
  g_free (self->text);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Export, export_free)

static void
tell_problem (Export     *self,
              const char *problem)
{
  g_autoptr(AdminContext) context = g_weak_ref_get (&self->context);
  g_autofree char *text = g_strdup_printf (_("Could not export the configuration. %s"), problem);

  if (context != NULL)
    admin_context_add_toast (context, admin_toast_new_problem (text));
}

static void
tell_success (Export *self)
{
  g_autoptr(AdminContext) context = g_weak_ref_get (&self->context);
  g_autofree char *name = g_file_get_parse_name (self->file), *text = g_strdup_printf (_("Exported %s"), name), *quoted = g_shell_quote (name);

  if (context != NULL)
    admin_command_toast_add (context, text, g_strconcat (self->command, quoted, NULL));
}

static void
written_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(Export) self = user_data;
  g_autoptr(GError) error = NULL;

  if (g_file_replace_contents_finish (G_FILE (source), result, NULL, &error))
    tell_success (self);
  else
    tell_problem (self, error->message);
}

static void
exported_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(Export) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  GFile *file = self->file;
  const char *text;

  if (reply == NULL)
    {
      tell_problem (self, error->message);
      return;
    }
  g_variant_get (reply, "(s)", &self->text);
  text = self->text;
  g_file_replace_contents_async (file, text, strlen (text), NULL, FALSE, G_FILE_CREATE_REPLACE_DESTINATION, NULL, written_cb, g_steal_pointer (&self));
}

/**
 * admin_export_write:
 * @context: the context of a window that is connected
 * @file: a file, which is replaced
 *
 * Writes the configuration of the cluster of the window into the file, and tells what became of it.
 */
void
admin_export_write (AdminContext *context,
                    GFile        *file)
{
  ClusterClient *client = admin_connection_get_live_client (admin_context_get_connection (context));
  Export *self;

  self = g_new0 (Export, 1);
  g_weak_ref_init (&self->context, context);
  self->file = g_object_ref (file);
  self->command = admin_aim_commands (client, g_strdup ("cluster config export > "));
  if (client != NULL && cluster_client_get_cluster (client) != NULL)
    {
      cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (client)), "Export", NULL, NULL, NULL, exported_cb, self);
      return;
    }
  tell_problem (self, _("The cluster is unreachable. Try again when the connection is restored."));
  export_free (self);
}

static void
chosen_cb (AdminContext    *context,
           int              response,
           GtkNativeDialog *chooser)
{
  g_autoptr(GFile) file = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser)) : NULL;

  if (file != NULL)
    admin_export_write (context, file);
  g_object_unref (chooser);
}

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  AdminContext *context = user_data;
  GtkFileChooserNative *chooser = gtk_file_chooser_native_new (_("Export Configuration"), admin_context_get_window (context), GTK_FILE_CHOOSER_ACTION_SAVE, _("_Save"), NULL);
  g_autofree char *name = g_strconcat (admin_connection_get_title (admin_context_get_connection (context)), ".conf", NULL);

  gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (chooser), g_strdelimit (name, "/", '-'));
  g_signal_connect_object (chooser, "response", G_CALLBACK (chosen_cb), context, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (chooser));
}

/**
 * admin_export_add_action:
 * @context: the context of a window
 *
 * Adds the action `win.export-config`, which asks for a file.
 */
void
admin_export_add_action (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("export-config", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
  admin_context_add_action (context, action);
}
