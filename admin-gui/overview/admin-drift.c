/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-access.h"
#include "admin-accessible.h"
#include "admin-drift.h"
#include "admin-remedy-request.h"
#include "admin-request-draft.h"
#include "admin-value.h"
#include "admin-versions-view.h"

#define WIDTH 1000
#define HEIGHT 600

/* Shows how the configuration of a resource differs between its possible owners, and lets the user choose a version. */
struct _AdminDrift
{
  AdwWindow parent_instance;

  AdminConnection *connection;
  char *path;
  GCancellable *closed;
  GPtrArray *differences; /* (nullable) (element-type AdminVersions) */
  GtkWidget *refresh;
  GtkLabel *notice;
  AdminVersionsView *versions;
  GtkWidget *bar;
  GtkWidget *choices[2];
};

G_DEFINE_FINAL_TYPE (AdminDrift, admin_drift, ADW_TYPE_WINDOW)

static void
show_notice (AdminDrift *self, const char *text)
{
  gtk_label_set_text (self->notice, text);
  gtk_widget_set_visible (GTK_WIDGET (self->notice), *text != '\0');
}

static ClusterObject *
find_resource (AdminDrift *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  ClusterObject *resource = client != NULL ? cluster_client_get_object (client, self->path) : NULL;

  if (resource == NULL)
    show_notice (self, _ ("The item no longer exists."));
  return resource;
}

/* The main window asks for confirmation. The comparison will then be out of date. */
static void
begin (AdminDrift *self, AdminRequest *request)
{
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));
  AdminContext *context = admin_context_for_widget (GTK_WIDGET (parent));

  if (request == NULL || context == NULL || admin_context_get_connection (context) != self->connection
      || !G_IS_ACTION_GROUP (parent) || !g_action_group_get_action_enabled (G_ACTION_GROUP (parent), "request"))
    {
      show_notice (self, _ ("This window cannot change the cluster at present"));
      return;
    }
  g_action_group_activate_action (G_ACTION_GROUP (parent), "request", admin_request_save (request));
  gtk_window_close (GTK_WINDOW (self));
}

static void
choose_cb (AdminDrift *self, GtkWidget *button)
{
  const AdminVersions *versions = admin_versions_view_get_selected (self->versions);
  ClusterObject *resource = find_resource (self);
  guint side = button == self->choices[1];
  g_autoptr (AdminRequest) request = NULL;
  g_autoptr (GVariant) remedy = NULL;
  const char *node;

  if (versions == NULL || resource == NULL)
    return;
  node = versions->sides[side].node;
  remedy = g_variant_ref_sink (g_variant_new_parsed (
    "{'action': <%s>, 'object': <%o>, 'node': <%s>, 'path': <%s>, 'version': <%s>}",
    *versions->checkpoint != '\0' ? "resolve-checkpoint" : "sync", self->path,
    node != NULL ? node : versions->sides[1 - side].node, versions->checkpoint, node != NULL ? "local" : "cluster"));
  request = admin_remedy_request_new (cluster_object_get_client (resource), remedy);
  begin (self, request);
}

static void
accept_cb (AdminDrift *self)
{
  ClusterObject *resource = find_resource (self);
  g_autoptr (AdminRequest) request =
    resource != NULL ? admin_remedy_request_new_accept (resource, self->differences) : NULL;

  begin (self, request);
}

/* Returns the warnings in @result, and says so if nothing differs. */
static char *
summarize (ClusterClient *client, GVariant *result, gboolean has_differences)
{
  g_autoptr (GVariant) compared = g_variant_lookup_value (result, "nodes", NULL);
  g_autofree char *nodes = compared != NULL ? admin_value_format (client, "nodes", compared) : g_strdup ("");
  g_autofree const char **warnings = NULL;
  GString *text = g_string_new (NULL);
  gboolean is_incomplete = FALSE;

  g_variant_lookup (result, "warnings", "^a&s", &warnings);
  g_variant_lookup (result, "incomplete", "b", &is_incomplete);
  if (!has_differences && is_incomplete)
    g_string_append (text, _ ("Not all files were compared. The others do not differ."));
  else if (!has_differences)
    g_string_append_printf (text, _ ("No differences on %s."), nodes);
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", warnings[i]);
  return g_string_free (text, FALSE);
}

