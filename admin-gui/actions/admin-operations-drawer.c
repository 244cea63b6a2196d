/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-copy-progress.h"
#include "admin-job-time.h"
#include "admin-job-words.h"
#include "admin-operation-row.h"
#include "admin-operations-drawer.h"

/**
 * AdminOperationsDrawer:
 *
 * At the foot of a window: what its cluster does that takes time, whoever asked for it. Closed, it shows the newest operation while there is one that runs;
 * open, all of them, and what ended a short time ago. The action `win.operations` opens and closes it.
 */
struct _AdminOperationsDrawer
{
  AdwBin parent_instance;

  AdminConnection *connection;   /* (owned) (nullable) */
  GSignalGroup *news;            /* (owned): of its live client */
  GListStore *shown;             /* (owned) (element-type ClusterJob) */
  gboolean is_open;
  guint update_id;

  AdminCopyProgress *copies;
  GtkWidget *revealer;
  GtkWidget *head;
  GtkWidget *count;
  GtkWidget *close;
  GtkWidget *more;
  GtkWidget *scrolled;
};

/* What is over sooner does not make the window twitch. */
#define DELAY_MS 300
#define MAX_ROWS 50
#define MAX_HEIGHT 220

G_DEFINE_FINAL_TYPE (AdminOperationsDrawer, admin_operations_drawer, ADW_TYPE_BIN)

/* What runs comes first, and of that the newest. */
static int
compare_cb (gconstpointer a,
            gconstpointer b)
{
  ClusterJob *one = *(ClusterJob *const *) a, *other = *(ClusterJob *const *) b;
  guint64 start = admin_job_time_get_start (one), other_start = admin_job_time_get_start (other);

  if (admin_job_is_running (one) != admin_job_is_running (other))
    return admin_job_is_running (one) ? -1 : 1;
  return (start < other_start) - (start > other_start);
}

static GPtrArray *
list_jobs (AdminOperationsDrawer *self)
{
  ClusterClient *client = self->connection != NULL ? admin_connection_get_live_client (self->connection) : NULL;
  GListModel *all = client != NULL ? cluster_client_get_jobs (client) : NULL;
  GPtrArray *jobs = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; all != NULL && i < g_list_model_get_n_items (all); i++)
    g_ptr_array_add (jobs, g_list_model_get_item (all, i));
  g_ptr_array_sort (jobs, compare_cb);
  return jobs;
}

/* Rows that stay are left alone: one of them may have the focus. */
static void
show_jobs (AdminOperationsDrawer *self,
           GPtrArray             *jobs,
           guint                  n_jobs)
{
  guint position;

  for (guint i = 0; i < n_jobs; i++)
    if (!g_list_store_find (self->shown, jobs->pdata[i], &position))
      g_list_store_insert (self->shown, i, jobs->pdata[i]);
    else if (position > i)
      g_list_store_splice (self->shown, i, position - i, NULL, 0);
  g_list_store_splice (self->shown, n_jobs, g_list_model_get_n_items (G_LIST_MODEL (self->shown)) - n_jobs, NULL, 0);
}

static void
update (AdminOperationsDrawer *self)
{
  g_autoptr(GPtrArray) jobs = list_jobs (self);
  g_autofree char *count = NULL;
  guint n_running = 0;

  g_clear_handle_id (&self->update_id, g_source_remove);
  while (n_running < jobs->len && admin_job_is_running (jobs->pdata[n_running]))
    n_running++;
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), self->is_open || n_running > 0);
  /* It slides away as it is. */
  if (!self->is_open && n_running == 0)
    return;
  count = g_strdup_printf (_("In progress: %u"), n_running);
  gtk_label_set_text (GTK_LABEL (self->count), count);
  gtk_widget_set_visible (self->head, self->is_open);
  gtk_widget_set_visible (self->more, !self->is_open);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (self->scrolled), GTK_POLICY_NEVER, self->is_open ? GTK_POLICY_AUTOMATIC : GTK_POLICY_NEVER);
  gtk_scrolled_window_set_min_content_height (GTK_SCROLLED_WINDOW (self->scrolled), self->is_open ? MAX_HEIGHT / 2 : -1);
  show_jobs (self, jobs, MIN (jobs->len, self->is_open ? MAX_ROWS : 1));
}

static gboolean
update_cb (gpointer user_data)
{
  update (user_data);
  return G_SOURCE_REMOVE;
}

static void
news_cb (AdminOperationsDrawer *self,
         ClusterObject         *object)
{
  if (CLUSTER_IS_JOB (object) && self->update_id == 0)
    self->update_id = g_timeout_add (DELAY_MS, update_cb, self);
}

static void
connection_changed_cb (AdminOperationsDrawer *self)
{
  g_signal_group_set_target (self->news, admin_connection_get_live_client (self->connection));
  gtk_widget_set_sensitive (self->scrolled, admin_connection_get_state (self->connection) == ADMIN_CONNECTION_CONNECTED);
  update (self);
}

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  return admin_operation_row_new (item);
}

static gboolean
escape_cb (GtkWidget *widget,
           GVariant  *arguments,
           gpointer   user_data)
{
  return ADMIN_OPERATIONS_DRAWER (widget)->is_open && gtk_widget_activate_action (widget, "win.operations", NULL);
}

