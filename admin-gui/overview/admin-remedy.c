/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-buttons.h"
#include "admin-context.h"
#include "admin-drift.h"
#include "admin-health.h"
#include "admin-properties-action.h"
#include "admin-remedy.h"
#include "admin-request-draft.h"
#include "admin-toast.h"
#include "cluster-plain-reason.h"
#include "cluster-problem-list.h"

/* The buttons that remedy a problem. */

#define NAMES_SHOWN 5

static AdminRequest *
new_request (const AdminAction *action, ClusterObject *target)
{
  g_autoptr(GPtrArray) targets = g_ptr_array_new ();

  g_ptr_array_add (targets, target);
  return admin_request_new (action, targets);
}

/* @label: (nullable): replaces that of the action */
static GtkWidget *
new_request_button (AdminRequest *request, const char *label)
{
  const AdminAction *action = admin_request_get_action (request);
  GtkWidget *button = admin_page_button_new (
    NULL, label != NULL ? label : admin_action_buttons_get_label (action, admin_request_get_object (request)), FALSE);

  gtk_widget_set_tooltip_text (button, _(action->description));
  gtk_actionable_set_action_target_value (GTK_ACTIONABLE (button), admin_request_save (request));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.request");
  return button;
}

static GtkWidget *
new_action_button (const AdminAction *action, ClusterObject *target, const char *node_name, GVariant *remedy)
{
  g_autofree char *label = NULL;
  g_autoptr(AdminRequest) request = new_request (action, target);
  ClusterNode *node = cluster_client_find_node (cluster_object_get_client (target), node_name);

  if (node != NULL && (action->argument == ADMIN_ARGUMENT_NODE || action->argument == ADMIN_ARGUMENT_ASKED_NODE))
    admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (node)));
  if (node != NULL && admin_action_get_node_option (action) != NULL)
    {
      g_autofree char *subject = g_strdup_printf (_("%s on %s"), cluster_object_get_name (target), node_name);

      admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (node)));
      admin_request_set (request, ADMIN_CHOICE_TEXT, subject);
    }
  if (action->argument == ADMIN_ARGUMENT_VERSION)
    {
      admin_request_set (request, ADMIN_CHOICE_TEXT, cluster_problem_field (remedy, "path"));
      admin_request_set (request, ADMIN_CHOICE_TYPE, cluster_problem_field (remedy, "version"));
    }
  if (node != NULL && g_str_equal (action->method, "Sync"))
    label = g_strdup_printf (_("Copy Files from %s…"), node_name);
  return new_request_button (request, label);
}

/* Returns the names in the @reply of Compare, each once. */
static GPtrArray *
list_differences (GVariant *reply)
{
  g_autoptr(GVariant) differences = g_variant_get_child_value (reply, 0);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (gsize i = 0; i < g_variant_n_children (differences); i++)
    {
      g_autoptr(GVariant) difference = g_variant_get_child_value (differences, i);
      const char *name = cluster_problem_field (difference, "name");

      if (!g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL))
        g_ptr_array_add (names, g_strdup (name));
    }
  return names;
}

/* Returns a request that adds @names to AcceptedDifferences. Its subject lists the first of them. */
static AdminRequest *
new_accept_request (ClusterObject *resource, const GPtrArray *names)
{
  g_autoptr(GVariant) before = cluster_object_get_value (resource, "AcceptedDifferences"), after = NULL;
  g_autofree const char **accepted = before != NULL ? g_variant_get_strv (before, NULL) : NULL;
  g_autoptr(GString) subject = g_string_new (cluster_object_get_name (resource));
  AdminRequest *request = new_request (admin_action_find ("accept"), resource);
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  guint n_more = names->len - MIN (names->len, NAMES_SHOWN);
  g_autofree char *text = NULL;

  for (guint i = 0; accepted != NULL && accepted[i] != NULL; i++)
    g_variant_builder_add (&all, "s", accepted[i]);
  for (guint i = 0; i < names->len; i++)
    {
      g_variant_builder_add (&all, "s", names->pdata[i]);
      if (i < NAMES_SHOWN)
        g_string_append_printf (subject, "%s%s", i == 0 ? " (" : ", ", (char *) names->pdata[i]);
    }
  if (n_more > 0)
    g_string_append_printf (subject, g_dngettext (GETTEXT_PACKAGE, " and %u more", " and %u more", n_more), n_more);
  after = g_variant_ref_sink (g_variant_builder_end (&all));
  text = g_variant_print (after, TRUE);
  admin_request_set (request, ADMIN_CHOICE_TEXT, g_string_append (subject, names->len > 0 ? ")" : "")->str);
  admin_request_set (request, ADMIN_CHOICE_CONTENT, text);
  return request;
}

