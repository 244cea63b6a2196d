/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-maintenance.h"
#include "cs-phrase.h"
#include "cs-probe-explain.h"
#include "cs-protection.h"
#include "cs-report-links.h"
#include "cs-validate.h"

/* Looks for what would hurt at the next failure. */

static void
validate_resource (CsEngine        *self,
                   CsResource      *resource,
                   GVariantBuilder *findings)
{
  const char *name = cs_resource_get_name (resource);
  const CsProperties *properties = &resource->properties;

  if (resource->type == NULL || !resource->type->is_available)
    cs_validate_find (findings, resource->path, "error",
                      CS_FORMAT (_("Install the module, or run: cluster resource delete %s"), CS_WORD (name)),
                      _("Resource type “%s” of “%s” is not installed on this node"), cs_resource_get_type_name (resource), name);
  for (ClusterPropertySpec *spec = resource->type != NULL ? resource->type->specs : NULL; spec != NULL && spec->name != NULL; spec++)
    if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) && !g_hash_table_contains (resource->private_properties, spec->name))
      cs_validate_find (findings, resource->path, "error",
                        CS_FORMAT (_("Set it with: cluster resource set %s --private %s=VALUE"), CS_WORD (name), spec->name),
                        _("“%s” cannot start without the property %s"), name, spec->name);
  if (g_str_equal (cs_properties_get_string (properties, CS_RESOURCE_RESTART_ACTION), "none"))
    cs_validate_find (findings, resource->path, "warning",
                      CS_FORMAT (_("To turn on automatic restart, run: cluster resource set %s RestartAction=failover"), CS_WORD (name)),
                      _("“%s” is not restarted after a failure (RestartAction=none)"), name);
  if (cs_properties_get_boolean (properties, CS_RESOURCE_MAINTENANCE) && cs_properties_get_uint64 (properties, CS_RESOURCE_MAINTENANCE_UNTIL) == 0)
    cs_validate_find (findings, resource->path, "warning",
                      CS_FORMAT (_("To end maintenance, run: cluster resource maintenance %s off"), CS_WORD (name)),
                      _("“%s” is in maintenance with no end time, so its failures are ignored"), name);
  cs_probes_validate (self, resource, findings);
  for (guint i = 0; i < resource->parts->len && resource->state != CS_RESOURCE_FAILED; i++)
    if (((CsResource *) resource->parts->pdata[i])->state == CS_RESOURCE_FAILED)
      {
        resource = resource->parts->pdata[i];
        break;
      }
  if (resource->state == CS_RESOURCE_FAILED)
    cs_validate_find (findings, resource->path, "error",
                      CS_FORMAT (_("For details, run: cluster resource explain %s"), CS_WORD (name)),
                      _("“%s” has failed: %s"), name, resource->detail != NULL ? resource->detail : "");
}

static void
validate_group (CsEngine        *self,
                CsGroup         *group,
                GVariantBuilder *findings)
{
  GVariant *hold = cs_properties_get (&group->properties, CS_GROUP_HOLD);
  guint64 until = 0;

  if (group->resources->len == 0)
    cs_validate_find (findings, group->path, "info",
                      CS_FORMAT (_("Create a resource in it, or run: cluster group delete %s"), CS_WORD (cs_group_get_name (group))),
                      _("Group “%s” is empty"), cs_group_get_name (group));
  if (cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD) == 0)
    cs_validate_find (findings, group->path, "info", _("To keep it on its node when a resource fails, set RestartAction=restart on that resource."),
                      _("Group “%s” still fails over with FailoverThreshold=0, because the threshold does not stop a "
                        "failover to a node that has not been tried"), cs_group_get_name (group));
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_MAINTENANCE) && cs_properties_get_uint64 (&group->properties, CS_GROUP_MAINTENANCE_UNTIL) == 0)
    cs_validate_find (findings, group->path, "warning",
                      CS_FORMAT (_("To end maintenance mode, run: %s"), CS_FORMAT ("cluster maintenance off %s", CS_WORD (cs_group_get_name (group)))),
                      _("Group “%s” is in maintenance mode with no end time, so it is not restarted or failed over"), cs_group_get_name (group));
  cs_validate_links (self, group, findings);
  cs_validate_rules (self, group, findings);
  cs_validate_clone (self, group, findings);
  g_variant_lookup (hold, "until", "t", &until);
  if (g_variant_n_children (hold) > 0 && until == 0)
    cs_validate_find (findings, group->path, "warning",
                      CS_FORMAT (_("To release the hold, run: cluster group release %s"), CS_WORD (cs_group_get_name (group))),
                      _("Group “%s” is on hold with no end time, so it is not restarted or failed over"), cs_group_get_name (group));
}

