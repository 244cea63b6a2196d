/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-health-url.h"
#include "cs-level.h"
#include "cs-maintenance.h"
#include "cs-outside-check.h"
#include "cs-ownership.h"
#include "cs-reach-targets.h"

/* Derives from the configuration what is observed from outside, and which nodes observe it. */

#define KEY_LENGTH 16

static const char *
get_private (CsResource *resource, const char *name)
{
  GVariant *value = g_hash_table_lookup (resource->private_properties, name);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";
}

static const char *
get_setting (CsResource *resource)
{
  return cs_properties_get_string (&resource->properties, CS_RESOURCE_OUTSIDE_CHECK);
}

/* Release 0.5 repeats a CheckCommand only if HealthCheckMisses is set. */
static const char *
get_check (CsEngine *self, CsResource *resource)
{
  if (!cs_resource_has_common_check (resource) && resource->properties.values[CS_RESOURCE_HEALTH_CHECK_MISSES] == NULL
      && !cs_level_is_reached (self->model, CS_LEVEL_7))
    return "";
  return cs_resource_get_health_check (resource);
}

static char *
dup_key (const char *kind, const CsReachAddress *address, const char *detail)
{
  g_autofree char *text = g_strjoin (" ", kind, address->resource, address->text, detail, NULL);
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  return g_strndup (digest, KEY_LENGTH);
}

static char *
dup_network (const GPtrArray *networks, GInetAddress *address)
{
  for (guint i = 0; i < networks->len; i++)
    {
      const CsNetwork *network = networks->pdata[i];
      g_autoptr (GInetAddressMask) subnet = g_inet_address_mask_new_from_string (network->address, NULL);

      if (subnet != NULL && g_inet_address_mask_matches (subnet, address))
        return g_strdup (network->id);
    }
  return NULL;
}

/* An instance of a clone cannot move, so its addresses do not count. */
static void
add_address (CsEngine *self, const GPtrArray *networks, CsResource *resource)
{
  g_autoptr (GInetAddress) parsed = g_inet_address_new_from_string (get_private (resource, "Address"));
  CsReachAddress *address;

  if (parsed == NULL || resource->group == NULL || cs_group_is_clone (resource->group)
      || cs_parts[resource->group->part].is_pinned || g_str_equal (get_setting (resource), CS_OUTSIDE_CHECK_NONE))
    return;
  address = cs_reach_group_add_address (cs_reach_add_group (self->reach, resource->group->id));
  address->resource = g_strdup (resource->id);
  address->text = g_inet_address_to_string (parsed);
  address->network = dup_network (networks, parsed);
}

static void
add_request (CsEngine *self, CsReachAddress *address, CsResource *served)
{
  const char *setting = get_setting (served), *check = get_check (self, served);
  g_autofree char *url = NULL;
  CsReachRequest *request;
  gboolean is_guess;

  if (address->path_key == NULL)
    address->path_key =
      dup_key ("path", address, get_private (cs_model_get_resource (self->model, address->resource), "Interface"));
  url = cs_outside_check_dup_url (setting, check, address->text, &is_guess);
  if (url == NULL)
    return;
  request = g_new (CsReachRequest, 1);
  request->resource = g_strdup (served->id);
  request->key = dup_key (served->id, address, url);
  request->port_key = g_strconcat (request->key, "p", NULL);
  request->url = g_steal_pointer (&url);
  request->is_guess = is_guess;
  request->is_separate = *check != '\0' && (is_guess || (*setting != '\0' && !g_str_equal (setting, check)));
  g_ptr_array_add (address->requests, request);
}

/* Returns @resource with its providers and its dependents, but not their other relatives. */
static GPtrArray *
list_related (CsEngine *self, CsResource *resource)
{
  GPtrArray *providers = g_ptr_array_new (), *dependents = g_ptr_array_new ();

  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS, providers);
  cs_dependencies_collect (self, resource, CS_COLLECT_DEPENDENTS, dependents);
  g_ptr_array_extend_and_steal (providers, dependents);
  return providers;
}

/* Adds the requests of the configured group @from. With @by_dependency, a resource is asked only at the addresses that
 * dependencies connect it with. An OutsideCheck without any such address is asked at all of them. */
