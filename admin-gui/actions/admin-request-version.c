/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-request-version.h"

/* Asks what the chosen version of a checkpoint would replace. ResolveCheckpoint returns no plan, but Sync does. Takes
 * @task, which goes to @callback. */
void
admin_request_plan_version (AdminRequest *self, GAsyncReadyCallback callback, GTask *task)
{
  ClusterObject *resource = admin_request_get_object (self);

  cluster_object_call_async (
    resource, "Sync", NULL,
    g_variant_new_parsed ("{'plan': <true>, 'checkpoint': <%s>, 'version': <%s>, 'node': <%o>}",
                          admin_request_get (self, ADMIN_CHOICE_TEXT), admin_request_get (self, ADMIN_CHOICE_TYPE),
                          admin_request_get (self, ADMIN_CHOICE_NODE)),
    g_task_get_cancellable (task), callback, task);
}