/* The card may have been replaced by now, so the answer goes to its window. */
static void
compared_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr(GtkWidget) window = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GPtrArray) names = reply != NULL ? list_differences (reply) : NULL;
  g_autoptr(AdminRequest) request = names != NULL ? new_accept_request (CLUSTER_OBJECT (source), names) : NULL;

  if (!gtk_widget_get_realized (window))
    return;
  if (reply == NULL)
    {
      admin_context_add_toast (admin_context_for_widget (window), admin_toast_new_problem (error->message));
      return;
    }
  gtk_widget_activate_action_variant (window, "win.request", admin_request_save (request));
}

static void
accept_cb (GtkWidget *button, ClusterObject *resource)
{
  GtkRoot *window = gtk_widget_get_root (button);

  if (G_IS_ACTION_GROUP (window) && !g_action_group_get_action_enabled (G_ACTION_GROUP (window), "request"))
    admin_context_add_toast (admin_context_for_widget (button),
                             admin_toast_new_problem (_("This window cannot change the cluster at present")));
  else
    cluster_object_query_async (resource, "Compare", NULL, NULL, NULL, compared_cb, g_object_ref (window));
}

/* A problem does not list all differences, so the nodes are compared before the change is planned. */
static GtkWidget *
new_accept_button (const AdminAction *action, ClusterObject *resource)
{
  GtkWidget *button = admin_page_button_new (NULL, _(action->label), FALSE);

  gtk_widget_set_tooltip_text (button, _(action->description));
  g_signal_connect_object (button, "clicked", G_CALLBACK (accept_cb), resource, 0);
  return button;
}

/* Returns: (nullable): the action that carries out @remedy */
static const AdminAction *
find_action (ClusterClient *client, GVariant *remedy)
{
  const char *name = cluster_problem_field (remedy, "action");

  if (!g_str_equal (name, "resolve-checkpoint"))
    return admin_action_find (g_str_equal (name, "release-hold") ? "release" : name);
  if (cluster_client_find_node (client, cluster_problem_field (remedy, "node")) == NULL)
    return NULL;
  return admin_action_find (g_str_equal (cluster_problem_field (remedy, "version"), "local") ? "resolve-local"
                                                                                             : "resolve-cluster");
}

static void
show_quorum_cb (GtkWidget *button, ClusterObject *target)
{
  gtk_widget_activate_action (button, "win.quorum", NULL);
}

static void
show_sequences_cb (GtkWidget *button, ClusterObject *target)
{
  gtk_widget_activate_action (button, "win.sequences", NULL);
}

static void
show_properties_cb (GtkWidget *button, ClusterObject *target)
{
  AdminContext *context = admin_context_for_widget (button);
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  ClusterClient *client = cluster_object_get_client (target);

  g_list_store_append (objects, target);
  if (client != NULL && cluster_client_get_record_time (client) == 0)
    admin_properties_action_open (context, admin_context_get_connection (context), G_LIST_MODEL (objects), NULL);
  else
    admin_page_show_object (button, target);
}

static void
explain_cb (GtkWidget *button, ClusterObject *target)
{
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (button));

  admin_page_show_object (button, target);
  gtk_widget_activate_action (window, "win.explain", NULL);
}

static void
show_log_cb (GtkWidget *button, ClusterObject *target)
{
  AdminContext *context = admin_context_for_widget (button);
  ClusterClient *client = cluster_object_get_client (target);
  ClusterObject *node =
    client != NULL ? cluster_client_find (client, CLUSTER_TYPE_NODE, g_object_get_data (G_OBJECT (button), "node"))
                   : NULL;

  admin_page_show_object (button, target);
  if (admin_context_get_page (context) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (admin_context_get_page (context)), "page.show-log", "s",
                                node != NULL ? cluster_object_get_path (node) : "");
}

static void
show_drift_cb (GtkWidget *button, ClusterObject *target)
{
  admin_drift_show (admin_context_for_widget (button), target);
}

static void
copy_cb (GtkWidget *button)
{
  const char *command = gtk_widget_get_tooltip_text (button);
  g_autofree char *text = g_strdup_printf (_("Copied: %s"), command);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (button), command);
  admin_context_add_toast (admin_context_for_widget (button), admin_toast_new (text));
}

/* The remedies that change nothing. */
static const struct
{
  const char *action;
  const char *label;
  void (*show) (GtkWidget *button, ClusterObject *target);
} views[] = {
  { "quorum", N_("Show Quorum"), show_quorum_cb },
  { "properties", N_("Properties"), show_properties_cb },
  { "explain", N_("Explain"), explain_cb },
  { "sequences", N_("Show Details"), show_sequences_cb },
  { "log", N_("Show Log"), show_log_cb },
  { "diff", N_("Show Differences"), show_drift_cb },
};

