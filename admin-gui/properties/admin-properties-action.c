/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-agent.h"
#include "admin-properties-action.h"
#include "admin-properties-window.h"

typedef struct
{
  AdminContext *context;
  AdminConnection *connection;
  GVariant *written; /* (nullable) */
} Opening;

static void
show (const Opening *opening,
      GListModel    *objects)
{
  AdminPropertiesWindow *properties = admin_properties_window_show (gtk_window_get_application (admin_context_get_window (opening->context)), opening->connection, objects);

  if (opening->written != NULL)
    admin_form_restore (admin_editor_get_form (admin_properties_window_get_editor (properties)), opening->written);
}

/* Meanwhile the window may have been closed, and the devices deleted. */
static void
agent_told_cb (GObject      *devices,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autofree Opening *opening = user_data;
  GtkWindow *window = admin_context_get_window (opening->context);

  if (window != NULL && gtk_window_get_application (window) != NULL && admin_agent_is_shared (G_LIST_MODEL (devices)))
    show (opening, G_LIST_MODEL (devices));
  g_object_unref (opening->context);
  g_object_unref (opening->connection);
  g_clear_pointer (&opening->written, g_variant_unref);
}

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  AdminContext *context = user_data;

  admin_properties_action_open (context, admin_context_get_connection (context), admin_context_get_selection (context), NULL);
}

/* Of the past nothing can be set; the details show what was. */
static gboolean
is_now (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);

  return client == NULL || cluster_client_get_record_time (client) == 0;
}

/* Objects of one kind have the same properties. */
static void
selection_changed_cb (GSimpleAction *action,
                      guint          position,
                      guint          removed,
                      guint          added,
                      GListModel    *selection)
{
  g_autoptr(GObject) first = g_list_model_get_item (selection, 0);
  gboolean is_one_kind = first != NULL && is_now (CLUSTER_OBJECT (first));

  for (guint i = 1; i < g_list_model_get_n_items (selection) && is_one_kind; i++)
    {
      g_autoptr(GObject) other = g_list_model_get_item (selection, i);

      is_one_kind = G_OBJECT_TYPE (other) == G_OBJECT_TYPE (first);
    }
  g_simple_action_set_enabled (action, is_one_kind);
}

/**
 * admin_properties_action_add:
 * @context: the context of a window
 *
 * Adds the action `win.properties`, which shows the properties of what is selected.
 */
void
admin_properties_action_add (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("properties", NULL);
  GListModel *selection = admin_context_get_selection (context);

  g_signal_connect_object (action, "activate", G_CALLBACK (activated_cb), context, 0);
  g_signal_connect_object (selection, "items-changed", G_CALLBACK (selection_changed_cb), action, G_CONNECT_SWAPPED);
  selection_changed_cb (action, 0, 0, 0, selection);
  admin_context_add_action (context, action);
}

/**
 * admin_properties_action_open:
 * @context: the context of a main window
 * @connection: the connection to their cluster
 * @objects: (element-type ClusterObject): at least one, all of one kind
 * @written: (nullable): from admin_form_save()
 *
 * Shows their properties: at once, but those of fence devices when their agent has been asked what it takes.
 */
void
admin_properties_action_open (AdminContext    *context,
                              AdminConnection *connection,
                              GListModel      *objects,
                              GVariant        *written)
{
  Opening *opening;

  if (!admin_agent_is_shared (objects))
    {
      show (&(Opening) { context, connection, written }, objects);
      return;
    }
  opening = g_new0 (Opening, 1);
  opening->context = g_object_ref (context);
  opening->connection = g_object_ref (connection);
  opening->written = written != NULL ? g_variant_ref (written) : NULL;
  admin_agent_ask (objects, agent_told_cb, opening);
}
