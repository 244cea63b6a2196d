/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action-menu.h"
#include "admin-connection.h"
#include "admin-object-label.h"
#include "admin-place.h"
#include "admin-section.h"
#include "admin-shortlist.h"
#include "admin-sidebar.h"
#include "admin-tree-drag.h"
#include "admin-tree.h"

/**
 * AdminSidebar:
 *
 * The tree at the side of a window. What is selected in it is shown beside it.
 */
struct _AdminSidebar
{
  AdwBin parent_instance;

  GtkWidget *view;
  GtkWidget *search;
  AdminShortlist *shortlist;       /* (owned) */
  GObject *item;                   /* (weak) (nullable): what the page shows */
  GtkTreeListModel *tree;          /* (owned) */
  GtkSingleSelection *selection;   /* (owned) */
  AdminConnection *shown;          /* (weak) (nullable): the cluster of the page */
  GObject *first_section;          /* (weak) (nullable): of that cluster, when it was opened */
  GtkTreeListRow *anchor;          /* (owned) (nullable): the row to scroll to */
  guint n_frames;                  /* in which it still has to be scrolled to */
  gboolean is_following;           /* the selection follows the page */
  gboolean is_leading;             /* the page follows the selection */
};

#define MIN_WIDTH 240
#define MAX_WIDTH 320
/* Of a section's row, all but its title. */
#define INDENT 100

