/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"

/* Resource agents keep their own state in permanent attributes. Applying a file again must not bring an old value back.
 */
static gboolean
is_agent_state (const char *name)
{
  return g_str_has_prefix (name, "master-") || g_str_has_suffix (name, "-data-status")
         || g_str_has_suffix (name, "_REPL_INFO") || g_str_has_prefix (name, "lpa_")
         || (g_str_has_prefix (name, "hana_") && (strstr (name, "_site_") != NULL || strstr (name, "_glob_") != NULL));
}

static void
convert_node_attribute (PcmkConversion *self, PcmkSection *node, xmlNode *pair)
{
  const char *name = pcmk_pair_get_name (pair), *value = pcmk_pair_get_value (pair);

  if (pcmk_text_is (name, "standby maintenance"))
    {
      if (pcmk_text_to_boolean (value, FALSE))
        pcmk_note (self, pair,
                   _ ("A configuration does not pause nodes. After you apply it, run: cluster node pause %s"),
                   node->name);
    }
  else if (is_agent_state (name))
    pcmk_note (
      self, pair,
      _ (
        "This is the state of a resource agent. Copy its current value with: cluster attribute set %1$s VALUE --node=%2$s"),
      name, node->name);
  else if (name[strspn (name, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "-_.:#")] != '\0'
           || (*name == '#' && !g_str_has_prefix (name, "#health")))
    pcmk_loss (self, pair, _ ("The attribute is left out, because its name is not allowed. Rename it."));
  else if (*value != '\0')
    pcmk_section_set_entry (node, "Attributes", name, value);
}

void
pcmk_convert_nodes (PcmkConversion *self)
{
  PCMK_FOREACH (element, pcmk_conversion_get_part (self, "nodes"), "node")
  {
    g_autoptr (PcmkOptions) options = pcmk_options_new (self, NULL);
    g_autoptr (GPtrArray) pairs = NULL;
    const char *name = pcmk_xml_get (element, "uname");
    PcmkSection *node;

    if (name == NULL || *name == '\0' || pcmk_conversion_find_node (self, name) != NULL)
      continue;
    if (pcmk_text_is (pcmk_xml_get (element, "type"), "remote"))
      {
        pcmk_xml_mark_tree (element);
        pcmk_loss (self, element, _ ("Remote and guest nodes are not supported. Make “%s” a full cluster node."), name);
        continue;
      }
    if (self->nodes->len == PCMK_MAX_NODES)
      {
        pcmk_loss (self, element,
                   _ ("The node is left out, because the cluster has too many nodes. Split the cluster."));
        continue;
      }
    pcmk_xml_mark (element);
    node = pcmk_conversion_add_section (self, "node", name);
    g_ptr_array_add (self->nodes, node);
    pcmk_section_set (node, "Description", pcmk_xml_get (element, "description"));
    if (pcmk_text_is (pcmk_xml_get (element, "type"), "ping"))
      pcmk_section_set (node, "CanHost", "no");
    else
      self->hosts |= PCMK_NODE (self->nodes->len - 1);
    pcmk_options_add (options, element, "instance_attributes");
    pairs = pcmk_options_list (options);
    for (guint i = 0; i < pairs->len; i++)
      convert_node_attribute (self, node, pairs->pdata[i]);
  }
}

/* Pacemaker 3 renamed stonith-… to fencing-…. */
static xmlNode *
find_fencing_option (PcmkOptions *options, const char *suffix)
{
  g_autofree char *current = g_strconcat ("fencing-", suffix, NULL), *former = g_strconcat ("stonith-", suffix, NULL);
  xmlNode *pair = pcmk_options_find (options, current), *other = pcmk_options_find (options, former);

  return pair != NULL ? pair : other;
}

static void
convert_fencing_options (PcmkConversion *self, PcmkOptions *options, PcmkSection *cluster)
{
  xmlNode *pair = find_fencing_option (options, "enabled");

  self->has_fencing = pcmk_text_to_boolean (pcmk_pair_get_value (pair), TRUE);
  self->fence_action = pcmk_pair_get_value (find_fencing_option (options, "action"));
  if (self->has_fencing)
    pcmk_section_set (cluster, "OnStopFailure", "fence");
  else
    {
      pcmk_section_set (cluster, "FencingPolicy", "none");
      pcmk_note (
        self, pair,
        _ (
          "Fencing stays disabled, so a split brain is possible. While a majority remains, groups fail over 30 s after a node is lost. Set up fencing, and remove FencingPolicy."));
    }
  pair = find_fencing_option (options, "watchdog-timeout");
  self->has_watchdogs = pair != NULL && pcmk_text_to_milliseconds (pcmk_pair_get_value (pair)) != 0;
  if (self->has_watchdogs)
    pcmk_note (
      self, pair,
      _ (
        "The cluster uses the watchdog by itself. Disable sbd, which keeps the device busy. A software or virtual watchdog counts only with AllowWeakWatchdog=yes."));
  self->fence_timeout_ms = pcmk_text_to_milliseconds (pcmk_pair_get_value (find_fencing_option (options, "timeout")));
  pair = pcmk_options_find (options, "priority-fencing-delay");
  if (pcmk_text_to_milliseconds (pcmk_pair_get_value (pair)) > 0)
    pcmk_note (
      self, pair,
      _ (
        "Of two nodes, the one whose groups have the higher priority fences first. The other waits for FenceDelayMs."));
}

