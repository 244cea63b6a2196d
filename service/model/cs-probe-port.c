/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-probe-port.h"

static void
clear (gpointer port)
{
  g_free (((CsProbePort *) port)->id);
}

static void
add (GArray *ports, guint port, CsObjectKind kind, const char *id)
{
  if (port != 0)
    g_array_append_vals (ports, &(CsProbePort){ port, kind, g_strdup (id) }, 1);
}

/* Returns: (element-type CsProbePort): all ports that are set */
GArray *
cs_probe_port_list (CsModel *model)
{
  g_autoptr(GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  GArray *ports = g_array_new (FALSE, FALSE, sizeof (CsProbePort));

  g_array_set_clear_func (ports, clear);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      add (ports, cs_properties_get_uint (&group->properties, CS_GROUP_PROBE_PORT), CS_OBJECT_GROUP, group->id);
      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          add (ports, cs_properties_get_uint (&resource->properties, CS_RESOURCE_PROBE_PORT), CS_OBJECT_RESOURCE,
               resource->id);
        }
    }
  return ports;
}

static gboolean
is_online_on (CsGroup *group, const char *node)
{
  return group != NULL && g_str_equal (cs_group_get_owner (group), node) && group->state == CS_GROUP_ONLINE;
}

static gboolean
is_group_serving (CsGroup *group, const char *node)
{
  if (!cs_group_is_clone (group))
    return is_online_on (group, node);
  return is_online_on (cs_clone_get_instance (group, node), node)
         && (!cs_group_is_promotable (group) || is_online_on (cs_clone_get_primary (group, node), node));
}

static gboolean
is_resource_serving (CsResource *resource, const char *node)
{
  CsResource *part = cs_resource_get_part_on (resource, node);

  if (cs_resource_is_cloned (resource) && cs_group_is_promotable (resource->group)
      && cs_resource_is_promotable (resource))
    part = cs_resource_get_part (resource, cs_clone_get_primary (resource->group, node));
  return part != NULL && !cs_group_is_clone (part->group) && g_str_equal (cs_group_get_owner (part->group), node)
         && part->state == CS_RESOURCE_ONLINE;
}

/* Whether the port's object is online on this node, and the primary if it can be one. The lease is not considered. */
gboolean
cs_probe_port_is_serving (const CsProbePort *self, CsModel *model)
{
  const char *node = cs_model_get_local_node_id (model);
  CsGroup *group = self->kind == CS_OBJECT_GROUP ? cs_model_get_group (model, self->id) : NULL;
  CsResource *resource = self->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, self->id) : NULL;

  return group != NULL ? is_group_serving (group, node) : resource != NULL && is_resource_serving (resource, node);
}
