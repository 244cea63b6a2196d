/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-anchors.h"
#include "cs-anti-affinity.h"
#include "cs-clone-placement.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-failed-starts.h"
#include "cs-group-links.h"
#include "cs-local-data.h"
#include "cs-local-state.h"
#include "cs-placement-rules.h"
#include "cs-placement-tags.h"
#include "cs-placement.h"
#include "cs-preemption.h"
#include "cs-presence.h"
#include "cs-shutdown-state.h"

static guint64
number_of (CsNode *node)
{
  return g_ascii_strtoull (node->id, NULL, 10);
}

static int
compare_numbers (gconstpointer a,
                 gconstpointer b)
{
  CsNode *first = *(CsNode *const *) a, *second = *(CsNode *const *) b;

  if (number_of (first) != number_of (second))
    return number_of (first) < number_of (second) ? -1 : 1;
  return strcmp (first->id, second->id);
}

/**
 * cs_placement_is_possible:
 * @self: a placement
 * @group: a group
 *
 * Returns: whether any node can own it now
 */
gboolean
cs_placement_is_possible (CsPlacement *self,
                          CsGroup     *group)
{
  for (guint i = 0; i < self->nodes->len; i++)
    {
      g_autofree char *why_not = cs_placement_why_not (self, group, self->nodes->pdata[i]);

      if (why_not == NULL)
        return TRUE;
    }
  return FALSE;
}

/* Its place among the nodes, or -1. */
int
cs_placement_index_of (CsPlacement *self,
                       const char  *id)
{
  for (guint i = 0; i < self->nodes->len; i++)
    if (g_str_equal (((CsNode *) self->nodes->pdata[i])->id, id))
      return i;
  return -1;
}

/* The owner of the group, or the one that a forecast supposes. */
const char *
cs_placement_get_owner (const CsPlacement *self,
                        CsGroup           *group)
{
  const char *supposed = self->owners != NULL ? g_hash_table_lookup (self->owners, group) : NULL;

  return supposed != NULL ? supposed : cs_group_get_owner (group);
}

/* Whether a forecast supposes that the group has another owner than in the model. */
gboolean
cs_placement_has_moved (const CsPlacement *self,
                        CsGroup           *group)
{
  return self->owners != NULL && !g_str_equal (cs_placement_get_owner (self, group), cs_group_get_owner (group));
}

/* Makes the coordinator decide again after @wait_us. A forecast has no effects. */
void
cs_placement_look_again (CsPlacement *self,
                         gint64       wait_us)
{
  if (self->owners == NULL)
    cs_due_coordinate_at (self->engine, self->engine->now.steady_us + wait_us);
}

/* Where the group is or will be. */
const char *
cs_placement_get_place (CsPlacement *self,
                        CsGroup     *group)
{
  const char *assigned = self->assigned != NULL ? g_hash_table_lookup (self->assigned, group) : NULL;
  const char *moving_to = cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO);

  if (assigned == NULL && self->owners != NULL)
    assigned = g_hash_table_lookup (self->owners, group);
  if (assigned != NULL)
    return assigned;
  return *moving_to != '\0' ? moving_to : cs_group_get_owner (group);
}

static void
count_group (CsPlacement *self,
             CsGroup     *group,
             const char  *node,
             int          by)
{
  int at = cs_placement_index_of (self, node);

  if (at < 0)
    return;
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE))
    self->loads[at] += by;
}

static void
count (CsPlacement *self)
{
  g_autoptr(GPtrArray) groups = NULL;

  if (self->is_counted)
    return;
  self->is_counted = TRUE;
  groups = cs_model_list_runnable (self->engine->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len; i++)
    count_group (self, groups->pdata[i], cs_placement_get_place (self, groups->pdata[i]), 1);
}

/**
 * cs_placement_new:
 * @engine: an engine
 * @admitted: (nullable) (transfer none): set of ids of nodes that count as admitted
 *
 * Returns: (transfer full): as groups are placed now; valid until the model changes
 */
CsPlacement *
cs_placement_new (CsEngine   *engine,
                  GHashTable *admitted)
{
  CsPlacement *self = g_new0 (CsPlacement, 1);

  self->engine = engine;
  self->admitted = admitted;
  self->has_findings = cs_failed_starts_exist (engine);
  self->nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  g_ptr_array_sort (self->nodes, compare_numbers);
  self->loads = g_new0 (guint, self->nodes->len + 1);
  self->choosy = g_ptr_array_new ();
  self->room = cs_room_new (engine->model);
  return self;
}

/**
 * cs_placement_free:
 * @self: (transfer full): a placement
 *
 * Frees @self.
 */
void
cs_placement_free (CsPlacement *self)
{
  g_ptr_array_unref (self->nodes);
  g_clear_pointer (&self->words, g_hash_table_unref);
  g_clear_pointer (&self->assigned, g_hash_table_unref);
  g_clear_pointer (&self->tagged, g_hash_table_unref);
  g_ptr_array_unref (self->choosy);
  g_clear_pointer (&self->room, cs_room_free);
  g_free (self->loads);
  g_free (self);
}

