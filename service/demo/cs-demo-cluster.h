/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-demo-machine.h"

G_BEGIN_DECLS

/**
 * CsDemoOptions:
 * @n_nodes: how many nodes
 * @n_resources: at least so many resources
 * @n_groups: minimum number of groups
 * @seed: of everything that is left to chance
 * @ended: called when the cluster was shut down on request
 * @ended_data: for @ended
 */
typedef struct
{
  guint n_nodes;
  guint n_resources;
  guint n_groups;
  guint32 seed;
  void (*ended) (gpointer data);
  gpointer ended_data;
} CsDemoOptions;

/**
 * CsDemoCluster:
 *
 * A cluster of machines that are only played, each with the real Cluster Service.
 */
typedef struct _CsDemoCluster CsDemoCluster;

guint          cs_demo_options_get_load     (const CsDemoOptions *self);
CsDemoCluster *cs_demo_cluster_new          (const CsDemoOptions *options, const char *folder, const char *bus_address, GError **error);
void           cs_demo_cluster_free         (CsDemoCluster *self);
void           cs_demo_cluster_set_pace     (CsDemoCluster *self, guint pace);
gboolean       cs_demo_cluster_is_settled   (CsDemoCluster *self);
gboolean       cs_demo_cluster_grow         (CsDemoCluster *self);
gboolean       cs_demo_cluster_switch       (CsDemoCluster *self, const char *operation, const char *name);
GPtrArray     *cs_demo_cluster_get_machines (CsDemoCluster *self);
GRand         *cs_demo_cluster_get_rand     (CsDemoCluster *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsDemoCluster, cs_demo_cluster_free)

G_END_DECLS
