/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-node-steps.h"
#include "cs-ownership-change.h"
#include "cs-task.h"
#include "cs-update-takeover.h"
#include "cs-update.h"

/* A node that an update has paused returns to service when no other node is left to run the groups. */

static gboolean
is_fit (CsEngine *self, const CsSequence *update, CsNode *node)
{
  CsTask task;

  if (!cs_node_is_admitted (node) || !cs_step_owns_pause (self, node)
      || !g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), CS_PAUSED_BY_UPDATE))
    return FALSE;
  if (cs_task_read (cs_model_get_tree (self->model), &task) && task.kind != CS_TASK_DOWNLOAD
      && g_str_equal (task.node, node->id) && task.state <= CS_TASK_RUNNING)
    return FALSE;
  return cs_update_has_left_whole (update, node->id);
}

/* Returns a host that the cluster has lost since @update began, if no host but @paused is left. */
static CsNode *
find_last_peer (const CsSequence *update, const GPtrArray *nodes, CsNode *paused)
{
  CsNode *lost = NULL;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      const CsProperties *properties = &node->properties;

      if (node == paused || !cs_properties_get_boolean (properties, CS_NODE_CAN_HOST)
          || cs_properties_get_boolean (properties, CS_NODE_PAUSED)
          || cs_properties_get_boolean (properties, CS_NODE_STOPPED))
        continue;
      if (node->is_up || g_str_equal (cs_properties_get_string (properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
        return NULL;
      if (cs_sequence_find (update, "command", node->id) != NULL)
        lost = node;
    }
  return lost;
}

/* Makes @change resume such a node, and returns the reason. Returns NULL if there is none. @update may have ended. */
char *
cs_update_takeover_resume (CsEngine *self, CsSequence *update, CsTransaction *change)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len && !cs_cluster_is_maintained (cs_model_get_cluster (self->model)); i++)
    {
      CsNode *node = nodes->pdata[i];
      CsNode *lost = is_fit (self, update, node) ? find_last_peer (update, nodes, node) : NULL;

      if (lost == NULL)
        continue;
      cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "PauseReason");
      cs_ownership_require_node (self, change, lost);
      cs_step_resume (&(CsStepRun){ self, update, cs_sequence_find (update, "resume", node->id), node, NULL, change });
      return g_strdup_printf (_ ("Node “%s” was lost, so node “%s” was resumed to take over"), cs_node_get_name (lost),
                              cs_node_get_name (node));
    }
  return NULL;
}
