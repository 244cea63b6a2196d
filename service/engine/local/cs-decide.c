/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-placement.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-probe-wait.h"
#include "cs-providers.h"
#include "cs-rivals.h"
#include "cs-room-grant.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"

/*
 * One group at a time: which resources are wanted online, which may start now because all they need is there, which must stop
 * because they are not wanted or what they need goes away. Everything that may happen at the same time does.
 */

static CsNode *
owner_of (CsEngine   *self,
          CsResource *resource)
{
  return resource->group != NULL ? cs_model_get_node (self->model, cs_group_get_owner (resource->group)) : NULL;
}

static gboolean
is_hosting (CsEngine *self,
            CsNode   *node)
{
  return !(self->shutdown->is_begun && node->is_local) && !cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED);
}

/*
 * Whether the node may run anything at all; what was left as it was by a cancelled operation goes down with it too. A group without an owner
 * waits for one.
 */
static gboolean
may_host (CsEngine   *self,
          CsResource *resource)
{
  CsNode *node = owner_of (self, resource);

  return node == NULL || is_hosting (self, node) || cs_live_moves_keep_running (self, resource->group);
}

static gboolean
lease_allows (CsEngine *self,
              CsGroup  *group)
{
  return cs_lease_is_held (self) || cs_lease_runs_on (self) || !cs_ownership_may_run_here (self, group);
}

/* In maintenance mode, a resource stops only with its machine, or because other nodes may take it over. */
static gboolean
is_left_alone (CsEngine   *self,
               CsResource *resource)
{
  return cs_group_is_maintained (resource->group) && !self->shutdown->is_begun && lease_allows (self, resource->group);
}

/* Whether the group may run here at this moment: it is not moving, no provider, rival or rule stops it, and this node has its lease. */
static gboolean
may_run (CsEngine   *self,
         CsResource *resource)
{
  if (cs_ownership_is_moving (resource->group) && !cs_engine_group_run (resource->group)->is_turning_back && !cs_probe_wait_holds_move (self, resource->group)
      && cs_migration_get_guest (self, resource->group) != resource)
    return FALSE;
  if (cs_ownership_is_mine (self, resource->group)
      && (cs_engine_group_run (resource->group)->phase.is_unsupported || cs_seat_is_denied (cs_engine_group_run (resource->group)->seat)
          || cs_room_grant_is_denied (resource->group)))
    return FALSE;
  return (!cs_placement_rules_evict (self->model, resource->group) || cs_live_moves_keep_running (self, resource->group))
         && lease_allows (self, resource->group);
}

/* Whether the resource is meant to be online, whatever stands in the way. */
gboolean
cs_decide_wants (CsEngine   *self,
                 CsResource *resource)
{
  const char *own = cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE);

  if (resource->group == NULL || !may_host (self, resource))
    return FALSE;
  if (cs_ownership_is_cold_held (self, resource->group))
    return FALSE;
  if (g_str_equal (own, "group"))
    return cs_properties_get_boolean (&resource->group->properties, CS_GROUP_PERSISTENT_STATE);
  return g_str_equal (own, "online");
}

/* The same for a group without resources, which other groups may wait for. */
gboolean
cs_decide_wants_empty (CsEngine *self,
                       CsGroup  *group)
{
  CsNode *node = cs_model_get_node (self->model, cs_group_get_owner (group));

  return group->resources->len == 0 && cs_group_is_desired (group) && (node == NULL || is_hosting (self, node));
}

static gboolean
is_wanted (CsEngine   *self,
           CsResource *provider,
           gpointer    unused)
{
  return cs_decide_wants (self, provider);
}

/* One that has failed and is still being terminated is of no use to anybody. */
static gboolean
is_online (CsEngine   *self,
           CsResource *provider,
           gpointer    except)
{
  return provider != except && provider->state == CS_RESOURCE_ONLINE && !cs_engine_resource_run (provider)->is_failing;
}

/* Whether what the resource depends on is online now. */
gboolean
cs_decide_is_satisfied (CsEngine   *self,
                        CsResource *resource)
{
  return cs_dependencies_hold (self, resource, is_online, NULL);
}

