/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone-config.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-harmless.h"
#include "cs-instances.h"
#include "cs-level.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-rules.h"

/* Describes a clone to the monitor of one of its instances. See `Clone` in cs-order.h. */

/* The instance of a node whose service is restarting keeps running. Returns NULL unless the resource runs. */
static const CsInstanceStatus *
get_running (CsEngine *self, CsResource *resource)
{
  const CsNode *node = cs_model_get_node (self->model, resource->group->node);
  const CsInstanceStatus *status = cs_instances_get_status (self, resource->id);

  if (!cs_instance_status_is_running (status) || cs_ownership_is_free (self, resource->group))
    return NULL;
  return node->is_up || cs_membership_has_machine (self->presence->membership, node->id) ? status : NULL;
}

static const char *
get_node_name (CsEngine *self, const char *node)
{
  return cs_model_get_name (self->model, CS_OBJECT_NODE, node);
}

/* Adds a list with one node, unless @node is not the id of one. */
static void
add_one (CsEngine *self, GVariantBuilder *lists, const char *key, const char *node)
{
  const char *name = get_node_name (self, node);

  if (name != NULL)
    cs_dictionary_add (lists, key, g_variant_new_strv (&name, 1));
}

/* Returns the id of the node that has handed the primary role to @node and still runs its instance, or "". */
static const char *
find_predecessor (CsEngine *self, CsResource *resource, const char *node)
{
  const CsGroup *clone = resource->group->clone, *primary = cs_clone_get_primary (clone, node);
  const char *last = primary != NULL ? cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER) : "";
  CsResource *part = cs_resource_get_part (resource->definition, cs_clone_get_instance (clone, last));

  return part != NULL && get_running (self, part) != NULL ? last : "";
}

/* Agents recognize a switchover by finding both of its halves in the lists. */
static void
add_transition (CsEngine *self, GVariantBuilder *lists, CsResource *resource, const char *action, const char *node)
{
  const CsGroup *primary = cs_clone_get_primary (resource->group->clone, node);

  if (g_str_equal (action, "start") || g_str_equal (action, "stop"))
    add_one (self, lists, g_str_equal (action, "start") ? "Starting" : "Stopping", node);
  else if (g_str_equal (action, "promote"))
    {
      add_one (self, lists, "Promoting", node);
      add_one (self, lists, "Demoting", find_predecessor (self, resource, node));
    }
  else
    {
      add_one (self, lists, "Demoting", node);
      add_one (self, lists, "Promoting",
               primary != NULL ? cs_properties_get_string (&primary->properties, CS_GROUP_MOVING_TO) : "");
    }
}

/* Returns the lists of node names for @resource, a floating a{sv}. With an @action, they describe the state before the
 * node with the id @node takes it. */
GVariant *
cs_clone_config_list (CsEngine *self, CsResource *resource, const char *action, const char *node)
{
  const GPtrArray *instances = resource->group->clone->instances;
  gboolean is_promotion = g_strcmp0 (action, "promote") == 0, is_demotion = g_strcmp0 (action, "demote") == 0;
  const char *demoted = is_promotion ? find_predecessor (self, resource, node) : is_demotion ? node : "";
  GVariantBuilder lists, nodes, active, primaries;

  g_variant_builder_init (&nodes, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&active, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&primaries, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < instances->len; i++)
    {
      CsGroup *instance = instances->pdata[i];
      const CsInstanceStatus *status = get_running (self, cs_resource_get_part (resource->definition, instance));
      const char *name = get_node_name (self, instance->node);
      gboolean acts = g_strcmp0 (instance->node, node) == 0;

      if (*cs_group_get_owner (instance) != '\0')
        g_variant_builder_add (&nodes, "s", name);
      if (acts ? !g_str_equal (action, "start") : status != NULL)
        g_variant_builder_add (&active, "s", name);
      if (g_str_equal (instance->node, demoted) || (!acts && status != NULL && status->role == CS_ROLE_PRIMARY))
        g_variant_builder_add (&primaries, "s", name);
    }
  g_variant_builder_init (&lists, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&lists, "Nodes", g_variant_builder_end (&nodes));
  cs_dictionary_add (&lists, "Active", g_variant_builder_end (&active));
  cs_dictionary_add (&lists, "Primaries", g_variant_builder_end (&primaries));
  if (action != NULL)
    add_transition (self, &lists, resource, action, node);
  return g_variant_builder_end (&lists);
}

