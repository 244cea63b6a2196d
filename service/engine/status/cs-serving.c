/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-health-check.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-reach.h"
#include "cs-resource-query.h"
#include "cs-run.h"
#include "cs-serving.h"

/* Whether a group serves its clients. Problems, outages, statistics, drills and ProbePort share this judgment. */

static gboolean
is_running (const CsGroup *group)
{
  return group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_PARTIAL;
}

gboolean
cs_serving_is_any_running (const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    if (*cs_group_get_holder (parts->pdata[i]) != '\0' && is_running (parts->pdata[i]))
      return TRUE;
  return FALSE;
}

/* During a hold, a node keeps the primary role although its instance was demoted by hand. */
static gboolean
has_only_replicas (CsGroup *clone)
{
  gboolean has_replica = FALSE;

  for (guint i = 0; i < clone->instances->len; i++)
    {
      const GPtrArray *resources = ((CsGroup *) clone->instances->pdata[i])->resources;

      for (guint j = 0; j < resources->len; j++)
        {
          if (((CsResource *) resources->pdata[j])->is_primary)
            return FALSE;
          has_replica |= ((CsResource *) resources->pdata[j])->is_replica;
        }
    }
  return has_replica;
}

gboolean
cs_serving_is_running (CsGroup *group)
{
  if (cs_group_is_promotable (group) && cs_group_is_held (group) && has_only_replicas (group))
    return FALSE;
  if (!cs_group_is_clone (group) || group->state == CS_GROUP_ONLINE)
    return is_running (group);
  return cs_serving_is_any_running (cs_group_is_promotable (group) ? group->primaries : group->instances);
}

/* Returns the instance that runs beside @server, or NULL if that is no primary. */
static CsGroup *
get_instance (CsGroup *server)
{
  return server->part == CS_PART_PRIMARY ? cs_clone_get_instance (server->clone, cs_group_get_owner (server)) : NULL;
}

/* Returns a resource of the plain group or the part @group that runs but fails its health check, or NULL. */
static CsResource *
find_sick (CsEngine *engine, const CsGroup *group)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && resource->check.state >= CS_HEALTH_FAILING
          && (resource->check.acts || cs_health_check_is_proven_choice (engine, resource)))
        return resource;
    }
  return NULL;
}

/* Like find_sick(), for any defined group. */
CsResource *
cs_serving_find_sick (CsEngine *engine, CsGroup *group)
{
  const GPtrArray *parts = cs_group_is_promotable (group) ? group->primaries : group->instances;
  CsResource *found = NULL;

  if (!cs_group_is_clone (group))
    return find_sick (engine, group);
  for (guint i = 0; i < group->instances->len && found == NULL; i++)
    found = find_sick (engine, group->instances->pdata[i]);
  for (guint i = 0; i < parts->len; i++)
    {
      CsGroup *part = parts->pdata[i];
      CsResource *sick = find_sick (engine, part);

      if (sick == NULL)
        sick = find_sick (engine, get_instance (part));
      found = sick != NULL ? sick : found;
    }
  return found;
}

/* Returns the groups or parts of which one must run. */
static GPtrArray *
list_servers (CsGroup *group)
{
  GPtrArray *servers = g_ptr_array_new ();

  if (cs_group_is_clone (group))
    g_ptr_array_extend (servers, cs_group_is_promotable (group) ? group->primaries : group->instances, NULL, NULL);
  else
    g_ptr_array_add (servers, group);
  return servers;
}

static CsServing
conclude (CsServingState state, const char *cause, const char *text)
{
  return (CsServing){ .state = state, .node = "", .cause = cause, .text = g_strdup (text != NULL ? text : "") };
}

static CsServing
conclude_unknown (gboolean is_awaited)
{
  CsServing serving = conclude (CS_SERVING_UNKNOWN, "", "");

  serving.is_awaited = is_awaited;
  return serving;
}

/* A check that has never passed may be wrong. One that only reports tells the truth like any other. */
static gboolean
is_credible (CsEngine *engine, CsResource *resource)
{
  const CsHealthResult *check = &resource->check;

  return check->acts || (check->passed != NULL && *check->passed != '\0')
         || cs_health_check_is_proven_choice (engine, resource);
}

/* Whether other resources depend on @resource, and none of them runs. */
static gboolean
is_unused (const CsResource *resource)
{
  return resource->dependents->len > 0 && !cs_resources_have_state (resource->dependents, CS_RESOURCE_ONLINE);
}

static gboolean
is_checked (const CsResource *resource)
{
  return *cs_resource_get_health_check (resource) != '\0';
}