/* Whether it depends on a resource that is not meant to be online. */
gboolean
cs_decide_lacks_wanted_provider (CsEngine   *self,
                                 CsResource *resource)
{
  return !cs_dependencies_hold (self, resource, is_wanted, NULL);
}

/* Whether one may be started on it: it is online and is not about to stop. */
static gboolean
is_online_to_stay (CsEngine   *self,
                   CsResource *provider,
                   gpointer    unused)
{
  return is_online (self, provider, NULL) && cs_decide_stays (self, provider);
}

/* A provider in maintenance that failed is left alone, and so are its dependents. */
static gboolean
stays_online (CsEngine   *self,
              CsResource *provider,
              gpointer    unused)
{
  gboolean has_failed = provider->state == CS_RESOURCE_FAILED || (cs_engine_resource_run (provider)->asks & CS_ASK_FAILURE);

  if (has_failed && cs_properties_get_boolean (&provider->properties, CS_RESOURCE_MAINTENANCE))
    return cs_decide_wants (self, provider);
  return is_online_to_stay (self, provider, NULL);
}

/* Discards the cached answers of cs_decide_stays(). */
void
cs_decide_begin_pass (CsEngine *self)
{
  self->runs->mark++;
}

/* Whether a resource that runs or starts is to go on: wanted, and what it needs stays too. Computed once a pass. */
gboolean
cs_decide_stays (CsEngine   *self,
                 CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);

  if (is_left_alone (self, resource))
    return TRUE;
  if (run->mark == self->runs->mark)
    return run->stays;
  run->mark = self->runs->mark;
  run->stays = FALSE; /* dependencies have no circle; should one ever be there, it stops */
  run->stays = ((run->asks & CS_ASK_SUSPEND) ? may_host (self, resource) : !(run->asks & CS_ASK_RESTART) && cs_decide_wants (self, resource)) && may_run (self, resource) &&
               cs_dependencies_hold (self, resource, stays_online, NULL);
  return run->stays;
}

/* A dependent asks its providers for a new start only once nothing of it is left. */
static gboolean
must_ask_providers (CsEngine *self,
                    CsGroup  *group)
{
  return cs_group_links_get (self->model, group)->len > 0 && cs_engine_group_run (group)->phase.clearance != CS_CLEARANCE_GRANTED;
}

/* Whether a dead monitor has left something of it that no start here will take over, or that may be what keeps another from being stopped. */
gboolean
cs_decide_is_left_to_end (CsEngine   *self,
                          CsResource *resource)
{
  return cs_engine_resource_run (resource)->is_left && !is_left_alone (self, resource) &&
         (!cs_decide_wants (self, resource) || !may_run (self, resource) || cs_remains_find (resource->group) != NULL
          || must_ask_providers (self, resource->group));
}

/* Dependents first: whether nobody that runs needs it any more. */
gboolean
cs_decide_may_stop (CsEngine   *self,
                    CsResource *resource)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    {
      CsResource *dependent = resource->dependents->pdata[i];

      if ((cs_resource_state_is_down (dependent->state) && !cs_decide_is_left_to_end (self, dependent)) || cs_dependencies_hold (self, dependent, is_online, resource))
        continue;
      /* An alternative that has failed in maintenance keeps the dependent online, and waiting for that would never end. */
      if (!is_online_to_stay (self, dependent, NULL))
        return FALSE;
    }
  return TRUE;
}

static char *
waiting_for (CsEngine   *self,
             CsResource *resource)
{
  if (cs_dependencies_hold (self, resource, is_online_to_stay, NULL))
    return NULL;
  for (guint i = 0; resource->expression != NULL && i < resource->expression->clauses->len; i++)
    {
      GPtrArray *clause = resource->expression->clauses->pdata[i];
      g_autoptr(GString) names = g_string_new (NULL);
      gboolean holds = FALSE;

      for (guint j = 0; j < clause->len; j++)
        {
          CsResource *provider = cs_model_get_resource (self->model, clause->pdata[j]);

          holds |= provider != NULL && is_online_to_stay (self, provider, NULL);
          g_string_append_printf (names, "%s“%s”", j > 0 ? ", " : "", provider != NULL ? cs_resource_get_name (provider) : (char *) clause->pdata[j]);
        }
      if (!holds)
        return g_strdup_printf (clause->len > 1 ? _("waiting for one of %s to come online") : _("waiting for %s to come online"), names->str);
    }
  return NULL;
}

