/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-alert.h"
#include "cluster-interface-info.h"
#include "cluster-object-private.h"

/**
 * ClusterAlert:
 *
 * Delivers events to a program, a webhook or a mail address.
 */
struct _ClusterAlert
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterAlert, cluster_alert, CLUSTER_TYPE_OBJECT)

static void
cluster_alert_class_init (ClusterAlertClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_alert_interface);
}

static void
cluster_alert_init (ClusterAlert *self)
{
}

/**
 * cluster_alert_get_state:
 * @self: an alert
 *
 * Gets the state.
 *
 * Returns: (transfer none) (nullable): a value such as `ready` or `failed`; valid until the main context runs again
 */
const char *
cluster_alert_get_state (ClusterAlert *self)
{
  g_return_val_if_fail (CLUSTER_IS_ALERT (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}
