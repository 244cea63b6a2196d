/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-object-private.h"
#include "cluster-setup.h"

/**
 * ClusterSetup:
 *
 * Creates, joins or leaves a cluster on the machine that the client is connected to. Get the object with
 * [method@Cluster.Client.get_setup].
 */
struct _ClusterSetup
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterSetup, cluster_setup, CLUSTER_TYPE_OBJECT)

static void
cluster_setup_class_init (ClusterSetupClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_setup_interface);
}

static void
cluster_setup_init (ClusterSetup *self)
{
}

/**
 * cluster_setup_get_state:
 * @self: the setup object
 *
 * Gets the setup state of the machine.
 *
 * Returns: (transfer none) (nullable): `none`, `configured` or `running`; valid until the main context runs again
 */
const char *
cluster_setup_get_state (ClusterSetup *self)
{
  g_return_val_if_fail (CLUSTER_IS_SETUP (self), NULL);
  return cluster_object_peek_string (CLUSTER_OBJECT (self), "State");
}
