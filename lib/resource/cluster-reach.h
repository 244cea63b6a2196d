/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* Tells a fault of this node from one that all nodes share. Private to the shipped resource types. */

/* The type control that the standbys get. Its reply has `reachable` (b). */
#define CLUSTER_REACH_VERB "check-reach"

typedef enum
{
  CLUSTER_REACH_ANSWERS,
  CLUSTER_REACH_SILENT,
  CLUSTER_REACH_FAILS,
  CLUSTER_REACH_UNKNOWN, /* the test says nothing about the storage, as for a file that does not exist */
} ClusterReach;

ClusterReach cluster_reach_test (const char *storage);
ClusterResourceResult cluster_reach_control (GVariant *input, GVariant **output, GError **error);
char **cluster_reach_ask_standbys (ClusterResource *resource, GVariant *input);
gboolean cluster_reach_compare (ClusterResource *resource, const char *storage, gint64 *excused_until);
gboolean cluster_reach_may_wait (ClusterResource *resource);
void cluster_reach_report_wait (ClusterResource *resource, const char *path);

G_END_DECLS
