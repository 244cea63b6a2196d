/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"

/**
 * cs_action_free:
 * @action: (transfer full): an action
 *
 * Frees @action and the fields that were not stolen.
 */
void
cs_action_free (CsAction *action)
{
  g_clear_pointer (&action->transaction, cs_transaction_free);
  g_clear_pointer (&action->order, cs_order_free);
  g_clear_pointer (&action->status, g_variant_unref);
  g_free (action);
}

/* Queues an action for cs_engine_take_actions(). @status may be floating or NULL. */
CsAction *
cs_action_add (CsEngine *self, CsActionKind kind, GVariant *status)
{
  CsAction *action = g_new0 (CsAction, 1);

  action->kind = kind;
  action->status = status != NULL ? g_variant_ref_sink (status) : NULL;
  g_ptr_array_add (self->actions, action);
  return action;
}

CsOrder *
cs_action_add_order (CsEngine *self, CsOrderKind kind, const char *resource_id, guint64 run, GVariant *config)
{
  return cs_action_add (self, CS_ACTION_ORDER, NULL)->order = cs_order_new (kind, resource_id, run, config);
}
