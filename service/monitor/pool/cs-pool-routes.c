/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-monitor-pool-private.h"
#include "cs-monitor-wire.h"

static gboolean
is_active (CsResourceState state)
{
  return state != CS_RESOURCE_OFFLINE && state != CS_RESOURCE_FAILED;
}

/*
 * Chooses the monitor for a probe or a control call: the one that holds the resource, or else the one that would. It is started if necessary.
 * @resource_id and @config are %NULL for a call to the type.
 */
CsPoolMember *
cs_pool_member_for_call (CsMonitorPool  *pool,
                         const char     *type_name,
                         const char     *resource_id,
                         GVariant       *config,
                         GError        **error)
{
  CsPoolRoute *route = resource_id != NULL ? g_hash_table_lookup (pool->routes, resource_id) : NULL;
  const CsTypeDescriptor *descriptor = cs_type_catalog_find (pool->catalog, type_name);
  CsPoolMember *member = route != NULL && cs_monitor_is_usable (route->member->monitor) ? route->member : NULL;
  gboolean is_isolated = FALSE;

  if (member != NULL && member->is_unsupported)
    {
      if (is_active (route->state))
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _(CS_POOL_UNSUPPORTED_MESSAGE));
          return NULL;
        }
      member = NULL;
    }
  if (resource_id != NULL && config != NULL)
    g_variant_lookup (config, "SeparateMonitor", "b", &is_isolated);
  is_isolated |= resource_id != NULL && g_hash_table_contains (pool->isolated, resource_id);
  if (member == NULL && descriptor == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("no module on this node provides resource type '%s'"), type_name);
      return NULL;
    }
  if (member == NULL && cs_pool_has_died_often (pool, is_isolated ? resource_id : descriptor->name))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("the resource monitor for '%s' has crashed too often; try again later"),
                   descriptor->module);
      return NULL;
    }
  if (member == NULL)
    member = cs_pool_member_choose (pool, descriptor, is_isolated ? resource_id : NULL);
  /* A series of calls keeps an idle monitor. */
  if (member->idle_timeout != 0)
    {
      g_clear_handle_id (&member->idle_timeout, g_source_remove);
      cs_pool_member_rest (member);
    }
  return member;
}

/**
 * cs_pool_route_add:
 * @pool: a pool that has no route for @id
 * @id: a resource
 * @type: its type
 * @member: the monitor that is to hold it
 *
 * Returns: (transfer none): the route, of an offline resource
 */
CsPoolRoute *
cs_pool_route_add (CsMonitorPool *pool,
                   const char    *id,
                   const char    *type,
                   CsPoolMember  *member)
{
  CsPoolRoute *route = g_new0 (CsPoolRoute, 1);

  route->id = g_strdup (id);
  route->type = g_strdup (type);
  route->member = member;
  route->state = CS_RESOURCE_OFFLINE;
  g_hash_table_insert (pool->routes, route->id, route);
  return route;
}

/**
 * cs_pool_route_set_state:
 * @route: a route
 * @state: the resource's state
 *
 * Remembers it, and lets a monitor rest that has nothing to do now.
 */
void
cs_pool_route_set_state (CsPoolRoute     *route,
                         CsResourceState  state)
{
  gboolean was_active = is_active (route->state);

  if (state != route->state && (state == CS_RESOURCE_ONLINE || !is_active (state)) && route->member->pool->mount_guard != NULL)
    cs_mount_guard_update (route->member->pool->mount_guard);
  route->state = state;
  if (was_active && !is_active (state))
    route->may_hold_copy = FALSE;
  if (route->run != 0 && (state == CS_RESOURCE_ONLINE || state == CS_RESOURCE_OFFLINE))
    cs_active_record_adopt (route->member->pool->active, route->id);
  if (is_active (state))
    cs_active_record_add (route->member->pool->active, route->id);
  else if (route->run != 0) /* else its monitor has only been asked about it, and has ended nothing */
    cs_active_record_remove (route->member->pool->active, route->id);
  if (!was_active && is_active (state))
    {
      route->member->n_active++;
      g_clear_handle_id (&route->member->idle_timeout, g_source_remove);
    }
  else if (was_active && !is_active (state) && --route->member->n_active == 0)
    cs_pool_member_rest (route->member);
}

/**
 * cs_pool_route_free:
 * @route: (transfer full): a route that left the table
 *
 * Frees @route.
 */
void
cs_pool_route_free (CsPoolRoute *route)
{
  if (route->member != NULL && is_active (route->state) && --route->member->n_active == 0)
    cs_pool_member_rest (route->member);
  g_free (route->id);
  g_free (route->type);
  g_free (route);
}

