/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-adoption-actions.h"
#include "admin-application-action.h"
#include "admin-connection-banner.h"
#include "admin-connections.h"
#include "admin-export.h"
#include "admin-founding-wizard.h"
#include "admin-inspector-pane.h"
#include "admin-menu.h"
#include "admin-operations-drawer.h"
#include "admin-page-header.h"
#include "admin-pages.h"
#include "admin-place.h"
#include "admin-properties-action.h"
#include "admin-snapshot-actions.h"
#include "admin-section-actions.h"
#include "admin-settings.h"
#include "admin-shortcuts.h"
#include "admin-sidebar.h"
#include "admin-toast.h"
#include "admin-travel.h"
#include "admin-validate-action.h"
#include "admin-waiting-page.h"
#include "admin-window-private.h"
#include "admin-window-size.h"

/**
 * AdminWindow:
 *
 * The tree of the clusters at the side, and the page of what is selected in it. Its actions `win.*` act on [method@Admin.Window.get_selection].
 */
G_DEFINE_FINAL_TYPE (AdminWindow, admin_window, ADW_TYPE_APPLICATION_WINDOW)

/* Whether there is something to look through may change with the view of a page. */
static void
update_find (AdminWindow *self)
{
  AdminPage *page = admin_window_get_page (self);

  gtk_widget_action_set_enabled (GTK_WIDGET (self), "win.find", page != NULL && admin_page_get_rows (page) != NULL);
}

static void
update_title (AdminWindow *self)
{
  AdminConnection *current = admin_window_get_connection (self);
  AdminPage *page = admin_window_get_page (self);
  GObject *item = page != NULL ? admin_page_get_item (page) : NULL;
  g_autofree char *title = item != NULL ? admin_place_dup_title (item) : g_strdup (admin_connection_get_title (current));
  g_autofree char *above = item != NULL ? admin_place_dup_way (item, admin_connection_get_title (current)) : NULL;

  adw_window_title_set_title (ADW_WINDOW_TITLE (self->title), title);
  adw_window_title_set_subtitle (ADW_WINDOW_TITLE (self->title), above);
  adw_window_title_set_subtitle (ADW_WINDOW_TITLE (self->side_title), admin_connection_get_title (current));
  gtk_window_set_title (GTK_WINDOW (self), title);
}

static void
rows_changed_cb (AdminWindow *self)
{
  AdminPage *page = admin_window_get_page (self);

  admin_selection_set (self->selection, admin_page_get_rows (page), admin_page_get_object (page));
  admin_actor_set_client (self->actor, admin_page_get_client (page));
  update_find (self);
}

/* Shows the page of the place as things are now: the cluster may have come, gone, or come back with other objects. */
static void
refresh (AdminWindow *self)
{
  AdminConnection *current = admin_window_get_connection (self);
  AdminPage *page = admin_window_get_page (self);
  g_autoptr(GObject) cluster = admin_place_find (current, ADMIN_PLACE_CLUSTER);
  g_autoptr(GObject) item = cluster != NULL ? admin_place_find (current, self->place) : NULL;

  if (item != NULL && page != NULL && admin_page_get_item (page) == item)
    return;
  page = item != NULL ? admin_pages_make (current, item) : NULL;
  admin_context_set_page (self->context, page);
  adw_bin_set_child (ADW_BIN (self->holder), page != NULL ? GTK_WIDGET (page) : admin_waiting_page_new (current));
  if (page != NULL)
    {
      g_signal_connect_object (page, "notify::rows", G_CALLBACK (rows_changed_cb), self, G_CONNECT_SWAPPED);
      rows_changed_cb (self);
      admin_sidebar_select (ADMIN_SIDEBAR (self->sidebar), current, item);
    }
  else
    {
      admin_selection_set (self->selection, NULL, NULL);
      admin_actor_set_client (self->actor, NULL);
      admin_sidebar_select (ADMIN_SIDEBAR (self->sidebar), current, cluster == NULL ? G_OBJECT (current) : NULL);
      update_find (self);
    }
  update_title (self);
  admin_travel_update (self);
}

/* What a page says is written in another way now. */
static void
rewrite_cb (AdminWindow *self)
{
  admin_context_set_page (self->context, NULL);
  refresh (self);
}

/* What is old looks old. */
static void
state_changed_cb (AdminWindow *self)
{
  if (admin_connection_get_state (admin_window_get_connection (self)) == ADMIN_CONNECTION_LOST)
    gtk_widget_add_css_class (self->pane, "admin-stale");
  else
    gtk_widget_remove_css_class (self->pane, "admin-stale");
}

