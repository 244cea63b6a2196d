/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-action-buttons.h"
#include "admin-context.h"
#include "admin-drift.h"
#include "admin-health.h"
#include "admin-properties-action.h"
#include "admin-properties-window.h"
#include "admin-property-tabs.h"
#include "admin-remedy-request.h"
#include "admin-remedy.h"
#include "admin-request-draft.h"
#include "admin-toast.h"
#include "admin-versions.h"
#include "cluster-problem-list.h"

/* The buttons that remedy a problem. */

static void
close_menu_cb (GtkWidget *button)
{
  GtkWidget *menu = gtk_widget_get_ancestor (button, GTK_TYPE_POPOVER);

  if (menu != NULL)
    gtk_popover_popdown (GTK_POPOVER (menu));
}

/* Its menu closes before anything else happens. @label is plain text. */
static GtkWidget *
new_button (const char *label, const char *tooltip)
{
  g_autoptr (GString) escaped = g_string_new (label);
  GtkWidget *button;

  g_string_replace (escaped, "_", "__", 0);
  button = admin_page_button_new (NULL, escaped->str, FALSE);
  gtk_widget_set_tooltip_text (button, tooltip != NULL && *tooltip != '\0' ? tooltip : NULL);
  g_signal_connect (button, "clicked", G_CALLBACK (close_menu_cb), NULL);
  return button;
}

/* Where a problem offers an action for two nodes, the label names the node. */
static char *
dup_label (AdminRequest *request, const char *node)
{
  const AdminAction *action = admin_request_get_action (request);
  const char *label = admin_action_buttons_get_label (action, admin_request_get_object (request));
  char *plain = NULL;

  if (g_str_equal (action->name, "control"))
    return g_strdup_printf (_ ("Run “%s”…"), admin_request_get (request, ADMIN_CHOICE_TYPE));
  if (*node != '\0' && g_str_equal (action->name, "sync"))
    return g_strdup_printf (_ ("Copy Files from %s…"), node);
  if (*node != '\0' && g_str_equal (action->name, "volume-use"))
    return g_strdup_printf (_ ("Keep the Copy on %s…"), node);
  return pango_parse_markup (label, -1, '_', NULL, &plain, NULL, NULL) ? plain : g_strdup (label);
}

static GtkWidget *
new_request_button (AdminRequest *request, const char *node)
{
  g_autofree char *label = dup_label (request, node);
  GtkWidget *button = new_button (label, _ (admin_request_get_action (request)->description));

  gtk_actionable_set_action_target_value (GTK_ACTIONABLE (button), admin_request_save (request));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "win.request");
  return button;
}

/* The card may have been replaced by now, so the answer goes to its window. */
static void
compared_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr (GPtrArray) differences = NULL;
  g_autoptr (AdminRequest) request = NULL;

  if (!gtk_widget_get_realized (window))
    return;
  if (reply == NULL)
    {
      admin_context_add_toast (admin_context_for_widget (window), admin_toast_new_problem (error->message));
      return;
    }
  differences = admin_versions_list_compared (reply, NULL);
  request = admin_remedy_request_new_accept (CLUSTER_OBJECT (source), differences);
  gtk_widget_activate_action_variant (window, "win.request", admin_request_save (request));
}