/**
 * cs_pool_route_leave:
 * @route: of a resource that is down in its monitor, and goes to another
 *
 * That monitor forgets it, and what is started for it from now on does not end with that monitor. Frees @route.
 */
void
cs_pool_route_leave (CsPoolRoute *route)
{
  CsMonitorPool *pool = route->member->pool;
  CsMonitor *monitor = route->member->monitor;

  if (cs_monitor_is_usable (monitor))
    cs_monitor_give (monitor, cs_order_new (CS_ORDER_CLOSE, route->id, route->run, NULL));
  cs_monitor_record_forget_resource (cs_monitor_process_get_record (cs_monitor_get_process (monitor)), pool->run_dir, route->id);
  g_hash_table_remove (pool->routes, route->id);
}

/**
 * cs_pool_emit_report:
 * @pool: a pool
 * @report: (transfer full): what happened
 *
 * Tells the engine.
 */
void
cs_pool_emit_report (CsMonitorPool *pool,
                     CsReport      *report)
{
  g_autoptr(CsReport) owned = report;

  g_signal_emit_by_name (pool, "report", owned);
}

typedef struct
{
  CsMonitorPool *pool;
  CsReport *report;
} LateReport;

static gboolean
late_report_cb (gpointer user_data)
{
  LateReport *late = user_data;

  cs_pool_emit_report (late->pool, g_steal_pointer (&late->report));
  return G_SOURCE_REMOVE;
}

static void
late_report_free (gpointer data)
{
  LateReport *late = data;

  g_clear_pointer (&late->report, cs_report_free);
  g_object_unref (late->pool);
  g_free (late);
}

/* As cs_pool_emit_report(), in a later turn of the loop: the outcome of an order is never reported before cs_pool_give() has returned. */
void
cs_pool_emit_later (CsMonitorPool *pool,
                    CsReport      *report)
{
  LateReport *late = g_new0 (LateReport, 1);

  late->pool = g_object_ref (pool);
  late->report = report;
  g_idle_add_full (G_PRIORITY_DEFAULT, late_report_cb, late, late_report_free);
}

/**
 * cs_pool_emit_types:
 * @pool: a pool
 * @descriptions: (element-type GVariant): descriptions of types
 *
 * Tells of each.
 */
void
cs_pool_emit_types (CsMonitorPool *pool,
                    GPtrArray     *descriptions)
{
  for (guint i = 0; i < descriptions->len; i++)
    g_signal_emit_by_name (pool, "type", g_ptr_array_index (descriptions, i));
}

/**
 * cs_pool_take_report:
 * @pool: a pool
 * @member: the monitor that says it
 * @report: (transfer none): what it says; a resource that another monitor holds is none of its business
 *
 * Passes a report on.
 */
void
cs_pool_take_report (CsMonitorPool *pool,
                     CsPoolMember  *member,
                     CsReport      *report)
{
  CsPoolRoute *route = g_hash_table_lookup (pool->routes, report->resource_id);
  gboolean is_over;

  if (route == NULL || route->member != member)
    return;
  if (report->kind == CS_REPORT_STATE && report->run == route->run)
    cs_pool_route_set_state (route, report->state);
  is_over = route->is_closing && !is_active (route->state);
  g_signal_emit_by_name (pool, "report", report);
  if (is_over && g_hash_table_lookup (pool->routes, report->resource_id) == route)
    g_hash_table_remove (pool->routes, report->resource_id);
}

/**
 * cs_pool_take_held:
 * @pool: a pool
 * @member: a monitor that was there before this clusterd
 * @held: `a(stus)`: its resources
 *
 * Makes routes and reports each resource as attached.
 */
void
cs_pool_take_held (CsMonitorPool *pool,
                   CsPoolMember  *member,
                   GVariant      *held)
{
  GVariantIter iter;
  const char *id;
  const char *message;
  guint64 run;
  guint state;

  g_variant_iter_init (&iter, held);
  while (g_variant_iter_next (&iter, "(&stu&s)", &id, &run, &state, &message))
    {
      CsReport *report;
      CsPoolRoute *route = g_hash_table_lookup (pool->routes, id);

      if (!cs_resource_id_is_valid (id) || state >= CS_RESOURCE_UNKNOWN || (route != NULL && (is_active (route->state) || !is_active (state))))
        continue;
      if (route != NULL) /* another monitor was only asked about it */
        cs_pool_route_leave (route);
      route = cs_pool_route_add (pool, id, "", member);
      route->run = run;
      if (state == CS_RESOURCE_ONLINE_PENDING) /* its monitor lives, and ends it if the start fails */
        cs_active_record_adopt (pool->active, id);
      cs_pool_route_set_state (route, state);
      report = cs_report_new (CS_REPORT_ATTACHED, id, run);
      report->state = state;
      report->process = cs_monitor_get_pid (member->monitor);
      report->is_old_monitor = cs_monitor_get_protocol (member->monitor) <= CS_MONITOR_PROTOCOL_OLDEST;
      cs_monitor_fill_held_role (member->monitor, report);
      report->message = message[0] != '\0' ? g_strdup (message) : NULL;
      cs_pool_emit_report (pool, report);
    }
}