enum
{
  SIGNAL_SELECTED,
  SIGNAL_ENTERED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (AdminSidebar, admin_sidebar, ADW_TYPE_BIN)

static void
state_changed_cb (AdminConnection  *connection,
                  GParamSpec       *pspec,
                  AdminObjectLabel *label)
{
  admin_object_label_set_old (label, admin_connection_get_state (connection) == ADMIN_CONNECTION_LOST);
}

/* Each row follows the connection that it is below. */
static void
setup_cb (GtkListItemFactory *factory,
          GtkListItem        *item)
{
  GtkWidget *expander = gtk_tree_expander_new (), *label = admin_object_label_new ();
  GSignalGroup *contact = g_signal_group_new (ADMIN_TYPE_CONNECTION);

  g_signal_group_connect_object (contact, "notify::state", G_CALLBACK (state_changed_cb), label, 0);
  g_object_set_data_full (G_OBJECT (item), "contact", contact, g_object_unref);
  gtk_tree_expander_set_indent_for_icon (GTK_TREE_EXPANDER (expander), TRUE);
  gtk_widget_set_hexpand (label, TRUE);
  gtk_box_append (GTK_BOX (label), g_object_new (GTK_TYPE_IMAGE, "hexpand", TRUE, "halign", GTK_ALIGN_END, "opacity", 0.5,
                                                 "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL));
  gtk_tree_expander_set_child (GTK_TREE_EXPANDER (expander), label);
  admin_tree_drag_attach (GTK_TREE_EXPANDER (expander));
  gtk_list_item_set_child (item, expander);
}

static void
title_changed_cb (AdminConnection  *connection,
                  GParamSpec       *pspec,
                  AdminObjectLabel *label)
{
  ClusterClient *client = admin_connection_get_client (connection);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;

  /* Its name alone would be that of the cluster as it is. */
  if (cluster != NULL && !admin_route_is_snapshot (admin_connection_get_route (connection)) && *cluster_object_get_name (CLUSTER_OBJECT (cluster)) != '\0')
    admin_object_label_set_object (label, CLUSTER_OBJECT (cluster));
  else
    admin_object_label_set_text (label, "admin-cluster-symbolic", admin_connection_get_title (connection));
}

static AdminConnection *
find_connection (GtkTreeListRow *row)
{
  g_autoptr(GtkTreeListRow) top = g_object_ref (row);

  while (gtk_tree_list_row_get_depth (top) > 0)
    {
      GtkTreeListRow *parent = gtk_tree_list_row_get_parent (top);

      g_object_unref (top);
      top = parent;
    }
  return gtk_tree_list_row_get_item (top);
}

/* The style sheet draws a line where the nodes begin, and where the sections begin. */
static void
mark_kind (GtkWidget *row,
           GObject   *item)
{
  gboolean is_section = ADMIN_IS_SECTION (item) || admin_tree_is_fold (item);

  if (row == NULL)
    return;
  (CLUSTER_IS_NODE (item) ? gtk_widget_add_css_class : gtk_widget_remove_css_class) (row, "admin-node-row");
  (is_section ? gtk_widget_add_css_class : gtk_widget_remove_css_class) (row, "admin-section-row");
}

static void
bind_cb (GtkListItemFactory *factory,
         GtkListItem        *list_item)
{
  GtkTreeListRow *row = gtk_list_item_get_item (list_item);
  g_autoptr(GObject) item = gtk_tree_list_row_get_item (row);
  g_autoptr(AdminConnection) connection = find_connection (row);
  GtkTreeExpander *expander = GTK_TREE_EXPANDER (gtk_list_item_get_child (list_item));
  AdminObjectLabel *label = ADMIN_OBJECT_LABEL (gtk_tree_expander_get_child (expander));
  const char *kind_icon = CLUSTER_IS_NODE (item) ? "admin-node-symbolic" : CLUSTER_IS_GROUP (item) ? "admin-group-symbolic" : NULL;

  gtk_tree_expander_set_list_row (expander, row);
  gtk_list_item_set_selectable (list_item, !admin_tree_is_fold (item));
  mark_kind (gtk_widget_get_parent (GTK_WIDGET (expander)), item);
  g_object_set (gtk_widget_get_last_child (GTK_WIDGET (label)), "icon-name", kind_icon, "visible", kind_icon != NULL, NULL);
  g_signal_group_set_target (g_object_get_data (G_OBJECT (list_item), "contact"), connection);
  state_changed_cb (connection, NULL, label);
  if (ADMIN_IS_CONNECTION (item))
    {
      g_signal_connect_object (item, "notify::title", G_CALLBACK (title_changed_cb), label, 0);
      title_changed_cb (ADMIN_CONNECTION (item), NULL, label);
    }
  else if (admin_tree_is_fold (item))
    admin_object_label_set_text (label, "view-more-horizontal-symbolic", _("More"));
  else if (ADMIN_IS_SECTION (item))
    admin_object_label_set_text (label, admin_section_get_icon_name (ADMIN_SECTION (item)), admin_section_get_title (ADMIN_SECTION (item)));
  else
    admin_object_label_set_object (label, CLUSTER_OBJECT (item));
}

static void
unbind_cb (GtkListItemFactory *factory,
           GtkListItem        *list_item)
{
  g_autoptr(GObject) item = gtk_tree_list_row_get_item (gtk_list_item_get_item (list_item));
  GtkTreeExpander *expander = GTK_TREE_EXPANDER (gtk_list_item_get_child (list_item));
  GtkWidget *label = gtk_tree_expander_get_child (expander);

  g_signal_group_set_target (g_object_get_data (G_OBJECT (list_item), "contact"), NULL);
  if (ADMIN_IS_CONNECTION (item))
    g_signal_handlers_disconnect_by_data (item, label);
  gtk_tree_expander_set_list_row (expander, NULL);
  admin_object_label_set_object (ADMIN_OBJECT_LABEL (label), NULL);
}

static GtkTreeListRow *select_item (AdminSidebar *self);

static void
selected_cb (AdminSidebar *self)
{
  GtkTreeListRow *row = gtk_single_selection_get_selected_item (self->selection);
  g_autoptr(GObject) item = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

  if (item == NULL || self->is_following)
    return;
  /* Only a screen reader can select this row. */
  if (admin_tree_is_fold (item))
    {
      g_autoptr(GtkTreeListRow) current = NULL;

      gtk_tree_list_row_set_expanded (row, TRUE);
      current = select_item (self);
      return;
    }
  self->is_leading = TRUE;
  g_signal_emit (self, signals[SIGNAL_SELECTED], 0, item);
  self->is_leading = FALSE;
}

/* The list knows the places of new rows only after it has been laid out. */
static gboolean
scroll_cb (GtkWidget     *widget,
           GdkFrameClock *clock,
           gpointer       user_data)
{
  AdminSidebar *self = ADMIN_SIDEBAR (widget);
  g_autoptr(GObject) item = self->anchor != NULL ? gtk_tree_list_row_get_item (self->anchor) : NULL;
  guint position = gtk_single_selection_get_selected (self->selection);

  /* First the cluster, and last the selected row, so that both are in view if they fit. */
  if (item != NULL && (self->n_frames > 1 || position == GTK_INVALID_LIST_POSITION))
    position = gtk_tree_list_row_get_position (self->anchor);
  if (item != NULL && gtk_widget_get_height (self->view) > 0)
    gtk_widget_activate_action (self->view, "list.scroll-to-item", "u", position);
  return --self->n_frames > 0;
}

static void
scroll_soon (AdminSidebar *self)
{
  if (self->n_frames == 0)
    gtk_widget_add_tick_callback (GTK_WIDGET (self), scroll_cb, NULL, NULL);
  self->n_frames = 3;
}

/* Wide enough for the titles of the sections in the user's language. */
static void
fit_width (GtkWidget *widget)
{
  int width = MIN_WIDTH;

  for (guint i = 0; admin_section_get_nth_title (i) != NULL; i++)
    {
      g_autoptr(PangoLayout) layout = gtk_widget_create_pango_layout (widget, admin_section_get_nth_title (i));
      int text_width;

      pango_layout_get_pixel_size (layout, &text_width, NULL);
      width = MAX (width, text_width + INDENT);
    }
  gtk_widget_set_size_request (widget, MIN (width, MAX_WIDTH), -1);
}

static void
entered_cb (AdminSidebar *self)
{
  g_signal_emit (self, signals[SIGNAL_ENTERED], 0);
}

/* @row is nullable. The row "More" opens or closes, and any other leads to its page. */
static void
enter_row (AdminSidebar   *self,
           GtkTreeListRow *row)
{
  g_autoptr(GObject) item = row != NULL ? gtk_tree_list_row_get_item (row) : NULL;

  if (admin_tree_is_fold (item))
    gtk_tree_list_row_set_expanded (row, !gtk_tree_list_row_get_expanded (row));
  else
    entered_cb (self);
}

static void
activated_cb (AdminSidebar *self,
              guint         position)
{
  g_autoptr(GtkTreeListRow) row = gtk_tree_list_model_get_row (self->tree, position);

  enter_row (self, row);
}

static void
released_cb (AdminSidebar *self,
             int           n_presses,
             double        x,
             double        y)
{
  GtkWidget *picked = gtk_widget_pick (self->view, x, y, GTK_PICK_DEFAULT);
  GtkWidget *expander = picked != NULL ? gtk_widget_get_ancestor (picked, GTK_TYPE_TREE_EXPANDER) : NULL;

  enter_row (self, expander != NULL ? gtk_tree_expander_get_list_row (GTK_TREE_EXPANDER (expander)) : NULL);
}

/* Returns: (transfer full) (nullable): the row of the page */
static GtkTreeListRow *
select_item (AdminSidebar *self)
{
  GtkTreeListRow *row = self->item != NULL && self->shown != NULL ? admin_tree_find (self->tree, self->shown, self->item) : NULL;

  self->is_following = TRUE;
  gtk_single_selection_set_selected (self->selection, row != NULL ? gtk_tree_list_row_get_position (row) : GTK_INVALID_LIST_POSITION);
  self->is_following = FALSE;
  return row;
}

static void
search_changed_cb (AdminSidebar *self)
{
  g_autoptr(GtkTreeListRow) row = NULL;

  admin_shortlist_set_shown (self->shortlist, self->item);
  admin_shortlist_set_search (self->shortlist, gtk_editable_get_text (GTK_EDITABLE (self->search)));
  row = select_item (self);
  scroll_soon (self);
}

static void
stop_search_cb (AdminSidebar *self)
{
  gtk_editable_set_text (GTK_EDITABLE (self->search), "");
  gtk_widget_child_focus (self->view, GTK_DIR_TAB_FORWARD);
}

static void
focus_search_cb (GtkWidget *search)
{
  gtk_widget_grab_focus (search);
  gtk_editable_set_position (GTK_EDITABLE (search), -1);
}

/* Enter opens the first match in the cluster of the page, and the arrow keys then lead to the other matches. */
static void
search_activated_cb (AdminSidebar *self)
{
  g_autoptr(GtkTreeListRow) top = self->shown != NULL ? admin_tree_find (self->tree, self->shown, G_OBJECT (self->shown)) : NULL;
  g_autoptr(GtkTreeListRow) first = top != NULL ? gtk_tree_list_row_get_child_row (top, 0) : NULL;

  if (first == NULL || *gtk_editable_get_text (GTK_EDITABLE (self->search)) == '\0')
    return;
  gtk_single_selection_set_selected (self->selection, gtk_tree_list_row_get_position (first));
  for (GtkWidget *row = gtk_widget_get_first_child (self->view); row != NULL; row = gtk_widget_get_next_sibling (row))
    if (gtk_widget_get_state_flags (row) & GTK_STATE_FLAG_SELECTED)
      gtk_widget_grab_focus (row);
  entered_cb (self);
}

/* Typing in the list starts a search. */
static GtkWidget *
add_search (AdminSidebar *self,
            GtkWidget    *list)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->search = g_object_new (GTK_TYPE_SEARCH_ENTRY, "placeholder-text", _("Find a node or group"), NULL);
  admin_accessible_set_name_of_parts (self->search, _("Find a node or group"));
  gtk_search_entry_set_key_capture_widget (GTK_SEARCH_ENTRY (self->search), list);
  g_signal_connect (self->search, "search-started", G_CALLBACK (focus_search_cb), NULL);
  g_signal_connect_object (self->search, "changed", G_CALLBACK (search_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->search, "activate", G_CALLBACK (search_activated_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->search, "stop-search", G_CALLBACK (stop_search_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_add_css_class (box, "admin-sidebar");
  gtk_box_append (GTK_BOX (box), list);
  gtk_box_append (GTK_BOX (box), self->search);
  return box;
}

static void
admin_sidebar_dispose (GObject *object)
{
  AdminSidebar *self = ADMIN_SIDEBAR (object);

  if (self->selection != NULL)
    g_signal_handlers_disconnect_by_data (self->selection, self);
  g_clear_object (&self->selection);
  g_clear_object (&self->anchor);
  g_clear_object (&self->tree);
  g_clear_object (&self->shortlist);
  g_clear_weak_pointer (&self->item);
  g_clear_weak_pointer (&self->shown);
  g_clear_weak_pointer (&self->first_section);
  G_OBJECT_CLASS (admin_sidebar_parent_class)->dispose (object);
}

static void
admin_sidebar_class_init (AdminSidebarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_sidebar_dispose;

  /**
   * AdminSidebar::selected:
   * @self: the side pane
   * @item: an #AdminConnection, an #AdminSection or a #ClusterObject
   *
   * Another row was selected.
   */
  signals[SIGNAL_SELECTED] = g_signal_new ("selected", ADMIN_TYPE_SIDEBAR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_OBJECT);
  /**
   * AdminSidebar::entered:
   * @self: the side pane
   *
   * Somebody wants to go on in the page of the selected row.
   */
  signals[SIGNAL_ENTERED] = g_signal_new ("entered", ADMIN_TYPE_SIDEBAR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_sidebar_init (AdminSidebar *self)
{
  GtkListItemFactory *factory = gtk_signal_list_item_factory_new ();
  GtkWidget *scrolled = gtk_scrolled_window_new ();
  GtkGesture *click = gtk_gesture_click_new ();

  g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  g_signal_connect (factory, "unbind", G_CALLBACK (unbind_cb), NULL);

  self->view = gtk_list_view_new (NULL, factory);
  gtk_widget_add_css_class (self->view, "navigation-sidebar");
  admin_accessible_set_name (self->view, _("Clusters and their objects"));
  g_signal_connect_swapped (self->view, "activate", G_CALLBACK (activated_cb), self);
  admin_action_menu_attach (self->view);

  /* Before the row takes the click for itself. */
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (click), GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (click, "released", G_CALLBACK (released_cb), self);
  gtk_widget_add_controller (self->view, GTK_EVENT_CONTROLLER (click));

  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  admin_accessible_set_name (scrolled, _("Sidebar"));
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->view);
  gtk_widget_set_vexpand (scrolled, TRUE);
  adw_bin_set_child (ADW_BIN (self), add_search (self, scrolled));
  fit_width (GTK_WIDGET (self));
  g_signal_connect (self, "map", G_CALLBACK (scroll_soon), NULL);
}

/**
 * admin_sidebar_new:
 * @connections: (element-type AdminConnection): the clusters
 *
 * Returns: (transfer floating): a side pane
 */
GtkWidget *
admin_sidebar_new (GListModel *connections)
{
  AdminSidebar *self = g_object_new (ADMIN_TYPE_SIDEBAR, NULL);

  self->shortlist = admin_shortlist_new ();
  self->tree = admin_tree_new (connections, GTK_FILTER (self->shortlist));
  self->selection = gtk_single_selection_new (g_object_ref (G_LIST_MODEL (self->tree)));
  gtk_single_selection_set_autoselect (self->selection, FALSE);
  gtk_single_selection_set_can_unselect (self->selection, TRUE);
  g_signal_connect_swapped (self->selection, "notify::selected-item", G_CALLBACK (selected_cb), self);
  gtk_list_view_set_model (GTK_LIST_VIEW (self->view), GTK_SELECTION_MODEL (self->selection));
  return GTK_WIDGET (self);
}

/* A cluster is opened when it becomes the cluster of the page, and again when it gets new sections. */
static void
open_cluster (AdminSidebar    *self,
              AdminConnection *connection)
{
  g_autoptr(GObject) cluster = admin_place_find (connection, ADMIN_PLACE_CLUSTER);
  g_autoptr(GObject) section = cluster != NULL ? g_list_model_get_item (admin_connection_get_sections (connection), 0) : NULL;
  g_autoptr(GtkTreeListRow) top = admin_tree_find (self->tree, connection, G_OBJECT (connection));

  /* After a click in the tree, no row may move under the pointer. */
  if (connection != self->shown && !self->is_leading)
    admin_tree_close_others (self->tree, connection);
  if (top != NULL && section != self->first_section)
    gtk_tree_list_row_set_expanded (top, TRUE);
  g_set_weak_pointer (&self->shown, connection);
  g_set_weak_pointer (&self->first_section, top != NULL ? section : NULL);
}

/**
 * admin_sidebar_select:
 * @self: the sidebar
 * @connection: the cluster of the page
 * @item: (nullable): what the page shows: that connection, or one of its sections or objects
 *
 * Selects the row of @item, if it has one, and scrolls to it.
 */
void
admin_sidebar_select (AdminSidebar    *self,
                      AdminConnection *connection,
                      GObject         *item)
{
  g_autoptr(GtkTreeListRow) row = NULL;

  self->is_following = TRUE;
  open_cluster (self, connection);
  g_set_weak_pointer (&self->item, item);
  if (!self->is_leading)
    admin_shortlist_set_shown (self->shortlist, item);
  row = select_item (self);
  g_clear_object (&self->anchor);
  self->anchor = admin_tree_find (self->tree, connection, G_OBJECT (connection));
  if (!self->is_leading)
    scroll_soon (self);
}