static void
convert_quorum_policy (PcmkConversion *self, PcmkOptions *options)
{
  xmlNode *pair = pcmk_options_find (options, "no-quorum-policy");
  const char *policy = pcmk_pair_get_value (pair);

  if (pcmk_text_is (policy, "freeze ignore") && self->has_fencing)
    self->keeps_running = pair;
  if (pcmk_text_is (policy, "ignore") && self->nodes->len > 2)
    pcmk_note (self, pair,
               _ ("Quorum cannot be ignored: a minority starts nothing. In an emergency, run “cluster quorum force”."));
  else if (pcmk_text_is (policy, "freeze") && !self->has_fencing)
    pcmk_note (
      self, pair,
      _ (
        "Without fencing, a node that loses quorum stops its resources. Set up fencing, and then set OnLeaseLost=keep."));
  else if (pcmk_text_is (policy, "demote suicide fence"))
    pcmk_note (self, pair,
               _ ("A node that loses quorum terminates all its resources. Its watchdog resets it if that fails."));
}

static gboolean
is_set (PcmkOptions *options, const char *name, xmlNode **pair)
{
  *pair = pcmk_options_find (options, name);
  return pcmk_text_to_boolean (pcmk_pair_get_value (*pair), FALSE);
}

static void
convert_modes (PcmkConversion *self, PcmkOptions *options)
{
  xmlNode *pair, *acls = pcmk_conversion_get_part (self, "acls");

  if (is_set (options, "maintenance-mode", &pair))
    pcmk_note (
      self, pair,
      _ ("A configuration does not turn on maintenance mode. Before you apply it, run: cluster maintenance on"));
  pair = pcmk_options_find (options, "start-failure-is-fatal");
  if (!pcmk_text_to_boolean (pcmk_pair_get_value (pair), TRUE))
    pcmk_note (self, pair, _ ("A failed start counts toward RestartThreshold, like any other failure."));
  pair = pcmk_options_find (options, "enable-startup-probes");
  if (!pcmk_text_to_boolean (pcmk_pair_get_value (pair), TRUE))
    pcmk_loss (
      self, pair,
      _ (
        "Every node is probed, and stray copies are stopped. To leave them alone, set OnStrayCopy=ignore on the resources."));
  self->is_all_stopped = is_set (options, "stop-all-resources", &pair);
  if (self->is_all_stopped)
    pcmk_note (self, pair, _ ("All resources are stopped. Leave the new groups offline to keep it that way."));
  if (is_set (options, "shutdown-lock", &pair))
    pcmk_loss (
      self, pair,
      _ ("Groups fail over when their node shuts down. To keep one on its node, run “cluster group hold” first."));
  pcmk_xml_mark_tree (acls);
  if (is_set (options, "enable-acl", &pair))
    pcmk_loss (self, pair, _ ("ACLs are left out. Grant access with polkit rules or the group cluster-admin."));
  else if (pcmk_xml_first (acls, NULL) != NULL)
    pcmk_note (self, acls, _ ("This has no effect in Pacemaker, and is left out."));
  pair = pcmk_options_find (options, "node-health-strategy");
  if (pair != NULL && !pcmk_text_is (pcmk_pair_get_value (pair), "none"))
    pcmk_loss (self, pair, _ ("Node health is not tracked. Add placement rules on the health attributes."));
  pair = pcmk_options_find (options, "placement-strategy");
  self->has_utilization = pair != NULL && !pcmk_text_is (pcmk_pair_get_value (pair), "default");
  if (pcmk_text_is (pcmk_pair_get_value (pair), "minimal"))
    pcmk_loss (
      self, pair,
      _ ("Groups are spread over the nodes, not packed onto few. To fill the nodes in order, set preferred owners."));
  else if (self->has_utilization)
    pcmk_note (
      self, pair,
      _ (
        "Among equally suitable nodes, a group with demands goes to the one with the lowest load. To even out running guests, run: cluster rebalance"));
}

static void
convert_migration_limit (PcmkConversion *self, PcmkOptions *options, PcmkSection *cluster)
{
  xmlNode *pair = pcmk_options_find (options, "migration-limit");
  int limit = pcmk_text_to_score (pcmk_pair_get_value (pair), 0);

  if (limit >= 1 && limit <= 16)
    pcmk_section_set_number (cluster, "ParallelMigrations", limit);
  else if (pair != NULL)
    pcmk_note (self, pair, _ ("A node sends two live migrations at a time. ParallelMigrations allows up to 16."));
}

void
pcmk_convert_cluster (PcmkConversion *self)
{
  g_autoptr (PcmkOptions) options = pcmk_options_new (self, NULL);
  PcmkSection *cluster = pcmk_section_new ("cluster", NULL);
  /* Pacemaker maintains these itself. */
  static const char *const records[] = { "dc-version",    "cluster-infrastructure", "cluster-name",
                                         "have-watchdog", "last-lrm-refresh",       "expected-quorum-votes" };

  g_ptr_array_insert (self->sections, 0, cluster);
  pcmk_options_add (options, pcmk_conversion_get_part (self, "crm_config"), "cluster_property_set");
  for (guint i = 0; i < G_N_ELEMENTS (records); i++)
    pcmk_options_find (options, records[i]);
  for (guint i = 0; i < options->pairs->len; i++)
    if (is_agent_state (pcmk_pair_get_name (options->pairs->pdata[i])))
      pcmk_note (
        self, options->pairs->pdata[i],
        _ ("This is the state of a resource agent. Copy its current value with: cluster attribute set %s VALUE"),
        pcmk_pair_get_name (options->pairs->pdata[i]));
  self->is_opt_in = !pcmk_text_to_boolean (pcmk_options_get (options, "symmetric-cluster"), TRUE);
  convert_fencing_options (self, options, cluster);
  convert_quorum_policy (self, options);
  convert_modes (self, options);
  convert_migration_limit (self, options, cluster);
}