static void
object_removed_cb (AdminWindow   *self,
                   ClusterObject *object)
{
  AdminPage *page = admin_window_get_page (self);
  g_autofree char *text = NULL;

  if (CLUSTER_IS_CLUSTER (object))
    return; /* the title of the connection changes, too */
  if (page == NULL || admin_page_get_object (page) != object || cluster_client_get_record_time (cluster_object_get_client (object)) != 0)
    return; /* of the past, an object may come again */
  text = g_markup_printf_escaped (_("“%s” was deleted"), cluster_object_get_name (object));
  if (!admin_actor_has_deleted (self->actor, object))
    admin_window_add_toast (self, adw_toast_new (text));
  admin_window_show (self, admin_window_get_connection (self), admin_place_above (G_OBJECT (object)));
}

/* It may have been renamed. */
static void
object_changed_cb (AdminWindow   *self,
                   ClusterObject *object)
{
  AdminPage *page = admin_window_get_page (self);

  if (page != NULL && admin_page_get_object (page) == object)
    update_title (self);
}

static void
client_changed_cb (AdminWindow     *self,
                   GParamSpec      *pspec,
                   AdminConnection *connection)
{
  ClusterClient *client = admin_connection_get_client (connection);

  if (client != NULL)
    {
      g_signal_connect_object (client, "object-removed", G_CALLBACK (object_removed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (client, "ready", G_CALLBACK (refresh), self, G_CONNECT_SWAPPED);
    }
  if (connection != admin_window_get_connection (self))
    return;
  refresh (self);
  if (admin_window_get_page (self) != NULL)
    admin_sidebar_select (ADMIN_SIDEBAR (self->sidebar), connection, admin_page_get_item (admin_window_get_page (self)));
}

static void
title_changed_cb (AdminWindow     *self,
                  GParamSpec      *pspec,
                  AdminConnection *connection)
{
  if (connection != admin_window_get_connection (self))
    return;
  refresh (self);
  update_title (self);
}

static void
set_connection (AdminWindow     *self,
                AdminConnection *connection)
{
  AdminConnection *current = admin_window_get_connection (self);

  if (current == connection)
    return;
  if (current != NULL)
    g_signal_handlers_disconnect_by_func (current, state_changed_cb, self);
  admin_context_set_connection (self->context, connection);
  admin_connections_note_shown (connection);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (state_changed_cb), self, G_CONNECT_SWAPPED);
  admin_connection_banner_set_connection (ADMIN_CONNECTION_BANNER (self->banner), connection);
  admin_operations_drawer_set_connection (ADMIN_OPERATIONS_DRAWER (self->drawer), connection);
  state_changed_cb (self);
}

static void
go (AdminWindow     *self,
    AdminConnection *connection,
    const char      *place)
{
  g_autofree char *visit = admin_place_dup_visit (connection, place);
  char *copy = g_strdup (place);

  set_connection (self, connection);
  g_free (self->place);
  self->place = copy;
  admin_history_visit (self->history, visit);
  refresh (self);
  admin_travel_update (self);
}

/* A narrow window shows the sidebar only when the user asks for it. */
static void
reveal_page (AdminWindow *self)
{
  adw_leaflet_set_visible_child (ADW_LEAFLET (self->leaflet), self->content);
}

static void
selected_cb (AdminWindow *self,
             GObject     *item)
{
  AdminConnection *connection = admin_place_find_connection (admin_context_get_connections (self->context), item);

  go (self, connection != NULL ? connection : admin_window_get_connection (self), admin_place_of (item));
}

static void
entered_cb (AdminWindow *self)
{
  reveal_page (self);
  if (!adw_leaflet_get_folded (ADW_LEAFLET (self->leaflet)))
    return;
  gtk_widget_child_focus (self->content, GTK_DIR_TAB_FORWARD);
}

static void
admin_window_dispose (GObject *object)
{
  AdminWindow *self = ADMIN_WINDOW (object);

  g_clear_object (&self->actor);
  g_object_run_dispose (G_OBJECT (self->context));
  g_clear_object (&self->selection);
  G_OBJECT_CLASS (admin_window_parent_class)->dispose (object);
}

static void
admin_window_finalize (GObject *object)
{
  AdminWindow *self = ADMIN_WINDOW (object);

  g_object_unref (self->context);
  admin_history_free (self->history);
  g_free (self->place);
  G_OBJECT_CLASS (admin_window_parent_class)->finalize (object);
}

static void
admin_window_class_init (AdminWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_window_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_window_finalize;
  admin_window_install_actions (GTK_WIDGET_CLASS (klass));
}

/* ---- widgets ---- */

static GtkWidget *
build_side (AdminWindow *self,
            GtkWidget   *header)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->menu = admin_menu_button_new ();
  adw_header_bar_pack_end (ADW_HEADER_BAR (header), self->menu);
  self->side_title = adw_window_title_new (_("Clusters"), NULL);
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), self->side_title);
  self->sidebar = admin_sidebar_new (admin_context_get_connections (self->context));
  g_signal_connect_object (self->sidebar, "selected", G_CALLBACK (selected_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->sidebar, "entered", G_CALLBACK (entered_cb), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), header);
  gtk_box_append (GTK_BOX (box), self->sidebar);
  return box;
}