/* Whether the plain group or the part @group runs without its server: an address or a disk is unused, or all
 * resources with a health check are stopped. */
static gboolean
is_hollow (CsGroup *group)
{
  gboolean has_check = FALSE, runs_check = FALSE;

  if (group->state != CS_GROUP_PARTIAL)
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && is_unused (resource))
        return TRUE;
      has_check |= is_checked (resource);
      runs_check |= is_checked (resource) && resource->state == CS_RESOURCE_ONLINE;
    }
  return has_check && !runs_check;
}

static gboolean
has_stopped_resource (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_PERSISTENT_STATE), "offline"))
        return TRUE;
    }
  return FALSE;
}

/* Whether the owners of all @servers have just started their service. They have yet to say what runs there. */
static gboolean
are_joining (CsEngine *engine, const GPtrArray *servers)
{
  for (guint i = 0; i < servers->len; i++)
    {
      CsNode *owner = cs_model_get_node (engine->model, cs_group_get_owner (servers->pdata[i]));

      if (owner == NULL || !cs_presence_is_member (engine, owner->id) || cs_node_is_admitted (owner)
          || ((CsGroup *) servers->pdata[i])->stand_in != NULL)
        return FALSE;
    }
  return servers->len > 0;
}

/* Whether the running @resource serves, according to its check and its module. */
CsServing
cs_serving_judge_resource (CsEngine *engine, CsResource *resource)
{
  const CsHealthResult *check = &resource->check;
  const char *stall = cs_resource_find_degradation (resource, "outage"),
             *full = cs_resource_find_degradation (resource, "connections-full");
  guint stalled_s = 0;
  CsServing serving;

  if (stall == NULL)
    stall = cs_resource_find_degradation (resource, "memory-full");
  if (resource->figures != NULL && g_variant_lookup (resource->figures, "stalled-seconds", "u", &stalled_s)
      && stall == NULL)
    stall = _ ("Commits wait for the replicas");
  if (cs_resource_is_maintained (resource))
    serving = conclude (CS_SERVING_UNCHECKED, "maintenance", _ ("Maintenance mode, in which failures are ignored"));
  else if (resource->state == CS_RESOURCE_ONLINE && check->state >= CS_HEALTH_FAILING && is_credible (engine, resource))
    serving = conclude (CS_SERVING_FAILED, "health-check",
                        CS_FORMAT (_ ("“%s” fails its health check: %s"), cs_resource_get_name (resource),
                                   check->message != NULL ? check->message : _ ("no reason was given")));
  else if (resource->figures != NULL && g_variant_lookup (resource->figures, "restarting", "b", NULL))
    serving = conclude (CS_SERVING_PENDING, "restart", _ ("Stopping or starting"));
  else if (stall != NULL)
    serving = conclude (CS_SERVING_FAILED, "stalled", stall);
  else
    serving =
      full != NULL ? conclude (CS_SERVING_UNCHECKED, "connections-full", full) : conclude (CS_SERVING_ONLINE, "", "");
  serving.evidence = serving.state == CS_SERVING_FAILED && stall == NULL ? check->evidence : CS_EVIDENCE_NONE;
  serving.silent_us = stalled_s * G_TIME_SPAN_SECOND;
  if (check->state >= CS_HEALTH_MISSED && is_credible (engine, resource))
    serving.silent_us = MAX (serving.silent_us, 1 + cs_health_check_get_wait_us (resource));
  return serving;
}

/* Replaces @kept with @other if @is_preferred, and frees the loser. */
static void
choose (CsServing *kept, CsServing other, gboolean is_preferred)
{
  cs_serving_clear (is_preferred ? kept : &other);
  if (is_preferred)
    *kept = other;
}

/* Returns the plain groups, instances and primaries on the node with the id @node that @group needs beside it. */
GPtrArray *
cs_serving_list_followed (CsEngine *engine, CsGroup *group, const char *node)
{
  const GArray *links = cs_group_links_get (engine->model, group);
  GPtrArray *followed = g_ptr_array_new ();

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (cs_link_is_binding (link) && (link->flags & CS_LINK_SAME_NODE))
        g_ptr_array_extend_and_steal (followed, cs_group_links_resolve (engine->model, link));
    }
  for (guint i = followed->len; i-- > 0;)
    if (*node == '\0' || !g_str_equal (cs_group_get_holder (followed->pdata[i]), node))
      g_ptr_array_remove_index (followed, i);
  return followed;
}

