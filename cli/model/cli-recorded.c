/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-recorded.h"
#include "cluster.h"

/* The filter is that of the service; libcluster knows it for events that were kept. */
static GVariant *
choose_events (ClusterSnapshot *snapshot,
               GVariant        *filter)
{
  g_autoptr(ClusterClient) client = cluster_client_new_recorded (NULL);
  g_autoptr(GPtrArray) events = NULL;
  GVariantBuilder builder;

  cluster_client_show_record (client, snapshot->time_us, snapshot->objects, snapshot->events);
  events = cluster_client_get_events_sync (client, filter, NULL, NULL);
  g_variant_builder_init (&builder, CLUSTER_SNAPSHOT_EVENTS_TYPE);
  for (guint i = 0; events != NULL && i < events->len; i++)
    g_variant_builder_add_value (&builder, cluster_event_get_fields (events->pdata[i]));
  return g_variant_ref_sink (g_variant_new ("(aa{sv})", &builder));
}

/**
 * cli_recorded_answer:
 * @snapshot: a cluster in a file
 * @interface: an interface, as `org.cluster.Cluster`
 * @method: a method
 * @arguments: (nullable): its arguments
 *
 * Answers as the service would have.
 *
 * Returns: (transfer full) (nullable): the reply; %NULL when the file does not know
 */
GVariant *
cli_recorded_answer (ClusterSnapshot *snapshot,
                     const char      *interface,
                     const char      *method,
                     GVariant        *arguments)
{
  g_autoptr(GVariant) options = arguments != NULL && g_variant_is_of_type (arguments, G_VARIANT_TYPE ("(a{sv})"))
                                  ? g_variant_get_child_value (arguments, 0) : NULL;

  if (!g_str_equal (interface, "org.cluster.Cluster") || options == NULL)
    return NULL;
  if (g_str_equal (method, "Events"))
    return choose_events (snapshot, options);
  /* It is kept as a whole, and that of the past is not kept. */
  if (g_str_equal (method, "Export") && snapshot->configuration != NULL
      && g_variant_n_children (options) == (g_variant_lookup (options, "redacted", "b", NULL) ? 1 : 0))
    return g_variant_ref_sink (g_variant_new ("(s)", snapshot->configuration));
  return NULL;
}
