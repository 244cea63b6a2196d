/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-link.h"
#include "admin-place.h"
#include "admin-toast.h"
#include "admin-visitor.h"
#include "admin-window.h"

/**
 * AdminVisitor:
 *
 * Follows links to clusters. One whose cluster is not there yet waits: the cluster may be on its way, or the user connects to it.
 */
struct _AdminVisitor
{
  GObject parent_instance;

  GtkApplication *application;   /* not owned: the program has it */
  GListModel *connections;       /* (owned) (element-type AdminConnection) */
  char *cluster;                 /* (owned) (nullable): where the link leads that waits */
  char *place;                   /* (owned) (nullable) */
  AdwToast *toast;               /* (owned) (nullable): says that it waits */
  guint try_id;
};

G_DEFINE_FINAL_TYPE (AdminVisitor, admin_visitor, G_TYPE_OBJECT)

static void
forget_link (AdminVisitor *self)
{
  if (self->toast != NULL)
    adw_toast_dismiss (self->toast);
  g_clear_object (&self->toast);
  g_clear_pointer (&self->cluster, g_free);
  g_clear_pointer (&self->place, g_free);
}

static void
admin_visitor_finalize (GObject *object)
{
  AdminVisitor *self = ADMIN_VISITOR (object);

  g_clear_handle_id (&self->try_id, g_source_remove);
  g_clear_object (&self->toast);
  g_free (self->cluster);
  g_free (self->place);
  g_object_unref (self->connections);
  G_OBJECT_CLASS (admin_visitor_parent_class)->finalize (object);
}

static void
admin_visitor_class_init (AdminVisitorClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_visitor_finalize;
}

static void
admin_visitor_init (AdminVisitor *self)
{
}

static void
try (AdminVisitor *self)
{
  AdminConnection *connection = self->cluster != NULL ? admin_link_find_connection (self->connections, self->cluster) : NULL;
  g_autofree char *visit = NULL;

  if (connection == NULL)
    return;
  visit = admin_place_dup_visit (connection, self->place);
  forget_link (self);
  g_action_group_activate_action (G_ACTION_GROUP (self->application), "show-object", g_variant_new_string (visit));
}

static gboolean
try_cb (gpointer user_data)
{
  AdminVisitor *self = user_data;

  self->try_id = 0;
  try (self);
  return G_SOURCE_REMOVE;
}

/* After the windows, which learn of it at the same time. */
static void
try_soon (AdminVisitor *self)
{
  if (self->try_id == 0 && self->cluster != NULL)
    self->try_id = g_idle_add (try_cb, self);
}

static void
connections_changed_cb (AdminVisitor *self,
                        guint         position,
                        guint         n_removed,
                        guint         n_added)
{
  for (guint i = position; i < position + n_added; i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (self->connections, i);

      g_signal_connect_object (connection, "notify::title", G_CALLBACK (try_soon), self, G_CONNECT_SWAPPED);
    }
  try_soon (self);
}

static void
say (AdminVisitor *self,
     AdwToast     *toast)
{
  GtkWindow *window = gtk_application_get_active_window (self->application);

  while (window != NULL && !ADMIN_IS_WINDOW (window))
    window = gtk_window_get_transient_for (window);
  if (window != NULL)
    admin_window_add_toast (ADMIN_WINDOW (window), toast);
  else
    g_object_unref (toast);
}

/* ---- copying ---- */

static void
copy_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  AdminWindow *window = user_data;
  g_autofree char *link = admin_link_make (admin_window_get_connection (window), admin_place_in_visit (admin_history_get (admin_window_get_history (window), 0)));
  g_autofree char *text = g_strdup_printf (_("Copied: %s"), link);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (window)), link);
  admin_window_add_toast (window, admin_toast_new (text));
}

static void
window_added_cb (GtkApplication *application,
                 GtkWindow      *window)
{
  static const GActionEntry actions[] = { { "copy-link", copy_cb, NULL, NULL, NULL } };

  if (ADMIN_IS_WINDOW (window))
    g_action_map_add_action_entries (G_ACTION_MAP (window), actions, G_N_ELEMENTS (actions), window);
}

/**
 * admin_visitor_new:
 * @application: the program, which must live longer; its windows get the action `win.copy-link`
 * @connections: (element-type AdminConnection): its clusters
 *
 * Returns: (transfer full): what follows links
 */
AdminVisitor *
admin_visitor_new (GtkApplication *application,
                   GListModel     *connections)
{
  AdminVisitor *self = g_object_new (ADMIN_TYPE_VISITOR, NULL);

  self->application = application;
  self->connections = g_object_ref (connections);
  g_signal_connect_object (connections, "items-changed", G_CALLBACK (connections_changed_cb), self, G_CONNECT_SWAPPED);
  connections_changed_cb (self, 0, 0, g_list_model_get_n_items (connections));
  g_signal_connect (application, "window-added", G_CALLBACK (window_added_cb), NULL);
  return self;
}

/**
 * admin_visitor_open:
 * @self: the visitor
 * @link: what somebody clicked
 *
 * Goes there, now or when the cluster is there. There must be a window.
 */
void
admin_visitor_open (AdminVisitor *self,
                    const char   *link)
{
  g_autofree char *place = NULL, *cluster = admin_link_parse (link, &place), *text = NULL;

  forget_link (self);
  if (cluster == NULL)
    {
      text = g_strdup_printf (_("Not a valid cluster link: %s"), link);
      say (self, admin_toast_new_problem (text));
      return;
    }
  self->cluster = g_steal_pointer (&cluster);
  self->place = g_steal_pointer (&place);
  try (self);
  if (self->cluster == NULL)
    return;
  text = g_strdup_printf (_("Connect to cluster “%s” to open this link."), self->cluster);
  self->toast = admin_toast_new_problem (text);
  adw_toast_set_button_label (self->toast, _("_Connect…"));
  adw_toast_set_action_name (self->toast, "app.connect");
  say (self, g_object_ref (self->toast));
}
