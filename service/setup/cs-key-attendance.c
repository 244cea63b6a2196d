/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-key-attendance.h"
#include "cs-node-candidate.h"

/* Which nodes a change of the cluster key must wait for. */

static guint32
get_number (const CsNode *node)
{
  return (guint32) g_ascii_strtoull (node->id, NULL, 10);
}

static gboolean
has_link (CsDriver *driver, const CsNode *node)
{
  const GPtrArray *links = cs_driver_get_links (driver);

  for (guint i = 0; i < links->len; i++)
    if (((CsDriverLink *) links->pdata[i])->node == get_number (node)
        && ((CsDriverLink *) links->pdata[i])->is_connected)
      return TRUE;
  return FALSE;
}

/* A node with the old key is partitioned from the others. That is harmless only if it runs nothing and they are a
 * majority. A Corosync that still runs would have to load the key with them, and a token would become invalid. */
static gboolean
can_leave_out (CsDriver *driver, const GPtrArray *nodes, CsNode *node)
{
  guint n_up = 0;

  for (guint i = 0; i < nodes->len; i++)
    n_up += ((CsNode *) nodes->pdata[i])->is_up ? 1 : 0;
  return 2 * n_up > nodes->len && cs_node_candidate_has_come (node) && g_str_equal (cs_node_get_state (node), "down")
         && !cs_node_is_unreachable (node) && !has_link (driver, node);
}

/* @absent is a node that waits for its token, or 0. @is_due says that a removed machine has the key, so that the change
 * does not wait for every node. */
gboolean
cs_key_attendance_check (CsModel *model, CsDriver *driver, guint32 absent, gboolean is_due, GError **error)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node->is_up || get_number (node) == absent || (is_due && can_leave_out (driver, nodes, node)))
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NODE_DOWN,
                   _ ("Node “%s” is not up, and could not rejoin with the old key. Start it or evict it first"),
                   cs_node_get_name (node));
      return FALSE;
    }
  return TRUE;
}
