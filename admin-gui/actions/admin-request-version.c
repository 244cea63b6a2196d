/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-request-version.h"

/* ResolveCheckpoint returns no plan. Sync does, from this protocol level on. */
#define PLANNING_LEVEL 6

/* Asks what the chosen version of a checkpoint would replace. Takes @task, which goes to @callback or fails. */
void
admin_request_plan_version (AdminRequest *self, GAsyncReadyCallback callback, GTask *task)
{
  ClusterObject *resource = admin_request_get_object (self);
  ClusterClient *client = cluster_object_get_client (resource);
  ClusterObject *cluster = client != NULL ? CLUSTER_OBJECT (cluster_client_get_cluster (client)) : NULL;
  g_autoptr (GVariant) level = cluster != NULL ? cluster_object_get_value (cluster, "ProtocolLevel") : NULL;

  if (level == NULL || g_variant_get_uint32 (level) < PLANNING_LEVEL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, "protocol level %d", PLANNING_LEVEL);
      g_object_unref (task);
      return;
    }
  cluster_object_call_async (
    resource, "Sync", NULL,
    g_variant_new_parsed ("{'plan': <true>, 'checkpoint': <%s>, 'version': <%s>, 'node': <%o>}",
                          admin_request_get (self, ADMIN_CHOICE_TEXT), admin_request_get (self, ADMIN_CHOICE_TYPE),
                          admin_request_get (self, ADMIN_CHOICE_NODE)),
    g_task_get_cancellable (task), callback, task);
}
