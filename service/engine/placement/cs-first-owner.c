/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-first-owner.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-placement.h"
#include "cs-presence.h"

/* A new group belongs to this node. If it cannot host groups, the coordinator chooses among the other nodes. */
void
cs_ownership_give_new (CsEngine *self, CsTransaction *change, const char *group_id)
{
  CsNode *here = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *why_not = here != NULL ? cs_placement_why_not (placement, NULL, here) : g_strdup ("");
  gboolean is_mine = why_not == NULL || (here != NULL && here == cs_presence_get_only_node (self));

  cs_engine_set (change, CS_OBJECT_GROUP, group_id, "Owner",
                 g_variant_new_string (is_mine ? cs_model_get_local_node_id (self->model) : ""));
  if (!is_mine)
    return;
  cs_ownership_require_node (self, change, here);
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "Given", g_variant_new_string (group_id));
}
