/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action-keys.h"
#include "admin-action-state.h"
#include "admin-actor.h"
#include "admin-adoption-actions.h"
#include "admin-aftermath.h"
#include "admin-explanation.h"
#include "admin-fence-wizard.h"
#include "admin-founding-wizard.h"
#include "admin-object-wizard.h"
#include "admin-offer.h"
#include "admin-place.h"
#include "admin-plan-window.h"
#include "admin-request-draft.h"
#include "admin-settings.h"
#include "admin-standing.h"
#include "admin-toast.h"
#include "admin-undo.h"

/**
 * AdminActor:
 *
 * Does what the table of actions has: for each row an action `win.NAME` that acts on the selection, is possible when the row says so, and asks as much as the
 * row wants. What was done is told by a toast with Undo; what fails later, by a toast that stays.
 */
struct _AdminActor
{
  GObject parent_instance;

  GtkApplicationWindow *window;   /* (nullable): owns this; NULL once it is closed */
  GListModel *connections;        /* (owned) (element-type AdminConnection) */
  GListModel *selection;          /* (owned) (element-type ClusterObject) */
  AdwToastOverlay *toasts;        /* of the window */
  AdminOffer *offer;              /* (owned): to take back what was done */
  ClusterClient *client;          /* (owned) (nullable): of what is selected */
  AdminUndo *undo;                /* (owned) (nullable): of that cluster */
  guint update_id;
  char *last_command;             /* (owned) (nullable) */
  char *deleted;                  /* (owned) (nullable): path of the object that was to be deleted last */
};

G_DEFINE_FINAL_TYPE (AdminActor, admin_actor, G_TYPE_OBJECT)

static void
forget_client (AdminActor *self)
{
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  if (self->undo != NULL)
    g_signal_handlers_disconnect_by_data (self->undo, self);
  g_clear_object (&self->client);
  g_clear_object (&self->undo);
}

static void
admin_actor_dispose (GObject *object)
{
  AdminActor *self = ADMIN_ACTOR (object);

  g_clear_handle_id (&self->update_id, g_source_remove);
  forget_client (self);
  g_clear_object (&self->offer);
  g_clear_object (&self->connections);
  g_clear_object (&self->selection);
  g_clear_weak_pointer (&self->window);
  G_OBJECT_CLASS (admin_actor_parent_class)->dispose (object);
}

static void
admin_actor_finalize (GObject *object)
{
  AdminActor *self = ADMIN_ACTOR (object);

  g_free (self->last_command);
  g_free (self->deleted);
  G_OBJECT_CLASS (admin_actor_parent_class)->finalize (object);
}

static void
admin_actor_class_init (AdminActorClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_actor_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_actor_finalize;
}

static void
admin_actor_init (AdminActor *self)
{
}

/* ---- what is possible ---- */

static void
enable (AdminActor *self,
        const char *name,
        gboolean    is_enabled)
{
  g_simple_action_set_enabled (G_SIMPLE_ACTION (g_action_map_lookup_action (G_ACTION_MAP (self->window), name)), is_enabled);
}

