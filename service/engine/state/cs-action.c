/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"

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
