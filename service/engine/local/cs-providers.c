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
#define LOOK_AGAIN_US (5 * G_TIME_SPAN_SECOND)

static char *
describe_absence (CsGroup *provider, const CsLink *link)
{
  const char *name = cs_group_get_name (provider);

  if (!cs_properties_get_boolean (&provider->properties, CS_GROUP_PERSISTENT_STATE))
    return cs_phrase_with_hint (CS_FORMAT (_("depends on group “%s”, which is offline"), name),
                                           CS_FORMAT (_("run: cluster group online %s"), CS_WORD (name)));
  return cs_phrase_with_hint (
    link->flags & CS_LINK_PRIMARY
    ? CS_FORMAT (_("depends on the primary of group “%s”, which is not available"), name)
    : CS_FORMAT (_("depends on group “%s”, which is not available"), name),
                 CS_FORMAT (_("for details, run: cluster group explain %s"), CS_WORD (name)));
}

/* Whether @group and @provider are on one node, or are being brought together. */
static gboolean
will_meet (CsEngine *self, CsGroup *group, CsGroup *provider)
{
  g_autoptr(CsPlacement) placement = NULL;

  if (g_str_equal (cs_group_get_owner (group), cs_group_get_owner (provider)) || cs_ownership_is_moving (group)
      || cs_ownership_is_moving (provider))
    return TRUE;
  placement = cs_placement_new (self, NULL);
  return cs_colocation_find_meeting (placement, group) != NULL;
}

/* Whether @clone may be about to give a part an owner. Its state rests on gossip, which is good enough to tell
 * "pending" from "blocked". Nothing announces the end of the wait, so @group looks again. */
static gboolean
is_forming (CsEngine *self, CsGroup *group, CsGroup *clone, const CsLink *link)
{
  gboolean is_electing = (link->flags & CS_LINK_PRIMARY) && clone->state == CS_GROUP_PARTIAL
                         && self->now.wall_us < cs_engine_group_run (clone)->since_us + ELECTION_US;

  if (!cs_group_is_clone (clone) || !cs_properties_get_boolean (&clone->properties, CS_GROUP_PERSISTENT_STATE)
      || cs_group_is_held (clone) || cs_ownership_is_cold_held (self, clone)
      || (clone->state != CS_GROUP_PENDING && clone->state != CS_GROUP_OFFLINE && !is_electing))
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_PROVIDER, group->id, self->now.steady_us + LOOK_AGAIN_US);
  return TRUE;
}

/* Why @link will not be satisfied without an operator or a retry. NULL: it is, or waiting helps. */
static char *
why_out_of_reach (CsEngine *self, CsGroup *group, const CsLink *link)
{
  g_autoptr(GPtrArray) providers = cs_group_links_resolve (self->model, link);
  CsGroup *named = cs_model_get_group (self->model, link->provider);
  gboolean is_elsewhere = FALSE;

  if (named == NULL)
    return g_strdup (_("depends on a group that does not exist"));
  for (guint i = 0; i < providers->len; i++)
    {
      if (!cs_phase_is_coming (self, providers->pdata[i]))
        continue;
      if (!(link->flags & CS_LINK_SAME_NODE) || will_meet (self, group, providers->pdata[i]))
        return NULL;
      is_elsewhere = TRUE;
    }
  if (is_forming (self, group, named, link))
    return NULL;
  if (!is_elsewhere)
    return describe_absence (named, link);
  if (!cs_group_links_is_tie (self->model, group, link))
    return g_strdup_printf (link->flags & CS_LINK_PRIMARY
                            ? _("must run on the same node as the primary of group “%s”, and cannot move there")
                            : _("must run on the same node as group “%s”, and cannot move there"),
                                 cs_group_get_name (named));
  return g_strdup_printf (_("must run on the same node as group “%s”, and no node can take both"),
                             cs_group_get_name (named));
}

/* Returns: (transfer full) (nullable): why a mandatory provider keeps @group from starting until something is fixed.
 * Valid on every node. */
char *
cs_providers_why_blocked (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);
  CsLinkFlags ignored = CS_LINK_OPTIONAL;
  char *why = NULL;

  if (links->len > 0 && cs_phase_read (self, group).kind >= CS_PHASE_ACTIVE)
    ignored |= CS_LINK_START_ONLY;
  for (guint i = 0; i < links->len && why == NULL; i++)
    if (!(g_array_index (links, CsLink, i).flags & ignored))
      why = why_out_of_reach (self, group, &g_array_index (links, CsLink, i));
  return why;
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
      g_autofree char *why = NULL;

      if (is_starting && cs_phase_awaits_own_instance (self, group, link))
        return cs_model_get_group (self->model, link->provider);
      if ((!is_starting && !cs_link_is_binding (link)) || cs_phase_find_ready (self, group, link, since) != NULL)
        continue;
      why = is_optional ? why_out_of_reach (self, group, link) : NULL;
      if (why == NULL)
        return cs_model_get_group (self->model, link->provider);
    }
  return NULL;
}

/* Returns: (transfer full) (nullable): why no resource of @group may start now, if this node owns it */
char *
cs_providers_why_no_start (CsEngine *self, CsGroup *group)
{
  gboolean is_cleared = cs_engine_group_run (group)->phase.clearance == CS_CLEARANCE_GRANTED;
  CsGroup *awaited;
  char *why;

  if (cs_group_links_get (self->model, group)->len == 0 || !cs_ownership_is_mine (self, group))
    return NULL;
  awaited = cs_providers_find_awaited (self, group, is_cleared ? 0 : cs_phase_read (self, group).revision, !is_cleared);
  if (awaited == NULL && is_cleared)
    return NULL;
  why = cs_providers_why_blocked (self, group);
  if (why == NULL && awaited != NULL
      && cs_phase_awaits_own_instance (self, group, cs_group_links_find (self->model, group, awaited)))
    why = g_strdup_printf (_("waiting for group “%s” to come online on the same node"), cs_group_get_name (awaited));
  if (why == NULL && awaited != NULL)
    why = g_strdup_printf (cs_group_links_find (self->model, group, awaited)->flags & CS_LINK_PRIMARY
                           ? _("waiting for the primary of group “%s”")
                           : _("waiting for group “%s” to come online"), cs_group_get_name (awaited));
  return why != NULL ? why : g_strdup (_("waiting for the cluster to record its start"));
}

/* Whether the dependents of @group have stopped, as far as they must. A node that cannot write to the log does not
 * wait, because they would never learn that they should stop. */
gboolean
cs_providers_may_stop (CsEngine *self, CsGroup *group)
{
  const CsPhaseRun *run = &cs_engine_group_run (group)->phase;

  if (run->supply == CS_SUPPLY_SERVING || run->is_unrecorded || !cs_group_links_is_provider (self->model, group)
      || !cs_lease_is_held (self))
    return TRUE;
  return run->supply != CS_SUPPLY_WITHDRAWING && cs_phase_find_user (self, group, TRUE) == NULL;
}
