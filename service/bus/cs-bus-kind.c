/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-interface-info.h"
#include "cs-bus-kind.h"

#define INTERFACES_MAX 2

static const GDBusInterfaceInfo *const interfaces[CS_N_OBJECT_KINDS][INTERFACES_MAX] = {
  [CS_OBJECT_CLUSTER] = { &org_cluster_cluster_interface, &org_cluster_quorum_interface },
  [CS_OBJECT_DATABASE] = { &org_cluster_database_interface },
  [CS_OBJECT_SETUP] = { &org_cluster_setup_interface },
  [CS_OBJECT_NODE] = { &org_cluster_node_interface },
  [CS_OBJECT_GROUP] = { &org_cluster_group_interface },
  [CS_OBJECT_RESOURCE] = { &org_cluster_resource_interface },
  [CS_OBJECT_RESOURCE_TYPE] = { &org_cluster_resource_type_interface },
  [CS_OBJECT_NETWORK] = { &org_cluster_network_interface },
  [CS_OBJECT_NETWORK_INTERFACE] = { &org_cluster_network_interface_interface },
  [CS_OBJECT_FENCE_DEVICE] = { &org_cluster_fence_device_interface },
  [CS_OBJECT_JOB] = { &org_cluster_job_interface },
  [CS_OBJECT_ALERT] = { &org_cluster_alert_interface },
};

/**
 * cs_bus_kind_get_interfaces:
 * @kind: a kind of object
 *
 * Returns: (transfer full): its interfaces, ended by %NULL, as GDBus wants them for introspection
 */
GDBusInterfaceInfo **
cs_bus_kind_get_interfaces (CsObjectKind kind)
{
  GDBusInterfaceInfo **list = g_new0 (GDBusInterfaceInfo *, INTERFACES_MAX + 1);

  for (guint i = 0; i < INTERFACES_MAX && interfaces[kind][i] != NULL; i++)
    list[i] = g_dbus_interface_info_ref ((GDBusInterfaceInfo *) interfaces[kind][i]);
  return list;
}

/**
 * cs_bus_kind_parse_path:
 * @path: a path that a caller sent
 * @kind: (out): the kind of object it may be
 * @id: (out) (transfer full): its id, valid UTF-8
 *
 * Returns: whether an object can have that path; not whether there is one
 */
gboolean
cs_bus_kind_parse_path (const char    *path,
                        CsObjectKind  *kind,
                        char         **id)
{
  if (!cs_path_parse (path, kind, id))
    return FALSE;
  if (g_utf8_validate (*id, -1, NULL))
    return TRUE;
  g_clear_pointer (id, g_free);
  return FALSE;
}
