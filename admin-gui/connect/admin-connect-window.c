/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-askpass.h"
#include "admin-connect-window.h"

/**
 * AdminConnectWindow:
 *
 * Asks for a cluster and connects to it. What goes wrong is said here, with what was typed still there; the window closes when the cluster has answered.
 */
struct _AdminConnectWindow
{
  AdwWindow parent_instance;

  AdminConnections *connections;   /* (owned) */
  AdminConnection *attempt;        /* (owned) (nullable): under way */

  GtkWidget *host;
  GtkWidget *name;
  GtkWidget *go;
  GtkWidget *spinner;
  GtkWidget *status;
};

enum
{
  SIGNAL_CONNECTED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (AdminConnectWindow, admin_connect_window, ADW_TYPE_WINDOW)

static const char *
get_text (GtkWidget *row)
{
  return gtk_editable_get_text (GTK_EDITABLE (row));
}

static void
update (AdminConnectWindow *self)
{
  gtk_widget_set_sensitive (self->go, self->attempt == NULL && *get_text (self->host) != '\0');
  gtk_spinner_set_spinning (GTK_SPINNER (self->spinner), self->attempt != NULL);
  gtk_widget_set_visible (self->spinner, self->attempt != NULL);
}

static void
say (AdminConnectWindow *self,
     const char         *text,
     gboolean            is_problem)
{
  gtk_label_set_text (GTK_LABEL (self->status), text);
  gtk_widget_set_visible (self->status, *text != '\0');
  if (is_problem)
    gtk_widget_add_css_class (self->status, "error");
  else
    gtk_widget_remove_css_class (self->status, "error");
}

static void
give_up (AdminConnectWindow *self)
{
  if (self->attempt == NULL)
    return;
  g_signal_handlers_disconnect_by_data (self->attempt, self);
  g_clear_object (&self->attempt);
}

/* The connection works all the same. */
static void
save (AdminConnectWindow *self,
      ClusterRemote      *remote)
{
  g_autoptr(GError) error = NULL;

  if (remote != NULL && *get_text (self->name) != '\0' && !cluster_remote_save (remote, get_text (self->name), &error))
    g_warning ("%s", error->message);
}

static void
attempt_changed_cb (AdminConnectWindow *self)
{
  g_autoptr(AdminConnection) connection = g_object_ref (self->attempt);
  const char *problem = admin_connection_get_problem (connection);

  if (admin_connection_get_state (connection) == ADMIN_CONNECTION_CONNECTED)
    {
      g_autoptr(AdminConnection) added = NULL;

      give_up (self);
      save (self, admin_route_get_remote (admin_connection_get_route (connection)));
      added = admin_connections_add (self->connections, g_object_ref (connection));
      g_signal_emit (self, signals[SIGNAL_CONNECTED], 0, added);
      gtk_window_close (GTK_WINDOW (self));
    }
  else if (problem != NULL)
    {
      say (self, admin_route_was_cancelled (admin_connection_get_route (connection)) ? "" : problem, TRUE);
      give_up (self);
      admin_connection_close (connection);
      update (self);
    }
}

/* Takes @route. */
static void
try_route (AdminConnectWindow *self,
           AdminRoute         *route)
{
  ClusterRemote *remote = admin_route_get_remote (route);
  g_autofree char *text = g_strdup_printf (_("Connecting to %s…"), admin_route_get_title (route));

  if (self->attempt != NULL)
    {
      admin_connection_close (self->attempt);
      give_up (self);
    }
  if (remote != NULL)
    admin_askpass_use (remote);
  say (self, text, FALSE);
  self->attempt = admin_connection_new_by (route);
  g_signal_connect_swapped (self->attempt, "notify::state", G_CALLBACK (attempt_changed_cb), self);
  g_signal_connect_swapped (self->attempt, "notify::problem", G_CALLBACK (attempt_changed_cb), self);
  admin_connection_open (self->attempt);
  update (self);
}

static void
go_cb (AdminConnectWindow *self)
{
  g_autoptr(ClusterRemote) remote = NULL;

  if (!gtk_widget_get_sensitive (self->go))
    return;
  remote = cluster_remote_new ((const char *[]) { get_text (self->host), NULL });
  try_route (self, admin_route_new_remote (remote));
}

static void
saved_cb (GtkWidget *row)
{
  AdminConnectWindow *self = ADMIN_CONNECT_WINDOW (gtk_widget_get_root (row));

  try_route (self, admin_route_new_remote (g_object_get_data (G_OBJECT (row), "remote")));
}

static void
demo_cb (AdminConnectWindow *self)
{
  try_route (self, admin_route_new_demo ());
}

static void
forget_cb (GtkWidget *button,
           GtkWidget *row)
{
  AdminConnectWindow *self = ADMIN_CONNECT_WINDOW (gtk_widget_get_root (row));
  ClusterRemote *remote = g_object_get_data (G_OBJECT (row), "remote");
  g_autoptr(GError) error = NULL;

  if (cluster_remote_delete_saved (cluster_remote_get_name (remote), &error))
    gtk_widget_set_visible (row, FALSE);
  else
    say (self, error->message, TRUE);
}

static void
admin_connect_window_dispose (GObject *object)
{
  AdminConnectWindow *self = ADMIN_CONNECT_WINDOW (object);

  if (self->attempt != NULL)
    admin_connection_close (self->attempt);
  give_up (self);
  g_clear_object (&self->connections);
  G_OBJECT_CLASS (admin_connect_window_parent_class)->dispose (object);
}

static void
admin_connect_window_class_init (AdminConnectWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_connect_window_dispose;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);