static AdminConnection *
find_connection (AdminActor    *self,
                 ClusterClient *client)
{
  for (guint i = 0; i < g_list_model_get_n_items (self->connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (self->connections, i);

      /* What was done is done to the cluster as it is, whatever is shown now. */
      if (client != NULL && (admin_connection_get_live_client (connection) == client || admin_connection_get_client (connection) == client))
        return connection;
    }
  return NULL;
}

/* Of a change that can be taken back or made again there may be none. */
static AdminRequest *
get_next (AdminActor        *self,
          const AdminAction *action)
{
  GPtrArray *stack = self->undo != NULL ? admin_undo_get (self->undo, action) : NULL;

  return stack != NULL && stack->len > 0 ? stack->pdata[stack->len - 1] : NULL;
}

static void
update (AdminActor *self)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);
  g_autoptr(ClusterObject) first = g_list_model_get_item (self->selection, 0);
  gboolean is_past = self->client != NULL && cluster_client_get_record_time (self->client) != 0;
  gboolean can_explain = !is_past && g_list_model_get_n_items (self->selection) == 1 && admin_explanation_is_for (first);
  gboolean has_more = can_explain, is_read_only = admin_standing_has (self->client, ADMIN_STANDING_READ_ONLY);

  g_clear_handle_id (&self->update_id, g_source_remove);
  if (self->window == NULL)
    return;
  for (guint i = 0; i < n_actions; i++)
    {
      g_autoptr(GPtrArray) targets = admin_action_find_targets (&actions[i], self->selection, self->client);

      enable (self, actions[i].name, targets != NULL && (actions[i].argument != ADMIN_ARGUMENT_REVISION || get_next (self, &actions[i]) != NULL));
      has_more = has_more || (targets != NULL && actions[i].menu == ADMIN_MENU_MORE);
    }
  enable (self, "more", has_more);
  enable (self, "move-to", !is_read_only && !is_past);
  enable (self, "undo-revision", !is_read_only);
  enable (self, "act-on", !is_read_only);
  enable (self, "new-application", !is_read_only);
  admin_adoption_actions_update (G_ACTION_MAP (self->window), self->selection, is_past ? NULL : self->client);
  enable (self, "add-node", !is_read_only && admin_founding_wizard_can_add (find_connection (self, self->client)));
  enable (self, "request", !is_read_only && !is_past && self->client != NULL && cluster_client_get_connected (self->client) && !cluster_client_get_silent (self->client));
  enable (self, "explain", can_explain);
  enable (self, "diff", can_explain && admin_action_can_compare (first));
  enable (self, "copy-command", self->last_command != NULL);
}

static gboolean
update_cb (gpointer user_data)
{
  ADMIN_ACTOR (user_data)->update_id = 0;
  update (user_data);
  return G_SOURCE_REMOVE;
}

/* Thousands of objects may change at once. */
static void
update_soon (AdminActor *self)
{
  if (self->update_id == 0)
    self->update_id = g_idle_add (update_cb, self);
}

/* ---- what was done ---- */

static void
done (AdminActor   *self,
      AdminRequest *request,
      GPtrArray    *outcomes)
{
  g_autoptr(AdminRequest) inverse = admin_request_make_inverse (request);
  AdminConnection *connection = find_connection (self, cluster_object_get_client (admin_request_get_object (request)));

  if (connection != NULL)
    admin_undo_note (admin_undo_of (connection), request, inverse);
  if (self->window == NULL)
    return;
  g_free (self->last_command);
  self->last_command = admin_request_get_command (request);
  if (connection != NULL)
    admin_offer_make (self->offer, connection, request, inverse);
  admin_aftermath_follow (request, outcomes, self->toasts);
  if (admin_request_get_action (request)->shows != NULL && connection == find_connection (self, self->client))
    gtk_widget_activate_action (GTK_WIDGET (self->window), "win.show", "s", admin_request_get_action (request)->shows);
  /* A test is made for its times. */
  if (g_str_equal (admin_request_get_action (request)->name, "test-failover"))
    g_action_group_change_action_state (G_ACTION_GROUP (self->window), "operations", g_variant_new_boolean (TRUE));
  update_soon (self);
}

/* ---- doing it ---- */

static void
window_sent_cb (AdminActor      *self,
                GPtrArray       *outcomes,
                AdminPlanWindow *window)
{
  done (self, admin_plan_window_get_request (window), outcomes);
}

static AdminPlanWindow *
ask (AdminActor   *self,
     AdminRequest *request)
{
  AdminConnection *connection = find_connection (self, cluster_object_get_client (admin_request_get_object (request)));
  GtkWidget *window = GTK_WIDGET (admin_plan_window_find (request));

  if (connection == NULL)
    return NULL;
  if (window == NULL)
    {
      window = admin_plan_window_new (request, connection, GTK_WINDOW (self->window));
      g_signal_connect_object (window, "sent", G_CALLBACK (window_sent_cb), self, G_CONNECT_SWAPPED);
    }
  gtk_window_present (GTK_WINDOW (window));
  return ADMIN_PLAN_WINDOW (window);
}

static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminActor) self = user_data;
  AdminRequest *request = ADMIN_REQUEST (source);
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) outcomes = admin_request_send_finish (request, result, &error);
  AdminPlanWindow *window;

  if (outcomes != NULL)
    done (self, request, outcomes);
  else if (self->window != NULL && (window = ask (self, request)) != NULL && error != NULL)
    admin_plan_window_show_error (window, error);
}

