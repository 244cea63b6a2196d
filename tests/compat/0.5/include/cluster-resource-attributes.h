/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-resource-attributes
 * @title: Node attributes
 * @short_description: share small values between the instances of a resource
 *
 * A module can read and write the attributes of every node. `node` is the name of a node, %NULL for this node, or
 * %CLUSTER_ATTRIBUTE_CLUSTER.
 *
 * These functions block for at most 10 seconds, and return early when the resource's cancellable is cancelled. Call
 * them from an entry point or from a thread of your own, never from an event source. A read sees every write that
 * has completed on any node. All of them fail without quorum, and with %CLUSTER_ERROR_NOT_READY while the cluster
 * service restarts. A health check must not treat that as a failure of the resource.
 */

#include "cluster-resource.h"

G_BEGIN_DECLS

/**
 * CLUSTER_ATTRIBUTE_CLUSTER:
 *
 * In place of a node: the value of the whole cluster, which is always permanent.
 *
 * Since: 0.2
 */
#define CLUSTER_ATTRIBUTE_CLUSTER ""

/**
 * CLUSTER_SCORE_INFINITY:
 *
 * The highest promotion score. Its negative is the lowest.
 *
 * Since: 0.2
 */
#define CLUSTER_SCORE_INFINITY 1000000

/**
 * ClusterAttributeLifetime:
 * @CLUSTER_ATTRIBUTE_PERMANENT: kept until it is deleted or its node is evicted
 * @CLUSTER_ATTRIBUTE_REBOOT: deleted when its node is down, is fenced or reboots
 * @CLUSTER_ATTRIBUTE_PRIVATE: like %CLUSTER_ATTRIBUTE_REBOOT, but it raises no event and does not affect placement
 *
 * Since: 0.2
 */
typedef enum
{
  CLUSTER_ATTRIBUTE_PERMANENT,
  CLUSTER_ATTRIBUTE_REBOOT,
  CLUSTER_ATTRIBUTE_PRIVATE,
} ClusterAttributeLifetime;

gboolean cluster_resource_set_attribute (ClusterResource *resource,
                                         const char *node,
                                         const char *name,
                                         const char *value,
                                         ClusterAttributeLifetime lifetime,
                                         GError **error);
gboolean cluster_resource_replace_attribute (ClusterResource *resource,
                                             const char *name,
                                             const char *expected,
                                             const char *value,
                                             GError **error);
gboolean cluster_resource_get_attribute (ClusterResource *resource,
                                         const char *node,
                                         const char *name,
                                         char **value,
                                         GError **error);
GHashTable *cluster_resource_list_attribute (ClusterResource *resource, const char *name, GError **error);
gboolean cluster_resource_set_promotion_score (ClusterResource *resource,
                                               const char *node,
                                               int score,
                                               ClusterAttributeLifetime lifetime,
                                               GError **error);
gboolean cluster_resource_clear_promotion_score (ClusterResource *resource, const char *node, GError **error);
gboolean cluster_resource_set_demands (ClusterResource *resource, const char *demands, GError **error);

G_END_DECLS
