/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-removal.h"

static gboolean
has_running (CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (((CsResource *) group->resources->pdata[i])->state != CS_RESOURCE_OFFLINE)
      return TRUE;
  return FALSE;
}

/**
 * cs_removal_check:
 * @model: the cluster
 * @has_quorum: this node is in contact with a majority of a networked cluster
 * @error: resources would keep running unmanaged, or the other nodes would wait for this one
 *
 * Returns: whether Setup.Remove may take this machine out of its cluster
 */
gboolean
cs_removal_check (CsModel *model, gboolean has_quorum, GError **error)
{
  const char *own = cs_model_get_local_node_id (model);
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (model, CS_OBJECT_GROUP),
                        nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len; i++)
    if (g_str_equal (cs_group_get_owner (groups->pdata[i]), own) && has_running (groups->pdata[i]))
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_EMPTY,
                     _ ("Group “%s” is running on this machine. Drain the node or take the group offline first"),
                     cs_group_get_name (groups->pdata[i]));
        return FALSE;
      }
  if (nodes->len < 2 || cs_model_get_node (model, own) == NULL || !has_quorum)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
    _ (
      "This node is still a member of the cluster. If this machine is only a copy of the node, give it its own address, reboot it and try again. Otherwise, on another node, first run: cluster node evict %s"),
    cs_model_get_name (model, CS_OBJECT_NODE, own));
  return FALSE;
}