static void
send (AdminActor   *self,
      AdminRequest *request)
{
  admin_request_send_unasked_async (request, sent_cb, g_object_ref (self));
}

/* What is new is shown, and its wizard may have been told to go on with it. */
static void
made_cb (AdminActor    *self,
         AdminRequest  *request,
         ClusterObject *object,
         const char    *next)
{
  g_autoptr(GPtrArray) outcomes = g_ptr_array_new ();

  done (self, request, outcomes);
  if (self->window == NULL || cluster_object_get_client (object) != self->client)
    return;
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.show", "s", cluster_object_get_path (object));
  if (*next != '\0')
    gtk_widget_activate_action (GTK_WIDGET (self->window), "win.act-on", "(ss)", next, cluster_object_get_path (object));
}

static gboolean
has_wizard (const AdminAction *action)
{
  return admin_object_wizard_is_for (action) || action->argument == ADMIN_ARGUMENT_FENCE_DEVICE;
}

static void
open_wizard (AdminActor   *self,
             AdminRequest *request)
{
  AdminConnection *connection = find_connection (self, self->client);
  gboolean is_object = admin_object_wizard_is_for (admin_request_get_action (request));
  AdminWizard *wizard = connection != NULL ? (is_object ? admin_object_wizard_open : admin_fence_wizard_open) (request, connection, GTK_WINDOW (self->window)) : NULL;

  if (wizard != NULL)
    g_signal_connect_object (wizard, "made", G_CALLBACK (made_cb), self, G_CONNECT_SWAPPED);
}

static void
begin (AdminActor   *self,
       AdminRequest *request)
{
  const AdminAction *action = admin_request_get_action (request);

  if (has_wizard (action))
    open_wizard (self, request);
  else if (admin_request_get_fuss (request) == ADMIN_FUSS_QUIET && admin_request_get_stopped (request) == NULL && !admin_settings_get_on ("confirm-all", FALSE))
    send (self, request);
  else
    ask (self, request);
}

/* The inverse needs the same confirmation as when it is chosen from the menu. */
static void
taken_back_cb (AdminActor      *self,
               AdminConnection *connection,
               AdminRequest    *request,
               AdminRequest    *inverse)
{
  if (self->window == NULL)
    return;
  if (admin_request_find_again (inverse, admin_connection_get_live_client (connection)))
    begin (self, inverse);
  else
    admin_toast_show (self->toasts, admin_toast_new_problem (_("The item no longer exists.")));
}

static void
start (AdminActor        *self,
       const AdminAction *action,
       GListModel        *objects)
{
  g_autoptr(GPtrArray) targets = admin_action_find_targets (action, objects, self->client);
  g_autoptr(AdminRequest) request = NULL;

  if (targets == NULL)
    return;
  if (action->argument != ADMIN_ARGUMENT_REVISION)
    request = admin_request_new (action, targets);
  else if (get_next (self, action) != NULL && admin_request_find_again (get_next (self, action), self->client))
    request = g_object_ref (get_next (self, action));
  if (g_str_equal (action->method, "Delete"))
    {
      g_free (self->deleted);
      self->deleted = g_strdup (cluster_object_get_path (targets->pdata[0]));
    }
  if (request != NULL)
    begin (self, request);
}

static void
activate_cb (GSimpleAction *simple,
             GVariant      *parameter,
             gpointer       user_data)
{
  AdminActor *self = user_data;

  start (self, admin_action_find (g_action_get_name (G_ACTION (simple))), self->selection);
}

/* Whatever is selected. */
static void
act_on_cb (GSimpleAction *simple,
           GVariant      *parameter,
           gpointer       user_data)
{
  AdminActor *self = user_data;
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  const char *name, *path;
  ClusterObject *object;

  g_variant_get (parameter, "(&s&s)", &name, &path);
  object = self->client != NULL ? cluster_client_get_object (self->client, path) : NULL;
  if (object == NULL || admin_action_find (name) == NULL)
    return;
  g_list_store_append (objects, object);
  start (self, admin_action_find (name), G_LIST_MODEL (objects));
}