static void
validate_node (CsNode          *node,
               GVariantBuilder *findings)
{
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    cs_validate_find (findings, node->path, "warning",
                      CS_FORMAT (_("To resume the node, run: cluster node resume %s"), CS_WORD (cs_node_get_name (node))),
                      _("Node “%s” is paused, so no resources start on it"), cs_node_get_name (node));
}

/* What happens to the groups of nodes that nothing can cut off. */
static void
validate_protection (CsEngine        *self,
                     const char      *only_object,
                     GVariantBuilder *findings)
{
  gboolean is_careless = g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_FENCING_POLICY), "none");
  g_autoptr(GPtrArray) unprotected = g_ptr_array_new ();

  cs_protection_get_state (self->model, unprotected);
  for (guint i = 0; i < unprotected->len; i++)
    {
      CsNode *node = unprotected->pdata[i];

      if (only_object != NULL && !g_str_equal (only_object, node->path))
        continue;
      if (!is_careless && g_variant_n_children (cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS)) > 0)
        {
          cs_validate_find (findings, node->path, "warning", _("To see the state of the devices, run: cluster fence list"),
                            _("No fence level of node “%s” works. If the node is lost, its groups are blocked until an "
                              "operator confirms that it is powered off"),
                            cs_node_get_name (node));
          continue;
        }
      cs_validate_find (findings, node->path, "warning", _("Configure a fence device (cluster-fence(8)) or a watchdog "
                                                           "(cluster-watchdog(8))."),
                        is_careless ? _("Fencing is not configured for node “%s”. With FencingPolicy=none, groups that "
                                        "allow an unfenced takeover risk split brain")
                                    : _("Fencing is not configured for node “%s”. If it is lost, its groups are blocked "
                                        "until an operator confirms that it is powered off"),
                        cs_node_get_name (node));
    }
}

/* aa{sv} as Cluster.Validate answers; @only_object: (nullable): look at that one alone. */
GVariant *
cs_validate (CsEngine   *self,
             const char *only_object,
             gboolean    lists_passed)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr(GPtrArray) groups = cs_validate_list (self, CS_OBJECT_GROUP, only_object);
  g_autoptr(GPtrArray) resources = cs_validate_list (self, CS_OBJECT_RESOURCE, only_object);
  /* A file system is compared with all others. */
  gboolean is_mount = resources->len == 1 && g_str_equal (cs_resource_get_type_name (resources->pdata[0]), "file-system");
  g_autoptr(GPtrArray) mounts = is_mount ? cs_model_list (self->model, CS_OBJECT_RESOURCE) : g_ptr_array_ref (resources);
  GVariantBuilder findings;

  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  if (nodes->len == 1 && only_object == NULL)
    cs_validate_find (&findings, CS_PATH_ROOT "/Cluster", "info", _("Add a second node: cluster node add NODE"), _("The cluster has only one node, so "
                                                                                      "failover is not possible"));
  if (only_object == NULL && cs_cluster_is_maintained (cs_model_get_cluster (self->model)))
    cs_validate_find (&findings, CS_PATH_ROOT "/Cluster", "warning", CS_FORMAT (_("To end maintenance mode, run: %s"), "cluster maintenance off"),
                      _("The cluster is in maintenance mode, so nothing is restarted or failed over"));
  cs_validate_cluster (self, nodes, only_object, &findings);
  cs_validate_begin (&findings, _("No node is paused"));
  for (guint i = 0; i < nodes->len; i++)
    if (only_object == NULL || g_str_equal (only_object, ((CsNode *) nodes->pdata[i])->path))
      validate_node (nodes->pdata[i], &findings);
  cs_validate_begin (&findings, groups->len > 0 ? _("No group is on hold indefinitely") : NULL);
  for (guint i = 0; i < groups->len; i++)
    validate_group (self, groups->pdata[i], &findings);
  cs_validate_begin (&findings, resources->len > 0 ? _("All resources are installed, complete and set to restart, and none has failed") : NULL);
  for (guint i = 0; i < resources->len; i++)
    validate_resource (self, resources->pdata[i], &findings);
  cs_validate_begin (&findings, nodes->len > 1 ? _("Every node can be fenced") : NULL);
  if (nodes->len > 1)
    validate_protection (self, only_object, &findings);
  cs_validate_begin (&findings, _("The stored configuration is consistent"));
  cs_validate_stored (self, only_object, &findings);
  cs_validate_begin (&findings, resources->len > 0 ? _("No file system is mounted below one of another group") : NULL);
  cs_validate_mounts (mounts, only_object, &findings);
  cs_validate_begin (&findings, _("No network interface is down, and virtual IP addresses are on client networks"));
  cs_validate_networks (self, only_object, &findings);
  return cs_validate_end (&findings, lists_passed && only_object == NULL);
}
