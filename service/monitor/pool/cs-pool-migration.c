/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-monitor-pool-private.h"

/* No migration can have begun here, so a settle order succeeds if the copy is known. */
static CsReport *
refuse (const CsOrder *order, CsCopyState copy, const char *why)
{
  CsReport *report = cs_report_new (CS_REPORT_MIGRATION_ANSWERED, order->resource_id, order->run);

  report->copy = copy;
  report->succeeded = order->kind == CS_ORDER_MIGRATE_SETTLE && copy != CS_COPY_UNKNOWN;
  report->message = report->succeeded ? NULL : g_strdup (why);
  return report;
}

/* @route: (nullable): %NULL if the type has no module; @order: (transfer full)
 * Returns: (nullable): the answer, if no monitor can give one */
CsReport *
cs_pool_send_migration_order (CsPoolRoute *route, CsOrder *order)
{
  g_autoptr (CsOrder) owned = order;

  if (route == NULL)
    return refuse (order, CS_COPY_UNKNOWN, _ ("no module on this node provides the resource's type"));
  if (route->member->is_unsupported && !route->may_hold_copy)
    return refuse (order, route->state == CS_RESOURCE_ONLINE ? CS_COPY_RUNNING : CS_COPY_UNKNOWN,
                   _ (CS_POOL_UNSUPPORTED_MESSAGE));
  route->may_hold_copy = TRUE;
  g_ptr_array_add (route->member->role_orders, cs_order_new (order->kind, order->resource_id, order->run, NULL));
  if (cs_monitor_is_usable (route->member->monitor))
    cs_monitor_give (route->member->monitor, g_steal_pointer (&owned));
  return NULL;
}

/* Call this before the engine sees @report. A restarted clusterd must learn of a prepared copy from the active record,
 * because its database may not have the migration yet. */
void
cs_pool_note_migration_report (CsPoolMember *member, const CsReport *report)
{
  CsPoolRoute *route = g_hash_table_lookup (member->pool->routes, report->resource_id);

  if (route == NULL || route->member != member)
    return;
  route->may_hold_copy = report->copy != CS_COPY_ABSENT && report->copy != CS_COPY_DEPARTED;
  if (route->may_hold_copy && report->succeeded)
    cs_active_record_add (member->pool->active, route->id);
}

/* Such a monitor must stay: it terminates the copy if the lease ends while clusterd is not running. */
gboolean
cs_pool_member_may_hold_copy (CsPoolMember *member)
{
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, member->pool->routes);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      const CsPoolRoute *route = value;

      if (route->member == member && route->may_hold_copy)
        return TRUE;
    }
  return FALSE;
}