static void
admin_operations_drawer_dispose (GObject *object)
{
  AdminOperationsDrawer *self = ADMIN_OPERATIONS_DRAWER (object);

  g_clear_handle_id (&self->update_id, g_source_remove);
  g_clear_object (&self->news);
  g_clear_object (&self->connection);
  g_clear_object (&self->shown);
  G_OBJECT_CLASS (admin_operations_drawer_parent_class)->dispose (object);
}

static void
admin_operations_drawer_class_init (AdminOperationsDrawerClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_operations_drawer_dispose;
  gtk_widget_class_add_binding (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, escape_cb, NULL);
}

static GtkWidget *
new_button (const char *icon_name,
            const char *label)
{
  GtkWidget *button = admin_icon_button_new (icon_name, label, "win.operations");

  gtk_widget_add_css_class (button, "flat");
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_widget_set_margin_end (button, 6);
  return button;
}

static GtkWidget *
build_head (AdminOperationsDrawer *self)
{
  GtkWidget *title = gtk_label_new (_("Operations"));

  gtk_widget_add_css_class (title, "heading");
  self->count = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "hexpand", TRUE, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  gtk_widget_add_css_class (self->count, "dim-label");
  self->close = new_button ("pan-down-symbolic", _("Hide Operations"));
  self->head = g_object_new (GTK_TYPE_BOX, "spacing", 12, "margin-start", 12, "margin-top", 3, "margin-bottom", 3, NULL);
  gtk_box_append (GTK_BOX (self->head), title);
  gtk_box_append (GTK_BOX (self->head), self->count);
  gtk_box_append (GTK_BOX (self->head), self->close);
  return self->head;
}

static GtkWidget *
build_list (AdminOperationsDrawer *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);
  GtkWidget *empty = gtk_label_new (_("No operations in progress"));

  gtk_widget_add_css_class (empty, "dim-label");
  gtk_list_box_set_placeholder (GTK_LIST_BOX (list), empty);
  gtk_list_box_bind_model (GTK_LIST_BOX (list), G_LIST_MODEL (self->shown), create_row_cb, NULL, NULL);
  admin_accessible_set_name (list, _("Operations"));
  self->scrolled = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", list, "hexpand", TRUE, "propagate-natural-height", TRUE, "max-content-height", MAX_HEIGHT, NULL);
  gtk_viewport_set_scroll_to_focus (GTK_VIEWPORT (gtk_widget_get_parent (list)), TRUE);
  admin_accessible_set_name (self->scrolled, _("Operations"));
  self->more = new_button ("pan-up-symbolic", _("Show All Operations"));
  gtk_box_append (GTK_BOX (line), self->scrolled);
  gtk_box_append (GTK_BOX (line), self->more);
  return line;
}

static void
admin_operations_drawer_init (AdminOperationsDrawer *self)
{
  static const char *const signals[] = { "object-added", "object-changed", "object-removed" };
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *all = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  self->shown = g_list_store_new (CLUSTER_TYPE_JOB);
  self->news = g_signal_group_new (CLUSTER_TYPE_CLIENT);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_group_connect_swapped (self->news, signals[i], G_CALLBACK (news_cb), self);
  gtk_widget_add_css_class (box, "admin-drawer");
  gtk_box_append (GTK_BOX (box), build_head (self));
  gtk_box_append (GTK_BOX (box), build_list (self));
  self->revealer = g_object_new (GTK_TYPE_REVEALER, "child", box, "transition-type", GTK_REVEALER_TRANSITION_TYPE_SLIDE_UP, NULL);
  self->copies = admin_copy_progress_new ();
  gtk_widget_add_css_class (GTK_WIDGET (self->copies), "admin-drawer");
  gtk_box_append (GTK_BOX (all), GTK_WIDGET (self->copies));
  gtk_box_append (GTK_BOX (all), self->revealer);
  adw_bin_set_child (ADW_BIN (self), all);
}

/**
 * admin_operations_drawer_new:
 *
 * Returns: (transfer floating): a drawer, closed
 */
GtkWidget *
admin_operations_drawer_new (void)
{
  return g_object_new (ADMIN_TYPE_OPERATIONS_DRAWER, NULL);
}

/**
 * admin_operations_drawer_set_connection:
 * @self: a drawer
 * @connection: the cluster whose operations it has from now on
 */
void
admin_operations_drawer_set_connection (AdminOperationsDrawer *self,
                                        AdminConnection       *connection)
{
  if (self->connection != NULL)
    g_signal_handlers_disconnect_by_data (self->connection, self);
  g_set_object (&self->connection, connection);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (connection_changed_cb), self, G_CONNECT_SWAPPED);
  connection_changed_cb (self);
  admin_copy_progress_set_connection (self->copies, connection);
}

/**
 * admin_operations_drawer_set_open:
 * @self: a drawer
 * @is_open: whether it lists all operations; it takes the focus then
 */
void
admin_operations_drawer_set_open (AdminOperationsDrawer *self,
                                  gboolean               is_open)
{
  self->is_open = is_open;
  update (self);
  if (is_open)
    gtk_widget_grab_focus (self->close);
}
