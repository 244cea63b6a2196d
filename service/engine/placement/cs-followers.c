/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-run.h"
#include "cs-ties.h"
#include "cs-trial.h"

/* The groups that are tied to a primary role are its followers. These are the limits within which they move it.
 * A follower may be the primary role of another clone. */

/* The ranks of more primaries could overflow their sum. */
#define MOST_RANKED 256

/* Whether @group is a primary role without a usable node. Only the coordinator assigns such a role, by score. */
gboolean
cs_followers_is_vacant (CsPlacement *placement, CsGroup *group)
{
  CsNode *node;

  if (group->part != CS_PART_PRIMARY)
    return FALSE;
  node = cs_model_get_node (placement->engine->model, cs_placement_get_place (placement, group));
  return node == NULL || cs_ownership_is_stopped (node);
}

/* Whether @group needs @provider. A tie also has the other providers of a follower, which can run without it. */
static gboolean
needs (CsModel *model, CsGroup *group, CsGroup *provider)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (model, group);

  return g_ptr_array_find (needed, provider, NULL);
}

/* Whether a move of @group takes along a primary that it needs. */
gboolean
cs_followers_pulls (CsPlacement *placement, CsGroup *group)
{
  g_autoptr (GPtrArray) needed = cs_ties_list_needed_primaries (placement->engine->model, group);

  for (guint i = 0; i < needed->len && !placement->is_recovery; i++)
    if (!cs_followers_is_vacant (placement, needed->pdata[i]))
      return TRUE;
  return FALSE;
}

static gboolean
cannot_run_beside (CsPlacement *placement, CsGroup *member, CsGroup *primary)
{
  return !cs_followers_is_vacant (placement, primary) && !cs_followers_is_vacant (placement, member)
         && (cs_placement_rules_evict (placement->engine->model, member)
             || (!g_str_equal (cs_placement_get_owner (placement, member), cs_placement_get_owner (placement, primary))
                 && !g_str_equal (cs_placement_get_place (placement, member),
                                  cs_placement_get_place (placement, primary))));
}

/* Whether @member cannot run where its primaries are now, and therefore loses nothing if they move. A plain group that
 * needs no primary is compared with @primary. */
gboolean
cs_followers_is_stranded (CsPlacement *placement, CsGroup *member, CsGroup *primary)
{
  g_autoptr (GPtrArray) needed = cs_ties_list_needed_primaries (placement->engine->model, member);

  for (guint i = 0; i < needed->len; i++)
    if (cannot_run_beside (placement, member, needed->pdata[i]))
      return TRUE;
  return needed->len == 0 && member->part == CS_PART_NONE && cannot_run_beside (placement, member, primary);
}

/* Adds up the ranks of all primaries in the tie of @group, so that each member chooses the same node. */
gint64
cs_followers_rank (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (placement->engine->model, group);
  gint64 rank = 0;

  for (guint i = 0; i < MIN (primaries->len, MOST_RANKED); i++)
    rank += cs_clone_placement_rank (placement->engine, primaries->pdata[i], node);
  return rank;
}

/* Returns: (transfer full) (nullable): why no follower may take @primary to @node, even if it can be promoted there */
char *
cs_followers_why_no_pull (CsPlacement *placement, CsGroup *primary, CsNode *node)
{
  if (placement->is_recovery
      || (!cs_placement_has_moved (placement, primary) && cs_ownership_is_free (placement->engine, primary)))
    return g_strdup_printf (_ ("it is not the primary of “%s”"), cs_group_get_name (primary));
  return cs_followers_why_not_again (placement, primary, node);
}

/* Returns: (transfer full) (nullable): why a failure of @primary keeps its tie from moving to @node */
char *
cs_followers_why_not_again (CsPlacement *placement, CsGroup *primary, CsNode *node)
{
  if (!placement->ignores_failures && cs_fitness_get_wait (placement, primary, node, CS_TO_FOLLOW) > 0)
    return g_strdup_printf (
      _ ("it recently failed as the primary of “%s” (“cluster group clear %s” allows another try)"),
      cs_group_get_name (primary), CS_WORD (cs_group_get_name (primary)));
  return NULL;
}

