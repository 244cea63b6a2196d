/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-definitions.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-live-moves.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-placement.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-ties.h"

/* Keeps the cluster's own decisions from rebooting a guest, and from repeating a failed migration without end. */

/* Returns why a move must not stop a running resource in the tie of @group, which could not start again, or NULL. */
char *
cs_live_moves_why_no_restart (CsEngine *self, CsGroup *group, gboolean is_cold)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  char *conflict = NULL;

  for (guint i = 0; i < members->len; i++)
    {
      CsGroup *member = members->pdata[i];

      for (guint j = 0; j < member->resources->len && conflict == NULL; j++)
        if (((CsResource *) member->resources->pdata[j])->state == CS_RESOURCE_ONLINE)
          conflict = cs_definitions_dup_conflict (self, member->resources->pdata[j]);
      if (conflict != NULL
          && (is_cold || cs_migration_get_guest (self, member) == NULL || cs_migration_is_declined (self, member)))
        return conflict;
      g_clear_pointer (&conflict, g_free);
    }
  return NULL;
}

/* Whether automatic moves leave the tie of @group alone for now. %CS_TIMER_MIGRATION announces the end. */
gboolean
cs_live_moves_are_paused (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  g_autofree char *conflict = cs_live_moves_why_no_restart (self, group, TRUE);

  for (guint i = 0; i < members->len; i++)
    if (cs_migration_has_stayed (self, members->pdata[i])
        && cs_migration_get_age (self, members->pdata[i]) < CS_MIGRATION_PAUSE_US)
      return TRUE;
  return conflict != NULL;
}

/* Chooses the best node for a group that leaves its owner, among those to which no guest of its tie has failed to
 * migrate. */
gboolean
cs_live_moves_choose (CsPlacement *placement, CsGroup *group, CsPlace *place)
{
  placement->is_live = TRUE;
  cs_placement_choose (placement, group, CS_PLACE_BEST, cs_group_get_owner (group), place);
  placement->is_live = FALSE;
  return place->node != NULL;
}

static gboolean
has_untried_node (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto (CsPlace) place = { NULL };

  return cs_live_moves_choose (placement, group, &place);
}

/* Returns why @group stays although its owner is being drained or stopped, or NULL. */
char *
cs_live_moves_why_no_drain (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  char *conflict;

  if (self->shutdown->is_begun && cs_ownership_is_mine (self, group))
    return NULL;
  conflict = cs_live_moves_why_no_restart (self, group, FALSE);
  if (conflict != NULL)
    return conflict;
  for (guint i = 0; i < members->len; i++)
    if (cs_migration_has_stayed (self, members->pdata[i]) && !has_untried_node (self, group))
      return cs_migration_describe_failure (self, members->pdata[i]);
  return NULL;
}

/* Whether a guest on the node of @instance depends on it, directly or through other instances. */
static gboolean
serves_guest (CsEngine *self, CsGroup *instance, gboolean must_be_leaving)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, instance);

  for (guint i = 0; i < dependents->len; i++)
    {
      CsGroup *dependent = dependents->pdata[i];

      if (!g_strv_contains (cs_ownership_get_hosts (self, dependent).ids, instance->node))
        continue;
      if (dependent->part == CS_PART_INSTANCE ? serves_guest (self, dependent, must_be_leaving)
                                              : cs_migration_get_guest (self, dependent) != NULL
                                                  && (!must_be_leaving || cs_live_moves_keep_running (self, dependent)))
        return TRUE;
    }
  return FALSE;
}

/* Whether @group keeps running on an owner that it must leave: it can leave live, or it serves a guest that can. */
gboolean
cs_live_moves_keep_running (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = NULL;
  g_auto (CsPlace) place = { NULL };

  if (group->part == CS_PART_INSTANCE)
    return serves_guest (self, group, TRUE);
  if (cs_migration_get_guest (self, group) == NULL || cs_migration_is_declined (self, group)
      || cs_group_is_maintained (group))
    return FALSE;
  if (cs_ownership_is_moving (group) || cs_migration_is_active (group))
    return !cs_migration_is_abandoned (self, group);
  placement = cs_placement_new (self, NULL);
  return !cs_group_is_held (group)
         && cs_placement_choose (placement, group, CS_PLACE_BEST, cs_group_get_owner (group), &place);
}

/* Whether stopping @instance would stop a guest. */
gboolean
cs_live_moves_need_instance (CsEngine *self, CsGroup *instance)
{
  return serves_guest (self, instance, FALSE);
}

/* Returns an instance on the target that @group needs and that is not online, or NULL. */
CsGroup *
cs_live_moves_find_missing_instance (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *clone = cs_model_get_group (self->model, link->provider), *instance;

      if (clone == NULL || !cs_group_is_clone (clone) || (link->flags & CS_LINK_PRIMARY))
        continue;
      instance = cs_clone_get_instance (clone, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
      if (instance != NULL && cs_phase_read (self, instance).kind != CS_PHASE_ONLINE
          && ((link->flags & CS_LINK_SAME_NODE) || cs_phase_is_coming (self, instance)))
        return instance;
    }
  return NULL;
}

/* Whether that instance is starting, or is about to be assigned to a target that has just been resumed. */
gboolean
cs_live_moves_await_instance (CsEngine *self, CsGroup *group)
{
  CsGroup *instance =
    cs_migration_get_guest (self, group) != NULL ? cs_live_moves_find_missing_instance (self, group) : NULL;
  g_autoptr (CsPlacement) placement = NULL;
  g_autofree char *why_not = NULL;

  if (instance == NULL || *cs_group_get_owner (instance) != '\0')
    return instance != NULL && cs_phase_is_coming (self, instance);
  placement = cs_placement_new (self, NULL);
  why_not = cs_placement_why_not (placement, instance, cs_model_get_node (self->model, instance->node));
  return why_not == NULL && cs_group_is_desired (instance) && !cs_group_is_held (instance)
         && cs_properties_get_uint (&instance->clone->properties, CS_GROUP_INSTANCE_COUNT) == 0;
}