static void
add_requests (CsEngine *self, CsReachGroup *entry, const CsGroup *from, gboolean by_dependency)
{
  for (guint i = 0; i < from->resources->len; i++)
    {
      CsResource *served = from->resources->pdata[i];
      g_autoptr (GPtrArray) related = NULL;
      gboolean is_placed = FALSE;

      if (*get_check (self, served) == '\0'
          && (*get_setting (served) == '\0' || g_str_equal (get_setting (served), CS_OUTSIDE_CHECK_NONE)))
        continue;
      related = by_dependency ? list_related (self, served) : NULL;
      for (guint j = 0; j < entry->addresses->len; j++)
        {
          CsReachAddress *address = entry->addresses->pdata[j];
          CsResource *resource = cs_model_get_resource (self->model, address->resource);

          if (related != NULL && !g_ptr_array_find (related, resource, NULL))
            continue;
          add_request (self, address, served);
          is_placed = TRUE;
        }
      for (guint j = 0; j < entry->addresses->len && !is_placed && *get_setting (served) != '\0'; j++)
        add_request (self, entry->addresses->pdata[j], served);
    }
}

/* A same-node provider without an address of its own serves its clients through those of its dependent. */
static void
add_all_requests (CsEngine *self, CsReachGroup *entry)
{
  CsGroup *group = cs_model_get_group (self->model, entry->id);
  const GArray *links = cs_group_links_get (self->model, group);

  add_requests (self, entry, group->clone != NULL ? group->clone : group, group->clone == NULL);
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      const CsGroup *provider = cs_model_get_group (self->model, link->provider);
      const CsGroup *holder =
        provider != NULL && cs_group_is_promotable (provider) ? provider->primaries->pdata[0] : provider;

      if (provider != NULL && provider != group->clone && (link->flags & CS_LINK_SAME_NODE)
          && !g_hash_table_contains (self->reach->groups, holder->id))
        add_requests (self, entry, provider, FALSE);
    }
}

static int
compare_ids (gconstpointer first, gconstpointer second)
{
  return strcmp ((*(CsReachGroup *const *) first)->id, (*(CsReachGroup *const *) second)->id);
}

static void
add_addresses (CsEngine *self)
{
  g_autoptr (GPtrArray) types = cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE);
  g_autoptr (GPtrArray) networks = cs_model_list (self->model, CS_OBJECT_NETWORK);

  for (guint i = 0; i < types->len; i++)
    {
      const CsResourceType *type = types->pdata[i];

      for (guint j = 0; j < type->resources->len && g_strcmp0 (type->class_name, "network") == 0; j++)
        {
          CsResource *resource = type->resources->pdata[j];

          if (resource->definition != NULL)
            continue;
          add_address (self, networks, resource);
          for (guint k = 0; k < resource->parts->len; k++)
            add_address (self, networks, resource->parts->pdata[k]);
        }
    }
}

/* Reads the addresses and their requests from the model. Returns whether a group has lost its last address. */
gboolean
cs_reach_targets_collect (CsEngine *self)
{
  GPtrArray *order = self->reach->order;
  gboolean has_removed = FALSE;

  for (guint i = 0; i < order->len; i++)
    g_ptr_array_set_size (((CsReachGroup *) order->pdata[i])->addresses, 0);
  add_addresses (self);
  for (guint i = order->len; i-- > 0;)
    if (((CsReachGroup *) order->pdata[i])->addresses->len == 0)
      {
        g_hash_table_remove (self->reach->groups, ((CsReachGroup *) g_ptr_array_steal_index_fast (order, i))->id);
        has_removed = TRUE;
      }
  g_ptr_array_sort (order, compare_ids);
  for (guint i = 0; i < order->len; i++)
    add_all_requests (self, order->pdata[i]);
  return has_removed;
}

/* Returns the cluster's interface on which @node would have @address, or NULL. */
CsNetworkInterface *
cs_reach_get_interface (CsEngine *self, const CsReachAddress *address, const CsNode *node)
{
  g_autofree char *id = address->network != NULL ? g_strconcat (node->id, address->network, NULL) : NULL;
  CsNetworkInterface *interface = id != NULL ? cs_model_get_interface (self->model, id) : NULL;
  const char *adapter;

  if (interface == NULL || !interface->is_told)
    return NULL;
  adapter = get_private (cs_model_get_resource (self->model, address->resource), "Interface");
  return *adapter == '\0' || g_str_equal (adapter, interface->adapter) ? interface : NULL;
}

