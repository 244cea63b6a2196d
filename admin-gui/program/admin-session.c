/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-drafts.h"
#include "admin-open-window.h"
#include "admin-place.h"
#include "admin-plan-window.h"
#include "admin-properties-window.h"
#include "admin-session.h"
#include "admin-toast.h"

/* Who crashes over a window does so when it is shown, or soon after. */
#define TRIAL_S 10

/**
 * AdminSession:
 *
 * The windows that are open and what is written in them, kept while the program runs. When it ends as it should, with nothing written that was not sent, that
 * is forgotten; after a crash, or when power or the session of the user went away, the next run finds it and brings everything back.
 *
 * What needs a cluster waits until there is contact with it, and is kept as long.
 *
 * If the program does not survive that, the run after it begins with an empty window, and brings back the others only when it is told to.
 */
struct _AdminSession
{
  GObject parent_instance;

  GtkApplication *application;     /* not owned: the program has it */
  AdminConnections *connections;   /* (owned) */
  char *key;                       /* (owned): of the draft */
  char *trial_key;                 /* (owned): of the draft that is there while it is not certain that the program survives it */
  GVariant *kept;                  /* (owned) (nullable): what the last run left behind, until it is restored */
  GVariant *doubtful;              /* (owned) (nullable): the same, if the last run ended over it */
  GPtrArray *waiting;              /* (owned) (element-type GVariant): windows that are still to come back */
  guint look_id;
  guint try_id;
  guint trial_id;
  char *problem;                   /* (owned) (nullable): why something did not come back, until it is told */
  gboolean is_told;                /* that something is doubtful */
  gboolean is_over;
};

G_DEFINE_FINAL_TYPE (AdminSession, admin_session, G_TYPE_OBJECT)

static void
admin_session_dispose (GObject *object)
{
  AdminSession *self = ADMIN_SESSION (object);

  self->is_over = TRUE;
  g_clear_handle_id (&self->look_id, g_source_remove);
  g_clear_handle_id (&self->try_id, g_source_remove);
  g_clear_handle_id (&self->trial_id, g_source_remove);
  g_clear_object (&self->connections);
  G_OBJECT_CLASS (admin_session_parent_class)->dispose (object);
}

static void
admin_session_finalize (GObject *object)
{
  AdminSession *self = ADMIN_SESSION (object);

  g_ptr_array_unref (self->waiting);
  g_clear_pointer (&self->kept, g_variant_unref);
  g_clear_pointer (&self->doubtful, g_variant_unref);
  g_free (self->problem);
  g_free (self->trial_key);
  g_free (self->key);
  G_OBJECT_CLASS (admin_session_parent_class)->finalize (object);
}

static void
admin_session_class_init (AdminSessionClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_session_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_session_finalize;
}

static void
admin_session_init (AdminSession *self)
{
  /* A program that was told which bus to use is one of its own. */
  self->key = g_strconcat ("session ", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL);
  self->trial_key = g_strconcat ("trial ", self->key, NULL);
  self->waiting = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
}

/* ---- what waits for its cluster ---- */

/* One that shows the cluster, if there is one. */
static AdminWindow *
find_window (AdminSession    *self,
             AdminConnection *connection)
{
  AdminWindow *found = NULL;

  for (GList *l = gtk_application_get_windows (self->application); l != NULL; l = l->next)
    if (ADMIN_IS_WINDOW (l->data) && (found == NULL || admin_window_get_connection (l->data) == connection))
      found = l->data;
  return found;
}

/* Returns whether it has come back, or never will. */
static gboolean
try (AdminSession *self,
     GVariant     *saved)
{
  AdminConnection *connection = admin_place_find_visited (G_LIST_MODEL (self->connections), admin_open_window_get_visit (saved));
  AdminWindow *window = find_window (self, connection);

  if (connection == NULL)
    return TRUE;
  if (window == NULL || admin_connection_get_state (connection) != ADMIN_CONNECTION_CONNECTED || admin_connection_get_client (connection) == NULL)
    return FALSE;
  if (admin_window_get_connection (window) != connection)
    admin_window_show (window, connection, ADMIN_PLACE_CLUSTER);
  admin_open_window_restore (saved, window, connection);
  return TRUE;
}

static gboolean
try_cb (gpointer user_data)
{
  AdminSession *self = user_data;
  g_autoptr(GPtrArray) waiting = g_steal_pointer (&self->waiting);

  self->try_id = 0;
  self->waiting = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  for (guint i = 0; i < waiting->len; i++)
    if (!try (self, waiting->pdata[i]))
      g_ptr_array_add (self->waiting, g_variant_ref (waiting->pdata[i]));
  return G_SOURCE_REMOVE;
}

