/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-application.h"
#include "admin-connect-window.h"
#include "admin-connections.h"
#include "admin-extensions-action.h"
#include "admin-help.h"
#include "admin-icon-cache.h"
#include "admin-jump-window.h"
#include "admin-founding-wizard.h"
#include "admin-memory.h"
#include "admin-notifier.h"
#include "admin-place.h"
#include "admin-preferences-window.h"
#include "admin-session.h"
#include "admin-shortcuts.h"
#include "admin-visitor.h"
#include "admin-wall-window.h"
#include "admin-window.h"

/**
 * AdminApplication:
 *
 * The program: its connections to clusters, and the windows on them.
 */
struct _AdminApplication
{
  AdwApplication parent_instance;

  AdminConnections *connections;   /* (owned) */
  AdminNotifier *notifier;         /* (owned) (nullable): once it has started */
  AdminSession *session;           /* (owned) (nullable): the same */
  AdminVisitor *visitor;           /* (owned) (nullable): the same */
};

G_DEFINE_FINAL_TYPE (AdminApplication, admin_application, ADW_TYPE_APPLICATION)

static void
new_window_cb (GSimpleAction *action,
               GVariant      *parameter,
               gpointer       user_data)
{
  AdminApplication *self = user_data;

  gtk_window_present (GTK_WINDOW (admin_window_new (GTK_APPLICATION (self), G_LIST_MODEL (self->connections))));
}

/* In the window that is used, or in a new one. */
static void
show_place (AdminApplication *self,
            AdminConnection  *connection,
            const char       *place)
{
  GtkWindow *window = gtk_application_get_active_window (GTK_APPLICATION (self));

  while (window != NULL && !ADMIN_IS_WINDOW (window))
    window = gtk_window_get_transient_for (window);
  if (window == NULL)
    window = GTK_WINDOW (admin_window_new (GTK_APPLICATION (self), G_LIST_MODEL (self->connections)));
  admin_window_show (ADMIN_WINDOW (window), connection, place);
  gtk_window_present (window);
}

static void
show_connection (AdminApplication *self,
                 AdminConnection  *connection)
{
  show_place (self, connection, ADMIN_PLACE_CLUSTER);
}

static void
connect_cb (GSimpleAction *action,
            GVariant      *parameter,
            gpointer       user_data)
{
  AdminApplication *self = user_data;
  AdminConnectWindow *window = admin_connect_window_new (gtk_application_get_active_window (GTK_APPLICATION (self)), self->connections);

  g_signal_connect_object (window, "connected", G_CALLBACK (show_connection), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (window));
}

static void
demo_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  AdminApplication *self = user_data;
  g_autoptr(AdminConnection) demo = admin_connections_add (self->connections, admin_connection_new_by (admin_route_new_demo ()));

  show_connection (self, demo);
}

/* Once, at the first that is to be shown: what is opened then comes to those that were open last. */
static void
restore (AdminApplication *self)
{
  if (g_list_model_get_n_items (G_LIST_MODEL (self->connections)) > 0)
    return;
  admin_connections_restore (self->connections);
  admin_session_restore (self->session);
}

static AdminConnection *
open_key (AdminApplication *self,
          const char       *key)
{
  g_autoptr(GError) error = NULL;
  AdminConnection *connection;

  restore (self);
  connection = admin_connections_open (self->connections, key, &error);
  if (connection == NULL)
    g_warning ("%s", error->message);
  return connection;
}

/* From the command line, maybe of another process. */
static void
open_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  AdminApplication *self = user_data;
  g_autoptr(AdminConnection) connection = open_key (self, g_variant_get_string (parameter, NULL));

  if (connection != NULL)
    show_connection (self, connection);
}

/* From a notification, or what Ctrl+K found. A cluster that is not open any more is opened. */
static void
show_object_cb (GSimpleAction *action,
                GVariant      *parameter,
                gpointer       user_data)
{
  AdminApplication *self = user_data;
  const char *visit = g_variant_get_string (parameter, NULL);
  AdminConnection *known = admin_place_find_visited (G_LIST_MODEL (self->connections), visit);
  g_autofree char *key = g_uri_unescape_segment (visit, strchr (visit, ' '), NULL);
  g_autoptr(AdminConnection) connection = known != NULL ? g_object_ref (known) : key != NULL ? open_key (self, key) : NULL;

  if (connection != NULL)
    show_place (self, connection, admin_place_in_visit (visit));
}

static void
disconnect_cb (GSimpleAction *action,
               GVariant      *parameter,
               gpointer       user_data)
{
  AdminApplication *self = user_data;
  GtkWindow *window = gtk_application_get_active_window (GTK_APPLICATION (self));

  if (ADMIN_IS_WINDOW (window))
    admin_connections_remove (self->connections, admin_window_get_connection (ADMIN_WINDOW (window)));
}

static void
client_changed_cb (AdminConnection *connection)
{
  GDBusConnection *bus = cluster_client_get_connection (admin_connection_get_live_client (connection));

  if (bus != NULL)
    admin_memory_give_back (bus);
}