static GVariant *
list_addresses (CsEngine *self, const CsGroup *clone)
{
  GVariantBuilder addresses;

  g_variant_builder_init (&addresses, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsNode *node = cs_model_get_node (self->model, ((CsGroup *) clone->instances->pdata[i])->node);
      g_autofree const char **own = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);

      if (own[0] != NULL)
        g_variant_builder_add (&addresses, "{ss}", cs_node_get_name (node), own[0]);
    }
  return g_variant_builder_end (&addresses);
}

/* Returns the address at which the instance of @resource reaches that of @node now, or NULL if the first will do. */
static const char *
find_detour (CsEngine *self, CsResource *resource, CsNode *node)
{
  const CsNetworkInterface *interface = cs_model_choose_interface (self->model, resource->group->node, node->id);

  return interface != NULL && !g_str_equal (interface->network, "0") ? interface->address : NULL;
}

static GVariant *
list_all_addresses (CsEngine *self, CsResource *resource)
{
  const GPtrArray *instances = resource->group->clone->instances;
  GVariantBuilder addresses;

  g_variant_builder_init (&addresses, G_VARIANT_TYPE ("a{sas}"));
  for (guint i = 0; i < instances->len; i++)
    {
      CsNode *node = cs_model_get_node (self->model, ((CsGroup *) instances->pdata[i])->node);
      g_autofree const char **own = cs_properties_get_strv (&node->properties, CS_NODE_ADDRESSES);
      const char *detour = find_detour (self, resource, node);

      for (guint j = 1; own[0] != NULL && own[j] != NULL; j++)
        if (g_strcmp0 (own[j], detour) == 0)
          {
            own[j] = own[0];
            own[0] = detour;
          }
      g_variant_builder_add (&addresses, "{s^as}", cs_node_get_name (node), own);
    }
  return g_variant_builder_end (&addresses);
}

static gboolean
is_encrypted (CsEngine *self)
{
  return cs_level_is_reached (self->model, CS_LEVEL_7)
         && cs_properties_get_boolean (cs_model_get_cluster (self->model), CS_CLUSTER_ENCRYPT_REPLICATION);
}

static GVariant *
list_ids (CsEngine *self, const CsGroup *clone)
{
  GVariantBuilder ids;

  g_variant_builder_init (&ids, G_VARIANT_TYPE ("a{su}"));
  for (guint i = 0; i < clone->instances->len; i++)
    {
      const char *id = ((CsGroup *) clone->instances->pdata[i])->node;

      g_variant_builder_add (&ids, "{su}", get_node_name (self, id), (guint) g_ascii_strtoull (id, NULL, 10));
    }
  return g_variant_builder_end (&ids);
}

static void
add_virtual_addresses (const CsGroup *group, GVariantBuilder *addresses)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResource *resource = group->resources->pdata[i];
      GVariant *address = g_hash_table_lookup (resource->private_properties, "Address");
      GVariant *prefix = g_hash_table_lookup (resource->private_properties, "PrefixLength");

      if (cs_harmless_is_address (resource) && g_variant_is_of_type (address, G_VARIANT_TYPE_STRING))
        g_variant_builder_add (
          addresses, "(@su)", address,
          prefix != NULL && g_variant_is_of_type (prefix, G_VARIANT_TYPE_UINT32) ? g_variant_get_uint32 (prefix) : 0);
    }
}

/* The address of a group that has its own application is not meant for the clone. */
static gboolean
has_only_network_resources (const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResourceType *type = ((CsResource *) group->resources->pdata[i])->type;

      if (type == NULL || g_strcmp0 (type->class_name, "network") != 0)
        return FALSE;
    }
  return TRUE;
}

