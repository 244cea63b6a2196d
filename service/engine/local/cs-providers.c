/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-lease.h"
#include "cs-ownership.h"
#include "cs-phase.h"
#include "cs-phrase.h"
#include "cs-providers.h"
#include "cs-run.h"
#include "cs-timers.h"

/* What other groups mean for starting and stopping the resources of a group, and why it waits. */

/* Agents that elect a primary in their checks need a few rounds after the start. */
#define ELECTION_US (45 * G_TIME_SPAN_SECOND)
/* They set their attributes after the promotion. */
#define SETTLING_US (15 * G_TIME_SPAN_SECOND)
#define LOOK_AGAIN_US (5 * G_TIME_SPAN_SECOND)

static CsWhy *
describe_absence (CsGroup *provider, const CsLink *link)
{
  const char *name = cs_group_get_name (provider);

  if (!cs_properties_get_boolean (&provider->properties, CS_GROUP_PERSISTENT_STATE))
    return cs_why_new (CS_FORMAT (_ ("depends on group “%s”, which is offline"), name),
                       CS_FORMAT (_ ("run: cluster group online %s"), CS_WORD (name)));
  return cs_why_new (link->flags & CS_LINK_PRIMARY
                       ? CS_FORMAT (_ ("depends on the primary of group “%s”, which is not available"), name)
                       : CS_FORMAT (_ ("depends on group “%s”, which is not available"), name),
                     CS_FORMAT (_ ("for details, run: cluster group explain %s"), CS_WORD (name)));
}

/* Whether @group and @provider are on one node, or are being brought together. */
static gboolean
will_meet (CsEngine *self, CsGroup *group, CsGroup *provider)
{
  g_autoptr (CsPlacement) placement = NULL;

  if (g_str_equal (cs_group_get_owner (group), cs_group_get_owner (provider)) || cs_ownership_is_moving (group)
      || cs_ownership_is_moving (provider))
    return TRUE;
  placement = cs_placement_new (self, NULL);
  return cs_colocation_find_meeting (placement, group) != NULL;
}

/* Whether @clone may be about to give a part an owner. Its state rests on gossip, which is good enough to tell
 * "pending" from "blocked". Nothing announces the end of the wait, so @group looks again. */
static gboolean
is_forming (CsEngine *self, CsGroup *group, CsGroup *clone, gboolean needs_primary)
{
  gboolean is_electing = needs_primary && clone->state == CS_GROUP_PARTIAL
                         && self->now.wall_us < cs_engine_group_run (clone)->since_us + ELECTION_US;

  if (!cs_group_is_clone (clone) || !cs_properties_get_boolean (&clone->properties, CS_GROUP_PERSISTENT_STATE)
      || cs_group_is_held (clone) || cs_ownership_is_cold_held (self, clone)
      || (clone->state != CS_GROUP_PENDING && clone->state != CS_GROUP_OFFLINE && !is_electing))
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + LOOK_AGAIN_US);
  return TRUE;
}

static gboolean
has_just_formed (CsEngine *self, CsGroup *group, CsGroup *clone)
{
  if (!cs_group_is_clone (clone) || clone->state != CS_GROUP_ONLINE
      || self->now.wall_us >= cs_engine_group_run (clone)->since_us + SETTLING_US)
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + LOOK_AGAIN_US);
  return TRUE;
}

/* Whether a clone that @group depends on is starting, is electing its primary, or has only just done so. */
gboolean
cs_providers_are_forming (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      CsGroup *provider = cs_model_get_group (self->model, g_array_index (links, CsLink, i).provider);

      if (provider != NULL && (is_forming (self, group, provider, TRUE) || has_just_formed (self, group, provider)))
        return TRUE;
    }
  return FALSE;
}

static CsWhy *
describe_separation (CsEngine *self, CsGroup *group, CsGroup *provider, const CsLink *link)
{
  if (cs_group_links_is_tie (self->model, group, link))
    return cs_why_printf (_ ("must run on the same node as group “%s”, and no node can take both"),
                          cs_group_get_name (provider));
  return cs_why_printf (link->flags & CS_LINK_PRIMARY
                          ? _ ("must run on the same node as the primary of group “%s”, and cannot move there")
                          : _ ("must run on the same node as group “%s”, and cannot move there"),
                        cs_group_get_name (provider));
}

/* Whether @link will not be satisfied without an operator or a retry. @why is optional. */
static gboolean
is_out_of_reach (CsEngine *self, CsGroup *group, const CsLink *link, CsWhy **why)
{
  g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->model, link);
  CsGroup *named = cs_model_get_group (self->model, link->provider);
  gboolean is_elsewhere = FALSE;

  if (named == NULL)
    {
      CS_WHY_SET (why, cs_why_new (_ ("depends on a group that does not exist"), NULL));
      return TRUE;
    }
  for (guint i = 0; i < providers->len; i++)
    {
      if (!cs_phase_is_coming (self, providers->pdata[i]))
        continue;
      if (!(link->flags & CS_LINK_SAME_NODE) || will_meet (self, group, providers->pdata[i]))
        return FALSE;
      is_elsewhere = TRUE;
    }
  if (is_forming (self, group, named, (link->flags & CS_LINK_PRIMARY) != 0))
    return FALSE;
  CS_WHY_SET (why, is_elsewhere ? describe_separation (self, group, named, link) : describe_absence (named, link));
  return TRUE;
}