/* Returns those of @nodes that take part in the observation of @address. Each one watches its predecessor. */
GPtrArray *
cs_reach_list_ring (CsEngine *self, const CsReachAddress *address, const GPtrArray *nodes)
{
  GPtrArray *ring = g_ptr_array_sized_new (nodes->len);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (cs_reach_get_sighting (self, node->id, address->path_key)->sight != CS_SIGHT_ELSEWHERE)
        g_ptr_array_add (ring, node);
    }
  return ring;
}

/* Returns the node @distance places after @node, or NULL if the ring lacks @node or is too short. */
CsNode *
cs_reach_get_neighbor (const GPtrArray *ring, const char *node, int distance)
{
  int length = (int) ring->len;

  for (int i = 0; i < length && ABS (distance) < length; i++)
    if (g_str_equal (((CsNode *) ring->pdata[i])->id, node))
      return ring->pdata[(i + distance + length) % length];
  return NULL;
}

/* Whether any other machine answers @node in the network of @address. */
gboolean
cs_reach_is_connected (CsEngine *self, const CsReachAddress *address, const CsNode *node)
{
  const CsSighting *path = cs_reach_get_sighting (self, node->id, address->path_key);
  const CsNetworkInterface *interface = cs_reach_get_interface (self, address, node);

  if (interface != NULL && g_str_equal (interface->state, "failed"))
    return FALSE;
  return path->sight == CS_SIGHT_GOOD || path->is_sure || (interface != NULL && interface->heard->len > 0);
}

static gboolean
is_well (CsResource *resource)
{
  return resource != NULL && resource->state == CS_RESOURCE_ONLINE && !cs_resource_is_maintained (resource)
         && !resource->check.is_flaky
         && (resource->check.state <= CS_HEALTH_PASSING || resource->check.state == CS_HEALTH_UNKNOWN);
}

/* Whether the owner finds nothing wrong with @address, and with the server of @request unless that is NULL. */
gboolean
cs_reach_is_served (CsEngine *self, const CsReachAddress *address, const CsReachRequest *request)
{
  CsResource *resource = cs_model_get_resource (self->model, address->resource), *served;
  const char *owner = cs_group_get_owner (resource->group);
  const CsNode *node = cs_model_get_node (self->model, owner);

  if (node == NULL || !node->is_up || cs_ownership_is_moving (resource->group) || !is_well (resource))
    return FALSE;
  if (request == NULL)
    return TRUE;
  served = cs_resource_get_part_on (cs_model_get_resource (self->model, request->resource), owner);
  return is_well (served) && g_str_equal (cs_group_get_owner (served->group), owner);
}

char *
cs_reach_dup_record_key (const CsGroup *group)
{
  return g_strconcat (CS_REACH_FOLDER, group->clone != NULL ? group->clone->id : group->id, NULL);
}

static GVariant *
find_record (CsEngine *self, const CsGroup *group)
{
  g_autofree char *key = cs_reach_dup_record_key (group);
  GVariant *record = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return record != NULL && g_variant_is_of_type (record, G_VARIANT_TYPE (CS_REACH_RECORD_TYPE)) ? record : NULL;
}

/* Whether @request has ever passed with its present configuration. */
gboolean
cs_reach_has_passed (CsEngine *self, const CsGroup *group, const CsReachRequest *request)
{
  GVariant *record = find_record (self, group);
  g_autofree const char **keys = NULL;

  if (record != NULL)
    g_variant_get (record, "(^a&sb)", &keys, NULL);
  return keys != NULL && g_strv_contains (keys, request->key);
}

/* Whether @group has moved for a failed request, and the requests have not passed since. */
gboolean
cs_reach_has_moved (CsEngine *self, const CsGroup *group)
{
  GVariant *record = find_record (self, group);
  gboolean has_moved = FALSE;

  if (record != NULL)
    g_variant_get_child (record, 1, "b", &has_moved);
  return has_moved;
}
