/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

/* Earlier comparisons, in monotonic time. Begin with all fields zero. */
typedef struct
{
  gint64 alone_since;   /* only other nodes have reached the servers since then; 0: that is not so */
  gint64 excused_until; /* see cluster_reach_compare() */
} CsFileServers;

GPtrArray *cs_file_servers_read_mounts (int pid);
gboolean cs_file_servers_compare (CsFileServers *self, ClusterResource *resource, GPtrArray *mounts, gint64 now);

G_END_DECLS
