/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-probe-explain.h"
#include "cs-protection.h"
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
    cs_validate_find (findings, resource->path, "error", _("Install the module, or delete the resource."), _("No module on this node offers the type “%s” of “%s”"),
          cs_resource_get_type_name (resource), name);
  for (ClusterPropertySpec *spec = resource->type != NULL ? resource->type->specs : NULL; spec != NULL && spec->name != NULL; spec++)
    if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) && !g_hash_table_contains (resource->private_properties, spec->name))
      cs_validate_find (findings, resource->path, "error", _("Set it."), _("“%s” lacks the property %s and cannot come online"), name, spec->name);
  if (g_str_equal (cs_properties_get_string (properties, CS_RESOURCE_RESTART_ACTION), "none"))
    cs_validate_find (findings, resource->path, "warning", _("Set RestartAction to restart or failover, unless that is meant."), _("“%s” stays down after a failure: RestartAction is none"), name);
  if (cs_properties_get_boolean (properties, CS_RESOURCE_MAINTENANCE) && cs_properties_get_uint64 (properties, CS_RESOURCE_MAINTENANCE_UNTIL) == 0)
    cs_validate_find (findings, resource->path, "warning", _("End the maintenance when the work is done."), _("“%s” is in maintenance without an end: a failure is not answered"), name);
  cs_probes_validate (self, resource, findings);
  if (resource->state == CS_RESOURCE_FAILED)
    cs_validate_find (findings, resource->path, "error", _("See what cluster explain says."), _("“%s” has failed: %s"), name, resource->detail != NULL ? resource->detail : "");
}

static void
validate_group (CsEngine        *self,
                CsGroup         *group,
                GVariantBuilder *findings)
{
  GVariant *hold = cs_properties_get (&group->properties, CS_GROUP_HOLD);
  guint64 until = 0;

  if (group->resources->len == 0)
    cs_validate_find (findings, group->path, "info", _("Make a resource in it, or delete it."), _("Group “%s” is empty"), cs_group_get_name (group));
  if (cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD) == 0)
    cs_validate_find (findings, group->path, "info", _("To keep it on its node when a resource fails, set RestartAction=restart on that resource."),
                      _("Group “%s” still fails over with FailoverThreshold=0, because a threshold never keeps a group down"), cs_group_get_name (group));
  g_variant_lookup (hold, "until", "t", &until);
  if (g_variant_n_children (hold) > 0 && until == 0)
    cs_validate_find (findings, group->path, "warning", _("Release it when the work is done."), _("Group “%s” is on hold without an end: a failure is not answered"), cs_group_get_name (group));
}

static void
validate_node (CsNode          *node,
               GVariantBuilder *findings)
{
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    cs_validate_find (findings, node->path, "warning", _("Resume it when the work is done."), _("Node “%s” is paused: nothing is brought online on it"), cs_node_get_name (node));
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
      cs_validate_find (findings, node->path, "warning", _("Give it a fence device (cluster-fence(8)), or a watchdog (cluster-watchdog(8))."),
                        is_careless ? _("Nothing can cut off node “%s”: should it be lost and still run, groups that allow it run twice, for FencingPolicy is none")
                                    : _("Nothing can cut off node “%s”: should it be lost, its groups wait until somebody confirms that it is off"),
                        cs_node_get_name (node));
    }
}

/* aa{sv} as Cluster.Validate answers; @only_object: (nullable): look at that one alone. */
GVariant *
cs_validate (CsEngine   *self,
             const char *only_object)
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
    cs_validate_find (&findings, CS_PATH_ROOT "/Cluster", "info", _("Add a node."), _("The cluster has one node: nothing can fail over"));
  cs_validate_cluster (self, nodes, only_object, &findings);
  for (guint i = 0; i < nodes->len; i++)
    if (only_object == NULL || g_str_equal (only_object, ((CsNode *) nodes->pdata[i])->path))
      validate_node (nodes->pdata[i], &findings);
  for (guint i = 0; i < groups->len; i++)
    validate_group (self, groups->pdata[i], &findings);
  for (guint i = 0; i < resources->len; i++)
    validate_resource (self, resources->pdata[i], &findings);
  if (nodes->len > 1)
    validate_protection (self, only_object, &findings);
  cs_validate_stored (self, only_object, &findings);
  cs_validate_mounts (mounts, only_object, &findings);
  cs_validate_networks (self, only_object, &findings);
  return g_variant_builder_end (&findings);
}