static void
show_reply (AdminDrift *self, ClusterClient *client, GVariant *reply)
{
  g_autoptr (GVariant) result = g_variant_get_child_value (reply, 1);
  g_autofree char *summary = NULL;
  gboolean can_accept = FALSE;

  g_clear_pointer (&self->differences, g_ptr_array_unref);
  self->differences = admin_versions_list_compared (reply, client);
  for (guint i = 0; i < self->differences->len; i++)
    can_accept = can_accept || *((AdminVersions *) self->differences->pdata[i])->checkpoint == '\0';
  summary = summarize (client, result, self->differences->len > 0);
  show_notice (self, summary);
  admin_versions_view_show (self->versions, self->differences);
  gtk_widget_set_visible (self->bar, can_accept);
}

static void
compared_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminDrift) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  ClusterObject *resource;

  if (g_cancellable_is_cancelled (self->closed))
    return;
  gtk_widget_set_sensitive (self->refresh, TRUE);
  if (reply == NULL)
    show_notice (self, error->message);
  else if ((resource = find_resource (self)) != NULL)
    show_reply (self, cluster_object_get_client (resource), reply);
}

static void
compare (AdminDrift *self)
{
  ClusterObject *resource = find_resource (self);

  if (resource == NULL)
    return;
  gtk_widget_set_sensitive (self->refresh, FALSE);
  show_notice (self, _ ("Checking the nodes…"));
  admin_access_compare_async (resource, self->closed, compared_cb, g_object_ref (self));
}

static void
admin_drift_unrealize (GtkWidget *widget)
{
  g_cancellable_cancel (ADMIN_DRIFT (widget)->closed);
  GTK_WIDGET_CLASS (admin_drift_parent_class)->unrealize (widget);
}

static void
admin_drift_finalize (GObject *object)
{
  AdminDrift *self = ADMIN_DRIFT (object);

  g_object_unref (self->connection);
  g_object_unref (self->closed);
  g_clear_pointer (&self->differences, g_ptr_array_unref);
  g_free (self->path);
  G_OBJECT_CLASS (admin_drift_parent_class)->finalize (object);
}

static void
admin_drift_class_init (AdminDriftClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_drift_finalize;
  widget_class->unrealize = admin_drift_unrealize;
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  g_type_ensure (ADMIN_TYPE_VERSIONS_VIEW);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/overview/admin-drift.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminDrift, refresh);
  gtk_widget_class_bind_template_child (widget_class, AdminDrift, notice);
  gtk_widget_class_bind_template_child (widget_class, AdminDrift, versions);
  gtk_widget_class_bind_template_child (widget_class, AdminDrift, bar);
  gtk_widget_class_bind_template_callback (widget_class, compare);
}

static void
admin_drift_init (AdminDrift *self)
{
  GtkWidget *accept = admin_page_button_new (NULL, _ ("Accept Differences…"), FALSE);

  gtk_widget_init_template (GTK_WIDGET (self));
  self->closed = g_cancellable_new ();
  g_signal_connect_swapped (accept, "clicked", G_CALLBACK (accept_cb), self);
  gtk_action_bar_pack_end (GTK_ACTION_BAR (self->bar), accept);
  for (guint side = 0; side < G_N_ELEMENTS (self->choices); side++)
    {
      self->choices[side] = admin_page_button_new (NULL, _ ("Use This Version…"), FALSE);
      g_signal_connect_swapped (self->choices[side], "clicked", G_CALLBACK (choose_cb), self);
      admin_versions_view_set_button (self->versions, side, self->choices[side]);
    }
}

void
admin_drift_show (AdminContext *context, ClusterObject *resource)
{
  g_autofree char *title = g_strdup_printf (_ ("Configuration Differences of %s"), cluster_object_get_name (resource));
  GtkWindow *parent = admin_context_get_window (context);
  AdminDrift *self = g_object_new (ADMIN_TYPE_DRIFT, "title", title, "transient-for", parent, NULL);

  self->connection = g_object_ref (admin_context_get_connection (context));
  self->path = g_strdup (cluster_object_get_path (resource));
  gtk_window_set_default_size (GTK_WINDOW (self), MIN (gtk_widget_get_width (GTK_WIDGET (parent)), WIDTH), HEIGHT);
  gtk_window_present (GTK_WINDOW (self));
  compare (self);
}