/**
 * cs_place_clear:
 * @place: what was chosen
 *
 * Frees what it holds.
 */
void
cs_place_clear (CsPlace *place)
{
  g_clear_pointer (&place->inputs, g_variant_unref);
  g_clear_pointer (&place->why_not, g_free);
}

/**
 * cs_placement_assign:
 * @self: a placement
 * @group: a group
 * @node: where it goes
 *
 * Counts the group there from now on.
 */
void
cs_placement_assign (CsPlacement *self,
                     CsGroup     *group,
                     CsNode      *node)
{
  if (self->is_counted)
    {
      count_group (self, group, cs_placement_get_place (self, group), -1);
      count_group (self, group, node->id, 1);
    }
  cs_placement_move_tags (self, group, node);
  if (self->assigned == NULL)
    self->assigned = g_hash_table_new (NULL, NULL);
  g_hash_table_insert (self->assigned, group, node->id);
  if (self->room != NULL)
    cs_room_put (self->room, group, node);
}

static char *
why_node_cannot (CsPlacement *self,
                 CsNode      *node)
{
  CsMember *member = cs_membership_find (self->engine->presence->membership, node->id);

  if (self->missing != NULL && g_hash_table_contains (self->missing, node->id))
    return g_strdup (_("it would also be down"));
  if (!cs_node_is_admitted (node) && (self->admitted == NULL || !g_hash_table_contains (self->admitted, node->id)))
    return g_strdup_printf (_("its state is %s"), cs_node_describe_state (node));
  if (cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED))
    return g_strdup (_("it is stopped"));
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    return g_strdup (_("it is paused"));
  if (!cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
    return g_strdup (_("it cannot host groups"));
  if ((member != NULL && !member->can_host) || (node->is_local && self->engine->shutdown->is_begun))
    return g_strdup (_("it is shutting down"));
  return NULL;
}

static char *
why_resource_cannot (CsPlacement *self,
                     CsResource  *resource,
                     CsNode      *node)
{
  if (!cs_resource_allows_owner (resource, node->id))
    return g_strdup_printf (_("it is not a possible owner of “%s”"), cs_resource_get_name (resource));
  if (!cs_presence_has_type (self->engine, node->id, cs_resource_get_type_name (resource)))
    return g_strdup_printf (_("it lacks the resource type “%s” for “%s”"), cs_resource_get_type_name (resource), cs_resource_get_name (resource));
  return NULL;
}

/* A group that a rule or lack of room has stopped keeps no rival from its node. */
static gboolean
is_evicted_from (CsPlacement *self,
                 CsGroup     *group,
                 CsNode      *node)
{
  const CsClaim *claim = self->room != NULL ? cs_ledger_get_claim (self->room->ledger, group) : NULL;

  return g_str_equal (cs_placement_get_owner (self, group), node->id)
         && ((claim != NULL && claim->is_waiting)
             || (!cs_placement_has_moved (self, group) && cs_placement_rules_evict (self->engine->model, group)));
}

/* Returns: (nullable): an enforced rival of @group that cannot be stopped on @node, wherever it should be */
CsGroup *
cs_placement_find_stuck_rival (CsPlacement *self,
                               CsGroup     *group,
                               CsNode      *node)
{
  CsModel *model = self->engine->model;
  g_autoptr(GPtrArray) peers = NULL;

  if (!cs_group_links_is_any_enforcing (model) || !cs_anti_affinity_is_tagged (group))
    return NULL;
  peers = cs_placement_list_peers (self, group);
  for (guint i = 0; i < peers->len; i++)
    {
      CsGroup *other = peers->pdata[i];

      for (guint j = 0; other->state == CS_GROUP_BLOCKED && j < other->resources->len; j++)
        if (cs_remains_are_told (other->resources->pdata[j]) && g_str_equal (cs_group_get_owner (other), node->id)
            && cs_anti_affinity_are_rivals (model, group, other, TRUE))
          return other;
    }
  return NULL;
}

/* Returns: (nullable): a group that should be online on @node, and that anti-affinity separates from @group */
CsGroup *
cs_placement_find_rival (CsPlacement *self,
                         CsGroup     *group,
                         CsNode      *node,
                         CsRivalKind  kind)
{
  gboolean only_enforced = kind == CS_RIVAL_ENFORCED || kind == CS_RIVAL_BLOCKING;
  gboolean only_staying = kind == CS_RIVAL_STAYING || kind == CS_RIVAL_BLOCKING;
  g_autoptr(GPtrArray) peers = NULL;

  if ((only_enforced && !cs_group_links_is_any_enforcing (self->engine->model)) || !cs_placement_is_crossed (self, group, node))
    return NULL;
  peers = cs_placement_list_peers (self, group);
  for (guint i = 0; i < peers->len; i++)
    {
      CsGroup *other = peers->pdata[i];

      if (cs_properties_get_boolean (&other->properties, CS_GROUP_PERSISTENT_STATE) && g_str_equal (cs_placement_get_place (self, other), node->id)
          && cs_anti_affinity_are_rivals (self->engine->model, group, other, only_enforced)
          && !is_evicted_from (self, other, node) && !(only_staying && cs_anti_affinity_displaces (self->engine->model, group, other)))
        return other;
    }
  return NULL;
}