static GtkWidget *
build_content (AdminWindow *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->title = adw_window_title_new ("", "");
  self->banner = admin_connection_banner_new ();
  self->holder = adw_bin_new ();
  self->pane = admin_inspector_pane_new (ADW_BIN (self->holder), G_LIST_MODEL (self->selection), ADW_LEAFLET (self->leaflet));
  gtk_widget_set_vexpand (self->pane, TRUE);
  gtk_box_append (GTK_BOX (box), admin_page_header_new (ADW_LEAFLET (self->leaflet), ADW_WINDOW_TITLE (self->title)));
  gtk_box_append (GTK_BOX (box), self->banner);
  gtk_box_append (GTK_BOX (box), self->pane);
  gtk_widget_set_hexpand (box, TRUE);
  gtk_widget_set_size_request (box, 300, -1);
  return box;
}

static void
build (AdminWindow *self)
{
  GtkWidget *side_header = adw_header_bar_new ();
  GtkWidget *separator = gtk_separator_new (GTK_ORIENTATION_VERTICAL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  GtkWidget *side;

  self->leaflet = adw_leaflet_new ();
  side = build_side (self, side_header);
  self->content = build_content (self);
  adw_leaflet_append (ADW_LEAFLET (self->leaflet), side);
  adw_leaflet_page_set_navigatable (adw_leaflet_append (ADW_LEAFLET (self->leaflet), separator), FALSE);
  adw_leaflet_append (ADW_LEAFLET (self->leaflet), self->content);
  /* The others clip a page to nothing for a frame, which GTK 4.8 leaks. */
  adw_leaflet_set_transition_type (ADW_LEAFLET (self->leaflet), ADW_LEAFLET_TRANSITION_TYPE_SLIDE);
  adw_leaflet_set_can_navigate_back (ADW_LEAFLET (self->leaflet), TRUE);
  g_object_bind_property (self->leaflet, "folded", side_header, "show-end-title-buttons", G_BINDING_SYNC_CREATE);
  g_signal_connect_object (self->leaflet, "notify::folded", G_CALLBACK (reveal_page), self, G_CONNECT_SWAPPED);

  self->toasts = adw_toast_overlay_new ();
  adw_toast_overlay_set_child (ADW_TOAST_OVERLAY (self->toasts), self->leaflet);
  self->drawer = admin_operations_drawer_new ();
  gtk_box_append (GTK_BOX (box), self->toasts);
  gtk_box_append (GTK_BOX (box), self->drawer);
  adw_application_window_set_content (ADW_APPLICATION_WINDOW (self), box);
}

static void
toast_cb (AdminWindow *self,
          AdwToast    *toast)
{
  admin_window_add_toast (self, g_object_ref (toast));
}

static void
admin_window_init (AdminWindow *self)
{
  self->history = admin_history_new ();
  self->selection = admin_selection_new ();
  self->context = admin_context_new (GTK_APPLICATION_WINDOW (self), G_LIST_MODEL (self->selection));
  g_signal_connect_swapped (self->context, "toast", G_CALLBACK (toast_cb), self);
  g_signal_connect_swapped (self->context, "navigate", G_CALLBACK (admin_window_show), self);
}

/* Follows those that are new; a cluster that is not in the list any more gives way to the first. */
static void
connections_changed_cb (AdminWindow *self,
                        guint        position,
                        guint        n_removed,
                        guint        n_added)
{
  GListModel *connections = admin_context_get_connections (self->context);
  g_autoptr(AdminConnection) first = g_list_model_get_item (connections, 0);

  for (guint i = position; i < position + n_added; i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);

      g_signal_connect_object (connection, "notify::client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (connection, "notify::title", G_CALLBACK (title_changed_cb), self, G_CONNECT_SWAPPED);
      client_changed_cb (self, NULL, connection);
    }
  if (first != NULL && admin_place_get_connection (connections, admin_connection_get_id (admin_window_get_connection (self))) == NULL)
    admin_window_show (self, first, ADMIN_PLACE_CLUSTER);
}

/**
 * admin_window_new:
 * @application: the program
 * @connections: (element-type AdminConnection): the clusters, at least one
 *
 * Returns: (transfer none): a window on the cluster that was shown last
 */
AdminWindow *
admin_window_new (GtkApplication *application,
                  GListModel     *connections)
{
  /* Created first: GTK 4.8 crashes if a screen reader asks for a window that has just closed while the newest window has never been shown. */
  g_autoptr(GtkWidget) shortcuts = admin_shortcuts_window_new ();
  AdminWindow *self = g_object_new (ADMIN_TYPE_WINDOW, "application", application, "default-width", 1240, "default-height", 700, NULL);
  g_autoptr(AdminConnection) first = admin_connections_dup_last (connections);

  admin_context_set_connections (self->context, connections);
  gtk_application_window_set_help_overlay (GTK_APPLICATION_WINDOW (self), GTK_SHORTCUTS_WINDOW (shortcuts));
  build (self);
  admin_window_add_switches (self);
  admin_window_size_keep (GTK_WINDOW (self));
  admin_properties_action_add (self->context);
  admin_section_actions_add (self->context);
  admin_export_add_action (self->context);
  admin_adoption_actions_add (self->context);
  admin_application_action_add (self->context);
  admin_add_node_action_add (self->context);
  admin_snapshot_actions_add (self->context);
  self->actor = admin_actor_new (GTK_APPLICATION_WINDOW (self), connections, G_LIST_MODEL (self->selection), ADW_TOAST_OVERLAY (self->toasts));
  admin_window_show (self, first, ADMIN_PLACE_CLUSTER);
  admin_validate_action_add (self->context);
  g_signal_connect_object (connections, "items-changed", G_CALLBACK (connections_changed_cb), self, G_CONNECT_SWAPPED);
  connections_changed_cb (self, 0, 0, g_list_model_get_n_items (connections));
  if (admin_settings_get () != NULL)
    g_signal_connect_object (admin_settings_get (), "changed::times", G_CALLBACK (rewrite_cb), self, G_CONNECT_SWAPPED);
  return self;
}

/**
 * admin_window_get_context:
 * @self: a window
 *
 * Returns: (transfer none): the context for its pages, actions and wizards
 */
AdminContext *
admin_window_get_context (AdminWindow *self)
{
  return self->context;
}

/**
 * admin_window_get_connection:
 * @self: a window
 *
 * Returns: (transfer none): the cluster of what is shown
 */
AdminConnection *
admin_window_get_connection (AdminWindow *self)
{
  return admin_context_get_connection (self->context);
}

/**
 * admin_window_get_selection:
 * @self: a window
 *
 * Returns: (transfer none) (element-type ClusterObject): the same list as [method@Admin.Context.get_selection]
 */
GListModel *
admin_window_get_selection (AdminWindow *self)
{
  return G_LIST_MODEL (self->selection);
}

/**
 * admin_window_get_page:
 * @self: a window
 *
 * Returns: (transfer none) (nullable): what is shown; %NULL while it is not there
 */
AdminPage *
admin_window_get_page (AdminWindow *self)
{
  return admin_context_get_page (self->context);
}

/**
 * admin_window_get_history:
 * @self: a window
 *
 * Returns: (transfer none): where it was, and where it is
 */
AdminHistory *
admin_window_get_history (AdminWindow *self)
{
  return self->history;
}

/**
 * admin_window_show:
 * @self: a window
 * @connection: a cluster of the window
 * @place: path of an object, or name of a section: admin-place.h
 *
 * Shows another page. While the object is not there, what is known of the connection is shown.
 */
void
admin_window_show (AdminWindow     *self,
                   AdminConnection *connection,
                   const char      *place)
{
  go (self, connection, place);
  reveal_page (self);
}

/**
 * admin_window_add_toast:
 * @self: a window
 * @toast: (transfer full): what it is to say for a moment
 */
void
admin_window_add_toast (AdminWindow *self,
                        AdwToast    *toast)
{
  admin_toast_show (ADW_TOAST_OVERLAY (self->toasts), toast);
}
