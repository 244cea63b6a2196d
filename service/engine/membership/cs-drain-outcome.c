/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-decision.h"
#include "cs-drain-outcome.h"
#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-ownership.h"

/* The coordinator's part of a drain. */

/* Counts the groups that a stopped node still owns, or that no other node could take. */
static guint
count_left (CsEngine *self, CsNode *node)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  guint count = 0;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const char *owner = *cs_group_get_owner (group) != '\0'
                            ? cs_group_get_owner (group)
                            : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER);

      count += group->resources->len > 0 && g_str_equal (owner, node->id) ? 1 : 0;
    }
  return count;
}

/* A node that stopped during its drain cannot record the outcome. The coordinator does, once nothing else is left to
 * decide. */
void
cs_drain_decide (CsDecision *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len && self->change == NULL; i++)
    if (cs_node_is_draining (nodes->pdata[i]) && cs_ownership_is_stopped (nodes->pdata[i]))
      cs_drain_add_outcome (self->engine, cs_decision_get_change (self), nodes->pdata[i],
                            count_left (self->engine, nodes->pdata[i]));
}
