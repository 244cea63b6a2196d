/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-live-moves.h"
#include "cs-local-state.h"
#include "cs-maintenance-state.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-recovery-state.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-successor.h"

/*
 * One group at a time: which resources are wanted online, which may start now because all they need is there, which must stop
 * because they are not wanted or what they need goes away. Everything that may happen at the same time does.
 */

static CsNode *
owner_of (CsEngine   *self,
          CsResource *resource)
{
  return resource->group != NULL ? cs_model_get_node (self->model, cs_group_get_holder (resource->group)) : NULL;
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

  return node == NULL || is_hosting (self, node) || cs_live_moves_keep_running (self, resource->group)
         || cs_successor_keeps_running (self, resource->group);
}

/* In maintenance mode, a resource stops only with its machine, or because other nodes may take it over. */
static gboolean
is_left_alone (CsEngine   *self,
               CsResource *resource)
{
  return cs_group_is_maintained (resource->group) && !self->shutdown->is_begun && !cs_conditions_check (self, resource, CS_QUESTION_STAY, CS_TOPIC_LEASE, NULL);
}

static gboolean
must_stop (CsEngine   *self,
           CsResource *resource)
{
  return cs_conditions_check (self, resource, CS_QUESTION_STAY, CS_TOPICS_ALL, NULL) != CS_RUN_ALLOWED;
}

/* Whether the resource is meant to be online, whatever stands in the way. */
gboolean
cs_decide_wants (CsEngine   *self,
                 CsResource *resource)
{
  return cs_probe_is_desired (resource) && may_host (self, resource) && !cs_ownership_is_cold_held (self, resource->group);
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
  run->stays = ((run->asks & CS_ASK_SUSPEND) ? may_host (self, resource) : !(run->asks & CS_ASK_RESTART) && cs_decide_wants (self, resource)) && !must_stop (self, resource) &&
               !cs_recovery_is_stopping (resource) && cs_dependencies_hold (self, resource, stays_online, NULL);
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
         (!cs_decide_wants (self, resource) || must_stop (self, resource) || cs_remains_find (resource->group) != NULL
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

      if (cs_engine_resource_run (dependent)->is_abandoned)
        continue;
      if ((cs_resource_state_is_down (dependent->state) && !cs_decide_is_left_to_end (self, dependent)) || cs_dependencies_hold (self, dependent, is_online, resource))
        continue;
      /* An alternative that has failed in maintenance keeps the dependent online, and waiting for that would never end. */
      if (!is_online_to_stay (self, dependent, NULL))
        return FALSE;
    }
  return TRUE;
}

static CsWhy *
describe_dependencies (CsEngine   *self,
                       CsResource *resource)
{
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
        return cs_why_printf (clause->len > 1 ? _("waiting for one of %s to come online") : _("waiting for %s to come online"), names->str);
    }
  return NULL;
}

/* The condition that the resource's providers are online, and stay so. */
CsRunVerdict
cs_decide_check_dependencies (const CsRunCheck *check)
{
  if (cs_dependencies_hold (check->engine, check->resource, is_online_to_stay, NULL))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS, describe_dependencies (check->engine, check->resource));
}

/* Whether its node keeps the resource from starting, whatever else it waits for. */
gboolean
cs_decide_is_forbidden (CsEngine   *self,
                        CsResource *resource)
{
  return cs_conditions_check (self, resource, CS_QUESTION_BLOCKED, CS_TOPIC_NODE, NULL) != CS_RUN_ALLOWED;
}

/* Whether a resource that is down will not start until something is fixed. No obstacle is final while it may still change its node. */
gboolean
cs_decide_is_blocked (CsEngine   *self,
                      CsResource *resource)
{
  return self->is_settled && !cs_recovery_is_at (resource, CS_RECOVERY_LEAVING) && !cs_ownership_is_moving (resource->group)
         && cs_conditions_check (self, resource, CS_QUESTION_BLOCKED, CS_TOPICS_ALL, NULL) != CS_RUN_ALLOWED;
}

/* Whether a resource that is down and wanted may start now. @why is optional. */
gboolean
cs_decide_may_start (CsEngine    *self,
                     CsResource  *resource,
                     CsWhy      **why)
{
  return cs_conditions_check (self, resource, CS_QUESTION_START, CS_TOPICS_ALL, why) == CS_RUN_ALLOWED;
}

/* Whether the resource would start if its node allowed that, and no drain is about to move it. */
gboolean
cs_decide_is_due (CsEngine   *self,
                  CsResource *resource)
{
  CsNode *node = owner_of (self, resource);

  return node != NULL && !cs_node_is_draining (node) && !cs_engine_group_run (resource->group)->is_change_asked
         && cs_conditions_check (self, resource, CS_QUESTION_START, CS_TOPICS_ALL & ~(CS_TOPIC_NODE | CS_TOPIC_ORDER), NULL) == CS_RUN_ALLOWED;
}
