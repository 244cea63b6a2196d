/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-monitor-pool-private.h"
#include "cs-monitor-wire.h"

static void
answer_later (CsMonitorPool   *pool,
              const CsOrder   *order,
              CsResourceState  state,
              CsVerdict        verdict,
              char            *owned_message)
{
  CsReport *report = cs_report_new (CS_REPORT_STATE, order->resource_id, order->run);

  report->state = state;
  report->verdict = verdict;
  report->message = owned_message;
  cs_pool_emit_later (pool, report);
}

static gboolean
is_separate (CsMonitorPool *pool,
             const CsOrder *order)
{
  gboolean separate = FALSE;

  g_variant_lookup (order->config, "SeparateMonitor", "b", &separate);
  return separate || g_hash_table_contains (pool->isolated, order->resource_id);
}

static CsPoolRoute *
add_route (CsMonitorPool *pool,
           const CsOrder *order,
           const char    *type,
           CsPoolMember  *member)
{
  cs_monitor_record_note_resource (cs_monitor_process_get_record (cs_monitor_get_process (member->monitor)), pool->run_dir, order->resource_id);
  return cs_pool_route_add (pool, order->resource_id, type, member);
}

/* Its monitor died. Another one is to end what was no process of it; also when these die often, for the engine pauses between attempts. */
static CsPoolRoute *
route_for_left (CsMonitorPool *pool,
                const CsOrder *order)
{
  const CsTypeDescriptor *descriptor;
  const char *type = "";

  g_variant_lookup (order->config, "Type", "&s", &type);
  descriptor = cs_type_catalog_find (pool->catalog, type);
  if (descriptor == NULL)
    return NULL;
  return add_route (pool, order, type, cs_pool_member_choose (pool, descriptor, is_separate (pool, order) ? order->resource_id : NULL));
}

static gboolean
is_storage (CsMonitorPool *pool, const char *type)
{
  g_autoptr(GVariant) types = g_variant_ref_sink (cs_type_catalog_to_variant (pool->catalog));

  for (gsize i = 0; i < g_variant_n_children (types); i++)
    {
      g_autoptr(GVariant) description = g_variant_get_child_value (types, i);
      const char *name, *class_name;

      if (g_variant_lookup (description, "Name", "&s", &name) && g_str_equal (name, type) && g_variant_lookup (description, "Class", "&s", &class_name))
        return g_str_equal (class_name, "storage");
    }
  return FALSE;
}

/* A restart leaves storage in its outdated monitor, which may hold a quorum device for it, unless the order needs a newer one. */
static gboolean
stays_in_outdated_monitor (CsMonitorPool     *pool,
                           const CsPoolRoute *route,
                           const CsOrder     *order)
{
  CsMonitor *monitor = route->member->monitor;
  gboolean has_own_monitor = cs_monitor_process_get_record (cs_monitor_get_process (monitor))->resource_id != NULL;

  return route->member->is_outdated && !route->member->is_unsupported && cs_monitor_is_usable (monitor)
         && has_own_monitor == is_separate (pool, order)
         && !g_variant_lookup (order->config, "Clone", "@a{sv}", NULL) && is_storage (pool, route->type)
         && !g_variant_lookup (order->config, "CheckpointVersions", "b", NULL);
}

static CsPoolRoute *
route_for_online (CsMonitorPool *pool,
                  const CsOrder *order)
{
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);
  const CsTypeDescriptor *descriptor = NULL;
  const char *type = "";
  const char *own_id = NULL;
  CsPoolMember *member;

  g_variant_lookup (order->config, "Type", "&s", &type);
  /* Where it is active it stays: one copy and no more. A monitor that is being ended reports it lost. */
  if (route != NULL && route->state != CS_RESOURCE_OFFLINE && route->state != CS_RESOURCE_FAILED)
    return route;
  if (route != NULL && (route->may_hold_copy || stays_in_outdated_monitor (pool, route, order)))
    return route;
  descriptor = cs_type_catalog_find (pool->catalog, type);
  if (descriptor == NULL)
    {
      answer_later (pool, order, CS_RESOURCE_FAILED, CS_VERDICT_NOT_ON_THIS_NODE,
                    g_strdup_printf (_("no module on this node provides resource type '%s'; install the module on this node"), type));
      return NULL;
    }
  own_id = is_separate (pool, order) ? order->resource_id : NULL;
  if (cs_pool_has_died_often (pool, own_id != NULL ? own_id : descriptor->name))
    {
      answer_later (pool, order, CS_RESOURCE_FAILED, CS_VERDICT_NONE,
                    g_strdup_printf (_("the resource monitor for '%s' crashed %u times within %u s, so its restart is delayed; check the module"),
                                     descriptor->module, pool->limits.crash_limit, pool->limits.crash_period_ms / 1000));
      return NULL;
    }
  member = cs_pool_member_choose (pool, descriptor, own_id);
  if (route != NULL && route->member == member)
    return route;
  if (route != NULL)
    cs_pool_route_leave (route);
  return add_route (pool, order, type, member);
}

