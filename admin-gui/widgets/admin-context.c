/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-context.h"

/**
 * AdminContext:
 *
 * The parts of a main window that pages, actions and wizards use: connection, selection, toasts and navigation. The
 * window keeps its context up to date and handles its signals, so features do not depend on the window class.
 *
 * The window disposes of its context when it is disposed itself. An asynchronous operation may keep a reference for
 * longer. The getters then return %NULL, and toasts and navigation requests are dropped.
 */
struct _AdminContext
{
  GObject parent_instance;

  GtkWindow *window;           /* (unowned) */
  GListModel *connections;     /* (owned) (element-type AdminConnection) */
  AdminConnection *connection; /* (owned) */
  GListModel *selection;       /* (owned) (element-type ClusterObject) */
  AdminPage *page;             /* (weak) (nullable) */
};

enum
{
  SIGNAL_TOAST,
  SIGNAL_NAVIGATE,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

#define WINDOW_KEY "admin-context"

G_DEFINE_FINAL_TYPE (AdminContext, admin_context, G_TYPE_OBJECT)

static void
admin_context_dispose (GObject *object)
{
  AdminContext *self = ADMIN_CONTEXT (object);

  if (self->window != NULL)
    g_object_set_data (G_OBJECT (self->window), WINDOW_KEY, NULL);
  self->window = NULL;
  g_clear_weak_pointer (&self->page);
  g_clear_object (&self->connection);
  g_clear_object (&self->connections);
  g_clear_object (&self->selection);
  G_OBJECT_CLASS (admin_context_parent_class)->dispose (object);
}

static void
admin_context_class_init (AdminContextClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_context_dispose;

  /**
   * AdminContext::toast:
   * @toast: (transfer none): a toast for the window to show
   */
  signals[SIGNAL_TOAST] =
    g_signal_new ("toast", ADMIN_TYPE_CONTEXT, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, ADW_TYPE_TOAST);
  /**
   * AdminContext::navigate:
   * @connection: a cluster
   * @place: the place in that cluster for the window to show
   */
  signals[SIGNAL_NAVIGATE] = g_signal_new ("navigate", ADMIN_TYPE_CONTEXT, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                           G_TYPE_NONE, 2, ADMIN_TYPE_CONNECTION, G_TYPE_STRING);
}

static void
admin_context_init (AdminContext *self)
{
}

/**
 * admin_context_new:
 * @window: a main window, which must call g_object_run_dispose() on the context when it is disposed
 * @selection: (element-type ClusterObject): the objects that its actions act on
 *
 * Returns: (transfer full): the context of @window
 */
AdminContext *
admin_context_new (GtkApplicationWindow *window, GListModel *selection)
{
  AdminContext *self = g_object_new (ADMIN_TYPE_CONTEXT, NULL);

  self->window = GTK_WINDOW (window);
  self->selection = g_object_ref (selection);
  g_object_set_data (G_OBJECT (window), WINDOW_KEY, self);
  return self;
}

void
admin_context_set_connections (AdminContext *self, GListModel *connections)
{
  g_set_object (&self->connections, connections);
}

void
admin_context_set_connection (AdminContext *self, AdminConnection *connection)
{
  g_set_object (&self->connection, connection);
}

void
admin_context_set_page (AdminContext *self, AdminPage *page)
{
  g_set_weak_pointer (&self->page, page);
}

/**
 * admin_context_for_widget:
 * @widget: (nullable): a window, or a widget in a window
 *
 * Returns: (transfer none) (nullable): the context of that window; %NULL if it is not a main window
 */
AdminContext *
admin_context_for_widget (GtkWidget *widget)
{
  GtkRoot *root = widget != NULL ? gtk_widget_get_root (widget) : NULL;

  return root != NULL ? g_object_get_data (G_OBJECT (root), WINDOW_KEY) : NULL;
}

/* Returns: (transfer none) (nullable): the parent for dialogs */
GtkWindow *
admin_context_get_window (AdminContext *self)
{
  return self->window;
}

/* Returns: (transfer none) (element-type AdminConnection): all clusters in the sidebar */
GListModel *
admin_context_get_connections (AdminContext *self)
{
  return self->connections;
}

/* Returns: (transfer none): the cluster that the window shows */
AdminConnection *
admin_context_get_connection (AdminContext *self)
{
  return self->connection;
}

/**
 * admin_context_get_selection:
 * @self: a context
 *
 * Gets the objects that the `win.*` actions act on: the selected rows of the page or, if no row is selected, the object
 * that the page shows. It is the same list for the life of the window.
 *
 * Returns: (transfer none) (element-type ClusterObject): the list
 */
GListModel *
admin_context_get_selection (AdminContext *self)
{
  return self->selection;
}

/* Returns: (transfer none) (nullable): the current page; %NULL while the window waits for the cluster */
AdminPage *
admin_context_get_page (AdminContext *self)
{
  return self->page;
}

/* Adds @action to the window as `win.NAME`. */
void
admin_context_add_action (AdminContext *self, GSimpleAction *action)
{
  g_action_map_add_action (G_ACTION_MAP (self->window), G_ACTION (action));
}

/**
 * admin_context_add_toast:
 * @self: a context
 * @toast: (transfer full): a toast
 *
 * Shows @toast in the window.
 */
void
admin_context_add_toast (AdminContext *self, AdwToast *toast)
{
  g_signal_emit (self, signals[SIGNAL_TOAST], 0, toast);
  g_object_unref (toast);
}

/**
 * admin_context_show:
 * @self: a context
 * @connection: one of its connections
 * @place: an object path or a section name; see admin-place.h
 *
 * Shows another page in the window.
 */
void
admin_context_show (AdminContext *self, AdminConnection *connection, const char *place)
{
  g_signal_emit (self, signals[SIGNAL_NAVIGATE], 0, connection, place);
}
