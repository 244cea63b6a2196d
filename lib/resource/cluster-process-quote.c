/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "cluster-excerpt.h"
#include "cluster-process-object.h"
#include "cluster-process-quote.h"
#include "cluster-resource-private.h"

#define QUOTE_BYTES_MAX 500

char *
cluster_resource_quote (ClusterResource *resource, const char *text, gsize max_bytes)
{
  g_autofree char *scrubbed = cluster_resource_scrub (resource, text);

  return cluster_excerpt_bytes (scrubbed, max_bytes);
}

char *
cluster_process_quote (ClusterProcess *process, const char *text)
{
  return cluster_resource_quote (process->resource, text, QUOTE_BYTES_MAX);
}

char *
cluster_process_quote_last_error (ClusterProcess *process)
{
  g_autofree char *printed = cluster_process_dup_output (process, STDERR_FILENO);
  const char *newline = strrchr (g_strchomp (printed), '\n');

  return cluster_process_quote (process, newline != NULL ? newline + 1 : printed);
}