/**
 * cs_pool_report_left:
 * @pool: a pool that awaits no monitor from before any more
 *
 * Reports each resource that was not down when it was last heard of, and that no monitor runs.
 */
void
cs_pool_report_left (CsMonitorPool *pool)
{
  g_auto(GStrv) ids = cs_active_record_list (pool->run_dir);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsPoolRoute *route = g_hash_table_lookup (pool->routes, ids[i]);

      if (route == NULL || !is_active (route->state))
        cs_pool_emit_report (pool, cs_report_new (CS_REPORT_LEFT, ids[i], 0));
    }
}

/**
 * cs_pool_list_held:
 * @pool: a pool
 * @member: a monitor
 *
 * Returns: (transfer full): ids of all resources it may have processes of
 */
GStrv
cs_pool_list_held (CsMonitorPool *pool,
                   CsPoolMember  *member)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer route;

  g_hash_table_iter_init (&iter, pool->routes);
  while (g_hash_table_iter_next (&iter, NULL, &route))
    if (((CsPoolRoute *) route)->member == member)
      g_ptr_array_add (ids, g_strdup (((CsPoolRoute *) route)->id));
  g_ptr_array_add (ids, NULL);
  return (GStrv) g_ptr_array_free (g_steal_pointer (&ids), FALSE);
}

/**
 * cs_pool_dup_death:
 * @message: how the monitor ended
 * @culprit: (nullable): the call to blame
 * @resource_id: (nullable): who is told
 *
 * Returns: (transfer full): the message with the call to blame
 */
char *
cs_pool_dup_death (const char          *message,
                   const CsCallCulprit *culprit,
                   const char          *resource_id)
{
  const char *whose = _("the module");

  if (culprit == NULL)
    return g_strdup (message);
  if (resource_id != NULL && culprit->resource_id[0] != '\0')
    whose = g_str_equal (culprit->resource_id, resource_id) ? _("this resource") : _("another resource in the same monitor");
  if (culprit->signal_number != 0)
    return g_strdup_printf (_("%s: the '%s' call of %s raised signal %d (%s)"), message, culprit->call, whose, culprit->signal_number,
                            g_strsignal (culprit->signal_number));
  return g_strdup_printf (_("%s; the '%s' call of %s was in progress"), message, culprit->call, whose);
}

/**
 * cs_pool_lose:
 * @pool: a pool
 * @member: a monitor of which nothing is left
 * @message: why, for people
 * @culprit: (nullable): the call to blame
 *
 * Reports every resource that was active in it as lost and forgets its routes.
 */
void
cs_pool_lose (CsMonitorPool       *pool,
              CsPoolMember        *member,
              const char          *message,
              const CsCallCulprit *culprit)
{
  g_auto(GStrv) ids = cs_pool_list_held (pool, member);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsPoolRoute *route = g_hash_table_lookup (pool->routes, ids[i]);
      CsReport *report = NULL;

      /* A listener may have changed the table. */
      if (route == NULL || route->member != member)
        continue;
      if (is_active (route->state) && !member->has_attached && !cs_active_record_is_orphan (pool->active, ids[i]))
        {
          /* No order has reached it: nothing is left that would keep the group on this node. */
          cs_active_record_remove (pool->active, ids[i]);
          report = cs_report_new (CS_REPORT_STATE, ids[i], route->run);
          report->state = route->state == CS_RESOURCE_OFFLINE_PENDING ? CS_RESOURCE_OFFLINE : CS_RESOURCE_FAILED;
          report->message = cs_pool_dup_death (message, culprit, ids[i]);
        }
      else if (is_active (route->state))
        {
          cs_active_record_orphan (pool->active, ids[i]);
          report = cs_report_new (CS_REPORT_LOST, ids[i], route->run);
          report->state = CS_RESOURCE_FAILED;
          report->culprit = culprit != NULL && g_str_equal (culprit->resource_id, ids[i]);
          report->message = cs_pool_dup_death (message, culprit, ids[i]);
        }
      route->member = NULL;
      g_hash_table_remove (pool->routes, ids[i]);
      if (report != NULL)
        cs_pool_emit_report (pool, report);
    }
}