static GVariant *
list_virtual_addresses (CsEngine *self, CsGroup *clone)
{
  const GPtrArray *ids = cs_group_links_get_dependent_ids (self->model, clone);
  GVariantBuilder addresses;

  g_variant_builder_init (&addresses, G_VARIANT_TYPE ("a(su)"));
  add_virtual_addresses (clone, &addresses);
  for (guint i = 0; i < ids->len; i++)
    {
      const CsGroup *dependent = cs_model_get_group (self->model, ids->pdata[i]);

      if (dependent != NULL && has_only_network_resources (dependent))
        add_virtual_addresses (dependent, &addresses);
    }
  return g_variant_builder_end (&addresses);
}

/* Whether the configuration allows the instance. The state of its node does not matter. */
static gboolean
is_allowed (CsEngine *self, CsGroup *instance)
{
  CsNode *node = cs_model_get_node (self->model, instance->node);

  return cs_group_allows_owner (instance, node->id) && cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
         && cs_rules_allow (self->model, instance, CS_GROUP_PLACEMENT_RULES, node);
}

guint
cs_clone_config_get_max_instances (CsEngine *self, const CsGroup *clone)
{
  guint count = cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT);

  if (count != 0)
    return count;
  for (guint i = 0; i < clone->instances->len; i++)
    count += *cs_group_get_owner (clone->instances->pdata[i]) != '\0' || is_allowed (self, clone->instances->pdata[i]);
  return MAX (count, 1);
}

/* Returns `Clone` for an order, a floating a{sv}. Without @lists, it has those of the resource's own transition or of
 * the present state. */
GVariant *
cs_clone_config_new (CsEngine *self, CsResource *resource, GVariant *lists)
{
  const CsGroup *clone = resource->group->clone;
  g_autoptr (GVariant) present = NULL;
  GVariantBuilder config;

  if (lists == NULL)
    lists = cs_instances_get_run (self, resource)->transition;
  if (lists == NULL)
    lists = present = g_variant_ref_sink (cs_clone_config_list (self, resource, NULL, NULL));
  g_variant_builder_init (&config, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&config, "MaxInstances", g_variant_new_uint32 (cs_clone_config_get_max_instances (self, clone)));
  cs_dictionary_add (
    &config, "MaxPrimaries",
    g_variant_new_uint32 (cs_resource_is_promotable (resource->definition) ? clone->primaries->len : 0));
  cs_dictionary_add (&config, "Notify", cs_properties_get (&clone->properties, CS_GROUP_NOTIFY));
  cs_dictionary_add (&config, "Addresses", list_addresses (self, clone));
  cs_dictionary_add (&config, "AllAddresses", list_all_addresses (self, resource));
  cs_dictionary_add (&config, "VirtualAddresses", list_virtual_addresses (self, resource->group->clone));
  cs_dictionary_add (&config, "DetectionMs", g_variant_new_uint32 (self->presence->membership->detection_ms));
  if (is_encrypted (self))
    cs_dictionary_add (&config, "TunnelIds", list_ids (self, clone));
  cs_dictionary_add_all (&config, lists);
  return g_variant_builder_end (&config);
}

/* Returns a number that changes with the present lists, addresses and detection time of @resource, and is never 0. */
guint64
cs_clone_config_get_fingerprint (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;
  guint64 print = clone->primaries->len * 1000 + cs_clone_config_get_max_instances (self, clone);
  g_autoptr (GVariant) virtual = g_variant_ref_sink (list_virtual_addresses (self, resource->group->clone));
  g_autoptr (GBytes) bytes = g_variant_get_data_as_bytes (virtual);

  print = (print * 31 + g_bytes_hash (bytes)) * 2 + is_encrypted (self);
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      const CsInstanceStatus *status = get_running (self, cs_resource_get_part (resource->definition, instance));
      const char *detour = find_detour (self, resource, cs_model_get_node (self->model, instance->node));

      print += detour != NULL ? g_str_hash (detour) : 0;
      print = print * 11
              + (status == NULL                    ? 1
                 : status->role == CS_ROLE_PRIMARY ? 2
                                                   : 3)
              + (*cs_group_get_owner (instance) != '\0' ? 4 : 0);
    }
  return (print * 31 + self->presence->membership->detection_ms) * 2 + 1;
}