static char *
node_forbids (CsEngine   *self,
              CsResource *resource)
{
  CsNode *node = owner_of (self, resource);
  char *excluded;

  if (node == NULL)
    return cs_resource_is_cloned (resource) ? NULL : g_strdup (_("the group has no owner"));
  if (!node->is_up)
    return g_strdup_printf (_("node “%s” is not up"), cs_node_get_name (node));
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    return cs_phrase_with_hint (
      CS_FORMAT (_("node “%s” is paused"), cs_node_get_name (node)),
      CS_FORMAT (_("run: cluster node resume %s"), CS_WORD (cs_node_get_name (node))));
  if (!cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
    return g_strdup_printf (_("node “%s” cannot host groups (CanHost is off)"), cs_node_get_name (node));
  if (!cs_resource_allows_owner (resource, node->id))
    return g_strdup_printf (_("node “%s” is not a possible owner"), cs_node_get_name (node));
  excluded = cs_placement_rules_why_not_owner (self->model, resource->group);
  if (excluded != NULL)
    return excluded;
  if (!node->is_local)
    return cs_presence_has_type (self, node->id, cs_resource_get_type_name (resource))
               ? NULL : g_strdup_printf (_("resource type “%s” is not installed on node “%s”"), cs_resource_get_type_name (resource), cs_node_get_name (node));
  if (resource->type != NULL && resource->type->problem != NULL)
    return g_strdup_printf (_("the module for resource type “%s” cannot be used: %s"), resource->type->name, resource->type->problem);
  if (resource->type == NULL || !resource->type->is_available)
    return g_strdup_printf (_("resource type “%s” is not installed on node “%s”"), cs_resource_get_type_name (resource), cs_node_get_name (node));
  return NULL;
}

static char *
owner_forbids (CsEngine *self,
               CsGroup  *group)
{
  CsNode *target = cs_model_get_node (self->model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));

  if (cs_migration_is_active (group))
    return cs_migration_describe (self, group);
  if (cs_ownership_is_released (group))
    return g_strdup (cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON));
  if (cs_ownership_is_moving (group))
    return g_strdup_printf (_("the group is moving to node “%s” (%s)"), target != NULL ? cs_node_get_name (target) : "",
                            cs_properties_get_string (&group->properties, CS_GROUP_MOVE_REASON));
  return cs_ownership_is_mine (self, group) ? cs_lease_why_no_start (self) : NULL;
}

/* Returns: (transfer full) (nullable): which other group keeps this one from starting now. Only its owner knows. */
char *
cs_decide_why_group_waits (CsEngine *self,
                           CsGroup  *group)
{
  char *why = cs_rivals_why_no_start (self, group);

  if (why == NULL)
    why = cs_room_grant_why_no_start (self, group);
  return why != NULL ? why : cs_providers_why_no_start (self, group);
}

/* Returns: (transfer full) (nullable): which other group keeps this one from starting until something is fixed */
char *
cs_decide_why_group_is_blocked (CsEngine *self,
                                CsGroup  *group)
{
  char *why = cs_rivals_why_blocked (self, group);

  if (why == NULL)
    why = cs_room_grant_why_blocked (self, group);
  return why != NULL ? why : cs_providers_why_blocked (self, group);
}

