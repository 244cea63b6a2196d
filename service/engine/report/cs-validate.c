/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-chosen-check.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-health-url.h"
#include "cs-phrase.h"
#include "cs-report-links.h"
#include "cs-stop-failure.h"
#include "cs-traits.h"
#include "cs-validate.h"

/* Looks for what would hurt at the next failure. */

static gboolean
tests_only_port (const CsResource *resource,
                 guint             property)
{
  return g_ascii_strncasecmp (cs_properties_get_string (&resource->properties, property), "tcp://", strlen ("tcp://")) == 0;
}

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
  if (cs_properties_get_boolean (properties, CS_RESOURCE_FENCE_ON_FAILURE) && cs_stop_failure_get_means (self) == CS_STOP_FAILURE_CANNOT_FENCE)
    cs_validate_find (findings, resource->path, "warning", _("Fencing needs a second node, and a fence device or a watchdog."),
                      _("“%s” has FenceOnFailure, but this node cannot be fenced"), name);
  if (tests_only_port (resource, CS_RESOURCE_HEALTH_CHECK))
    cs_validate_find (findings, resource->path, "info",
                      CS_FORMAT (_("Use a URL of the server's protocol, or a command: cluster resource set %s HealthCheck=CHECK"), CS_WORD (name)),
                      _("The health check of “%s” tests only the port, so it passes for a server that hangs"), name);
  if (cs_validate_is_unchecked_guest (resource))
    cs_validate_find (findings, resource->path, "info",
                      CS_FORMAT (_("Install the QEMU guest agent in the guest, and run: cluster resource set %s AgentTimeoutMs=60s"), CS_WORD (name)),
                      _("A hang of the operating system in “%s” would go unnoticed"), name);
  cs_validate_agent (resource, findings);
}

/* The outside checks `gateway` and `none` ask no server, and the kernel answers `tcp://`. */
static gboolean
is_checked (const CsResource *resource)
{
  return *cs_resource_get_health_check (resource) != '\0'
         || cs_resource_has_trait (resource, CS_TRAIT_CHECKS_ITSELF)
         || (cs_health_is_url (cs_properties_get_string (&resource->properties, CS_RESOURCE_OUTSIDE_CHECK))
             && !tests_only_port (resource, CS_RESOURCE_OUTSIDE_CHECK));
}

/* Whether the group has an address and an application, but nothing asks whether the application answers. */
static gboolean
lacks_check (const CsGroup *group)
{
  gboolean has_address = FALSE, has_application = FALSE;

  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResource *resource = group->resources->pdata[i];
      const char *class_name = resource->type != NULL ? resource->type->class_name : NULL;

      /* The user has turned the check off, or a unit gets one when it runs. */
      if (is_checked (resource) || g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK), CS_HEALTH_CHECK_NONE)
          || (cs_resource_get_trait_value (resource, CS_TRAIT_UNIT) != NULL && resource->state != CS_RESOURCE_ONLINE))
        return FALSE;
      has_address |= g_strcmp0 (class_name, "network") == 0;
      has_application |= g_strcmp0 (class_name, "generic") == 0;
    }
  return has_address && has_application;
}

/* Whether nothing asks the operating system of @resource, if that is a guest. A hung one looks idle to its host. */
gboolean
cs_validate_is_unchecked_guest (const CsResource *resource)
{
  GVariant *timeout = g_hash_table_lookup (resource->private_properties, "AgentTimeoutMs");

  return cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION) && !is_checked (resource)
         && (timeout == NULL || (g_variant_is_of_type (timeout, G_VARIANT_TYPE_UINT32) && g_variant_get_uint32 (timeout) == 0));
}

/* An agent that provides storage is generic too, so the server is taken to be the generic resource that starts last. */
static CsPhrase
advise_check (CsEngine *self,
              CsGroup  *group)
{
  g_autoptr(GPtrArray) order = cs_dependencies_order (self, group->resources);
  const char *application = "RESOURCE";

  for (guint i = 0; i < order->len; i++)
    {
      CsResource *resource = order->pdata[i];

      if (resource->type != NULL && g_strcmp0 (resource->type->class_name, "generic") == 0)
        application = cs_resource_get_name (resource);
    }
  return cs_phrase_format (_("Name a URL or a command with: cluster resource set %s HealthCheck=CHECK"), CS_WORD (application));
}

static void
validate_group (CsEngine        *self,
                CsGroup         *group,
                GVariantBuilder *findings)
{
  if (group->resources->len == 0)
    cs_validate_find (findings, group->path, "info",
                      CS_FORMAT (_("Create a resource in it, or run: cluster group delete %s"), CS_WORD (cs_group_get_name (group))),
                      _("Group “%s” is empty"), cs_group_get_name (group));
  if (cs_properties_get_uint (&group->properties, CS_GROUP_FAILOVER_THRESHOLD) == 0)
    cs_validate_find (findings, group->path, "info", _("To keep it on its node when a resource fails, set RestartAction=restart on that resource."),
                      _("Group “%s” still fails over with FailoverThreshold=0, because the threshold does not stop a "
                        "failover to a node that has not been tried"), cs_group_get_name (group));
  if (lacks_check (group))
    cs_validate_find (findings, group->path, "info", advise_check (self, group).text,
                      _("Group “%s” has no health check, so a server that runs but does not answer may count as healthy"), cs_group_get_name (group));
  cs_validate_links (self, group, findings);
  cs_validate_rules (self, group, findings);
  cs_validate_demands (self, group, findings);
  cs_validate_clone (self, group, findings);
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
  /* A disk or a file system is compared with all others. */
  CsResource *only = resources->len == 1 ? resources->pdata[0] : NULL;
  gboolean is_mount = only != NULL && (cs_resource_has_trait (only, CS_TRAIT_MOUNTS) || cs_resource_get_trait (only, CS_TRAIT_DISK) != NULL);
  g_autoptr(GPtrArray) mounts = is_mount ? cs_model_list (self->model, CS_OBJECT_RESOURCE) : g_ptr_array_ref (resources);
  GVariantBuilder findings;

  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  if (nodes->len == 1 && only_object == NULL)
    cs_validate_find (&findings, CS_PATH_ROOT "/Cluster", "info", _("Add a second node: cluster node add NODE"), _("The cluster has only one node, so "
                                                                                      "failover is not possible"));
  cs_validate_problems (self, nodes->len, only_object, &findings);
  cs_validate_cluster (self, nodes, only_object, &findings);
  cs_validate_begin (&findings, groups->len > 0 ? _("The dependencies and placement rules of all groups can be met") : NULL);
  for (guint i = 0; i < groups->len; i++)
    validate_group (self, groups->pdata[i], &findings);
  cs_validate_begin (&findings, resources->len > 0 ? _("All resources are installed, complete and set to restart") : NULL);
  for (guint i = 0; i < resources->len; i++)
    validate_resource (self, resources->pdata[i], &findings);
  cs_validate_begin (&findings, _("The stored configuration is consistent"));
  cs_validate_stored (self, only_object, &findings);
  cs_validate_disks (mounts, only_object, &findings);
  cs_validate_begin (&findings, resources->len > 0 ? _("No file system is mounted below one of another group") : NULL);
  cs_validate_mounts (mounts, only_object, &findings);
  cs_validate_begin (&findings, _("Virtual IP addresses are on client networks"));
  cs_validate_networks (self, only_object, &findings);
  return cs_validate_end (&findings, lists_passed && only_object == NULL);
}
