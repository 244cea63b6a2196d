/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "name-probe.h"
#include "name-query.h"

/*
 * A DNS record belongs to no node, so it is never a stray copy. Whether it exists decides whether the resources that
 * depend on the name can be adopted. A name in the local network ends with the monitor that published it.
 */
ClusterProbeResult
name_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr (NameOptions) options = name_options_read (resource, NULL);
  g_auto (GStrv) addresses = NULL;

  if (options == NULL || options->name == NULL)
    return CLUSTER_PROBE_STOPPED;
  addresses = name_query_addresses (options, cluster_resource_get_cancellable (resource), NULL);
  if (addresses == NULL) /* a DNS server that does not answer hides no copy */
    return CLUSTER_PROBE_SHARED;
  if (!name_query_is_same (options, addresses))
    return CLUSTER_PROBE_STOPPED;
  *finding = g_strdup_printf (_ ("'%s' is registered in DNS"), options->name);
  return CLUSTER_PROBE_SHARED;
}
