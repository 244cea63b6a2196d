/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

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
