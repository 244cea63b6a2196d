/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-freeze-promise.h"
#include "cs-group-links.h"
#include "cs-harmless.h"
#include "cs-key.h"
#include "cs-level.h"
#include "cs-model-private.h"
#include "cs-protection.h"
#include "cs-safety.h"
#include "cs-traits.h"

/* Derives from the configuration which groups can fail over without fencing. */

/* Two copies of such a resource destroy data, whatever an administrator declares. */
static gboolean
holds_storage (const CsResource *resource)
{
  return cs_resource_has_trait (resource, CS_TRAIT_MOUNTS) || cs_resource_get_trait (resource, CS_TRAIT_DISK) != NULL
         || cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION);
}

gboolean
cs_safety_is_resource_safe (const CsResource *resource)
{
  const char *setting = cs_properties_get_string (&resource->properties, CS_RESOURCE_SAFE_WITHOUT_FENCING);

  if (g_str_equal (setting, "no") || resource->type == NULL)
    return FALSE;
  /* A type that has the trait knows best when it does not hold. */
  if (cs_resource_get_trait (resource, CS_TRAIT_SAFE_WITHOUT_FENCING) != NULL)
    return cs_resource_has_trait (resource, CS_TRAIT_SAFE_WITHOUT_FENCING);
  return g_str_equal (setting, "yes") && !holds_storage (resource);
}

/* A module can withdraw its type's promise in the saved state of a clone. */
static gboolean
is_withdrawn (CsModel *model, const CsResource *resource)
{
  g_autofree char *key =
    cs_resource_has_trait (resource, CS_TRAIT_SHARES_STATE) ? cs_checkpoint_build_key (resource->id, "state") : NULL;
  GVariant *state = key != NULL ? cs_tree_lookup (cs_model_get_tree (model), key, NULL) : NULL;

  return state != NULL && g_variant_is_of_type (state, G_VARIANT_TYPE_VARDICT)
         && g_variant_lookup (state, "needs-fencing", "b", NULL) && cs_level_is_reached (model, CS_LEVEL_7);
}

/* Nodes of release 0.5 would not keep the promise that the second way needs. */
static gboolean
is_safe_or_frozen (CsModel *model, CsResource *resource)
{
  return cs_safety_is_resource_safe (resource)
         || (cs_freeze_makes_safe (resource) && cs_level_is_reached (model, CS_LEVEL_7));
}

static CsResource *
find_own_unsafe (CsModel *model, const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (!is_safe_or_frozen (model, group->resources->pdata[i]) || is_withdrawn (model, group->resources->pdata[i]))
      return group->resources->pdata[i];
  return NULL;
}

/* Whether the dependent needs the one node that runs @provider. Any instance of a clone will do. */
static gboolean
is_bound (const CsLink *link, const CsGroup *provider)
{
  return link != NULL && provider != NULL && (link->flags & CS_LINK_SAME_NODE)
         && (provider->instances == NULL || (link->flags & CS_LINK_PRIMARY));
}

static void
add_once (GPtrArray *groups, GHashTable *seen, CsGroup *group)
{
  if (g_hash_table_add (seen, group))
    g_ptr_array_add (groups, group);
}

/* Adds the groups that must be on the same node as @group. */
static void
add_companions (CsModel *model, CsGroup *group, GPtrArray *groups, GHashTable *seen)
{
  const GArray *links = cs_group_links_get (model, group);
  const GPtrArray *ids = cs_group_links_get_dependent_ids (model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (model, link->provider);

      if (is_bound (link, provider))
        add_once (groups, seen, provider);
    }
  for (guint i = 0; i < ids->len; i++)
    {
      CsGroup *dependent = cs_model_get_group (model, ids->pdata[i]);
      const CsLink *link = dependent != NULL ? cs_group_links_find (model, dependent, group) : NULL;

      if (is_bound (link, group) && !(link->flags & CS_LINK_FOLLOW_ONLY)
          && (dependent->instances == NULL || (link->flags & CS_LINK_FOR_PRIMARY)))
        add_once (groups, seen, dependent);
    }
}

/* Returns: (transfer container): the configured @group, and all groups that move together with it */
static GPtrArray *
list_companions (CsModel *model, CsGroup *group)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  GPtrArray *groups = g_ptr_array_new ();

  add_once (groups, seen, group);
  for (guint i = 0; i < groups->len; i++)
    add_companions (model, groups->pdata[i], groups, seen);
  return groups;
}

/* Returns a resource that makes @group need fencing, or NULL. A clone counts as a whole, and so do groups that move
 * together. */
CsResource *
cs_safety_find_unsafe (CsModel *model, CsGroup *group)
{
  CsGroup *defined = group->clone != NULL ? group->clone : group;
  CsResource *unsafe = find_own_unsafe (model, defined);
  g_autoptr (GPtrArray) groups = NULL;

  if (unsafe != NULL || !cs_group_links_has_any (model, defined))
    return unsafe;
  groups = list_companions (model, defined);
  for (guint i = 1; i < groups->len && unsafe == NULL; i++)
    unsafe = find_own_unsafe (model, groups->pdata[i]);
  return unsafe;
}