static char *
held_back (CsEngine   *self,
           CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_held = g_variant_n_children (cs_properties_get (&resource->group->properties, CS_GROUP_HOLD)) > 0;

  if (!self->is_settled)
    return g_strdup (_("waiting for the cluster service to reattach to its resource monitors"));
  if (cs_group_is_maintained (resource->group))
    return cs_maintenance_describe (resource->group);
  if (run->fence_step != CS_FENCE_STEP_NONE)
    return g_strdup (_("waiting for its node to be fenced (FenceOnFailure)"));
  if (run->asks & CS_ASK_SUSPEND)
    return cs_phrase_with_hint (
      _("the operation was canceled"),
      CS_FORMAT (_("to continue, run: cluster resource online %s"), CS_WORD (cs_resource_get_name (resource))));
  if (run->is_given_up)
    return g_strdup (resource->reason != NULL ? resource->reason : _("not restarted after repeated failures"));
  if (run->restart_us != 0)
    return g_strdup_printf (_("restarting after a delay of %s (RestartDelayMs)"),
                            CS_DURATION (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_DELAY)));
  if (resource->state == CS_RESOURCE_FAILED && is_held)
    return cs_phrase_with_hint (
      _("not restarted while the group is on hold"),
      CS_FORMAT (_("run: cluster group release %s"), CS_WORD (cs_group_get_name (resource->group))));
  if (resource->state == CS_RESOURCE_FAILED && cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE))
    return cs_phrase_with_hint (
      _("not restarted during maintenance"),
      CS_FORMAT (_("run: cluster resource maintenance %s off"), CS_WORD (cs_resource_get_name (resource))));
  if (cs_probe_wait_why_no_start (self, resource) != NULL)
    return g_strdup (cs_probe_wait_why_no_start (self, resource));
  return cs_decide_why_group_waits (self, resource->group);
}

/* Whether its node, or the lack of a module there, keeps it from coming online, whatever one waits for. */
gboolean
cs_decide_is_forbidden (CsEngine   *self,
                        CsResource *resource)
{
  g_autofree char *why_not = node_forbids (self, resource);

  return why_not != NULL;
}

/* Whether a resource that is down will not start whatever others do: somebody must do something about it. */
gboolean
cs_decide_is_blocked (CsEngine   *self,
                      CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  gboolean is_held = resource->group != NULL && g_variant_n_children (cs_properties_get (&resource->group->properties, CS_GROUP_HOLD)) > 0;
  g_autofree char *of_group = NULL;

  if (!self->is_settled || run->failover != CS_FAILOVER_NONE || (resource->group != NULL && cs_ownership_is_moving (resource->group)))
    return FALSE;
  if (run->is_given_up || (run->asks & CS_ASK_SUSPEND) || cs_probes_is_blocked (self, resource->group) || cs_group_is_maintained (resource->group))
    return TRUE;
  if (resource->state == CS_RESOURCE_FAILED && (is_held || cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE)))
    return TRUE;
  of_group = resource->group != NULL ? cs_decide_why_group_is_blocked (self, resource->group) : NULL;
  return of_group != NULL || cs_decide_is_forbidden (self, resource);
}

/* Whether a resource that is down and wanted may start now; else the reason in @why_not, for people. */
gboolean
cs_decide_may_start (CsEngine    *self,
                     CsResource  *resource,
                     char       **why_not)
{
  *why_not = owner_forbids (self, resource->group);
  if (*why_not == NULL)
    *why_not = held_back (self, resource);
  if (*why_not == NULL)
    *why_not = node_forbids (self, resource);
  if (*why_not == NULL)
    *why_not = waiting_for (self, resource);
  if (*why_not == NULL && resource->is_role)
    *why_not = cs_clone_placement_why_no_promotion (self, resource);
  if (*why_not == NULL && !cs_decide_may_stop (self, resource))
    *why_not = g_strdup (_("waiting for its dependents to stop"));
  return *why_not == NULL;
}

/* Whether only its node may still be what keeps it from starting, and no drain sees to that. */
gboolean
cs_decide_is_due (CsEngine   *self,
                  CsResource *resource)
{
  g_autofree char *of_group = owner_forbids (self, resource->group), *of_its_own = held_back (self, resource), *of_others = waiting_for (self, resource);
  CsNode *node = owner_of (self, resource);

  return of_group == NULL && of_its_own == NULL && of_others == NULL && !cs_engine_group_run (resource->group)->is_change_asked && node != NULL &&
         !cs_node_is_draining (node);
}