/* Whether a mandatory provider keeps @group from starting until something is fixed. Valid on every node. */
static gboolean
is_blocked (CsEngine *self, CsGroup *group, CsWhy **why)
{
  const GArray *links = cs_group_links_get (self->model, group);
  CsLinkFlags ignored = CS_LINK_OPTIONAL;

  if (links->len > 0 && cs_phase_read (self, group).kind >= CS_PHASE_ACTIVE)
    ignored |= CS_LINK_START_ONLY;
  for (guint i = 0; i < links->len; i++)
    if (!(g_array_index (links, CsLink, i).flags & ignored)
        && is_out_of_reach (self, group, &g_array_index (links, CsLink, i), why))
      return TRUE;
  return FALSE;
}

/* Returns: (nullable): the first provider that has not been online since revision @since. If the group @is_starting as
 * a whole, start-only providers count too, and optional ones while they are coming online. */
CsGroup *
cs_providers_find_awaited (CsEngine *self, CsGroup *group, guint64 since, gboolean is_starting)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      gboolean is_optional = (link->flags & CS_LINK_OPTIONAL) != 0;

      if (is_starting && cs_phase_awaits_own_instance (self, group, link))
        return cs_model_get_group (self->model, link->provider);
      if ((!is_starting && !cs_link_is_binding (link)) || cs_phase_find_ready (self, group, link, since) != NULL)
        continue;
      if (!is_optional || !is_out_of_reach (self, group, link, NULL))
        return cs_model_get_group (self->model, link->provider);
    }
  return NULL;
}

/* @awaited is nullable. */
static CsWhy *
describe_wait (CsEngine *self, CsGroup *group, CsGroup *awaited)
{
  const CsLink *link = awaited != NULL ? cs_group_links_find (self->model, group, awaited) : NULL;

  if (awaited == NULL)
    return cs_why_new (_ ("waiting for the cluster to record its start"), NULL);
  if (cs_phase_awaits_own_instance (self, group, link))
    return cs_why_printf (_ ("waiting for group “%s” to come online on the same node"), cs_group_get_name (awaited));
  return cs_why_printf (link->flags & CS_LINK_PRIMARY ? _ ("waiting for the primary of group “%s”")
                                                      : _ ("waiting for group “%s” to come online"),
                        cs_group_get_name (awaited));
}

/* The condition that the providers of the group are online, and have confirmed that for this start. */
CsRunVerdict
cs_providers_check (const CsRunCheck *check)
{
  CsEngine *self = check->engine;
  CsGroup *group = check->group, *awaited;
  const CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  gboolean is_cleared = run->clearance == CS_CLEARANCE_GRANTED;

  if (check->question == CS_QUESTION_BLOCKED)
    return is_blocked (self, group, check->why) ? CS_RUN_BLOCKED : CS_RUN_ALLOWED;
  if (check->question == CS_QUESTION_STAY)
    return run->is_unsupported && cs_ownership_is_mine (self, group)
             ? CS_RUN_REFUSE (check, CS_RUN_MUST_STOP,
                              describe_wait (self, group, cs_providers_find_awaited (self, group, 0, FALSE)))
             : CS_RUN_ALLOWED;
  if (cs_group_links_get (self->model, group)->len == 0 || !cs_ownership_is_mine (self, group))
    return CS_RUN_ALLOWED;
  awaited = cs_providers_find_awaited (self, group, is_cleared ? 0 : cs_phase_read (self, group).revision, !is_cleared);
  if (awaited == NULL && is_cleared)
    return CS_RUN_ALLOWED;
  if (is_blocked (self, group, check->why))
    return CS_RUN_BLOCKED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS, describe_wait (self, group, awaited));
}

/* Whether the dependents of @group have stopped, as far as they must. A node that cannot write to the log does not
 * wait, because they would never learn that they should stop. */
gboolean
cs_providers_may_stop (CsEngine *self, CsGroup *group)
{
  const CsPhaseRun *run = &cs_engine_group_run (group)->phase;

  if (run->supply == CS_SUPPLY_SERVING || run->is_unrecorded || !cs_group_links_is_provider (self->model, group)
      || !cs_lease_is_held (self) || group->stand_in != NULL)
    return TRUE;
  return run->supply != CS_SUPPLY_WITHDRAWING && cs_phase_find_user (self, group, TRUE) == NULL;
}
