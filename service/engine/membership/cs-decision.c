/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-commit.h"
#include "cs-decision.h"
#include "cs-freeze-promise.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"

CsTransaction *
cs_decision_get_change (CsDecision *self)
{
  if (self->change == NULL)
    self->change = cs_engine_new_change (self->engine, NULL);
  return self->change;
}

void
cs_decision_require_node (CsDecision *self, CsNode *node)
{
  if (!g_hash_table_add (self->required, node->id))
    return;
  cs_ownership_require_node (self->engine, cs_decision_get_change (self), node);
  if (node->is_up)
    return;
  cs_ownership_require_same (self->engine, self->change, CS_OBJECT_NODE, node->id, "LeasePromise");
  cs_ownership_require_same (self->engine, self->change, CS_OBJECT_NODE, node->id, CS_FREEZE_PROMISE);
}

/* Whether the node is lost, or becomes lost with this decision. */
gboolean
cs_decision_is_lost (CsDecision *self, CsNode *node)
{
  return g_hash_table_contains (self->lost, node->id)
         || g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST);
}

/* The lost node is known to have stopped, so the same transaction places its groups. For @basis, see
 * cs_ownership_add_stopped(). */
void
cs_decision_note_stopped (CsDecision *self, CsNode *node, const char *basis)
{
  cs_decision_require_node (self, node);
  cs_ownership_add_stopped (self->engine, cs_decision_get_change (self), node, basis);
  g_hash_table_insert (self->stopped, node->id, g_strdup (basis));
}

void
cs_decision_set (CsDecision *self, CsObjectKind kind, const char *id, const char *property, GVariant *value)
{
  cs_engine_set (cs_decision_get_change (self), kind, id, property, value);
}
