/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-context.h"
#include "admin-page.h"
#include "admin-request-error.h"
#include "cluster-plain-advice.h"

/* Shows why a request failed. Where the service names the command that reads a log, a button takes its place. */

/* Returns: (nullable): the context of the window that the dialog of @widget belongs to */
static AdminContext *
find_context (GtkWidget *widget)
{
  return admin_context_for_widget (
    GTK_WIDGET (gtk_window_get_transient_for (GTK_WINDOW (gtk_widget_get_root (widget)))));
}

static void
show_log_cb (GtkWidget *button, ClusterObject *resource)
{
  AdminContext *context = find_context (button);

  if (context == NULL)
    return;
  admin_page_show_object (GTK_WIDGET (admin_context_get_window (context)), resource);
  if (admin_context_get_page (context) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (admin_context_get_page (context)), "page.show-log", "s",
                                g_object_get_data (G_OBJECT (button), "node"));
  gtk_window_close (GTK_WINDOW (gtk_widget_get_root (button)));
}

/* Returns: (nullable): NULL if @message names no log */
static GtkWidget *
new_log_button (ClusterClient *client, const char *message)
{
  g_autoptr (GPtrArray) advised = cluster_plain_advice_list (message);
  ClusterObject *resource = NULL, *node = NULL;
  GtkWidget *button;

  for (guint i = 0; client != NULL && resource == NULL && i < advised->len; i++)
    {
      const ClusterAdvice *advice = advised->pdata[i];

      if (g_strcmp0 (advice->remedy.action, "log") != 0)
        continue;
      resource = cluster_client_find (client, CLUSTER_TYPE_RESOURCE_OBJECT, advice->name);
      node = advice->remedy.node != NULL ? cluster_client_find (client, CLUSTER_TYPE_NODE, advice->remedy.node) : NULL;
    }
  if (resource == NULL)
    return NULL;
  button = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Show Log"), "halign", GTK_ALIGN_START, NULL);
  g_object_set_data_full (G_OBJECT (button), "node", g_strdup (node != NULL ? cluster_object_get_path (node) : ""),
                          g_free);
  g_signal_connect_object (button, "clicked", G_CALLBACK (show_log_cb), resource, 0);
  return button;
}

/* @label is in a box of a dialog. The button follows it, and is hidden with it. */
void
admin_request_error_show (GtkWidget *label, AdminRequest *request, const GError *error)
{
  const AdminAction *action = admin_request_get_action (request);
  gboolean has_ended = (action->argument == ADMIN_ARGUMENT_ACKNOWLEDGMENT || action->argument == ADMIN_ARGUMENT_PROBLEM)
                       && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (request));
  GtkWidget *old = g_object_get_data (G_OBJECT (label), "log-button");
  GtkWidget *button = find_context (label) != NULL ? new_log_button (client, error->message) : NULL;
  g_autofree char *text = button != NULL ? cluster_plain_advice_remove (error->message) : g_strdup (error->message);
  GtkBox *box = GTK_BOX (gtk_widget_get_parent (label));

  gtk_label_set_text (GTK_LABEL (label), has_ended ? _ ("The problem has been resolved in the meantime.") : text);
  gtk_widget_set_visible (label, TRUE);
  g_object_set_data (G_OBJECT (label), "log-button", button);
  if (old != NULL)
    gtk_box_remove (box, old);
  if (button == NULL)
    return;
  gtk_box_insert_child_after (box, button, label);
  g_object_bind_property (label, "visible", button, "visible", G_BINDING_DEFAULT);
}
