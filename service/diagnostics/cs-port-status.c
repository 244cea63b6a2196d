/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-port-status.h"
#include "cs-recovery-policy.h"
#include "cs-resource-query.h"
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
         && part->state == CS_RESOURCE_ONLINE
         && gets_clients (engine, part->group, cs_serving_judge_resource (engine, part));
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

/* Whether @part, a promotable resource of an instance, has data that readers may get. Adds its figures to @status. */
static gboolean
serves_readers (CsResource *part, CsReplicaStatus *status)
{
  const char *replication = "";
  gboolean has_data = TRUE;
  guint64 lag_bytes = 0;

  if (part->figures != NULL)
    {
      g_variant_lookup (part->figures, "replication", "&s", &replication);
      g_variant_lookup (part->figures, "has-data", "b", &has_data);
      g_variant_lookup (part->figures, "lag-bytes", "t", &lag_bytes);
      g_variant_lookup (part->figures, "synchronous", "b", &status->is_synchronous);
    }
  status->lag_bytes = MAX (status->lag_bytes, lag_bytes);
  return part->state == CS_RESOURCE_ONLINE && part->is_replica && has_data && !g_str_equal (replication, "copying")
         && cs_resource_find_degradation (part, "lagging") == NULL
         && cs_resource_find_degradation (part, "not-replicating") == NULL;
}

/* Whether the object of @port serves as a replica on this node, which fills in @status. The lease is not considered. */
gboolean
cs_port_status_is_replica (CsEngine *engine, const CsProbePort *port, CsReplicaStatus *status)
{
  CsModel *model = cs_engine_get_model (engine);
  const char *node = cs_model_get_local_node_id (model);
  CsResource *only = port->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, port->id) : NULL;
  CsGroup *clone = only != NULL ? only->group : cs_model_get_group (model, port->id), *instance;
  gboolean has_replica = FALSE;

  *status = (CsReplicaStatus){ FALSE, 0 };
  if (clone == NULL || !cs_group_is_promotable (clone) || cs_clone_get_primary (clone, node) != NULL)
    return FALSE;
  instance = cs_clone_get_instance (clone, node);
  if (instance == NULL || (only == NULL && !cs_serving_is_up (cs_serving_judge_server (engine, instance))))
    return FALSE;
  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *part = instance->resources->pdata[i];

      if ((only != NULL && part->definition != only) || !cs_resource_is_promotable (part->definition))
        continue;
      if (!serves_readers (part, status) || !cs_serving_is_up (cs_serving_judge_resource (engine, part)))
        return FALSE;
      has_replica = TRUE;
    }
  return has_replica;
}
