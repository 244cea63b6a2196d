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

gboolean
cs_serving_is_running (CsGroup *group)
{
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
judge_running (CsEngine *engine, CsGroup *group, const GPtrArray *servers)
{
  gboolean is_down;
  CsResource *sick = cs_serving_find_sick (group, &is_down);
  const char *node = NULL, *unreachable = NULL;

  if (sick != NULL && is_down)
    {
      g_autofree char *text =
        g_strdup_printf (_("“%s” fails its health check: %s"), cs_resource_get_name (sick),
                            sick->check.message != NULL ? sick->check.message : _("no reason was given"));

      return conclude (CS_SERVING_FAILED, "health-check", text);
    }
  for (guint i = 0; i < servers->len && node == NULL; i++)
    {
      CsGroup *server = servers->pdata[i];
      const CsReachVerdict *verdict = cs_reach_get_verdict (engine, server);

      if (verdict != NULL && (verdict->outage.why != NULL || verdict->no_gateway != NULL))
        unreachable = verdict->outage.why != NULL ? verdict->outage.why : verdict->no_gateway;
      else if (is_running (server))
        node = cs_model_get_name (engine->model, CS_OBJECT_NODE, cs_group_get_owner (server));
    }
  if (node == NULL && unreachable != NULL)
    return conclude (CS_SERVING_FAILED, "unreachable", unreachable);
  if (node == NULL || (cs_group_is_clone (group) && !cs_group_is_promotable (group)))
    node = "";
  return (CsServing){ CS_SERVING_ONLINE, node, cs_engine_group_run (group)->since_us, FALSE, "", g_strdup ("") };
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
  gboolean is_moving = FALSE;

  for (guint i = 0; i < servers->len; i++)
    {
      CsGroup *server = servers->pdata[i];
      g_autofree char *failure = find_failure (engine, server, &cause);

      if (failure != NULL)
        return conclude (CS_SERVING_FAILED, cause, failure);
      if (server->state == CS_GROUP_UNKNOWN)
        return (CsServing){ CS_SERVING_UNKNOWN, "", 0, cs_presence_is_member (engine, cs_group_get_owner (server)), "",
                            g_strdup ("") };
      is_moving |= cs_ownership_is_moving (server);
    }
  if (group->state == CS_GROUP_BLOCKED || group->state == CS_GROUP_FAILED || group->state == CS_GROUP_PARTIAL)
    return conclude (CS_SERVING_BLOCKED, "blocked", why);
  if (is_moving)
    return conclude (CS_SERVING_PENDING, "move", _("Moving to another node"));
  return conclude (CS_SERVING_PENDING, "restart", why != NULL ? why : _("Stopping or starting"));
}

CsOutlook
cs_serving_get_sight (CsEngine *engine)
{
  CsNode *here = cs_model_get_node (engine->model, cs_model_get_local_node_id (engine->model));

  if (!engine->is_settled || here == NULL)
    return CS_OUTLOOK_NONE;
  return engine->presence->membership->has_quorum && cs_node_is_admitted (here) ? CS_OUTLOOK_ALL : CS_OUTLOOK_RUNNING;
}

/* @group is a configured group. */
CsServing
cs_serving_judge (CsEngine *engine, CsGroup *group)
{
  g_autoptr(GPtrArray) servers = list_servers (group);

  if (group->resources->len > 0 && cs_serving_is_running (group))
    return judge_running (engine, group, servers);
  if (!cs_group_is_desired (group) || group->resources->len == 0)
    return conclude (CS_SERVING_STOPPED, "offline", _("Taken offline"));
  if (cs_group_is_maintained (group) && group->state != CS_GROUP_UNKNOWN)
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

      if (group->verdict.outage.why != NULL || group->verdict.no_gateway != NULL)
        g_ptr_array_add (ids, group->id);
    }
  return ids;
}
