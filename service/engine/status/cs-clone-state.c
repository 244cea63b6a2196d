/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-reason.h"
#include "cs-run.h"
#include "cs-timers.h"
#include "cs-volumes.h"

/* The state of a clone and of its resources follows from the states of their parts. */

static gboolean
is_owned (CsGroup *part)
{
  return *cs_group_get_holder (part) != '\0';
}

static char *
locate (CsEngine *self, CsGroup *part, const char *text)
{
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_holder (part));

  return text != NULL && node != NULL ? g_strdup_printf (_ ("on node “%s”: %s"), node, text) : g_strdup (text);
}

static CsWhy *
locate_why (CsEngine *self, CsGroup *part, const CsWhy *why)
{
  g_autofree char *cause = why != NULL ? locate (self, part, why->cause) : NULL;

  return why != NULL ? cs_why_restate (why, "%s", cause) : NULL;
}

/* Takes @value. Returns whether @text has changed. */
static gboolean
replace (char **text, char *value)
{
  gboolean is_changed = g_strcmp0 (*text, value) != 0;

  g_free (*text);
  *text = value;
  return is_changed;
}

/* A resource shows the part with the highest weight. It is online as long as any instance is. */
static guint
weigh (CsResource *part)
{
  static const guint weights[] = { [CS_RESOURCE_OFFLINE] = 1,         [CS_RESOURCE_FAILED] = 2,
                                   [CS_RESOURCE_UNKNOWN] = 3,         [CS_RESOURCE_ONLINE_PENDING] = 4,
                                   [CS_RESOURCE_OFFLINE_PENDING] = 5, [CS_RESOURCE_ONLINE] = 6 };

  if (part->is_role)
    return 0;
  return cs_remains_are_told (part) ? G_MAXUINT : 2 * weights[part->state] + (is_owned (part->group) ? 1 : 0);
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  return *(const gint64 *) a < *(const gint64 *) b ? -1 : *(const gint64 *) a > *(const gint64 *) b;
}

static void
derive_resource (CsEngine *self, CsResource *resource)
{
  guint n_failures = resource->failures->len;
  g_autoptr (CsWhy) why = NULL;
  CsResource *shown = NULL;
  gboolean is_changed;

  cs_engine_untouch (resource);
  g_array_set_size (resource->failures, 0);
  for (guint i = 0; i < resource->parts->len; i++)
    {
      CsResource *part = resource->parts->pdata[i];

      if (shown == NULL || weigh (part) > weigh (shown))
        shown = part;
      if (is_owned (part->group))
        g_array_append_vals (resource->failures, part->failures->data, part->failures->len);
    }
  if (shown == NULL)
    return;
  g_array_sort (resource->failures, compare_times);
  is_changed = resource->state != shown->state || resource->failures->len != n_failures
               || resource->cannot_stop != shown->cannot_stop;
  if (resource->state != shown->state)
    resource->state_since_us = self->now.wall_us;
  resource->state = shown->state;
  resource->cannot_stop = shown->cannot_stop;
  is_changed |= replace (&resource->detail, locate (self, shown->group, shown->detail));
  why = shown->cannot_stop ? cs_why_copy (shown->why) : locate_why (self, shown->group, shown->why);
  is_changed |= cs_why_store (&resource->why, &resource->reason, why);
  if (is_changed)
    cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
}