/* A problem does not list all differences, so the nodes are compared before the change is planned. */
static void
accept_cb (GtkWidget *button, ClusterObject *resource)
{
  GtkRoot *window = gtk_widget_get_root (button);

  if (G_IS_ACTION_GROUP (window) && !g_action_group_get_action_enabled (G_ACTION_GROUP (window), "request"))
    admin_context_add_toast (admin_context_for_widget (button),
                             admin_toast_new_problem (_ ("This window cannot change the cluster at present")));
  else
    cluster_object_query_async (resource, "Compare", NULL, NULL, NULL, compared_cb, g_object_ref (window));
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
  g_autoptr (GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  ClusterClient *client = cluster_object_get_client (target);

  g_list_store_append (objects, target);
  if (client != NULL && cluster_client_get_record_time (client) == 0)
    admin_properties_action_open (context, admin_context_get_connection (context), G_LIST_MODEL (objects), NULL);
  else
    admin_page_show_object (button, target);
}

/* Opens the properties with the values that the remedy sets, ready to be applied. */
static void
propose_settings_cb (GtkWidget *button, ClusterObject *target)
{
  char **settings = g_object_get_data (G_OBJECT (button), "settings");
  AdminContext *context = admin_context_for_widget (button);
  g_autoptr (GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  ClusterClient *client = cluster_object_get_client (target);
  AdminPropertiesWindow *window;

  if (client == NULL || cluster_client_get_record_time (client) != 0)
    return;
  g_list_store_append (objects, target);
  window = admin_properties_window_show (gtk_window_get_application (admin_context_get_window (context)),
                                         admin_context_get_connection (context), G_LIST_MODEL (objects));
  for (guint i = 0; settings[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (settings[i], "=", 2);
      AdminProperty *property =
        admin_form_find (admin_editor_get_form (admin_properties_window_get_editor (window)), parts[0]);
      gboolean is_placeholder = *parts[1] != '\0' && parts[1][strspn (parts[1], G_CSET_A_2_Z)] == '\0', is_switch;

      if (property != NULL && i == 0)
        admin_property_tabs_reveal (GTK_WIDGET (window), property);
      if (property == NULL || is_placeholder)
        continue;
      is_switch = g_str_equal (admin_property_get_field (property)->type, "b");
      admin_property_set_text (property, is_switch && g_str_equal (parts[1], "true") ? "yes" : parts[1]);
    }
}

/* Takes @settings, which are NAME=VALUE words. */
static GtkWidget *
new_settings_button (ClusterObject *target, char **settings, const char *tooltip)
{
  static const char *const labels[][2] = {
    { "FencingPolicy=required", N_ ("Turn Fencing On…") }, { "HealthCheck=", N_ ("Correct the Check…") },
    { "OnStrayCopy=ignore", N_ ("Ignore the Copy…") },     { "OutsideCheck=gateway", N_ ("Check Only the Gateway…") },
    { "Priority=", N_ ("Start Automatically…") },
  };
  const char *label = _ ("Change Settings…");
  GtkWidget *button;

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (g_str_has_prefix (settings[0], labels[i][0]))
      label = _ (labels[i][1]);
  button = new_button (label, tooltip);
  g_object_set_data_full (G_OBJECT (button), "settings", settings, (GDestroyNotify) g_strfreev);
  g_signal_connect_object (button, "clicked", G_CALLBACK (propose_settings_cb), target, 0);
  return button;
}

/* For an action of the window that acts on the selection. */
static void
select_and_act_cb (GtkWidget *button, ClusterObject *target)
{
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (button));
  g_autofree char *action = g_strconcat ("win.", g_object_get_data (G_OBJECT (button), "action"), NULL);

  admin_page_show_object (button, target);
  gtk_widget_activate_action (window, action, NULL);
}

static void
add_directory_cb (GtkWidget *button, ClusterObject *target)
{
  GtkWidget *window = GTK_WIDGET (gtk_widget_get_root (button));
  g_autofree char *path = g_strdup (g_object_get_data (G_OBJECT (button), "path"));

  admin_page_show_object (button, target);
  gtk_widget_activate_action (window, "win.add-directory", "s", path);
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
  g_autofree char *text = g_strdup_printf (_ ("Copied: %s"), command);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (button), command);
  admin_context_add_toast (admin_context_for_widget (button), admin_toast_new (text));
}

/* The remedies that have no request. */
static const struct
{
  const char *action;
  const char *label;
  void (*show) (GtkWidget *button, ClusterObject *target);
} views[] = {
  { "quorum", N_ ("Show Quorum"), show_quorum_cb },
  { "properties", N_ ("Properties"), show_properties_cb },
  { "explain", N_ ("Explain"), select_and_act_cb },
  { "add-directory", N_ ("Add to Volume…"), add_directory_cb },
  { "grow-volume", N_ ("Grow Volume…"), select_and_act_cb },
  { "replace-copy", N_ ("Replace Copy…"), select_and_act_cb },
  { "sequences", N_ ("Show Details"), show_sequences_cb },
  { "log", N_ ("Show Log"), show_log_cb },
  { "diff", N_ ("Show Differences"), show_drift_cb },
  { "accept", N_ ("Accept Differences…"), accept_cb },
};

/* @remedy: as in Cluster.Problems. The button for a remedy that this release does not know copies its command. */
GtkWidget *
admin_remedy_button_new (ClusterClient *client, GVariant *remedy)
{
  const char *name = cluster_problem_field (remedy, "action"), *node = cluster_problem_field (remedy, "node");
  const char *command = cluster_problem_field (remedy, "command");
  const char *description = cluster_problem_field (remedy, "description");
  ClusterObject *target = cluster_client_get_object (client, cluster_problem_field (remedy, "object"));
  g_autoptr (AdminRequest) request = admin_remedy_request_new (client, remedy);
  g_auto (GStrv) settings = NULL;
  GtkWidget *button;

  if (request != NULL)
    return new_request_button (request, node);
  if (target != NULL && g_variant_lookup (remedy, "settings", "^as", &settings) && settings[0] != NULL)
    return new_settings_button (target, g_steal_pointer (&settings), *description != '\0' ? description : command);
  for (guint i = 0; target != NULL && i < G_N_ELEMENTS (views); i++)
    if (g_str_equal (views[i].action, name))
      {
        button = new_button (_ (views[i].label), description);
        g_object_set_data (G_OBJECT (button), "action", (gpointer) views[i].action);
        g_object_set_data_full (G_OBJECT (button), "node", g_strdup (node), g_free);
        g_object_set_data_full (G_OBJECT (button), "path", g_strdup (cluster_problem_field (remedy, "path")), g_free);
        g_signal_connect_object (button, "clicked", G_CALLBACK (views[i].show), target, 0);
        return button;
      }
  button = new_button (_ ("Copy Command"), command);
  g_signal_connect (button, "clicked", G_CALLBACK (copy_cb), NULL);
  return button;
}

/* A button for admin_remedy_request_new_control(). */
GtkWidget *
admin_remedy_button_new_control (ClusterObject *resource, const char *verb, const char *node)
{
  g_autoptr (AdminRequest) request = admin_remedy_request_new_control (resource, verb, node);

  return new_request_button (request, node);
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
  g_autoptr (AdminRequest) request = admin_remedy_request_new_acknowledge (client, problem);
  GtkWidget *button = new_request_button (request, "");

  gtk_widget_add_css_class (button, "flat");
  g_object_set_data_full (G_OBJECT (button), "cluster", g_object_ref (admin_request_get_object (request)),
                          g_object_unref);
  g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (show_with_quorum), button,
                           G_CONNECT_SWAPPED);
  show_with_quorum (button);
  return button;
}

/* Turns one of these buttons into an entry of a menu. @hint, which may be empty, stands below its label. */
void
admin_remedy_button_make_entry (GtkWidget *button, const char *hint)
{
  GtkWidget *content = gtk_button_get_child (GTK_BUTTON (button));

  gtk_widget_add_css_class (button, "flat");
  gtk_widget_add_css_class (button, "body");
  g_object_set (content, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 0, NULL);
  gtk_label_set_xalign (GTK_LABEL (gtk_widget_get_first_child (content)), 0);
  if (*hint == '\0')
    return;
  gtk_box_append (GTK_BOX (content),
                  g_object_new (GTK_TYPE_LABEL, "label", hint, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR,
                                "max-width-chars", 44, "xalign", 0.0, "css-classes",
                                (const char *[]){ "caption", "dim-label", NULL }, NULL));
}