static gboolean
is_promoted (CsEngine *engine, CsGroup *primary)
{
  if (cs_group_links_has_any (engine->model, primary))
    return cs_phase_read (engine, primary).kind == CS_PHASE_ONLINE;
  for (guint i = 0; i < primary->resources->len; i++)
    {
      const CsResource *role = primary->resources->pdata[i];

      if (role->is_role && role->state == CS_RESOURCE_ONLINE)
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_placed_on (CsPlacement *placement, CsGroup *group, const char *node)
{
  return g_str_equal (cs_placement_get_place (placement, group), node);
}

/* Whether the role @member cannot be promoted until @group, or the role itself, has moved. */
static gboolean
awaits_move (CsPlacement *placement, CsGroup *member, CsGroup *group)
{
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (placement->engine->model, member);

  for (guint i = 1; i < needed->len && !cs_followers_is_vacant (placement, member); i++)
    if (needed->pdata[i] == group
        || !is_placed_on (placement, needed->pdata[i], cs_placement_get_place (placement, member)))
      return TRUE;
  return FALSE;
}

/* @exempt: (nullable): a role that may move before its promotion */
static gboolean
await_promotion (CsPlacement *placement, CsGroup *group, CsNode *node, const CsGroup *exempt)
{
  CsEngine *engine = placement->engine;
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (engine->model, group);
  gboolean moves_primary = FALSE;

  for (guint i = 0; i < primaries->len; i++)
    moves_primary |= !is_placed_on (placement, primaries->pdata[i], node->id)
                     && (!cs_followers_is_vacant (placement, primaries->pdata[i])
                         || needs (engine->model, group, primaries->pdata[i]));
  for (guint i = 0;
       i < primaries->len && moves_primary && cs_trial_get (engine->model) == NULL && placement->owners == NULL; i++)
    {
      CsGroup *member = primaries->pdata[i];

      if (member == exempt || !cs_group_is_desired (member) || is_promoted (engine, member)
          || awaits_move (placement, member, group))
        continue;
      if (cs_phase_is_coming (engine, member) || needs (engine->model, group, member))
        return TRUE;
    }
  return FALSE;
}

/* Whether an automatic move of @group to @node must wait for a promotion in its tie. The node with the best score may
 * have the newest data, and only a switchover passes that data on. No primary is demoted either to join one whose
 * promotion may still fail. Plans and forecasts assume that promotions succeed. */
gboolean
cs_followers_await_promotion (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  return await_promotion (placement, group, node, NULL);
}

/* Like cs_followers_await_promotion(), for a @group that cannot be promoted where it is. */
gboolean
cs_followers_await_others (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  return await_promotion (placement, group, node, group);
}

/* Returns the microseconds until @group may take its primary to one more node, or 0 if time changes nothing. */
gint64
cs_followers_get_wait (CsPlacement *placement, CsGroup *group)
{
  CsModel *model = placement->engine->model;
  g_autoptr (GPtrArray) members = cs_ties_find_primary (model, group) != NULL ? cs_ties_collect (model, group) : NULL;
  gint64 wait_us = 0;

  for (guint i = 0; members != NULL && i < members->len; i++)
    for (guint j = 0; j < placement->nodes->len; j++)
      {
        gint64 rest_us = cs_fitness_get_wait (placement, members->pdata[i], placement->nodes->pdata[j], CS_TO_FOLLOW);

        if (rest_us > 0 && (wait_us == 0 || rest_us < wait_us))
          wait_us = rest_us;
      }
  return wait_us;
}

/* A score or an instance has changed, so @primary and its followers may be able to go to another node. */
void
cs_followers_mark (CsEngine *engine, CsGroup *primary)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (engine->model, primary);

  engine->due->coordinator |= members->len > 1 || cs_group_links_is_any_enforcing (engine->model);
  for (guint i = 0; i < members->len; i++)
    {
      CsGroup *member = members->pdata[i];

      cs_engine_mark_group (engine, member);
      engine->due->failback |= cs_ownership_is_mine (engine, member)
                               && cs_properties_get_boolean (&member->properties, CS_GROUP_AUTO_FAILBACK);
    }
}