/* What needs more than a selection. */
static void
ask_cb (GSimpleAction *simple,
        GVariant      *parameter,
        gpointer       user_data)
{
  AdminActor *self = user_data;
  g_autoptr(AdminRequest) request = self->client != NULL ? admin_request_new_asked (self->client, g_action_get_name (G_ACTION (simple)), parameter) : NULL;

  if (request != NULL && (has_wizard (admin_request_get_action (request)) || g_str_equal (g_action_get_name (G_ACTION (simple)), "request")))
    begin (self, request);
  else if (request != NULL)
    ask (self, request);
}

static void
copy_command_cb (GSimpleAction *simple,
                 GVariant      *parameter,
                 gpointer       user_data)
{
  AdminActor *self = user_data;
  g_autofree char *text = g_strdup_printf (_("Copied: %s"), self->last_command);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (self->window)), self->last_command);
  admin_toast_show (self->toasts, admin_toast_new (text));
}

static void
add_actions (AdminActor *self)
{
  static const GActionEntry others[] = {
    { "act-on", act_on_cb, "(ss)", NULL, NULL },
    { "ask-again", ask_cb, ADMIN_REQUEST_DRAFT, NULL, NULL },
    { "more", NULL, NULL, NULL, NULL },
    { "move-to", ask_cb, "(ss)", NULL, NULL },
    { "request", ask_cb, ADMIN_REQUEST_DRAFT, NULL, NULL },
    { "copy-command", copy_command_cb, NULL, NULL, NULL },
    { "undo-revision", ask_cb, "t", NULL, NULL },
  };
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      GActionEntry entry = { actions[i].name, activate_cb, NULL, NULL, NULL };

      g_action_map_add_action_entries (G_ACTION_MAP (self->window), &entry, 1, self);
    }
  g_action_map_add_action_entries (G_ACTION_MAP (self->window), others, G_N_ELEMENTS (others), self);
}

/**
 * admin_actor_new:
 * @window: gets the actions
 * @connections: (element-type AdminConnection): its clusters
 * @selection: (element-type ClusterObject): what they act on, live
 * @toasts: where it is told what was done
 *
 * Returns: (transfer full): what does it; @window keeps it as long as it lives, and no longer
 */
AdminActor *
admin_actor_new (GtkApplicationWindow *window,
                 GListModel           *connections,
                 GListModel           *selection,
                 AdwToastOverlay      *toasts)
{
  AdminActor *self = g_object_new (ADMIN_TYPE_ACTOR, NULL);

  g_set_weak_pointer (&self->window, window);
  self->connections = g_object_ref (connections);
  self->selection = g_object_ref (selection);
  self->toasts = toasts;
  self->offer = admin_offer_new (toasts);
  g_signal_connect_object (self->offer, "taken", G_CALLBACK (taken_back_cb), self, G_CONNECT_SWAPPED);
  add_actions (self);
  admin_action_keys_add (GTK_WIDGET (window));
  g_signal_connect_object (selection, "items-changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return self;
}

/**
 * admin_actor_set_client:
 * @self: the actor of a window
 * @client: (nullable): where the objects of the selection are; what is done to the whole cluster needs none to be selected
 *
 * Goes on with another cluster.
 */
void
admin_actor_set_client (AdminActor    *self,
                        ClusterClient *client)
{
  static const char *const signals[] = { "object-changed", "object-added", "object-removed", "notify::connected", "notify::silent" };

  AdminConnection *connection = find_connection (self, client);

  if (client == self->client)
    return;
  forget_client (self);
  if (client != NULL)
    {
      self->client = g_object_ref (client);
      for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
        g_signal_connect_swapped (client, signals[i], G_CALLBACK (update_soon), self);
    }
  if (connection != NULL)
    {
      self->undo = g_object_ref (admin_undo_of (connection));
      g_signal_connect_swapped (self->undo, "changed", G_CALLBACK (update_soon), self);
    }
  update (self);
}

/**
 * admin_actor_has_deleted:
 * @self: the actor of a window
 * @object: an object that is gone
 *
 * Returns: whether it was deleted here, which has been said then
 */
gboolean
admin_actor_has_deleted (AdminActor    *self,
                         ClusterObject *object)
{
  return g_strcmp0 (self->deleted, cluster_object_get_path (object)) == 0;
}
