/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-port-status.h"
#include "cs-recovery-policy.h"
#include "cs-serving.h"

/* Frees @serving. Like an address, the clients leave a busy or closed @server only for one that does better. */
static gboolean
gets_clients (CsEngine *engine, CsGroup *server, CsServing serving)
{
  return cs_serving_is_up (serving)
         || (cs_recovery_spares (serving.evidence)
             && (server->clone == NULL || !cs_serving_is_up (cs_serving_judge (engine, server->clone))));
}

static gboolean
is_server_up (CsEngine *engine, CsGroup *server, const char *node)
{
  return server != NULL && g_str_equal (cs_group_get_owner (server), node)
         && gets_clients (engine, server, cs_serving_judge_server (engine, server));
}

static gboolean
is_group_up (CsEngine *engine, CsGroup *group, const char *node)
{
  return is_server_up (engine, cs_group_is_clone (group) ? cs_clone_get_instance (group, node) : group, node)
         && (!cs_group_is_promotable (group) || is_server_up (engine, cs_clone_get_primary (group, node), node));
}

static gboolean
is_part_up (CsEngine *engine, CsResource *part, const char *node)
{
  return part != NULL && !cs_group_is_clone (part->group) && g_str_equal (cs_group_get_owner (part->group), node)
         && part->state == CS_RESOURCE_ONLINE && gets_clients (engine, part->group, cs_serving_judge_resource (part));
}

static gboolean
is_resource_up (CsEngine *engine, CsResource *resource, const char *node)
{
  gboolean has_role = cs_resource_is_cloned (resource) && cs_group_is_promotable (resource->group)
                      && cs_resource_is_promotable (resource);

  return is_part_up (engine, cs_resource_get_part_on (resource, node), node)
         && (!has_role
             || is_part_up (engine, cs_resource_get_part (resource, cs_clone_get_primary (resource->group, node)),
                            node));
}

/* Whether the object of @port serves on this node, as the primary if it can be one. The lease is not considered. */
gboolean
cs_port_status_is_up (CsEngine *engine, const CsProbePort *port)
{
  CsModel *model = cs_engine_get_model (engine);
  const char *node = cs_model_get_local_node_id (model);
  CsGroup *group = port->kind == CS_OBJECT_GROUP ? cs_model_get_group (model, port->id) : NULL;
  CsResource *resource = port->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, port->id) : NULL;

  if (group != NULL)
    return is_group_up (engine, group, node) && !cs_engine_may_be_replaced (engine, group);
  return resource != NULL && is_resource_up (engine, resource, node)
         && !cs_engine_may_be_replaced (engine, resource->group);
}
