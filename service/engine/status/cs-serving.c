/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-reach.h"
#include "cs-run.h"
#include "cs-serving.h"

/* Whether a group serves its clients. The list of problems and the record of outages share these rules. */

static gboolean
is_running (const CsGroup *group)
{
  return group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_PARTIAL;
}

gboolean
cs_serving_is_any_running (const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    if (*cs_group_get_owner (parts->pdata[i]) != '\0' && is_running (parts->pdata[i]))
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

/* Returns a resource of the plain group or the part @group that runs but fails its health check, or NULL. */
static CsResource *
find_sick (const CsGroup *group)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state == CS_RESOURCE_ONLINE && cs_health_is_failing (&resource->check))
        return resource;
    }
  return NULL;
}

/* Like find_sick(), for any defined group. Sets @is_down if no healthy instance or primary is left. */
CsResource *
cs_serving_find_sick (CsGroup *group, gboolean *is_down)
{
  const GPtrArray *parts = cs_group_is_promotable (group) ? group->primaries : group->instances;
  CsResource *found = NULL;

  *is_down = TRUE;
  if (!cs_group_is_clone (group))
    return find_sick (group);
  for (guint i = 0; i < group->instances->len && found == NULL; i++)
    found = find_sick (group->instances->pdata[i]);
  for (guint i = 0; i < parts->len; i++)
    {
      CsGroup *part = parts->pdata[i];
      CsResource *sick = find_sick (part);

      if (sick == NULL)
        sick = find_sick (cs_clone_get_instance (group, cs_group_get_owner (part)));
      found = sick != NULL ? sick : found;
      *is_down &= sick != NULL || !is_running (part);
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

/* Returns the instance that runs beside @server, or NULL if @group is no clone. */
static CsGroup *
get_instance (CsGroup *group, CsGroup *server)
{
  return cs_group_is_clone (group) ? cs_clone_get_instance (group, cs_group_get_owner (server)) : NULL;
}

/* A check that has never passed may be wrong. One that only reports tells the truth like any other. */
static gboolean
is_credible (const CsHealthResult *check)
{
  return check->acts || (check->passed != NULL && *check->passed != '\0');
}

static CsServing
conclude_sick (CsResource *sick)
{
  g_autofree char *text =
    g_strdup_printf (_("“%s” fails its health check: %s"), cs_resource_get_name (sick),
                        sick->check.message != NULL ? sick->check.message : _("no reason was given"));

  return conclude (CS_SERVING_FAILED, "health-check", text);
}

static gboolean
has_missed (const CsGroup *group)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      const CsResource *resource = group->resources->pdata[i];

      if (is_credible (&resource->check) && resource->check.state >= CS_HEALTH_MISSED)
        return TRUE;
    }
  return FALSE;
}

/* Whether each running one of @servers has missed its last health check or its last check from outside. */
static gboolean
have_all_missed (CsEngine *engine, CsGroup *group, const GPtrArray *servers)
{
  for (guint i = 0; i < servers->len; i++)
    {
      CsGroup *server = servers->pdata[i];
      const CsReachVerdict *verdict = cs_reach_get_verdict (engine, server);

      if (is_running (server) && !has_missed (server) && !has_missed (get_instance (group, server))
          && (verdict == NULL || !verdict->is_missed))
        return FALSE;
    }
  return servers->len > 0;
}

static gboolean
is_maintained (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_resource_is_maintained (group->resources->pdata[i]))
      return TRUE;
  return cs_group_is_maintained (group);
}

/* Whether other resources depend on @resource, and none of them runs. */
static gboolean
is_unused (const CsResource *resource)
{
  for (guint i = 0; i < resource->dependents->len; i++)
    if (((CsResource *) resource->dependents->pdata[i])->state == CS_RESOURCE_ONLINE)
      return FALSE;
  return resource->dependents->len > 0;
}

/* Whether the plain @group runs without its server: an address or a disk is unused, or all resources with a health
 * check are stopped. */
static gboolean
is_hollow (CsGroup *group)
{
  gboolean has_check = FALSE, runs_check = FALSE;

  if (cs_group_is_clone (group) || group->state != CS_GROUP_PARTIAL)
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      gboolean is_checked = *cs_properties_get_string (&resource->properties, CS_RESOURCE_HEALTH_CHECK) != '\0';

      if (resource->state == CS_RESOURCE_ONLINE && is_unused (resource))
        return TRUE;
      has_check |= is_checked;
      runs_check |= is_checked && resource->state == CS_RESOURCE_ONLINE;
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

      if (owner == NULL || !cs_presence_is_member (engine, owner->id) || cs_node_is_admitted (owner))
        return FALSE;
    }
  return servers->len > 0;
}

/* Returns the message of the degradation @wanted of @resource, or NULL. */
static const char *
find_degradation (const CsResource *resource, const char *wanted)
{
  for (gsize i = 0; resource->degradations != NULL && i < g_variant_n_children (resource->degradations); i++)
    {
      const char *key, *message;

      g_variant_get_child (resource->degradations, i, "(&s&s&s)", &key, &message, NULL);
      if (g_str_equal (key, wanted))
        return message;
    }
  return NULL;
}

/* Returns a message if a resource of @group (nullable) has no room for new clients. Those it has may be served. */
static const char *
find_saturation (const CsGroup *group)
{
  const char *message = NULL;

  for (guint i = 0; group != NULL && i < group->resources->len && message == NULL; i++)
    message = find_degradation (group->resources->pdata[i], "connections-full");
  return message;
}

