/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-adoption.h"
#include "admin-candidate-page.h"
#include "admin-node-names.h"
#include "cluster-adoption-text.h"

/* The first page of an adoption: a node, and the units that run on it. */
struct _AdminCandidatePage
{
  AdminWizardPage parent_instance;

  AdminConnection *connection;
  GCancellable *cancellable;
  GPtrArray *chosen; /* names of listed units, in the order in which they were chosen */

  AdwComboRow *node;
  GtkListBox *list;
  GtkLabel *status;
  GtkEditable *others;
};

G_DEFINE_FINAL_TYPE (AdminCandidatePage, admin_candidate_page, ADMIN_TYPE_WIZARD_PAGE)

static void
changed_cb (AdminCandidatePage *self)
{
  g_auto (GStrv) units = admin_candidate_page_dup_units (self);

  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), units[0] != NULL);
}

static void
toggled_cb (AdminCandidatePage *self, GtkCheckButton *check)
{
  const char *unit = gtk_widget_get_name (GTK_WIDGET (check));
  guint index;

  if (g_ptr_array_find_with_equal_func (self->chosen, unit, g_str_equal, &index))
    g_ptr_array_remove_index (self->chosen, index);
  if (gtk_check_button_get_active (check))
    g_ptr_array_add (self->chosen, g_strdup (unit));
  changed_cb (self);
}

static char *
describe (GVariant *candidate)
{
  g_autofree char *ports = cluster_adoption_describe_ports (candidate),
                  *templates = cluster_adoption_name_templates (candidate);
  GString *text = g_string_new (cluster_adoption_get_text (candidate, "description"));

  if (*ports != '\0')
    g_string_append_printf (text, " · %s", ports);
  if (*templates != '\0')
    g_string_append_printf (g_string_append_c (text, '\n'), _ ("A template knows more about this program: %s"),
                            templates);
  return g_string_free (text, FALSE);
}

static void
add_row (AdminCandidatePage *self, GVariant *candidate)
{
  const char *unit = cluster_adoption_get_text (candidate, "unit");
  g_autofree char *subtitle = describe (candidate);
  AdwActionRow *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);
  GtkWidget *check = g_object_new (GTK_TYPE_CHECK_BUTTON, "name", unit, "valign", GTK_ALIGN_CENTER, NULL);

  g_object_set (row, "title", unit, "subtitle", subtitle, "activatable-widget", check, NULL);
  adw_action_row_add_prefix (row, check);
  g_signal_connect_object (check, "toggled", G_CALLBACK (toggled_cb), self, G_CONNECT_SWAPPED);
  gtk_list_box_append (self->list, GTK_WIDGET (row));
}

static void
show_status (AdminCandidatePage *self, const char *text)
{
  gtk_label_set_text (self->status, text != NULL ? text : "");
  gtk_widget_set_visible (GTK_WIDGET (self->status), text != NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->list), text == NULL);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminCandidatePage) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) replies = admin_procedure_run_finish (ADMIN_PROCEDURE (source), result, &error);
  g_autoptr (GPtrArray) candidates = replies != NULL ? cluster_adoption_get_list (replies->pdata[0], "items") : NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  for (guint i = 0; candidates != NULL && i < candidates->len; i++)
    add_row (self, candidates->pdata[i]);
  show_status (self, candidates == NULL     ? error->message
                     : candidates->len == 0 ? _ ("This node runs no service that could be adopted.")
                                            : NULL);
}