static gboolean
is_for_all_nodes (GVariant *remedy)
{
  gboolean is_for_all;

  return g_variant_lookup (remedy, "all-nodes", "b", &is_for_all)
           ? is_for_all
           : cluster_plain_reason_is_for_all_nodes (cluster_problem_field (remedy, "command"));
}

/* @remedy: as in Cluster.Problems. The button for a remedy of a newer service copies its command. */
GtkWidget *
admin_remedy_button_new (ClusterClient *client, GVariant *remedy)
{
  const char *name = cluster_problem_field (remedy, "action"), *node = cluster_problem_field (remedy, "node");
  ClusterObject *target = cluster_client_get_object (client, cluster_problem_field (remedy, "object"));
  const AdminAction *action = find_action (client, remedy);
  GtkWidget *button;

  /* Some problems of one node are cleared for the whole group. */
  if (g_str_equal (name, "clear-failures") && is_for_all_nodes (remedy))
    node = "";
  if (action != NULL && (action->scope & ADMIN_SCOPE_CLUSTER) && (action->scope & ADMIN_SCOPE_BELOW))
    target = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  if (target != NULL && g_str_equal (name, "accept"))
    return new_accept_button (action, target);
  if (target != NULL && action != NULL && admin_action_is_for (action, target))
    return action->argument == ADMIN_ARGUMENT_CONTROL
             ? admin_remedy_button_new_control (target, cluster_problem_field (remedy, "control"), node)
             : new_action_button (action, target, node, remedy);
  for (guint i = 0; target != NULL && i < G_N_ELEMENTS (views); i++)
    if (g_str_equal (views[i].action, name))
      {
        button = admin_page_button_new (NULL, _(views[i].label), FALSE);
        g_object_set_data_full (G_OBJECT (button), "node", g_strdup (node), g_free);
        g_signal_connect_object (button, "clicked", G_CALLBACK (views[i].show), target, 0);
        return button;
      }
  button = admin_page_button_new (NULL, _("Copy Command"), FALSE);
  gtk_widget_set_tooltip_text (button, cluster_problem_field (remedy, "command"));
  g_signal_connect (button, "clicked", G_CALLBACK (copy_cb), NULL);
  return button;
}

/* A button that sends the control command @verb to @resource. @node is a name, and may be empty.
 * The command runs on that node. If the node is down, the service chooses another. */
GtkWidget *
admin_remedy_button_new_control (ClusterObject *resource, const char *verb, const char *node)
{
  const AdminAction *action = admin_action_find (verb);
  gboolean is_known = action != NULL && action->argument == ADMIN_ARGUMENT_CONTROL;
  g_autoptr(AdminRequest) request = new_request (is_known ? action : admin_action_find ("control"), resource);
  g_autofree char *label = is_known ? NULL : g_strdup_printf (_("Run “%s”…"), verb);
  ClusterNode *host = cluster_client_find_node (cluster_object_get_client (resource), node);
  const char *state = host != NULL ? cluster_node_get_state (host) : NULL;

  if (state != NULL && !g_str_equal (state, "down") && !g_str_equal (state, "unclean"))
    admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (CLUSTER_OBJECT (host)));
  admin_request_set (request, ADMIN_CHOICE_TYPE, verb);
  admin_request_set (request, ADMIN_CHOICE_TEXT, node);
  return new_request_button (request, label);
}

static void
show_with_quorum (GtkWidget *button)
{
  ClusterObject *cluster = g_object_get_data (G_OBJECT (button), "cluster");

  gtk_widget_set_visible (button, admin_state_of (cluster) != admin_state_find ("inquorate"));
}

/* A button that acknowledges @problem, or takes that back. Both need quorum. */
GtkWidget *
admin_remedy_button_new_acknowledge (ClusterClient *client, ClusterProblem *problem)
{
  const AdminAction *action =
    admin_action_find (cluster_problem_get_acknowledged (problem) ? "unacknowledge" : "acknowledge");
  g_autoptr(AdminRequest) request = new_request (action, CLUSTER_OBJECT (cluster_client_get_cluster (client)));
  GtkWidget *button;

  admin_request_set (request, ADMIN_CHOICE_TYPE, cluster_problem_get_id (problem));
  admin_request_set (request, ADMIN_CHOICE_TEXT, cluster_problem_get_summary (problem));
  button = new_request_button (request, NULL);
  gtk_widget_add_css_class (button, "flat");
  g_object_set_data_full (G_OBJECT (button), "cluster", g_object_ref (admin_request_get_object (request)),
                          g_object_unref);
  g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (show_with_quorum), button,
                           G_CONNECT_SWAPPED);
  show_with_quorum (button);
  return button;
}
