/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CLUSTER_MULTIPATH_SYSFS "/sys/class/block"

/* The state of a multipath disk at one moment */
typedef struct
{
  char *name; /* as in /dev/mapper */
  guint n_paths;
  guint n_working;
  char *uuid; /* unlike the name, it is the same on all nodes */
} ClusterMultipathMap;

GPtrArray *cluster_multipath_map_list (const char *device);
gboolean cluster_multipath_map_examine_others (const char *sysfs, const char *device, char **fault);
void cluster_multipath_map_count_paths (ClusterMultipathMap *map, const char *status);
char *cluster_multipath_map_describe_fault (const ClusterMultipathMap *map);

G_END_DECLS
