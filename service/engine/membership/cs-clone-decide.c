/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-decide.h"
#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-dictionary.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover-history.h"
#include "cs-followers.h"
#include "cs-instance-choice.h"
#include "cs-node-loss.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-rescue.h"
#include "cs-ties.h"

/* The coordinator's part in clones: which nodes have an instance, and who gets a primary role that nobody runs. */

static void
add_event (CsDecision *self, CsGroup *instance, const char *kind, const char *format)
{
  const char *node = cs_model_get_name (self->engine->model, CS_OBJECT_NODE, instance->node);
  g_autofree char *message = g_strdup_printf (format, cs_group_get_name (instance), node);

  cs_transaction_add_event (cs_decision_get_change (self),
                            cs_event_new (self->engine->now.wall_us, CS_EVENT_INFO, kind, instance->path,
                                          cs_group_get_name (instance), NULL,
                                          g_variant_new_parsed ("{'instance': <%s>}", node), message));
}

/* Returns the evidence that the owner of @part no longer runs it, or NULL. A node that is just returning keeps its
 * parts. */
static const char *
why_void (CsDecision *self, CsGroup *part)
{
  CsNode *owner = cs_model_get_node (self->engine->model, cs_group_get_owner (part));

  if (owner != NULL && g_hash_table_contains (self->admitted, owner->id))
    return NULL;
  return cs_node_loss_why_free (self, part);
}

static void
give (CsDecision *self, CsGroup *part, CsNode *node)
{
  CsNode *owner = cs_model_get_node (self->engine->model, cs_group_get_owner (part));
  g_autofree char *name_key = cs_engine_key (CS_OBJECT_GROUP, part->clone->id, "Name");

  if (owner != NULL)
    cs_decision_require_node (self, owner);
  if (node != NULL)
    cs_decision_require_node (self, node);
  cs_transaction_add_condition (cs_decision_get_change (self), CS_CONDITION_EXISTS, name_key, NULL, 0);
  cs_ownership_give (self->engine, cs_decision_get_change (self), part, node);
}

/* Returns the steady time until which a stopped node keeps its instance, because it is booting or has just returned. */
static gint64
get_awaited (CsEngine *engine, const CsNode *node)
{
  if (node->is_up && node->incarnation != cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION))
    return engine->presence->joined_us + CS_CLONE_GRACE_US;
  return cs_presence_get_awaited (engine, node->id);
}

/* Takes the instances away from nodes that have stopped. Returns their number. */
static guint
release_instances (CsDecision *self, CsGroup *clone)
{
  guint count = 0;

  for (guint i = 0; i < clone->instances->len && !cs_group_is_held (clone); i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      gint64 awaited_us;

      if (*cs_group_get_owner (instance) == '\0' || why_void (self, instance) == NULL)
        continue;
      awaited_us = get_awaited (self->engine, cs_model_get_node (self->engine->model, instance->node));
      if (awaited_us > self->engine->now.steady_us)
        {
          cs_due_coordinate_at (self->engine, awaited_us);
          continue;
        }
      give (self, instance, NULL);
      add_event (self, instance, "instance-removed", _ ("Group “%s” no longer has an instance on node “%s”"));
      count++;
    }
  return count;
}

static void
add_instances (CsDecision *self, CsPlacement *placement, const CsGroup *clone)
{
  g_autoptr (GPtrArray) added = cs_instance_choice_add (placement, clone);

  for (guint i = 0; i < added->len; i++)
    {
      CsGroup *instance = added->pdata[i];

      give (self, instance, cs_model_get_node (self->engine->model, instance->node));
      add_event (self, instance, "instance-added", _ ("Group “%s” has an instance on node “%s”"));
    }
}

/* InstanceCount was lowered. */
static void
remove_surplus (CsDecision *self, CsPlacement *placement, CsGroup *clone)
{
  guint wanted = cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT);
  g_autoptr (GPtrArray) staying = NULL;

  if (wanted == 0 || cs_clone_count_instances (clone) <= wanted || placement->n_released > 0
      || cs_group_is_held (clone))
    return;
  staying = g_ptr_array_new ();
  for (guint i = 0; i < clone->instances->len; i++)
    if (*cs_group_get_owner (clone->instances->pdata[i]) != '\0'
        && !cs_ownership_is_moving (clone->instances->pdata[i]))
      g_ptr_array_add (staying, clone->instances->pdata[i]);
  cs_instance_choice_sort (placement, staying);
  for (guint i = wanted; i < staying->len; i++)
    cs_ownership_send (self->engine, cs_decision_get_change (self), staying->pdata[i], NULL,
                       _ ("InstanceCount was lowered"));
}