static void
node_changed_cb (AdminCandidatePage *self)
{
  g_autoptr (AdminProcedure) procedure = admin_procedure_new (admin_connection_get_live_client (self->connection));
  ClusterClient *client = admin_procedure_get_client (procedure);
  ClusterNode *node = client != NULL ? cluster_client_find_node (client, admin_candidate_page_get_node (self)) : NULL;
  GtkListBoxRow *row;

  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  self->cancellable = g_cancellable_new ();
  g_ptr_array_set_size (self->chosen, 0);
  while ((row = gtk_list_box_get_row_at_index (self->list, 0)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (row));
  show_status (self, _ ("Looking for running services…"));
  if (node != NULL)
    admin_procedure_add (procedure, NULL, "ListCandidates",
                         g_variant_new_parsed ("({'node': <%o>},)", cluster_object_get_path (CLUSTER_OBJECT (node))),
                         0);
  else
    admin_procedure_refuse (procedure, "%s", _ ("Choose the node that runs the service."));
  admin_procedure_run_async (procedure, self->cancellable, listed_cb, g_object_ref (self));
  changed_cb (self);
}

static void
admin_candidate_page_unroot (GtkWidget *widget)
{
  g_cancellable_cancel (ADMIN_CANDIDATE_PAGE (widget)->cancellable);
  GTK_WIDGET_CLASS (admin_candidate_page_parent_class)->unroot (widget);
}

static void
admin_candidate_page_finalize (GObject *object)
{
  AdminCandidatePage *self = ADMIN_CANDIDATE_PAGE (object);

  g_clear_object (&self->connection);
  g_object_unref (self->cancellable);
  g_ptr_array_unref (self->chosen);
  G_OBJECT_CLASS (admin_candidate_page_parent_class)->finalize (object);
}

static void
admin_candidate_page_class_init (AdminCandidatePageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_candidate_page_finalize;
  widget_class->unroot = admin_candidate_page_unroot;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/adoption/admin-candidate-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminCandidatePage, node);
  gtk_widget_class_bind_template_child (widget_class, AdminCandidatePage, list);
  gtk_widget_class_bind_template_child (widget_class, AdminCandidatePage, status);
  gtk_widget_class_bind_template_child (widget_class, AdminCandidatePage, others);
  gtk_widget_class_bind_template_callback (widget_class, changed_cb);
}

static void
admin_candidate_page_init (AdminCandidatePage *self)
{
  self->cancellable = g_cancellable_new ();
  self->chosen = g_ptr_array_new_with_free_func (g_free);
  gtk_widget_init_template (GTK_WIDGET (self));
  admin_accessible_set_name (gtk_widget_get_parent (GTK_WIDGET (self->node)), _ ("Node"));
  admin_accessible_set_name (gtk_widget_get_parent (GTK_WIDGET (self->others)), _ ("Other Units"));
}

/* It begins with the connected node. */
AdminCandidatePage *
admin_candidate_page_new (AdminConnection *connection)
{
  AdminCandidatePage *self = g_object_new (ADMIN_TYPE_CANDIDATE_PAGE, NULL);
  ClusterClient *client = admin_connection_get_live_client (connection);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  g_autoptr (GVariant) path = cluster != NULL ? cluster_object_get_value (CLUSTER_OBJECT (cluster), "LocalNode") : NULL;
  ClusterObject *local = path != NULL ? cluster_client_get_object (client, g_variant_get_string (path, NULL)) : NULL;

  self->connection = g_object_ref (connection);
  admin_node_names_offer (self->node, client, NULL, NULL);
  if (local != NULL)
    admin_node_names_select (self->node, cluster_object_get_name (local));
  g_signal_connect_object (self->node, "notify::selected", G_CALLBACK (node_changed_cb), self, G_CONNECT_SWAPPED);
  node_changed_cb (self);
  return self;
}

const char *
admin_candidate_page_get_node (AdminCandidatePage *self)
{
  return admin_node_names_get_selected (self->node);
}

char **
admin_candidate_page_dup_units (AdminCandidatePage *self)
{
  g_auto (GStrv) others = admin_adoption_split (gtk_editable_get_text (self->others));
  g_autoptr (GStrvBuilder) units = g_strv_builder_new ();

  for (guint i = 0; i < self->chosen->len; i++)
    g_strv_builder_add (units, self->chosen->pdata[i]);
  for (guint i = 0; others[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (self->chosen, others[i], g_str_equal, NULL))
      g_strv_builder_add (units, others[i]);
  return g_strv_builder_end (units);
}

/* The units of a draft may no longer be listed, so they appear as typed. */
void
admin_candidate_page_restore (AdminCandidatePage *self, const char *node, const char *const *units)
{
  g_autofree char *text = g_strjoinv (", ", (char **) units);

  admin_node_names_select (self->node, node);
  gtk_editable_set_text (self->others, text);
}