/* Like cs_placement_is_crossed(), unless @group would displace all its rivals on @node. */
gboolean
cs_placement_would_share (CsPlacement *self,
                          CsGroup     *group,
                          CsNode      *node)
{
  return cs_placement_is_crossed (self, group, node)
         && (cs_placement_find_rival (self, group, node, CS_RIVAL_ENFORCED) == NULL
             || cs_placement_find_rival (self, group, node, CS_RIVAL_STAYING) != NULL);
}

static char *
why_rival_forbids (CsPlacement *self,
                   CsGroup     *group,
                   CsNode      *node)
{
  CsGroup *rival = cs_placement_find_rival (self, group, node, CS_RIVAL_BLOCKING);

  if (rival == NULL)
    rival = cs_placement_find_stuck_rival (self, group, node);
  return rival != NULL ? g_strdup_printf (_("it runs “%s”, and anti-affinity is enforced"), cs_group_get_name (rival)) : NULL;
}

static gboolean
has_type (GPtrArray      *resources,
          CsResourceType *type)
{
  for (guint i = 0; i < resources->len; i++)
    if (((CsResource *) resources->pdata[i])->type == type)
      return TRUE;
  return FALSE;
}

/* A group is asked about for one node after the other; most of its resources say the same as another one, or nothing. */
static void
ask_about (CsPlacement *self,
           CsGroup     *group)
{
  if (self->asked == group)
    return;
  self->asked = group;
  g_ptr_array_set_size (self->choosy, 0);
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->type == NULL || !has_type (self->choosy, resource->type) || cs_local_data_applies (self->engine, resource) ||
          g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS)) > 0)
        g_ptr_array_add (self->choosy, resource);
    }
}

/* Returns: (nullable): the demands of @group, if it needs room */
const CsClaim *
cs_placement_get_claim (CsPlacement   *self,
                        const CsGroup *group)
{
  const CsClaim *claim = self->room != NULL && self->room_mode != CS_ROOM_IGNORED ? cs_ledger_get_claim (self->room->ledger, group) : NULL;

  return claim != NULL && claim->is_wanted ? claim : NULL;
}

static char *
why_no_room (CsPlacement *self,
             CsGroup     *group,
             CsNode      *node)
{
  if (cs_placement_get_claim (self, group) == NULL
      || (self->room_mode == CS_ROOM_DISPLACING && cs_preemption_get_cost (self->engine, self->room, group, node) >= 0))
    return NULL;
  return cs_room_why_not (self->room, group, node);
}

/* The target of a move was judged when it was chosen. Call ask_about() first. */
static char *
why_data_stays (CsPlacement *self,
                CsGroup     *group,
                CsNode      *node)
{
  char *why = NULL;

  if (group == self->leaves_data || g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), node->id))
    return NULL;
  for (guint i = 0; i < self->choosy->len && why == NULL; i++)
    why = cs_local_data_why_not (self->engine, self->choosy->pdata[i], node);
  return why;
}

/**
 * cs_placement_why_not:
 * @self: a placement
 * @group: (nullable): a group; %NULL: any, as yet without resources
 * @node: a node
 *
 * Returns: (transfer full) (nullable): why it cannot own the group now, for people; %NULL: it can
 */
char *
cs_placement_why_not (CsPlacement *self,
                      CsGroup     *group,
                      CsNode      *node)
{
  char *why = why_node_cannot (self, node);

  if (group == NULL || why != NULL)
    return why;
  ask_about (self, group);
  for (guint i = 0; i < self->choosy->len && why == NULL; i++)
    why = why_resource_cannot (self, self->choosy->pdata[i], node);
  if (why == NULL)
    why = cs_placement_rules_why_not (self->engine->model, group, node);
  if (why == NULL)
    why = why_data_stays (self, group, node);
  if (why == NULL)
    why = why_rival_forbids (self, group, node);
  if (why == NULL && group->part != CS_PART_NONE)
    why = cs_clone_placement_why_not (self, group, node);
  if (why == NULL && group->part != CS_PART_NONE)
    why = cs_anchors_why_not (self, group, node);
  return why != NULL ? why : why_no_room (self, group, node);
}

guint
cs_placement_get_load (CsPlacement *self,
                       CsNode      *node)
{
  count (self);
  return self->loads[cs_placement_index_of (self, node->id)];
}

/* A placement for groups that are found running, which need no more room than they have. */
CsPlacement *
cs_placement_new_for_adoption (CsEngine *engine)
{
  CsPlacement *self = cs_placement_new (engine, NULL);

  self->room_mode = CS_ROOM_IGNORED;
  return self;
}