  /**
   * AdminConnectWindow::connected:
   * @self: the window
   * @connection: an #AdminConnection that is in the list now
   *
   * The cluster has answered.
   */
  signals[SIGNAL_CONNECTED] = g_signal_new ("connected", ADMIN_TYPE_CONNECT_WINDOW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                                            ADMIN_TYPE_CONNECTION);
}

/* ---- widgets ---- */

static GtkWidget *
new_saved_row (ClusterRemote *remote)
{
  GtkWidget *row = adw_action_row_new ();
  GtkWidget *forget = admin_icon_button_new ("user-trash-symbolic", _("Remove Saved Connection"), NULL);
  g_autofree char *hosts = g_strjoinv (", ", (char **) cluster_remote_get_hosts (remote));

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), cluster_remote_get_name (remote));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), hosts);
  g_object_set_data_full (G_OBJECT (row), "remote", g_object_ref (remote), g_object_unref);
  gtk_widget_set_valign (forget, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (forget, "flat");
  g_signal_connect (forget, "clicked", G_CALLBACK (forget_cb), row);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), forget);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  g_signal_connect (row, "activated", G_CALLBACK (saved_cb), NULL);
  return row;
}

static void
add_saved (AdminConnectWindow *self,
           GtkWidget          *box)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) saved = cluster_remote_list_saved (&error);
  GtkWidget *group;

  if (saved == NULL || saved->len == 0)
    {
      if (error != NULL)
        say (self, error->message, TRUE);
      return;
    }
  group = adw_preferences_group_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Saved Clusters"));
  for (guint i = 0; i < saved->len; i++)
    adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), new_saved_row (saved->pdata[i]));
  gtk_box_append (GTK_BOX (box), group);
}

static void
add_host (AdminConnectWindow *self,
          GtkWidget          *box)
{
  GtkWidget *group = adw_preferences_group_new ();

  self->host = adw_entry_row_new ();
  self->name = adw_entry_row_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Cluster Node"));
  adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (group),
                                         _("Connect to any node over SSH, using your SSH settings and keys. Root access is not required."));
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->host), _("Host (for example, anna@fin-a)"));
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->name), _("Save as (optional)"));
  g_signal_connect_swapped (self->host, "changed", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->host, "entry-activated", G_CALLBACK (go_cb), self);
  g_signal_connect_swapped (self->name, "entry-activated", G_CALLBACK (go_cb), self);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), self->host);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), self->name);
  gtk_box_append (GTK_BOX (box), group);
}

