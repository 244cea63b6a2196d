/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-agent.h"

/* What the agent of some fence devices takes. The service has to run it to know; the answer is kept with the first device. */

#define DECLARED "admin-agent-declared"

static GVariant *
dup_name (GListModel *objects,
          guint       position)
{
  g_autoptr(ClusterObject) object = g_list_model_get_item (objects, position);

  return CLUSTER_IS_FENCE_DEVICE (object) && cluster_object_get_client (object) != NULL ? cluster_object_get_value (object, "Agent") : NULL;
}

static void
described_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  g_autoptr(GObject) first = g_list_model_get_item (g_task_get_source_object (task), 0);
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr(GVariant) agent = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  GVariant *declared = agent != NULL ? g_variant_lookup_value (agent, "properties", G_VARIANT_TYPE ("aa{sv}")) : NULL;

  if (declared != NULL)
    g_object_set_data_full (first, DECLARED, declared, (GDestroyNotify) g_variant_unref);
  g_task_return_boolean (task, declared != NULL);
}

/**
 * admin_agent_is_shared:
 * @objects: (element-type ClusterObject): objects of any kind
 *
 * Returns: whether all are fence devices with one agent
 */
gboolean
admin_agent_is_shared (GListModel *objects)
{
  g_autoptr(GVariant) first = dup_name (objects, 0);

  for (guint i = 1; first != NULL && i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(GVariant) other = dup_name (objects, i);

      if (other == NULL || !g_variant_equal (first, other))
        return FALSE;
    }
  return first != NULL && g_variant_is_of_type (first, G_VARIANT_TYPE_STRING);
}

/**
 * admin_agent_ask:
 * @objects: (element-type ClusterObject): of which admin_agent_is_shared() is true
 * @callback: called whatever the answer; its source is a copy of @objects as they are now
 * @user_data: for @callback
 *
 * Asks the service about their agent.
 */
void
admin_agent_ask (GListModel          *objects,
                 GAsyncReadyCallback  callback,
                 gpointer             user_data)
{
  g_autoptr(GListStore) copy = g_list_store_new (CLUSTER_TYPE_OBJECT);
  g_autoptr(ClusterObject) first = g_list_model_get_item (objects, 0);
  g_autoptr(GVariant) name = dup_name (objects, 0);

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      g_list_store_append (copy, object);
    }
  cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (cluster_object_get_client (first))), "DescribeFenceAgent", g_variant_new ("(@s)", name),
                              NULL, NULL, described_cb, g_task_new (copy, NULL, callback, user_data));
}

/**
 * admin_agent_dup_declared:
 * @objects: (element-type ClusterObject): objects of any kind
 *
 * Returns: (transfer full) (nullable): the parameters of their agent, `aa{sv}`, if admin_agent_ask() was told them
 */
GVariant *
admin_agent_dup_declared (GListModel *objects)
{
  g_autoptr(GObject) first = g_list_model_get_item (objects, 0);
  GVariant *declared = admin_agent_is_shared (objects) ? g_object_get_data (first, DECLARED) : NULL;

  return declared != NULL ? g_variant_ref (declared) : NULL;
}
