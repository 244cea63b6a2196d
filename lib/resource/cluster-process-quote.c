/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-excerpt.h"
#include "cluster-process-quote.h"
#include "cluster-resource-private.h"

char *
cluster_resource_quote (ClusterResource *resource, const char *text, gsize max_bytes)
{
  g_autofree char *scrubbed = cluster_resource_scrub (resource, text);

  return cluster_excerpt_bytes (scrubbed, max_bytes);
}