/* What a dead monitor has left is found by the properties it was started with, whatever they are by now. */
static void
keep_started (CsMonitorPool *pool,
              CsOrder       *order)
{
  g_autoptr(GVariant) properties = order->config != NULL ? g_variant_lookup_value (order->config, "Private", G_VARIANT_TYPE_VARDICT) : NULL;
  g_autoptr(GVariant) started = NULL;
  GVariantDict config;

  if (properties == NULL)
    return;
  cs_active_record_note_start (pool->active, order->resource_id, properties);
  started = cs_active_record_dup_started (pool->active, order->resource_id, properties);
  if (started == NULL)
    return;
  g_variant_dict_init (&config, order->config);
  g_variant_dict_insert_value (&config, "Started", started);
  g_variant_unref (order->config);
  order->config = g_variant_ref_sink (g_variant_dict_end (&config));
}

static void
give_online (CsMonitorPool *pool,
             CsOrder       *order)
{
  g_autoptr(CsOrder) owned = order;
  CsPoolRoute *route = order->config != NULL ? route_for_online (pool, order) : NULL;

  if (route == NULL)
    return;
  route->run = order->run;
  route->is_closing = FALSE;
  keep_started (pool, order);
  cs_pool_route_set_state (route, CS_RESOURCE_ONLINE_PENDING);
  if (cs_monitor_is_usable (route->member->monitor))
    cs_monitor_give (route->member->monitor, g_steal_pointer (&owned));
}

static void
give_stop (CsMonitorPool *pool,
           CsOrder       *order)
{
  g_autoptr(CsOrder) owned = order;
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);

  if (route == NULL && cs_order_is_confirmed (order))
    {
      cs_active_record_adopt (pool->active, order->resource_id);
      cs_active_record_remove (pool->active, order->resource_id);
    }
  else if (route == NULL && order->config != NULL)
    route = route_for_left (pool, order);
  if (route == NULL)
    {
      answer_later (pool, order, CS_RESOURCE_OFFLINE, CS_VERDICT_NONE, NULL);
      return;
    }
  route->run = order->run;
  keep_started (pool, order);
  /* Also one that is offline already: its monitor answers. Until then it counts as active, so that a death in between is reported. */
  cs_pool_route_set_state (route, CS_RESOURCE_OFFLINE_PENDING);
  if (cs_monitor_is_usable (route->member->monitor))
    cs_monitor_give (route->member->monitor, g_steal_pointer (&owned));
}

static void
give_migration_order (CsMonitorPool *pool,
                      CsOrder       *order)
{
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);
  CsReport *refusal;

  if (route != NULL && (route->state == CS_RESOURCE_OFFLINE || route->state == CS_RESOURCE_FAILED)
      && (route->member->is_outdated || !cs_monitor_is_usable (route->member->monitor)))
    cs_pool_route_leave (g_steal_pointer (&route));
  if (route == NULL && order->config != NULL)
    route = route_for_left (pool, order);
  if (order->kind == CS_ORDER_MIGRATE_PREPARE)
    keep_started (pool, order);
  refusal = cs_pool_send_migration_order (route, order);
  if (refusal != NULL)
    cs_pool_emit_later (pool, refusal);
}

static void
give_hint (CsMonitorPool *pool,
           CsOrder       *order)
{
  g_autoptr(CsOrder) owned = order;
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);

  if (route != NULL && cs_monitor_is_usable (route->member->monitor))
    cs_monitor_give (route->member->monitor, g_steal_pointer (&owned));
}

static void
give_close (CsMonitorPool *pool,
            CsOrder       *order)
{
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, order->resource_id);
  g_autofree char *id = g_strdup (order->resource_id);

  g_hash_table_remove (pool->isolated, id);
  give_hint (pool, order);
  if (route == NULL)
    return;
  route->is_closing = TRUE;
  if (route->state == CS_RESOURCE_OFFLINE || route->state == CS_RESOURCE_FAILED)
    g_hash_table_remove (pool->routes, id);
}

static void (*const givers[]) (CsMonitorPool *pool, CsOrder *order) = {
  [CS_ORDER_ONLINE] = give_online,
  [CS_ORDER_OFFLINE] = give_stop,
  [CS_ORDER_TERMINATE] = give_stop,
  [CS_ORDER_CANCEL] = give_hint,
  [CS_ORDER_UPDATE] = give_hint,
  [CS_ORDER_CLOSE] = give_close,
  [CS_ORDER_PROBE] = cs_pool_give_probe,
  [CS_ORDER_PROMOTE] = cs_pool_give_role_order,
  [CS_ORDER_DEMOTE] = cs_pool_give_role_order,
  [CS_ORDER_NOTIFY] = cs_pool_give_role_order,
  [CS_ORDER_MIGRATE_PREPARE] = give_migration_order,
  [CS_ORDER_MIGRATE_TO] = give_migration_order,
  [CS_ORDER_MIGRATE_SETTLE] = give_migration_order,
};

/**
 * cs_pool_give:
 * @monitors: a started pool
 * @order: (transfer full): an order
 *
 * Puts it to the right monitor, which is started when it is not there. Never waits; what comes of it is told by `report`, never before this returns.
 */
void
cs_pool_give (CsMonitors *monitors,
              CsOrder    *order)
{
  g_return_if_fail (order->kind < G_N_ELEMENTS (givers));
  givers[order->kind] (CS_MONITOR_POOL (monitors), order);
}