/* A group without a health check, such as an address, serves only as well as the servers that it follows. */
static void
inherit (CsEngine *engine, CsGroup *server, CsServing *worst, gint64 *silent_us)
{
  g_autoptr (GPtrArray) followed = cs_serving_list_followed (engine, server, cs_group_get_holder (server));

  for (guint i = 0; i < followed->len; i++)
    {
      CsServing one = cs_serving_judge_server (engine, followed->pdata[i]);

      one.cause = "dependency";
      *silent_us = MAX (*silent_us, one.silent_us);
      choose (worst, one, is_running (followed->pdata[i]) && one.state > MAX (worst->state, CS_SERVING_UNCHECKED));
    }
}

/* Whether @server, a plain group, an instance or a primary, serves on its owner. Its worst resource decides. */
CsServing
cs_serving_judge_server (CsEngine *engine, CsGroup *server)
{
  const CsReachVerdict *verdict = cs_reach_get_verdict (engine, server);
  const char *owner = cs_model_get_name (engine->model, CS_OBJECT_NODE, cs_group_get_holder (server));
  const CsGroup *parts[] = { server, get_instance (server), NULL };
  gint64 silent_us = verdict != NULL && verdict->is_missed ? 1 : 0;
  gboolean has_check = FALSE;
  CsServing worst;

  if (!is_running (server) || is_hollow (server))
    return conclude (CS_SERVING_PENDING, "restart", _ ("Stopping or starting"));
  worst = conclude (CS_SERVING_ONLINE, "", "");
  for (guint i = 0; parts[i] != NULL; i++)
    for (guint j = 0; j < parts[i]->resources->len; j++)
      {
        CsResource *resource = parts[i]->resources->pdata[j];
        CsServing one = cs_serving_judge_resource (engine, resource);

        has_check |= is_checked (resource);
        silent_us = MAX (silent_us, one.silent_us);
        choose (&worst, one, one.state > worst.state);
      }
  if (!has_check && worst.state == CS_SERVING_ONLINE)
    inherit (engine, server, &worst, &silent_us);
  if (verdict != NULL && verdict->missed_us != 0)
    silent_us = MAX (silent_us, engine->now.steady_us - verdict->missed_us + 1);
  if (verdict != NULL && (verdict->outage.why != NULL || verdict->no_gateway != NULL))
    choose (&worst,
            conclude (CS_SERVING_FAILED, "unreachable",
                      verdict->outage.why != NULL ? verdict->outage.why : verdict->no_gateway),
            worst.state != CS_SERVING_FAILED);
  if (worst.state <= CS_SERVING_UNCHECKED)
    worst.node = owner != NULL && server->part != CS_PART_INSTANCE ? owner : "";
  worst.silent_us = silent_us;
  return worst;
}

/* The best of the running @servers decides. */
static CsServing
judge_running (CsEngine *engine, CsGroup *group, const GPtrArray *servers)
{
  CsServing best = conclude (CS_SERVING_PENDING, "restart", _ ("Stopping or starting"));
  gint64 silent_us = G_MAXINT64;

  for (guint i = 0; i < servers->len; i++)
    {
      CsServing one = cs_serving_judge_server (engine, servers->pdata[i]);

      if (one.state <= CS_SERVING_UNCHECKED)
        silent_us = MIN (silent_us, one.silent_us);
      choose (&best, one,
              one.state != CS_SERVING_PENDING && (best.state == CS_SERVING_PENDING || one.state < best.state));
    }
  if (best.state > CS_SERVING_UNCHECKED)
    return best;
  best.since_us = cs_engine_group_run (group)->since_us;
  best.silent_us = silent_us;
  return best;
}

/* Whether the judgment @serving, which this frees, lets clients use the server. */
gboolean
cs_serving_is_up (CsServing serving)
{
  cs_serving_clear (&serving);
  return serving.state == CS_SERVING_ONLINE || serving.state == CS_SERVING_UNCHECKED;
}

/* Returns why @server has failed or was lost with its node, or NULL. */
static char *
find_failure (CsEngine *engine, CsGroup *server, const char **cause)
{
  CsNode *owner = cs_model_get_node (engine->model, cs_group_get_owner (server));
  const char *membership = owner != NULL ? cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP) : "";

  *cause = "node-lost";
  if (g_str_equal (membership, CS_MEMBERSHIP_LOST) || g_str_equal (membership, CS_MEMBERSHIP_FENCED))
    return g_strdup_printf (_ ("Node “%s” was lost"), cs_node_get_name (owner));
  *cause = "resource-failed";
  for (guint i = 0; i < server->resources->len && owner != NULL; i++)
    {
      CsResource *resource = server->resources->pdata[i];

      if (resource->state == CS_RESOURCE_FAILED)
        return g_strdup_printf (_ ("“%s” failed on node “%s”: %s"), cs_resource_get_name (resource),
                                cs_node_get_name (owner),
                                resource->detail != NULL ? resource->detail : _ ("no reason was given"));
    }
  return NULL;
}