/* After the windows, which learn of it at the same time. */
static void
try_soon (AdminSession *self)
{
  if (self->try_id == 0 && self->waiting->len > 0)
    self->try_id = g_idle_add (try_cb, self);
}

/* ---- keeping ---- */

/* Returns whether something is written that nobody has sent. */
static gboolean
save (AdminSession *self)
{
  GListModel *windows = gtk_window_get_toplevels ();
  gboolean is_any_written = self->waiting->len > 0;
  GVariantBuilder entries;

  g_variant_builder_init (&entries, G_VARIANT_TYPE ("a" ADMIN_OPEN_WINDOW));
  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) window = g_list_model_get_item (windows, i);
      gboolean is_written = FALSE;
      GVariant *entry = gtk_widget_get_visible (GTK_WIDGET (window)) ? admin_open_window_save (window, &is_written) : NULL;

      if (entry != NULL)
        g_variant_builder_add_value (&entries, entry);
      is_any_written |= is_written;
    }
  for (guint i = 0; i < self->waiting->len; i++)
    g_variant_builder_add_value (&entries, self->waiting->pdata[i]);
  admin_drafts_save (admin_drafts_get_default (), self->key, g_variant_builder_end (&entries));
  return is_any_written;
}

static void
changed_cb (AdminSession *self)
{
  if (!self->is_over && self->kept == NULL)
    save (self);
}

static void
follow (AdminSession *self,
        GtkWindow    *window)
{
  if (ADMIN_IS_WINDOW (window))
    {
      g_signal_connect_object (window, "notify::title", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (admin_window_get_selection (ADMIN_WINDOW (window)), "items-changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
    }
  else if (ADMIN_IS_PROPERTIES_WINDOW (window))
    g_signal_connect_object (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (window)), "changed", G_CALLBACK (changed_cb), self,
                             G_CONNECT_SWAPPED);
  else if (ADMIN_IS_PLAN_WINDOW (window))
    g_signal_connect_object (window, "chosen", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
}

static void
tell_doubt (AdminSession *self)
{
  AdminWindow *window = find_window (self, NULL);
  AdwToast *toast;

  if (self->doubtful == NULL || self->is_told || window == NULL)
    return;
  self->is_told = TRUE;
  toast = admin_toast_new_problem (_("Cluster Administrator quit unexpectedly while restoring the previous session."));
  adw_toast_set_button_label (toast, _("_Restore Session"));
  adw_toast_set_action_name (toast, "app.bring-back");
  admin_window_add_toast (window, toast);
}

static void
tell_problem (AdminSession *self)
{
  AdminWindow *window = self->problem != NULL ? find_window (self, NULL) : NULL;
  g_autofree char *text = NULL;

  if (window == NULL)
    return;
  text = g_strdup_printf (_("The previous session was only partly restored. %s"), self->problem);
  admin_window_add_toast (window, admin_toast_new_problem (text));
  g_clear_pointer (&self->problem, g_free);
}

static gboolean
look_cb (gpointer user_data)
{
  AdminSession *self = user_data;
  GListModel *windows = gtk_window_get_toplevels ();

  self->look_id = 0;
  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GObject) window = g_list_model_get_item (windows, i);

      if (g_object_get_data (window, "session") == NULL)
        follow (self, GTK_WINDOW (window));
      g_object_set_data (window, "session", self);
    }
  changed_cb (self);
  try_soon (self);
  tell_doubt (self);
  tell_problem (self);
  return G_SOURCE_REMOVE;
}

/* GTK tells of a window before it is built. */
static void
windows_changed_cb (AdminSession *self)
{
  if (self->look_id == 0 && !self->is_over)
    self->look_id = g_idle_add (look_cb, self);
}

/* Who left with something written finds it again. */
static void
shutdown_cb (AdminSession *self)
{
  if (self->kept == NULL && !save (self))
    admin_drafts_forget (admin_drafts_get_default (), self->key);
  if (self->kept == NULL && (self->doubtful == NULL || self->is_told))
    admin_drafts_forget (admin_drafts_get_default (), self->trial_key);
  self->is_over = TRUE;
  admin_drafts_flush (admin_drafts_get_default ());
}

/* ---- bringing back ---- */