static void
tell_of_primary (CsDecision *self, CsGroup *primary, const CsPlace *place, const char *basis)
{
  gboolean is_failover = *cs_group_get_owner (primary) != '\0';
  const char *name = cs_group_get_name (primary), *node = place->node != NULL ? cs_node_get_name (place->node) : "";
  g_autofree char *message = place->node != NULL
                               ? g_strdup_printf (_ ("Node “%s” was chosen as primary of group “%s”"), node, name)
                               : g_strdup_printf (_ ("Group “%s” has lost its primary"), name);
  GVariantBuilder inputs;

  g_variant_builder_init (&inputs, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add_all (&inputs, place->inputs);
  cs_dictionary_add (&inputs, "basis", g_variant_new_string (basis));
  cs_dictionary_add (&inputs, "node", g_variant_new_string (node));
  cs_transaction_add_event (cs_decision_get_change (self),
                            cs_event_new (self->engine->now.wall_us, is_failover ? CS_EVENT_WARNING : CS_EVENT_INFO,
                                          place->node == NULL ? "group-blocked"
                                          : is_failover       ? "failover"
                                                              : "group-placed",
                                          primary->path, name, place->node != NULL ? place->rule : "NoNode",
                                          g_variant_builder_end (&inputs), message));
}

/* Only time ends a back-off. */
static void
await_back_offs (CsPlacement *placement, CsGroup *primary, gboolean is_dependent)
{
  CsEngine *engine = placement->engine;
  gint64 pull_us = is_dependent ? cs_followers_get_wait (placement, primary) : 0;

  if (pull_us > 0)
    cs_due_coordinate_at (engine, engine->now.steady_us + pull_us);
  for (guint i = 0; i < primary->clone->instances->len && primary->failovers->len > 0; i++)
    {
      gint64 wait_us =
        cs_failover_get_back_off (engine, primary, ((CsGroup *) primary->clone->instances->pdata[i])->node);

      if (wait_us > 0)
        cs_due_coordinate_at (engine, engine->now.steady_us + wait_us);
    }
}

static gboolean
may_pull_tie (CsPlacement *placement, CsGroup *primary, CsNode *node)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, primary);

  for (guint i = 1; i < members->len; i++)
    if (cs_ownership_is_moving (members->pdata[i]))
      return FALSE;
  return !cs_followers_await_others (placement, primary, node);
}

/* Returns whether the role gets a new owner. */
static gboolean
place_primary (CsDecision *self, CsPlacement *placement, CsGroup *primary)
{
  const char *basis = why_void (self, primary), *owner = cs_group_get_owner (primary);
  const char *from = *owner != '\0' ? owner : cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER);
  g_auto (CsPlace) place = { NULL };
  g_autoptr (CsWhy) why_wait = NULL;
  gboolean is_dependent, pulls;
  gint64 until_us;

  if (basis == NULL || (cs_group_is_held (primary) && *from != '\0'))
    return FALSE;
  is_dependent = cs_ties_is_dependent_primary (self->engine->model, primary);
  /* Other changes may be placing its tie. The next decision follows at once. */
  if (is_dependent && self->change != NULL && self->change->changes->len > 0)
    return FALSE;
  pulls = cs_rescue_elect (placement, primary, *owner != '\0' ? CS_PLACE_NODE_LOSS : CS_PLACE_START, from, &place);
  if (place.node != NULL)
    why_wait = cs_clone_placement_why_wait (self->engine, primary, place.node, &until_us);
  if (why_wait != NULL)
    {
      cs_due_coordinate_at (self->engine, until_us);
      place.node = NULL;
    }
  if (pulls && place.node != NULL && !may_pull_tie (placement, primary, place.node))
    place.node = NULL;
  if (place.node == NULL)
    await_back_offs (placement, primary, is_dependent);
  if (place.node == NULL && *owner == '\0')
    return FALSE;
  if (*owner != '\0')
    cs_failover_note (self->engine, cs_decision_get_change (self), primary, FALSE);
  if (place.node != NULL)
    cs_placement_assign (placement, primary, place.node);
  give (self, primary, place.node);
  if (place.node != NULL || cs_properties_get_boolean (&primary->properties, CS_GROUP_PERSISTENT_STATE))
    tell_of_primary (self, primary, &place, basis);
  if (pulls && place.node != NULL)
    cs_colocation_send_companions (placement, self->change, primary, place.node, FALSE);
  return place.node != NULL;
}

void
cs_clone_decide (CsDecision *self)
{
  g_autoptr (GPtrArray) clones = cs_ties_order_clones (self->engine->model);
  g_autoptr (CsPlacement) placement = clones->len > 0 ? cs_placement_new (self->engine, self->admitted) : NULL;

  for (guint i = 0; i < clones->len; i++)
    {
      CsGroup *clone = clones->pdata[i];

      placement->is_recovery = TRUE;
      placement->n_released = release_instances (self, clone);
      add_instances (self, placement, clone);
      remove_surplus (self, placement, clone);
      /* One role at a time, so that no node gets two. The next decision follows at once. */
      for (guint j = 0; j < clone->primaries->len; j++)
        if (place_primary (self, placement, clone->primaries->pdata[j]))
          break;
    }
}