/* Returns how many milliseconds after its last contact @node has frozen the primaries that the safe @group must wait
 * for. 0: there are none. G_MAXUINT: it has not promised that, so the group needs fencing. */
guint
cs_safety_get_freeze_ms (CsModel *model, CsGroup *group, const CsNode *node)
{
  CsGroup *defined = group->clone != NULL ? group->clone : group;
  g_autoptr (GPtrArray) groups = NULL;
  guint longest_ms = 0;

  if (!cs_group_is_promotable (defined) && !cs_group_links_has_any (model, defined))
    return 0;
  groups = list_companions (model, defined);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *clone = groups->pdata[i];
      guint ms;

      if (!cs_group_is_promotable (clone) || cs_clone_get_primary (clone, node->id) == NULL
          || !cs_freeze_is_awaited (clone))
        continue;
      ms = cs_freeze_read_promise (cs_freeze_get_promise (model, node->id), clone);
      longest_ms = MAX (longest_ms, ms == 0 && cs_freeze_is_required (clone) ? G_MAXUINT : ms);
    }
  return longest_ms;
}

/* Whether a majority may take @group from a lost node without proof. Its stale copy must end with that node's lease. */
gboolean
cs_safety_is_safe (CsModel *model, CsGroup *group)
{
  return (group->clone != NULL ? group->clone : group)->resources->len > 0
         && cs_safety_find_unsafe (model, group) == NULL
         && !g_str_equal (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_ON_LEASE_LOST), "keep");
}

/* Whether the service of @node was stopped. The node then has no lease that would end its resources. */
gboolean
cs_safety_has_left_running (const CsNode *node)
{
  guint64 ended = cs_properties_get_uint64 (&node->properties, CS_NODE_ENDED);

  return ended != 0 && ended == cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
}

/* Returns how many safe groups @node owns. @n_others may be NULL. */
guint
cs_safety_count_owned (CsModel *model, const char *node, guint *n_others)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (model, CS_OBJECT_GROUP);
  guint n_owned = 0, n_safe = 0;

  for (guint i = 0; i < groups->len; i++)
    if (g_str_equal (cs_group_get_owner (groups->pdata[i]), node))
      {
        n_owned++;
        n_safe += cs_safety_is_safe (model, groups->pdata[i]) ? 1 : 0;
      }
  if (n_others != NULL)
    *n_others = n_owned - n_safe;
  return n_safe;
}

/* Whether the administrator has accepted the risk of split brain for @group. */
gboolean
cs_safety_is_waived (CsModel *model, const CsGroup *group)
{
  return g_str_equal (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_FENCING_POLICY), "none")
         && cs_properties_get_boolean (&group->properties, CS_GROUP_ALLOW_UNFENCED_TAKEOVER);
}

/* Whether the other voters are a majority without any one node. */
static gboolean
has_spare_votes (CsModel *model)
{
  guint total = cs_tree_lookup (cs_model_get_tree (model), "/witness/Id", NULL) != NULL ? 1 : 0, most = 0;
  GHashTableIter iter;
  CsNode *node;

  g_hash_table_iter_init (&iter, model->nodes);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &node))
    {
      total += cs_properties_get_uint (&node->properties, CS_NODE_VOTES);
      most = MAX (most, cs_properties_get_uint (&node->properties, CS_NODE_VOTES));
    }
  return total > 2 * most;
}

/* Whether the cluster has groups, and none of them needs fencing. Empty groups do not count. */
gboolean
cs_safety_covers_cluster (CsModel *model)
{
  gboolean has_any = FALSE, has_spare = has_spare_votes (model);
  GHashTableIter iter;
  CsGroup *group;

  g_hash_table_iter_init (&iter, model->groups);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &group))
    {
      if (group->resources->len == 0)
        continue;
      if (has_any ? find_own_unsafe (model, group) != NULL : !cs_safety_is_safe (model, group))
        return FALSE;
      if (!has_spare && !cs_harmless_needs_no_quorum (model, group))
        return FALSE;
      has_any = TRUE;
    }
  return has_any;
}

/* Whether @group, or its primary, is on a node whose service has stopped, or that would not freeze it. */
static gboolean
would_run_on (CsModel *model, CsGroup *group)
{
  guint n_parts = group->primaries != NULL ? group->primaries->len : 1;

  for (guint i = 0; i < n_parts; i++)
    {
      CsGroup *part = group->primaries != NULL ? group->primaries->pdata[i] : group;
      CsNode *owner = cs_model_get_node (model, cs_group_get_owner (part));

      if (owner != NULL
          && (cs_safety_has_left_running (owner) || cs_safety_get_freeze_ms (model, group, owner) == G_MAXUINT)
          && !g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN))
        return TRUE;
    }
  return FALSE;
}

