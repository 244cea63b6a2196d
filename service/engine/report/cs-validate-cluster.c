/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-fence-turns.h"
#include "cs-findings.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-validate.h"

/* What nodes have together: votes, ways to each other, versions and clocks. */

#define CLUSTER CS_PATH_ROOT "/Cluster"

static void
validate_votes (CsEngine        *self,
                GVariantBuilder *findings)
{
  CsNode *heavy = cs_quorum_find_outweighing (self, NULL, 0);
  g_autofree char *cost = heavy != NULL ? cs_quorum_describe_outweighing (cs_node_get_name (heavy)) : NULL;

  if (heavy != NULL)
    cs_validate_find (findings, CLUSTER, "warning",
                      CS_FORMAT (_("Give the node fewer votes than the other nodes have together: cluster quorum votes %s 1"), CS_WORD (cs_node_get_name (heavy))),
                      "%s", cost);
}

static void
validate_fence_time (CsEngine        *self,
                     CsNode          *node,
                     GVariantBuilder *findings)
{
  CsFenceDevice *device = cs_fence_turns_find_unmeasured (self, node);

  /* A risky device is in the list of problems. */
  if (device == NULL || !cs_membership_is_pair (self->presence->membership) || cs_fence_turns_find_risky (self, node) != NULL)
    return;
  cs_validate_find (findings, CLUSTER, "warning",
                    CS_FORMAT (_("Measure it, which reboots the node: cluster drill --fence %s"), CS_WORD (cs_node_get_name (node))),
                    _("The time that fence device “%s” needs for node “%s” is unknown, so a failover can wait for %s. If the device needs longer, the two nodes can power each other off"),
                    cs_fence_device_get_name (device), cs_node_get_name (node), CS_DURATION (cs_fence_turns_get_length_ms (self)));
}

/* One network is no warning: a bond, a hypervisor or a cloud may make it redundant, and the cluster cannot see that. */
static void
validate_ways (CsEngine        *self,
               GVariantBuilder *findings)
{
  g_autoptr(GPtrArray) networks = cs_model_list (self->model, CS_OBJECT_NETWORK);
  CsNetwork *only = networks->len == 1 ? networks->pdata[0] : NULL;

  cs_validate_begin (findings, only == NULL ? _("The nodes are connected by more than one network") : NULL);
  if (only != NULL)
    cs_validate_find (findings, only->path, "info", _("If it depends on one switch, bond two adapters on separate switches on each node."),
                      _("Network “%s” is the only link between the nodes"), cs_network_get_name (only));
}

static void
validate_versions (GPtrArray       *nodes,
                   GVariantBuilder *findings)
{
  g_autoptr(GString) text = g_string_new (NULL);
  const char *first = NULL;
  gboolean is_mixed = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!node->is_up || node->version == NULL || *node->version == '\0')
        continue;
      is_mixed |= first != NULL && !g_str_equal (first, node->version);
      first = first != NULL ? first : node->version;
      g_string_append_printf (text, "%s%s %s", text->len > 0 ? ", " : "", cs_node_get_name (node), node->version);
    }
  if (is_mixed)
    cs_validate_find (findings, CLUSTER, "warning", _("Upgrade all nodes to the same version."), _("The nodes run different versions of the "
                                                                                             "cluster service: %s"), text->str);
}

static void
validate_alerts (CsEngine        *self,
                 const char      *only_object,
                 GVariantBuilder *findings)
{
  g_autoptr(GPtrArray) alerts = cs_model_list (self->model, CS_OBJECT_ALERT);

  for (guint i = 0; i < alerts->len; i++)
    {
      CsAlert *alert = alerts->pdata[i];
      g_autoptr(GPtrArray) faults = cs_alert_list_filter_faults (alert);

      if (only_object != NULL && !g_str_equal (only_object, alert->path))
        continue;
      for (guint j = 0; j < faults->len; j++)
        cs_validate_find (findings, alert->path, "warning", CS_FORMAT (_("Change Kinds or Severity with: cluster alert set %s"), CS_WORD (cs_alert_get_name (alert))),
                          "%s", (const char *) faults->pdata[j]);
    }
}

/* A quorum device may have been set up later, and a backup may bring votes of another time. */
static void
validate_weight (CsEngine        *self,
                 CsNode          *node,
                 GVariantBuilder *findings)
{
  guint votes = cs_properties_get_uint (&node->properties, CS_NODE_VOTES);
  g_autoptr(GError) error = NULL;

  if (!cs_quorum_check_votes (self, votes, &error))
    cs_validate_find (findings, node->path, "error", error->message, g_dngettext (GETTEXT_PACKAGE,
                                                                                  "Node “%s” has %u vote",
                                                                                  "Node “%s” has %u votes", votes), cs_node_get_name (node), votes);
}

static void
validate_member (CsEngine        *self,
                 CsNode          *node,
                 GVariantBuilder *findings)
{
  CsMember *member = cs_membership_find (self->presence->membership, node->id);
  gint64 skew_us;

  validate_weight (self, node, findings);
  if (member == NULL)
    return;
  skew_us = cs_agreed_time_get_skew (self, member);
  if (skew_us != 0)
    cs_validate_find (findings, node->path, "warning", _("Synchronize the clocks of all nodes with NTP, for example "
                                                         "with chrony."),
                      _("The clock of node “%s” differs from the other nodes by %s, so its events and logs have wrong times"),
                      cs_node_get_name (node), CS_DURATION (ABS (skew_us) / G_USEC_PER_SEC * 1000));
}

/* @only_object: (nullable): look at that one alone. */
void
cs_validate_cluster (CsEngine        *self,
                     GPtrArray       *nodes,
                     const char      *only_object,
                     GVariantBuilder *findings)
{
  if (nodes->len > 1 && (only_object == NULL || g_str_equal (only_object, CLUSTER)))
    {
      cs_validate_begin (findings, NULL);
      validate_votes (self, findings);
      for (guint i = 0; i < nodes->len; i++)
        validate_fence_time (self, nodes->pdata[i], findings);
      cs_validate_begin (findings, _("All nodes run the same version"));
      validate_versions (nodes, findings);
    }
  cs_validate_begin (findings, NULL);
  validate_alerts (self, only_object, findings);
  if (nodes->len > 1 && only_object == NULL)
    validate_ways (self, findings);
  cs_validate_begin (findings, _("No node has a wrong clock or an invalid number of votes"));
  for (guint i = 0; i < nodes->len; i++)
    if (only_object == NULL || g_str_equal (only_object, ((CsNode *) nodes->pdata[i])->path))
      validate_member (self, nodes->pdata[i], findings);
}
