/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-render.h"

static CsBusTable *
begin (CsBusTable *values,
       const char *interface)
{
  cs_bus_table_begin (values, interface);
  return values;
}

static void
add_single (CsBusTable   *values,
            CsModel      *model,
            CsBusFacts   *facts,
            CsObjectKind  kind)
{
  if (kind == CS_OBJECT_CLUSTER)
    {
      cs_bus_render_cluster (begin (values, "org.cluster.Cluster"), model, facts);
      cs_bus_render_quorum (begin (values, "org.cluster.Quorum"), facts);
    }
  else if (kind == CS_OBJECT_DATABASE)
    cs_bus_render_database (begin (values, "org.cluster.Database"), model, facts);
  else
    cs_bus_render_setup (begin (values, "org.cluster.Setup"), facts);
}

static gboolean
add_one_of_many (CsBusTable   *values,
                 CsModel      *model,
                 CsObjectKind  kind,
                 const char   *id)
{
  gpointer object = NULL;

  if (kind == CS_OBJECT_NODE && (object = cs_model_get_node (model, id)) != NULL)
    cs_bus_render_node (begin (values, "org.cluster.Node"), model, object);
  else if (kind == CS_OBJECT_GROUP && (object = cs_model_get_group (model, id)) != NULL)
    cs_bus_render_group (begin (values, "org.cluster.Group"), model, object);
  else if (kind == CS_OBJECT_RESOURCE && (object = cs_model_get_resource (model, id)) != NULL)
    cs_bus_render_resource (begin (values, "org.cluster.Resource"), model, object);
  else if (kind == CS_OBJECT_RESOURCE_TYPE && (object = cs_model_get_type_by_name (model, id)) != NULL)
    cs_bus_render_resource_type (begin (values, "org.cluster.ResourceType"), model, object);
  else if (kind == CS_OBJECT_FENCE_DEVICE && (object = cs_model_get_fence_device (model, id)) != NULL)
    cs_bus_render_fence_device (begin (values, "org.cluster.FenceDevice"), model, object);
  else if (kind == CS_OBJECT_ALERT && (object = cs_model_get_alert (model, id)) != NULL)
    cs_bus_render_alert (begin (values, "org.cluster.Alert"), model, object);
  else if (kind == CS_OBJECT_NETWORK && (object = cs_model_get_network (model, id)) != NULL)
    cs_bus_render_network (begin (values, "org.cluster.Network"), model, object);
  else if (kind == CS_OBJECT_NETWORK_INTERFACE && (object = cs_model_get_interface (model, id)) != NULL)
    cs_bus_render_network_interface (begin (values, "org.cluster.NetworkInterface"), model, object);
  else if (kind == CS_OBJECT_JOB && (object = cs_model_get_job (model, id)) != NULL)
    cs_bus_render_job (begin (values, "org.cluster.Job"), object);
  return object != NULL;
}

/**
 * cs_bus_render:
 * @values: gets all its properties
 * @model: the model
 * @facts: what the model does not know
 * @kind: kind of an object
 * @id: its id
 *
 * Returns: whether there is such an object; else @values is as it was
 */
gboolean
cs_bus_render (CsBusTable   *values,
               CsModel      *model,
               CsBusFacts   *facts,
               CsObjectKind  kind,
               const char   *id)
{
  if (kind != CS_OBJECT_CLUSTER && kind != CS_OBJECT_DATABASE && kind != CS_OBJECT_SETUP)
    return add_one_of_many (values, model, kind, id);
  add_single (values, model, facts, kind);
  return TRUE;
}