/* Returns the property Group.FailoverProtection. */
const char *
cs_safety_get_protection (CsModel *model, CsGroup *group)
{
  guint n_hosts = 0, n_protected = 0;
  GHashTableIter iter;
  CsNode *node;

  g_hash_table_iter_init (&iter, model->nodes);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &node))
    if (cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) && cs_group_allows_owner (group, node->id))
      {
        n_hosts++;
        n_protected += node->is_protected ? 1 : 0;
      }
  if (n_hosts < 2)
    return "none";
  if (n_protected == n_hosts)
    return "fencing";
  if (cs_safety_is_safe (model, group) && has_spare_votes (model) && !would_run_on (model, group))
    return "safe";
  if (cs_harmless_needs_no_quorum (model, group))
    return "safe";
  if (cs_safety_is_waived (model, group) && has_spare_votes (model))
    return "unfenced";
  return n_protected > 0 ? "partial" : "none";
}

/* With @only_linked, only the groups whose safety depends on other groups. */
static void
touch_groups (CsModel *model, gboolean only_linked)
{
  GHashTableIter iter;
  CsGroup *group;

  g_hash_table_iter_init (&iter, model->groups);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &group))
    if (!only_linked || (group->resources->len > 0 && find_own_unsafe (model, group) == NULL))
      cs_model_touch (model, CS_OBJECT_GROUP, group->id);
  cs_model_touch (model, CS_OBJECT_CLUSTER, "");
}

/* Examining fence devices is slow, so each node keeps the result for all groups. */
void
cs_safety_refresh_nodes (CsModel *model)
{
  gboolean is_changed = FALSE;
  GHashTableIter iter;
  CsNode *node;

  g_hash_table_iter_init (&iter, model->nodes);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &node))
    {
      gboolean is_protected = cs_protection_has_devices (model, node) || cs_protection_is_trusted (model, node);

      is_changed |= is_protected != node->is_protected;
      node->is_protected = is_protected;
    }
  if (is_changed)
    touch_groups (model, FALSE);
}

static gboolean
concerns_all_groups (const char *key)
{
  static const char *const keys[] = { "/cluster/FencingPolicy", "/cluster/OnLeaseLost", "/witness/Id", NULL };

  return g_strv_contains (keys, key)
         || (g_str_has_prefix (key, "/nodes/")
             && (g_str_has_suffix (key, "/Name") || g_str_has_suffix (key, "/Votes")
                 || g_str_has_suffix (key, "/CanHost") || g_str_has_suffix (key, "/Ended")
                 || g_str_has_suffix (key, "/Incarnation") || g_str_has_suffix (key, "/" CS_FREEZE_PROMISE)));
}

/* Returns whether @key can change whether a group is safe, and touches the group of a resource. */
static gboolean
note_group_key (CsModel *model, const char *key)
{
  static const char *const names[] = { "Group", "SafeWithoutFencing",    "PossibleOwners", "DependsOn",
                                       "Clone", "FailoverWithoutQuorum", "PrimaryOnly",    NULL };
  const CsResource *resource;
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return FALSE;
  resource = parts.kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, parts.id) : NULL;
  if (parts.is_private
        ? resource == NULL
            || g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_SAFE_WITHOUT_FENCING), "no")
        : !g_strv_contains (names, parts.property))
    return FALSE;
  if (resource != NULL && resource->group != NULL)
    cs_model_touch (model, CS_OBJECT_GROUP, resource->group->id);
  return TRUE;
}

/* The same for a saved state. */
static gboolean
note_state_key (CsModel *model, const char *key)
{
  const char *rest = g_str_has_prefix (key, "/checkpoints/") ? key + strlen ("/checkpoints/") : NULL;
  g_autofree char *id = rest != NULL ? g_strndup (rest, strcspn (rest, "/")) : NULL;
  const CsResource *resource = id != NULL ? cs_model_get_resource (model, id) : NULL;

  if (resource == NULL || resource->group == NULL || !cs_resource_has_trait (resource, CS_TRAIT_SHARES_STATE))
    return FALSE;
  cs_model_touch (model, CS_OBJECT_GROUP, resource->group->id);
  return TRUE;
}

/* Touches the objects whose protection may have changed with a log entry. */
void
cs_safety_applied (CsModel *model, const CsApplied *applied)
{
  gboolean has_nodes = FALSE, has_all = FALSE, has_groups = FALSE;

  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((const CsAppliedChange *) applied->changes->pdata[i])->key;

      has_nodes |= (g_str_has_prefix (key, "/nodes/") && !g_str_has_suffix (key, "/Given"))
                   || g_str_has_prefix (key, "/fence-devices/") || g_str_has_prefix (key, "/cluster/");
      has_all |= concerns_all_groups (key);
      has_groups |= note_group_key (model, key) || note_state_key (model, key);
    }
  if (has_nodes)
    cs_safety_refresh_nodes (model);
  if (has_all || (has_groups && cs_group_links_is_in_use (model)))
    touch_groups (model, !has_all);
  else if (has_groups)
    cs_model_touch (model, CS_OBJECT_CLUSTER, "");
}
