/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-cause.h"
#include "admin-context.h"
#include "admin-page.h"
#include "admin-request-error.h"
#include "cluster-problem-list.h"

/* Shows why a request failed. If a resource has failed, a button shows its log. */

/* Returns: (nullable): the context of the window that the dialog of @widget belongs to */
static AdminContext *
find_context (GtkWidget *widget)
{
  return admin_context_for_widget (
    GTK_WIDGET (gtk_window_get_transient_for (GTK_WINDOW (gtk_widget_get_root (widget)))));
}

/* Returns: (nullable): the remedy `log` of the worst problem of @object that has one */
static GVariant *
find_log_remedy (ClusterObject *object)
{
  g_autoptr (GPtrArray) problems = cluster_client_list_problems (cluster_object_get_client (object));

  for (guint i = 0; i < problems->len; i++)
    {
      GVariant *remedies = cluster_problem_get_remedies (problems->pdata[i]);

      for (gsize j = 0; j < g_variant_n_children (remedies); j++)
        {
          g_autoptr (GVariant) remedy = g_variant_get_child_value (remedies, j);

          if (g_str_equal (cluster_problem_field (remedy, "action"), "log")
              && (g_str_equal (cluster_problem_get_object_path (problems->pdata[i]), cluster_object_get_path (object))
                  || g_str_equal (cluster_problem_field (remedy, "object"), cluster_object_get_path (object))))
            return g_steal_pointer (&remedy);
        }
    }
  return NULL;
}

/* The problem can arrive after the error, so the log is chosen only now. */
static void
show_log_cb (GtkWidget *button, ClusterObject *object)
{
  AdminContext *context = find_context (button);
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr (GVariant) remedy = client != NULL ? find_log_remedy (object) : NULL;
  ClusterObject *resource = NULL, *node = NULL;

  if (context == NULL || client == NULL)
    return;
  if (remedy != NULL)
    {
      resource = cluster_client_get_object (client, cluster_problem_field (remedy, "object"));
      node = cluster_client_find (client, CLUSTER_TYPE_NODE, cluster_problem_field (remedy, "node"));
    }
  else if (CLUSTER_IS_GROUP (object))
    resource = admin_cause_find_resource (CLUSTER_GROUP (object), "failed");
  admin_page_show_object (GTK_WIDGET (admin_context_get_window (context)), resource != NULL ? resource : object);
  if (admin_context_get_page (context) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (admin_context_get_page (context)), "page.show-log", "s",
                                node != NULL ? cluster_object_get_path (node) : "");
  gtk_window_close (GTK_WINDOW (gtk_widget_get_root (button)));
}

/* Returns: (nullable): NULL unless @error can be a failure of a resource. A refusal has another code. */
static GtkWidget *
new_log_button (ClusterObject *object, const GError *error)
{
  GtkWidget *button;

  if (!(CLUSTER_IS_RESOURCE_OBJECT (object) || CLUSTER_IS_GROUP (object))
      || !(g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED)
           || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED)))
    return NULL;
  button = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Show Log"), "halign", GTK_ALIGN_START, NULL);
  g_signal_connect_object (button, "clicked", G_CALLBACK (show_log_cb), object, 0);
  return button;
}

/* @label is in a box of a dialog. The button follows it, and is hidden with it. */
void
admin_request_error_show (GtkWidget *label, AdminRequest *request, const GError *error)
{
  const AdminAction *action = admin_request_get_action (request);
  gboolean has_ended = (action->argument == ADMIN_ARGUMENT_ACKNOWLEDGMENT || action->argument == ADMIN_ARGUMENT_PROBLEM)
                       && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);
  GtkWidget *old = g_object_get_data (G_OBJECT (label), "log-button");
  GtkWidget *button = find_context (label) != NULL ? new_log_button (admin_request_get_object (request), error) : NULL;
  GtkBox *box = GTK_BOX (gtk_widget_get_parent (label));

  gtk_label_set_text (GTK_LABEL (label),
                      has_ended ? _ ("The problem has been resolved in the meantime.") : error->message);
  gtk_widget_set_visible (label, TRUE);
  g_object_set_data (G_OBJECT (label), "log-button", button);
  if (old != NULL)
    gtk_box_remove (box, old);
  if (button == NULL)
    return;
  gtk_box_insert_child_after (box, button, label);
  g_object_bind_property (label, "visible", button, "visible", G_BINDING_DEFAULT);
}
