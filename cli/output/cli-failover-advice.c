/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-failover-advice.h"

/* Tells the administrator when missing fencing prevents failover. */

static gboolean
has_fence_levels (const CliObject *node)
{
  g_autoptr(GVariant) levels = cli_object_get (node, "FenceLevels");

  return levels != NULL && g_variant_n_children (levels) > 0;
}

static gboolean
requires_fencing (const CliObject *cluster)
{
  g_autoptr(GVariant) settings = cli_object_get (cluster, "Settings");
  const char *policy;

  return settings == NULL || !g_variant_lookup (settings, "FencingPolicy", "&s", &policy)
         || !g_str_equal (policy, "none");
}

static char *
advise_on_nodes (CliModel *model, const CliObject *cluster, gboolean is_alone)
{
  g_autoptr(GVariant) paths = cli_object_get (cluster, "UnprotectedNodes");
  g_autoptr(GString) names = g_string_new (NULL);
  gboolean has_devices = FALSE;

  for (gsize i = 0; paths != NULL && i < g_variant_n_children (paths); i++)
    {
      g_autoptr(GVariant) path = g_variant_get_child_value (paths, i);
      const CliObject *node = cli_model_get (model, g_variant_get_string (path, NULL));

      /* A watchdog counts from the moment a second node votes. */
      if (node == NULL || (is_alone && g_str_equal (cli_object_get_string (node, "Watchdog"), "hardware")))
        continue;
      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cli_object_get_name (node));
      has_devices |= has_fence_levels (node);
    }
  if (names->len == 0)
    return NULL;
  if (has_devices)
    return g_strdup_printf (
      _("Fencing does not work for %s, so a safe failover is not possible. To find the cause, run: cluster validate"),
         names->str);
  return g_strdup_printf (
    _("Fencing is not configured for %s, so no failover will happen after a node failure. Add a "
                            "device with “cluster fence create DEVICE --agent=AGENT”, then assign it with “cluster node "
                            "fence-levels NODE DEVICE”."),
       names->str);
}

/* One of two voters has no majority, so it cannot take over on the strength of the other node's watchdog. */
static gboolean
is_unfenced_pair (CliModel *model, GPtrArray *nodes)
{
  const CliObject *quorum = cli_model_get_single (model, "quorum");

  return nodes->len == 2 && quorum != NULL && cli_object_get_number (quorum, "ExpectedVotes") == 2
         && !cli_object_get_boolean (quorum, "SurvivesNext")
         && !(has_fence_levels (nodes->pdata[0]) && has_fence_levels (nodes->pdata[1]));
}

/**
 * cli_failover_advice_new:
 * @model: the objects of a cluster
 * @even_for_one_node: also advise a cluster that has no node to fail over to yet
 *
 * Returns: (transfer full) (nullable): one sentence with the cause, the effect and the fix; %NULL if fencing does not
 * prevent failover
 */
char *
cli_failover_advice_new (CliModel *model, gboolean even_for_one_node)
{
  const CliObject *cluster = cli_model_get_single (model, "cluster");
  g_autoptr(GPtrArray) nodes = cli_model_list (model, cluster_kind_find ("node"));
  char *advice;

  if (cluster == NULL || (nodes->len < 2 && !even_for_one_node))
    return NULL;
  advice = requires_fencing (cluster) ? advise_on_nodes (model, cluster, nodes->len < 2) : NULL;
  if (advice != NULL || !is_unfenced_pair (model, nodes))
    return advice;
  return g_strdup (
    _("Two nodes need fence devices or a witness to keep quorum, so no failover will happen after a node "
                     "failure. Add them with “cluster fence create DEVICE --agent=AGENT” or “cluster quorum witness "
                     "disk Path=PATH”."));
}