/* A window always shows a cluster. */
static void
connections_changed_cb (AdminApplication *self,
                        guint             position,
                        guint             n_removed,
                        guint             n_added)
{
  GAction *action = g_action_map_lookup_action (G_ACTION_MAP (self), "disconnect");

  for (guint i = position; i < position + n_added; i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (G_LIST_MODEL (self->connections), i);

      g_signal_connect (connection, "notify::client", G_CALLBACK (client_changed_cb), NULL);
    }

  g_simple_action_set_enabled (G_SIMPLE_ACTION (action), g_list_model_get_n_items (G_LIST_MODEL (self->connections)) > 1);
}

static void
connection_replaced_cb (GtkApplication  *application,
                        AdminConnection *old,
                        AdminConnection *connection)
{
  for (GList *l = gtk_application_get_windows (application); l != NULL; l = l->next)
    if (ADMIN_IS_WINDOW (l->data) && admin_window_get_connection (l->data) == old)
      admin_window_show (l->data, connection, ADMIN_PLACE_CLUSTER);
}

/* What a report of a defect should have with it. */
static char *
describe_versions (AdminApplication *self)
{
  g_autoptr(AdminConnection) connection = g_list_model_get_item (G_LIST_MODEL (self->connections), 0);
  ClusterClient *client = admin_connection_get_client (connection);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  g_autoptr(GVariant) version = cluster != NULL ? cluster_object_get_value (CLUSTER_OBJECT (cluster), "Version") : NULL;

  return g_strdup_printf ("cluster-administrator %s\ncluster service %s\nGTK %u.%u.%u, libadwaita %u.%u.%u\n", PACKAGE_VERSION,
                          version != NULL ? g_variant_get_string (version, NULL) : "-", gtk_get_major_version (), gtk_get_minor_version (),
                          gtk_get_micro_version (), adw_get_major_version (), adw_get_minor_version (), adw_get_micro_version ());
}

static void
about_cb (GSimpleAction *action,
          GVariant      *parameter,
          gpointer       user_data)
{
  AdminApplication *self = user_data;
  g_autofree char *versions = describe_versions (self);

  adw_show_about_window (gtk_application_get_active_window (GTK_APPLICATION (self)),
                         "application-name", _("Cluster Administrator"),
                         "application-icon", "org.cluster.Administrator",
                         "version", PACKAGE_VERSION,
                         "comments", _("Monitor and manage high-availability clusters"),
                         "license-type", GTK_LICENSE_GPL_2_0,
                         "debug-info", versions,
                         NULL);
}

static void
quit_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  g_application_quit (user_data);
}

