/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cluster-object-private.h"
#include "cluster-quorum.h"

/**
 * ClusterQuorum:
 *
 * The votes and quorum state of the cluster. Get the object with [method@Cluster.Client.get_quorum].
 */
struct _ClusterQuorum
{
  ClusterObject parent_instance;
};

G_DEFINE_FINAL_TYPE (ClusterQuorum, cluster_quorum, CLUSTER_TYPE_OBJECT)

static void
cluster_quorum_class_init (ClusterQuorumClass *klass)
{
  cluster_object_class_set_interface (CLUSTER_OBJECT_CLASS (klass), &org_cluster_quorum_interface);
}

static void
cluster_quorum_init (ClusterQuorum *self)
{
}