/* Whatever the settings say. */
static AdminConnection *
open_cluster (AdminSession *self,
              const char   *visit)
{
  AdminConnection *known = admin_place_find_visited (G_LIST_MODEL (self->connections), visit);
  g_autofree char *key = g_uri_unescape_segment (visit, visit + strcspn (visit, " "), NULL);
  g_autoptr(GError) error = NULL;
  AdminConnection *connection = known != NULL ? g_object_ref (known) : admin_connections_open (self->connections, key != NULL ? key : "", &error);

  if (connection == NULL)
    {
      g_free (self->problem);
      self->problem = g_strdup (error->message);
      return NULL;
    }
  g_signal_handlers_disconnect_by_func (connection, try_soon, self);
  g_signal_connect_object (connection, "notify::state", G_CALLBACK (try_soon), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (connection, "notify::client", G_CALLBACK (try_soon), self, G_CONNECT_SWAPPED);
  return connection;
}

static void
restore_one (AdminSession *self,
             GVariant     *saved)
{
  const char *visit = admin_open_window_get_visit (saved);
  g_autoptr(AdminConnection) connection = open_cluster (self, visit);
  AdminWindow *window;

  if (connection == NULL)
    return;
  if (!admin_open_window_is_main (saved))
    {
      g_ptr_array_add (self->waiting, g_variant_ref (saved));
      return;
    }
  window = admin_window_new (self->application, G_LIST_MODEL (self->connections));
  admin_window_show (window, connection, admin_place_in_visit (visit));
  gtk_window_present (GTK_WINDOW (window));
}

static gboolean
survived_cb (gpointer user_data)
{
  AdminSession *self = user_data;

  self->trial_id = 0;
  admin_drafts_forget (admin_drafts_get_default (), self->trial_key);
  return G_SOURCE_REMOVE;
}

static void
restore_all (AdminSession *self,
             GVariant     *kept)
{
  AdwToast *toast;

  admin_drafts_save (admin_drafts_get_default (), self->trial_key, kept);
  admin_drafts_flush (admin_drafts_get_default ());
  g_clear_handle_id (&self->trial_id, g_source_remove);
  self->trial_id = g_timeout_add_seconds (TRIAL_S, survived_cb, self);
  for (gsize i = 0; i < g_variant_n_children (kept); i++)
    {
      g_autoptr(GVariant) saved = g_variant_get_child_value (kept, i);

      restore_one (self, saved);
    }
  try_soon (self);
  if (find_window (self, NULL) == NULL || self->problem != NULL)
    return;
  toast = admin_toast_new (_("Previous session restored"));
  /* Before what may be said of an extension, which stays until somebody closes it. */
  adw_toast_set_priority (toast, ADW_TOAST_PRIORITY_HIGH);
  admin_window_add_toast (find_window (self, NULL), toast);
}

static void
bring_back_cb (GSimpleAction *action,
               GVariant      *parameter,
               gpointer       user_data)
{
  g_autoptr(GVariant) kept = g_steal_pointer (&ADMIN_SESSION (user_data)->doubtful);

  if (kept != NULL)
    restore_all (user_data, kept);
}

/* Returns (transfer full) (nullable). */
static GVariant *
load (const char *key)
{
  g_autoptr(GVariant) kept = admin_drafts_load (admin_drafts_get_default (), key);

  if (kept == NULL || !g_variant_is_of_type (kept, G_VARIANT_TYPE ("a" ADMIN_OPEN_WINDOW)) || g_variant_n_children (kept) == 0)
    return NULL;
  return g_steal_pointer (&kept);
}

/**
 * admin_session_new:
 * @application: the program, which must live longer; gets the action `app.bring-back`
 * @connections: its clusters
 *
 * Returns: (transfer full): what keeps its windows from now on
 */
AdminSession *
admin_session_new (GtkApplication   *application,
                   AdminConnections *connections)
{
  static const GActionEntry actions[] = { { "bring-back", bring_back_cb, NULL, NULL, NULL } };
  AdminSession *self = g_object_new (ADMIN_TYPE_SESSION, NULL);

  self->application = application;
  self->connections = g_object_ref (connections);
  self->doubtful = load (self->trial_key);
  self->kept = self->doubtful == NULL ? load (self->key) : NULL;
  g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), self);
  g_signal_connect_object (gtk_window_get_toplevels (), "items-changed", G_CALLBACK (windows_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (application, "shutdown", G_CALLBACK (shutdown_cb), self, G_CONNECT_SWAPPED);
  return self;
}

/**
 * admin_session_restore:
 * @self: the session
 *
 * Brings back what was open when the program ended without being asked to, and says so. Does nothing the second time.
 */
void
admin_session_restore (AdminSession *self)
{
  g_autoptr(GVariant) kept = g_steal_pointer (&self->kept);

  if (kept != NULL)
    restore_all (self, kept);
}