static void
admin_application_startup (GApplication *application)
{
  static const GActionEntry actions[] = {
    { "new-window", new_window_cb, NULL, NULL, NULL },
    { "connect", connect_cb, NULL, NULL, NULL },
    { "demo", demo_cb, NULL, NULL, NULL },
    { "open", open_cb, "s", NULL, NULL },
    { "show-object", show_object_cb, "s", NULL, NULL },
    { "disconnect", disconnect_cb, NULL, NULL, NULL },
    { "about", about_cb, NULL, NULL, NULL },
    { "quit", quit_cb, NULL, NULL, NULL },
  };
  AdminApplication *self = ADMIN_APPLICATION (application);

  G_APPLICATION_CLASS (admin_application_parent_class)->startup (application);
  admin_icon_cache_keep_icons ();
  g_action_map_add_action_entries (G_ACTION_MAP (self), actions, G_N_ELEMENTS (actions), self);
  admin_shortcuts_install (GTK_APPLICATION (self));
  admin_extensions_action_add (GTK_APPLICATION (self));
  admin_founding_wizard_add_actions (GTK_APPLICATION (self));
  admin_help_add_action (GTK_APPLICATION (self));
  admin_jump_window_add_action (GTK_APPLICATION (self));
  admin_preferences_window_add_action (GTK_APPLICATION (self), G_LIST_MODEL (self->connections));
  admin_wall_window_add_action (GTK_APPLICATION (self));
  g_signal_connect_object (self->connections, "items-changed", G_CALLBACK (connections_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->connections, "replaced", G_CALLBACK (connection_replaced_cb), self, G_CONNECT_SWAPPED);
  connections_changed_cb (self, 0, 0, 0);
  self->notifier = admin_notifier_new (GTK_APPLICATION (self), G_LIST_MODEL (self->connections));
  self->session = admin_session_new (GTK_APPLICATION (self), self->connections);
  self->visitor = admin_visitor_new (GTK_APPLICATION (self), G_LIST_MODEL (self->connections));
}

static void
admin_application_activate (GApplication *application)
{
  AdminApplication *self = ADMIN_APPLICATION (application);
  GtkWindow *window;

  restore (self);
  if (g_list_model_get_n_items (G_LIST_MODEL (self->connections)) == 0)
    g_object_unref (admin_connections_add (self->connections, admin_connection_new (NULL)));
  window = gtk_application_get_active_window (GTK_APPLICATION (application));
  if (window != NULL)
    gtk_window_present (window);
  else
    new_window_cb (NULL, NULL, application);
}

/* Snapshots, and links that were clicked elsewhere: admin-link.h. */
static void
admin_application_open (GApplication  *application,
                        GFile        **files,
                        int            n_files,
                        const char    *hint)
{
  g_autofree char *path = g_file_get_path (files[n_files - 1]), *link = g_file_get_uri (files[n_files - 1]);

  if (path != NULL)
    {
      g_autofree char *key = g_strconcat ("snapshot:", path, NULL);

      g_action_group_activate_action (G_ACTION_GROUP (application), "open", g_variant_new_string (key));
      return;
    }
  g_application_activate (application);
  admin_visitor_open (ADMIN_APPLICATION (application)->visitor, link);
}

/* Which cluster the command line asks for, as admin_route_new_from_key() takes it. */
static char *
get_key (GVariantDict *options)
{
  const char *name;

  if (g_variant_dict_contains (options, "demo"))
    return g_strdup ("demo");
  if (g_variant_dict_lookup (options, "host", "&s", &name))
    return g_strconcat ("ssh:", name, NULL);
  if (g_variant_dict_lookup (options, "connection", "&s", &name))
    return g_strconcat ("saved:", name, NULL);
  return NULL;
}

/* Of a program that runs already, too; `--new-window` of the menu of a desktop. */
static int
admin_application_handle_local_options (GApplication *application,
                                        GVariantDict *options)
{
  g_autofree char *key = get_key (options);
  g_autoptr(GError) error = NULL;
  G_GNUC_UNUSED g_autoptr(AdminRoute) route = key != NULL ? admin_route_new_from_key (key, &error) : NULL;

  if (key == NULL && !g_variant_dict_contains (options, "new-window"))
    return -1;
  if (error != NULL || !g_application_register (application, NULL, &error))
    {
      g_printerr ("cluster-administrator: %s\n", error->message);
      return 1;
    }
  if (key != NULL)
    g_action_group_activate_action (G_ACTION_GROUP (application), "open", g_variant_new_string (key));
  if (!g_application_get_is_remote (application))
    return -1;
  if (key == NULL)
    g_action_group_activate_action (G_ACTION_GROUP (application), "new-window", NULL);
  return 0;
}

static void
admin_application_finalize (GObject *object)
{
  g_clear_object (&ADMIN_APPLICATION (object)->notifier);
  g_clear_object (&ADMIN_APPLICATION (object)->session);
  g_clear_object (&ADMIN_APPLICATION (object)->visitor);
  g_object_unref (ADMIN_APPLICATION (object)->connections);
  G_OBJECT_CLASS (admin_application_parent_class)->finalize (object);
}

static void
admin_application_class_init (AdminApplicationClass *klass)
{
  G_APPLICATION_CLASS (klass)->startup = admin_application_startup;
  G_APPLICATION_CLASS (klass)->activate = admin_application_activate;
  G_APPLICATION_CLASS (klass)->open = admin_application_open;
  G_APPLICATION_CLASS (klass)->handle_local_options = admin_application_handle_local_options;
  G_OBJECT_CLASS (klass)->finalize = admin_application_finalize;
}

static void
admin_application_init (AdminApplication *self)
{
  static const GOptionEntry options[] = {
    { "host", 'H', 0, G_OPTION_ARG_STRING, NULL, N_("Connect to a cluster node over SSH"), N_("[USER@]HOST") },
    { "connection", 'C', 0, G_OPTION_ARG_STRING, NULL, N_("Connect to a saved cluster"), N_("NAME") },
    { "demo", 0, 0, G_OPTION_ARG_NONE, NULL, N_("Open a simulated demo cluster"), NULL },
    { "new-window", 0, 0, G_OPTION_ARG_NONE, NULL, N_("Open a new window"), NULL },
    { NULL },
  };

  g_application_add_main_option_entries (G_APPLICATION (self), options);
  self->connections = admin_connections_new ();
}

/**
 * admin_application_new:
 *
 * One that is told by its environment which bus to use is a program of its own, and does not hand over to one that runs already.
 *
 * Returns: (transfer full): the program
 */
AdminApplication *
admin_application_new (void)
{
  return g_object_new (ADMIN_TYPE_APPLICATION,
                       "application-id", "org.cluster.Administrator",
                       "resource-base-path", "/org/cluster/Administrator",
                       "flags", G_APPLICATION_HANDLES_OPEN | (g_getenv ("CLUSTER_BUS_ADDRESS") != NULL ? G_APPLICATION_NON_UNIQUE : 0),
                       NULL);
}

/**
 * admin_application_get_connections:
 * @self: the program
 *
 * Returns: (transfer none) (element-type AdminConnection): its clusters; empty until it has started
 */
GListModel *
admin_application_get_connections (AdminApplication *self)
{
  return G_LIST_MODEL (self->connections);
}