/* Sets @failed if a resource of @group (nullable) runs but does not serve, according to its module or its check. */
static gboolean
find_stall (const CsGroup *group, CsServing *failed)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const char *text = find_degradation (resource, "outage");
      gboolean is_sick = resource->state == CS_RESOURCE_ONLINE && is_credible (&resource->check)
                         && resource->check.state >= CS_HEALTH_FAILING;
      guint stalled_s = 0;

      if (text == NULL)
        text = find_degradation (resource, "memory-full");
      if (resource->figures != NULL && g_variant_lookup (resource->figures, "stalled-seconds", "u", &stalled_s)
          && text == NULL)
        text = _("Commits wait for the replicas");
      if (text == NULL && !is_sick)
        continue;
      cs_serving_clear (failed);
      *failed = text != NULL ? conclude (CS_SERVING_FAILED, "stalled", text) : conclude_sick (resource);
      failed->silent_us = stalled_s * G_TIME_SPAN_SECOND;
      return TRUE;
    }
  return FALSE;
}

static CsServing
judge_running (CsEngine *engine, CsGroup *group, const GPtrArray *servers)
{
  gboolean is_down;
  CsResource *sick = cs_serving_find_sick (group, &is_down);
  const char *node = NULL, *unreachable = NULL, *full = NULL;
  CsServing serving, stalled = { 0 };

  if (sick != NULL && is_down)
    return conclude_sick (sick);
  for (guint i = 0; i < servers->len && (node == NULL || full != NULL); i++)
    {
      CsGroup *server = servers->pdata[i];
      const CsReachVerdict *verdict = cs_reach_get_verdict (engine, server);

      if (verdict != NULL && (verdict->outage.why != NULL || verdict->no_gateway != NULL))
        unreachable = verdict->outage.why != NULL ? verdict->outage.why : verdict->no_gateway;
      else if (is_running (server) && !find_stall (server, &stalled)
               && !find_stall (get_instance (group, server), &stalled))
        {
          node = cs_model_get_name (engine->model, CS_OBJECT_NODE, cs_group_get_owner (server));
          full = find_saturation (server);
          full = full != NULL ? full : find_saturation (get_instance (group, server));
        }
    }
  if (node == NULL && stalled.text != NULL && !is_maintained (group))
    return stalled;
  cs_serving_clear (&stalled);
  if (node == NULL && unreachable != NULL)
    return conclude (CS_SERVING_FAILED, "unreachable", unreachable);
  if (node == NULL || (cs_group_is_clone (group) && !cs_group_is_promotable (group)))
    node = "";
  if (is_maintained (group))
    serving = conclude (CS_SERVING_UNCHECKED, "maintenance", _("Maintenance mode, in which failures are ignored"));
  else if (full != NULL)
    serving = conclude (CS_SERVING_UNCHECKED, "connections-full", full);
  else
    serving = conclude (CS_SERVING_ONLINE, "", "");
  serving.node = node;
  serving.since_us = cs_engine_group_run (group)->since_us;
  serving.silent_us = have_all_missed (engine, group, servers) ? 1 : 0;
  return serving;
}

/* Returns why @server has failed or was lost with its node, or NULL. */
static char *
find_failure (CsEngine *engine, CsGroup *server, const char **cause)
{
  CsNode *owner = cs_model_get_node (engine->model, cs_group_get_owner (server));
  const char *membership = owner != NULL ? cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP) : "";

  *cause = "node-lost";
  if (g_str_equal (membership, CS_MEMBERSHIP_LOST) || g_str_equal (membership, CS_MEMBERSHIP_FENCED))
    return g_strdup_printf (_("Node “%s” was lost"), cs_node_get_name (owner));
  *cause = "resource-failed";
  for (guint i = 0; i < server->resources->len && owner != NULL; i++)
    {
      CsResource *resource = server->resources->pdata[i];

      if (resource->state == CS_RESOURCE_FAILED)
        return g_strdup_printf (_("“%s” failed on node “%s”: %s"), cs_resource_get_name (resource),
                                   cs_node_get_name (owner),
                                   resource->detail != NULL ? resource->detail : _("no reason was given"));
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
    serving = conclude (CS_SERVING_PENDING, "move", _("Moving to another node"));
  else
    serving = conclude (CS_SERVING_PENDING, "restart", why != NULL ? why : _("Stopping or starting"));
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
  g_autoptr(GPtrArray) servers = list_servers (group);

  if (cs_group_is_desired (group) && are_joining (engine, servers))
    return conclude_unknown (TRUE);
  if (group->resources->len > 0 && cs_serving_is_running (group) && !is_hollow (group))
    return judge_running (engine, group, servers);
  if (!cs_group_is_desired (group) || group->resources->len == 0 || (is_hollow (group) && has_stopped_resource (group)))
    return conclude (CS_SERVING_STOPPED, "offline", _("Taken offline"));
  if (cs_group_is_maintained (group) && group->state != CS_GROUP_UNKNOWN && !is_any_lost (engine, servers))
    return conclude (CS_SERVING_STOPPED, "maintenance", _("Maintenance mode"));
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

      if (group->verdict.outage.why != NULL || group->verdict.no_gateway != NULL || group->verdict.is_missed)
        g_ptr_array_add (ids, group->id);
    }
  return ids;
}
