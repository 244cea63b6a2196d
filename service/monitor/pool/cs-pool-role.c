/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-monitor-pool-private.h"

/* Each role or migration order gets exactly one answer. The pool remembers those that a monitor owes, and answers if
 * it dies. */

static CsReportKind
get_answer_kind (const CsOrder *order)
{
  return cs_order_kind_is_migration (order->kind) ? CS_REPORT_MIGRATION_ANSWERED : CS_REPORT_ANSWERED;
}

static CsReport *
refusal_new (const CsOrder *order, CsRole role, const char *message)
{
  CsReport *report = cs_report_new (get_answer_kind (order), order->resource_id, order->run);

  report->role = role;
  report->message = g_strdup (message);
  return report;
}

/* @order: (transfer full): a role order */
void
cs_pool_give_role_order (CsMonitorPool *pool, CsOrder *order)
{
  g_autoptr (CsOrder) owned = order;
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);

  if (route == NULL || !route->member->has_attached)
    cs_pool_emit_later (pool, refusal_new (order, CS_ROLE_NONE, _ ("the resource is not online")));
  else
    {
      g_ptr_array_add (route->member->role_orders, cs_order_new (order->kind, order->resource_id, order->run, NULL));
      if (cs_monitor_is_usable (route->member->monitor))
        cs_monitor_give (route->member->monitor, g_steal_pointer (&owned));
    }
}

/* Passes on @report, an answer, if @member owes it. */
void
cs_pool_take_answer (CsMonitorPool *pool, CsPoolMember *member, CsReport *report)
{
  for (guint i = 0; i < member->role_orders->len; i++)
    {
      const CsOrder *order = member->role_orders->pdata[i];

      if (order->run == report->run && get_answer_kind (order) == report->kind
          && g_str_equal (order->resource_id, report->resource_id))
        {
          g_ptr_array_remove_index (member->role_orders, i);
          g_signal_emit_by_name (pool, "report", report);
          return;
        }
    }
}

/* Answers for a monitor that is gone. */
void
cs_pool_fail_role_orders (CsMonitorPool *pool, CsPoolMember *member, const char *message)
{
  while (member->role_orders->len > 0)
    {
      g_autoptr (CsOrder) order = g_ptr_array_steal_index (member->role_orders, 0);

      cs_pool_emit_report (pool, refusal_new (order, CS_ROLE_UNKNOWN, message));
    }
}