static CsServing
judge_down (CsEngine *engine, CsGroup *group, const GPtrArray *servers)
{
  const char *why = group->why != NULL ? group->why->cause : NULL, *cause;
  gboolean is_moving = FALSE, is_idle = servers->len > 0;
  CsServing serving;

  for (guint i = 0; i < servers->len; i++)
    {
      CsGroup *server = servers->pdata[i];
      g_autofree char *failure = find_failure (engine, server, &cause);

      if (failure != NULL)
        {
          CsServing failed = conclude (CS_SERVING_FAILED, cause, failure);

          if (g_str_equal (cause, "node-lost"))
            failed.silent_us = cs_serving_get_detection_us (engine);
          return failed;
        }
      if (server->state == CS_GROUP_UNKNOWN)
        return conclude_unknown (cs_presence_is_member (engine, cs_group_get_owner (server)));
      is_moving |= cs_ownership_is_moving (server);
      is_idle &= *cs_group_get_owner (server) != '\0'
                 && (server->state == CS_GROUP_OFFLINE || server->state == CS_GROUP_PARTIAL);
    }
  if (group->state == CS_GROUP_BLOCKED || group->state == CS_GROUP_FAILED || group->state == CS_GROUP_PARTIAL)
    serving = conclude (CS_SERVING_BLOCKED, "blocked", why);
  else if (is_moving)
    serving = conclude (CS_SERVING_PENDING, "move", _ ("Moving to another node"));
  else
    serving = conclude (CS_SERVING_PENDING, "restart", why != NULL ? why : _ ("Stopping or starting"));
  serving.is_idle = is_idle && !is_moving;
  return serving;
}

CsOutlook
cs_serving_get_sight (CsEngine *engine)
{
  CsNode *here = cs_model_get_node (engine->model, cs_model_get_local_node_id (engine->model));

  if (!engine->is_settled || here == NULL)
    return CS_OUTLOOK_NONE;
  return engine->presence->membership->has_quorum && cs_node_is_admitted (here) ? CS_OUTLOOK_ALL : CS_OUTLOOK_RUNNING;
}

/* A node may have been down for this long when it counts as lost. */
gint64
cs_serving_get_detection_us (CsEngine *engine)
{
  return engine->presence->membership->detection_ms * G_TIME_SPAN_MILLISECOND;
}

static gboolean
is_any_lost (CsEngine *engine, const GPtrArray *servers)
{
  for (guint i = 0; i < servers->len; i++)
    {
      const char *cause;
      g_autofree char *failure = find_failure (engine, servers->pdata[i], &cause);

      if (failure != NULL && g_str_equal (cause, "node-lost"))
        return TRUE;
    }
  return FALSE;
}

/* @group is a configured group. */
CsServing
cs_serving_judge (CsEngine *engine, CsGroup *group)
{
  g_autoptr (GPtrArray) servers = list_servers (group);
  gboolean has_hollow = FALSE, has_whole = FALSE;

  for (guint i = 0; i < servers->len; i++)
    {
      has_hollow |= is_hollow (servers->pdata[i]);
      has_whole |= is_running (servers->pdata[i]) && !is_hollow (servers->pdata[i]);
    }
  if (cs_group_is_desired (group) && are_joining (engine, servers))
    return conclude_unknown (TRUE);
  if (group->resources->len > 0 && cs_serving_is_running (group) && has_whole)
    return judge_running (engine, group, servers);
  if (!cs_group_is_desired (group) || group->resources->len == 0 || (has_hollow && has_stopped_resource (group)))
    return conclude (CS_SERVING_STOPPED, "offline", _ ("Taken offline"));
  if (cs_group_is_maintained (group) && group->state != CS_GROUP_UNKNOWN && !is_any_lost (engine, servers))
    return conclude (CS_SERVING_STOPPED, "maintenance", _ ("Maintenance mode"));
  return judge_down (engine, group, servers);
}

void
cs_serving_clear (CsServing *self)
{
  g_free (self->text);
}

/* Returns the ids of the runnable groups that clients may be unable to reach. They are valid until the next turn. */
GPtrArray *
cs_serving_list_unreachable (CsEngine *engine)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < engine->reach->order->len; i++)
    {
      const CsReachGroup *group = engine->reach->order->pdata[i];

      if (group->verdict.outage.why != NULL || group->verdict.no_gateway != NULL || group->verdict.is_missed
          || group->verdict.missed_us != 0)
        g_ptr_array_add (ids, group->id);
    }
  return ids;
}