/* Whether the coordinator is about to give some node an instance. */
gboolean
cs_clone_state_expects_instance (CsEngine *self, CsGroup *clone)
{
  g_autoptr (CsPlacement) placement = NULL;

  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      CsNode *node = cs_model_get_node (self->model, instance->node);
      g_autofree char *why_not = NULL;

      if (is_owned (instance) || !node->is_up)
        continue;
      if (placement == NULL)
        placement = cs_placement_new (self, NULL);
      why_not = cs_placement_why_not (placement, instance, node);
      if (why_not == NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether a primary role has no owner although there is an instance for it. */
gboolean
cs_clone_state_lacks_primary (CsEngine *self, CsGroup *clone)
{
  guint owned = 0;
  gboolean is_wanted = FALSE;

  for (guint i = 0; i < clone->primaries->len; i++)
    owned += is_owned (clone->primaries->pdata[i]) ? 1 : 0;
  for (guint i = 0; i < clone->resources->len; i++)
    is_wanted |=
      cs_resource_is_promotable (clone->resources->pdata[i]) && cs_decide_wants (self, clone->resources->pdata[i]);
  return is_wanted && owned < MIN (clone->primaries->len, cs_clone_count_instances (clone));
}

/* Returns why @primary has no owner. @is_pending says whether it is going to get one without a new score or an
 * operator. */
CsWhy *
cs_clone_state_why_vacant (CsEngine *self, CsGroup *primary, gboolean *is_pending)
{
  const char *last = cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto (CsPlace) place = { NULL };
  gint64 until_us;
  CsWhy *why;

  *is_pending = FALSE;
  if (cs_group_is_held (primary) && *last != '\0')
    return cs_why_new (_ ("no instance is promoted while the group is on hold"),
                       CS_FORMAT (_ ("run: cluster group release %s"), CS_WORD (cs_group_get_name (primary))));
  *is_pending = cs_group_is_importing (primary->clone);
  if (*is_pending)
    return cs_why_new (_ ("the data is being copied to its new volume"), NULL);
  if (!cs_placement_choose (placement, primary, CS_PLACE_START, last, &place))
    return cs_why_take (g_steal_pointer (&place.why_not));
  *is_pending = TRUE;
  why = cs_clone_placement_why_wait (self, primary, place.node, &until_us);
  return why != NULL ? why : cs_why_printf (_ ("node “%s” is about to be promoted"), cs_node_get_name (place.node));
}

typedef struct
{
  guint states[CS_GROUP_UNKNOWN + 1];
  guint count;
  CsGroup *troubled; /* (nullable): the first part with a reason */
} Tally;

static void
count_parts (Tally *tally, const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    {
      CsGroup *part = parts->pdata[i];

      if (!is_owned (part) || (part->part == CS_PART_PRIMARY && part->resources->len == 0))
        continue;
      tally
        ->states[cs_ownership_is_moving (part) && part->state != CS_GROUP_BLOCKED ? CS_GROUP_PENDING : part->state]++;
      tally->count++;
      if (tally->troubled == NULL && part->reason != NULL)
        tally->troubled = part;
    }
}

static CsGroupState
sum_up (const Tally *tally)
{
  static const CsGroupState worst_first[] = { CS_GROUP_BLOCKED, CS_GROUP_FAILED, CS_GROUP_UNKNOWN };

  if (tally->states[CS_GROUP_PENDING] > 0)
    return CS_GROUP_PENDING;
  if (tally->states[CS_GROUP_ONLINE] + tally->states[CS_GROUP_PARTIAL] > 0)
    return tally->states[CS_GROUP_ONLINE] == tally->count ? CS_GROUP_ONLINE : CS_GROUP_PARTIAL;
  for (guint i = 0; i < G_N_ELEMENTS (worst_first); i++)
    if (tally->states[worst_first[i]] > 0)
      return worst_first[i];
  return CS_GROUP_OFFLINE;
}

/* Returns what the clone lacks apart from the parts that it has, or NULL. May lower @state. */
static CsWhy *
find_lack (CsEngine *self, CsGroup *clone, CsGroupState *state)
{
  guint wanted = cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT),
        count = cs_clone_count_instances (clone);
  gboolean is_pending = FALSE;
  CsWhy *why = NULL;

  if (cs_clone_state_expects_instance (self, clone))
    is_pending = TRUE;
  else if (count == 0)
    why = cs_why_new (_ ("no node can run an instance"), NULL);
  else if (cs_clone_state_lacks_primary (self, clone) && (*state == CS_GROUP_ONLINE || *state == CS_GROUP_PARTIAL))
    why = cs_clone_state_why_vacant (self, cs_clone_get_primary (clone, ""), &is_pending);
  else if (count < wanted && *state == CS_GROUP_ONLINE)
    why = cs_why_printf (_ ("only %u of %u instances have a node (InstanceCount)"), count, wanted);
  if (is_pending || why != NULL)
    *state = is_pending ? CS_GROUP_PENDING : count == 0 ? CS_GROUP_BLOCKED : CS_GROUP_PARTIAL;
  if (is_pending)
    g_clear_pointer (&why, cs_why_free);
  return why;
}

/* Sets the states and reasons that users see of @clone. */
void
cs_clone_state_derive (CsEngine *self, CsGroup *clone)
{
  Tally tally = { 0 };
  CsGroupState state;
  g_autoptr (CsWhy) reason = NULL;

  g_ptr_array_unref (cs_engine_take_touched (clone));
  for (guint i = 0; i < clone->resources->len; i++)
    derive_resource (self, clone->resources->pdata[i]);
  count_parts (&tally, clone->primaries);
  count_parts (&tally, clone->instances);
  state = sum_up (&tally);
  if (cs_properties_get_boolean (&clone->properties, CS_GROUP_PERSISTENT_STATE))
    reason = find_lack (self, clone, &state);
  if (reason == NULL && tally.troubled != NULL && state != CS_GROUP_ONLINE)
    reason = locate_why (self, tally.troubled, tally.troubled->why);
  if (cs_why_store (&clone->why, &clone->reason, reason) || state != clone->state)
    cs_model_touch (self->model, CS_OBJECT_GROUP, clone->id);
  cs_run_set_group_state (self, clone, state, 0);
}
