/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-order.h"

/**
 * cs_order_new:
 * @kind: what to do
 * @resource_id: whose
 * @run: number of the order
 * @config: (nullable): the resource's configuration; a floating reference is taken over
 *
 * Returns: (transfer full): the order
 */
CsOrder *
cs_order_new (CsOrderKind  kind,
              const char  *resource_id,
              guint64      run,
              GVariant    *config)
{
  CsOrder *order = g_new0 (CsOrder, 1);

  order->kind = kind;
  order->run = run;
  order->resource_id = g_strdup (resource_id);
  order->config = config != NULL ? g_variant_ref_sink (config) : NULL;
  return order;
}

/**
 * cs_order_is_confirmed:
 * @order: an order to terminate
 *
 * Returns: whether an operator says that nothing remains of the resource: it is offline then, whatever its module says
 */
gboolean
cs_order_is_confirmed (const CsOrder *order)
{
  gboolean is_confirmed = FALSE;

  return order->config != NULL && g_variant_lookup (order->config, "Confirmed", "b", &is_confirmed) && is_confirmed;
}

/**
 * cs_order_free:
 * @order: (transfer full): an order
 *
 * Frees @order.
 */
void
cs_order_free (CsOrder *order)
{
  g_free (order->resource_id);
  g_clear_pointer (&order->config, g_variant_unref);
  g_free (order);
}