static void
add_demo (AdminConnectWindow *self,
          GtkWidget          *box)
{
  GtkWidget *group = adw_preferences_group_new (), *row = adw_action_row_new ();

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), _("Try the Demo Cluster"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), _("Three simulated nodes that are safe to experiment with"));
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), gtk_image_new_from_icon_name ("go-next-symbolic"));
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  g_signal_connect_swapped (row, "activated", G_CALLBACK (demo_cb), self);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  gtk_box_append (GTK_BOX (box), group);
}

static GtkWidget *
build_header (AdminConnectWindow *self)
{
  GtkWidget *header = adw_header_bar_new (), *cancel = admin_text_button_new (_("_Cancel"));

  self->go = admin_text_button_new (_("C_onnect"));
  gtk_widget_add_css_class (self->go, "suggested-action");
  g_signal_connect_swapped (self->go, "clicked", G_CALLBACK (go_cb), self);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (cancel), "window.close");
  adw_header_bar_set_show_start_title_buttons (ADW_HEADER_BAR (header), FALSE);
  adw_header_bar_set_show_end_title_buttons (ADW_HEADER_BAR (header), FALSE);
  adw_header_bar_pack_start (ADW_HEADER_BAR (header), cancel);
  adw_header_bar_pack_end (ADW_HEADER_BAR (header), self->go);
  return header;
}

static GtkWidget *
build_status (AdminConnectWindow *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);

  self->spinner = gtk_spinner_new ();
  /* Read aloud when it changes. */
  self->status = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE, "xalign", 0.0, "hexpand", TRUE,
                               "selectable", FALSE, "visible", FALSE, NULL);
  gtk_box_append (GTK_BOX (box), self->spinner);
  gtk_box_append (GTK_BOX (box), self->status);
  return box;
}

static void
admin_connect_window_init (AdminConnectWindow *self)
{
  GtkWidget *outer = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 24);
  GtkWidget *scrolled = gtk_scrolled_window_new (), *clamp = adw_clamp_new (), *status = build_status (self);

  /* GTK 4.8 leaves a window without its role if a child gets the focus before the window is shown. */
  g_object_set (self, "accessible-role", GTK_ACCESSIBLE_ROLE_WINDOW, NULL);
  gtk_window_set_title (GTK_WINDOW (self), _("Connect to a Cluster"));
  gtk_window_set_default_size (GTK_WINDOW (self), 520, 560);
  gtk_widget_set_margin_top (box, 24);
  gtk_widget_set_margin_bottom (box, 24);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  add_saved (self, box);
  add_host (self, box);
  gtk_box_append (GTK_BOX (box), status);
  add_demo (self, box);
  adw_clamp_set_child (ADW_CLAMP (clamp), box);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), clamp);
  admin_accessible_set_name (scrolled, _("Connect to a Cluster"));
  gtk_widget_set_vexpand (scrolled, TRUE);
  gtk_box_append (GTK_BOX (outer), build_header (self));
  gtk_box_append (GTK_BOX (outer), scrolled);
  adw_window_set_content (ADW_WINDOW (self), outer);
  gtk_window_set_focus (GTK_WINDOW (self), self->host);
  update (self);
}

/**
 * admin_connect_window_new:
 * @parent: (nullable): what it is opened from
 * @connections: where the new one goes
 *
 * Returns: (transfer none): the window
 */
AdminConnectWindow *
admin_connect_window_new (GtkWindow        *parent,
                          AdminConnections *connections)
{
  AdminConnectWindow *self = g_object_new (ADMIN_TYPE_CONNECT_WINDOW, "transient-for", parent, "destroy-with-parent", TRUE, NULL);

  self->connections = g_object_ref (connections);
  return self;
}
