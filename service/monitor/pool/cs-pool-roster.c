/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-monitor-child.h"
#include "cs-monitor-pool-private.h"
#include "cs-monitor-unit.h"
#include "cs-monitor-wire.h"
#include "cs-resource-sweep.h"
#include "cs-type-description.h"

static const char *
get_only_resource (CsPoolMember *member)
{
  return cs_monitor_process_get_record (cs_monitor_get_process (member->monitor))->resource_id;
}

/* What dies together counts together: all monitors for a module, or all for one resource of its own. */
static const char *
get_family (CsPoolMember *member)
{
  const char *resource_id = get_only_resource (member);

  return resource_id != NULL ? resource_id : cs_monitor_get_descriptor (member->monitor);
}

static GArray *
get_deaths (CsMonitorPool *pool,
            const char    *family)
{
  GArray *deaths = g_hash_table_lookup (pool->deaths, family);
  gint64 oldest = g_get_monotonic_time () - (gint64) pool->limits.crash_period_ms * 1000;

  if (deaths == NULL)
    {
      deaths = g_array_new (FALSE, FALSE, sizeof (gint64));
      g_hash_table_insert (pool->deaths, g_strdup (family), deaths);
    }
  while (deaths->len > 0 && g_array_index (deaths, gint64, 0) < oldest)
    g_array_remove_index (deaths, 0);
  return deaths;
}

/**
 * cs_pool_has_died_often:
 * @pool: a pool
 * @family: name of a descriptor, or the id of a resource with a monitor of its own
 *
 * Returns: whether its monitors died so often lately that no new one is started
 */
gboolean
cs_pool_has_died_often (CsMonitorPool *pool,
                        const char    *family)
{
  return g_hash_table_contains (pool->deaths, family) && get_deaths (pool, family)->len >= pool->limits.crash_limit;
}

static void
stray_swept_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  g_autoptr(CsMonitorPool) pool = CS_MONITOR_POOL (user_data);

  cs_resource_sweep_finish (result);
  cs_pool_report_left (pool);
  cs_pool_emit_report (pool, cs_report_new (CS_REPORT_SETTLED, NULL, 0));
}

/**
 * cs_pool_check_settled:
 * @pool: a started pool
 *
 * Once no monitor from before is awaited any more: ends what resources left behind whose monitor did not come back, then reports settled.
 */
void
cs_pool_check_settled (CsMonitorPool *pool)
{
  g_auto(GStrv) recorded = NULL;
  g_autoptr(GStrvBuilder) strays = g_strv_builder_new ();
  g_auto(GStrv) stray_ids = NULL;

  if (pool->is_settled)
    return;
  for (guint i = 0; i < pool->members->len; i++)
    if (((CsPoolMember *) g_ptr_array_index (pool->members, i))->is_awaited)
      return;
  pool->is_settled = TRUE;
  recorded = cs_resource_sweep_list (pool->run_dir);
  for (guint i = 0; recorded[i] != NULL; i++)
    if (!g_hash_table_contains (pool->routes, recorded[i]))
      g_strv_builder_add (strays, recorded[i]);
  stray_ids = g_strv_builder_end (strays);
  cs_resource_sweep_async (pool->run_dir, NULL, stray_ids, stray_swept_cb, g_object_ref (pool));
}

/**
 * cs_pool_check_types:
 * @pool: a started pool
 *
 * Emits `types-known` once no module is being asked any more.
 */
void
cs_pool_check_types (CsMonitorPool *pool)
{
  if (pool->are_types_known)
    return;
  for (guint i = 0; i < pool->members->len; i++)
    if (((CsPoolMember *) g_ptr_array_index (pool->members, i))->is_asked)
      return;
  pool->are_types_known = TRUE;
  g_signal_emit_by_name (pool, "types-known");
}

/* The module is asked again by itself: it may be a passing trouble, or be repaired. */
static void
tell_problem (CsMonitorPool *pool,
              CsPoolMember  *member,
              const char    *problem)
{
  g_autofree char *text = g_strdup_printf (_("%s; retrying automatically"), problem);
  const char *name = cs_monitor_get_descriptor (member->monitor);
  const CsTypeDescriptor *descriptor = cs_type_catalog_get_descriptor (pool->catalog, name);
  g_autoptr(GPtrArray) changed = NULL;
  g_autoptr(GVariant) types = NULL;
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; descriptor != NULL && descriptor->types[i] != NULL; i++)
    g_variant_builder_add_value (&builder, cs_type_description_new_problem (descriptor->types[i], text));
  types = g_variant_ref_sink (g_variant_builder_end (&builder));
  changed = cs_type_catalog_describe (pool->catalog, name, types);
  cs_pool_ask_again (pool, name);
  cs_pool_emit_types (pool, changed);
}

/* An outdated monitor has the module of an earlier release, so a new one describes the installed module. */
static void
ask_new_monitor (CsMonitorPool *pool,
                 CsPoolMember  *outdated)
{
  const CsTypeDescriptor *descriptor = cs_type_catalog_get_descriptor (pool->catalog, cs_monitor_get_descriptor (outdated->monitor));
  CsPoolMember *member;

  if (!outdated->is_asked || descriptor == NULL)
    return;
  member = cs_pool_member_choose (pool, descriptor, NULL);
  member->is_asked = !cs_monitor_is_attached (member->monitor);
}

static void
attached_cb (CsMonitor  *monitor,
             GVariant   *types,
             GVariant   *held,
             const char *problem,
             gpointer    user_data)
{
  CsPoolMember *member = user_data;
  g_autoptr(CsMonitorPool) pool = g_object_ref (member->pool);
  g_autoptr(GPtrArray) changed = NULL;

  member->is_outdated = member->is_awaited && cs_monitor_get_protocol (monitor) < CS_MONITOR_PROTOCOL;
  member->is_unsupported = member->is_outdated && cs_monitor_get_protocol (monitor) < CS_MONITOR_PROTOCOL_OLDEST;
  if (member->is_unsupported)
    g_warning (_("Resource monitor '%s' is of a release before 0.5. Its resources keep running, but may not be checked. Drain this node once"),
               cs_monitor_get_instance (monitor));
  if (member->is_outdated)
    ask_new_monitor (pool, member);
  else if (problem[0] != '\0')
    tell_problem (pool, member, problem);
  else
    {
      g_hash_table_remove (pool->again, cs_monitor_get_descriptor (monitor));
      changed = cs_type_catalog_describe (pool->catalog, cs_monitor_get_descriptor (monitor), types);
      cs_pool_emit_types (pool, changed);
    }
  member->is_asked = FALSE;
  member->has_attached = TRUE;
  if (member->is_awaited)
    cs_pool_take_held (pool, member, held);
  member->is_awaited = FALSE;
  if (member->n_active == 0)
    cs_pool_member_rest (member);
  cs_pool_check_settled (pool);
  cs_pool_check_types (pool);
}

static void
reported_cb (CsMonitor *monitor,
             CsReport  *report,
             gpointer   user_data)
{
  CsPoolMember *member = user_data;

  if (cs_report_kind_is_migration (report->kind))
    cs_pool_note_migration_report (member, report);
  if (report->kind == CS_REPORT_ANSWERED || report->kind == CS_REPORT_MIGRATION_ANSWERED)
    cs_pool_take_answer (member->pool, member, report);
  else if (report->kind == CS_REPORT_PROBED)
    cs_pool_take_probed (member, report);
  else if (report->kind == CS_REPORT_REVIEW_DUE)
    cs_pool_emit_report (member->pool, cs_report_new (CS_REPORT_REVIEW_DUE, report->resource_id, 0));
  else
    cs_pool_take_report (member->pool, member, report);
}

static gboolean
is_held_by (CsPoolMember *member,
            const char   *resource_id)
{
  CsPoolRoute *route = g_hash_table_lookup (member->pool->routes, resource_id);

  return route != NULL && route->member == member;
}

static void
quorum_lost_cb (CsMonitor  *monitor,
                const char *resource_id,
                const char *message,
                gpointer    user_data)
{
  CsPoolMember *member = user_data;

  if (is_held_by (member, resource_id))
    g_signal_emit_by_name (member->pool, "quorum-lost", resource_id, message);
}

/* An unprivileged module must not read the saved state of another type. */
static gboolean
may_ask (CsPoolMember          *member,
         GDBusMethodInvocation *invocation)
{
  const CsTypeDescriptor *descriptor = cs_type_catalog_get_descriptor (member->pool->catalog, cs_monitor_get_descriptor (member->monitor));
  g_autoptr(GVariant) options = g_variant_get_child_value (g_dbus_method_invocation_get_parameters (invocation), 2);
  const char *type;

  return !g_variant_lookup (options, "type", "&s", &type) || (descriptor != NULL && g_strv_contains ((const char *const *) descriptor->types, type));
}

static void
asked_cb (CsMonitor             *monitor,
          GDBusMethodInvocation *invocation,
          gpointer               user_data)
{
  CsPoolMember *member = user_data;

  if (may_ask (member, invocation) && g_signal_has_handler_pending (member->pool, g_signal_lookup ("asked", CS_TYPE_MONITORS), 0, FALSE))
    g_signal_emit_by_name (member->pool, "asked", invocation);
  else
    g_dbus_method_invocation_return_error_literal (invocation, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, "Ask");
}

static GStrv
list_held_cb (CsMonitor *monitor,
              gpointer   user_data)
{
  CsPoolMember *member = user_data;

  return cs_pool_list_held (member->pool, member);
}

static void
check_stopped (CsMonitorPool *pool)
{
  if (pool->stopping == NULL || pool->members->len > 0)
    return;
  g_task_return_boolean (pool->stopping, TRUE);
  g_clear_object (&pool->stopping);
}

static void
gone_cb (CsMonitor           *monitor,
         const char          *message,
         const CsCallCulprit *culprit,
         const GError        *error,
         gpointer             user_data)
{
  CsPoolMember *member = user_data;
  g_autoptr(CsMonitorPool) pool = g_object_ref (member->pool);
  gint64 now = g_get_monotonic_time ();
  guint index;

  if (error != NULL)
    {
      /* Something may still run: a resource that is not certainly gone must not be started again. The record stays for the next start to settle. */
      g_warning ("%s", error->message);
      return;
    }
  if (culprit != NULL || member->n_active > 0 || member->is_asked)
    g_array_append_val (get_deaths (pool, get_family (member)), now);
  if (culprit != NULL && culprit->resource_id[0] != '\0')
    g_hash_table_add (pool->isolated, g_strdup (culprit->resource_id));
  if (member->is_asked)
    {
      g_autofree char *death = cs_pool_dup_death (message, culprit, NULL);
      g_autofree char *problem = g_strdup_printf (_("%s while listing its resource types"), death);

      tell_problem (pool, member, problem);
    }
  member->is_asked = FALSE;
  member->is_awaited = FALSE;
  cs_monitor_record_remove (cs_monitor_process_get_record (cs_monitor_get_process (monitor)), pool->run_dir);
  cs_pool_fail_probes (member, message);
  cs_pool_lose (pool, member, message, culprit);
  cs_pool_fail_role_orders (pool, member, message);
  if (g_ptr_array_find (pool->members, member, &index))
    g_ptr_array_remove_index (pool->members, index);
  cs_pool_check_settled (pool);
  cs_pool_check_types (pool);
  check_stopped (pool);
}

const CsMonitorEvents cs_pool_member_events = {
  .attached = attached_cb,
  .reported = reported_cb,
  .quorum_lost = quorum_lost_cb,
  .asked = asked_cb,
  .list_held = list_held_cb,
  .gone = gone_cb,
};

static gboolean
idle_cb (gpointer user_data)
{
  CsPoolMember *member = user_data;

  if (cs_pool_member_is_kept (member))
    {
      member->idle_timeout = 0;
      return G_SOURCE_REMOVE;
    }
  /* The monitor stays while a probe or a control call is open. This timer then tries again. */
  if (!cs_pool_member_may_hold_copy (member) && g_hash_table_size (member->probes) == 0)
    cs_monitor_leave (member->monitor);
  return G_SOURCE_CONTINUE;
}

/**
 * cs_pool_member_rest:
 * @member: a monitor in which nothing is active
 *
 * Lets it go after the idle time, unless something comes up or it is kept.
 */
void
cs_pool_member_rest (CsPoolMember *member)
{
  if (member->idle_timeout == 0)
    member->idle_timeout = g_timeout_add (member->pool->limits.idle_ms, idle_cb, member);
}

/**
 * cs_pool_member_free:
 * @member: (transfer full): a member that left the pool
 *
 * Lets go of its monitor without ending it.
 */
void
cs_pool_member_free (CsPoolMember *member)
{
  g_clear_handle_id (&member->idle_timeout, g_source_remove);
  cs_monitor_detach (member->monitor);
  g_object_unref (member->monitor);
  g_ptr_array_unref (member->role_orders);
  g_hash_table_unref (member->probes);
  g_free (member);
}

static CsPoolMember *
add_member (CsMonitorPool   *pool,
            CsMonitorRecord *record)
{
  CsPoolMember *member = g_new0 (CsPoolMember, 1);
  CsMonitorProcess *process;

  process = pool->use_systemd ? cs_monitor_unit_new (record, pool->run_dir) : cs_monitor_child_new (record, pool->run_dir, pool->program);
  member->pool = pool;
  member->role_orders = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_order_free);
  member->probes = cs_pool_probes_new ();
  member->monitor = cs_monitor_new (process, &pool->limits, &cs_pool_member_events, member);
  g_ptr_array_add (pool->members, member);
  return member;
}

static gboolean
is_taken (CsMonitorPool *pool,
          const char    *instance)
{
  for (guint i = 0; i < pool->members->len; i++)
    if (g_str_equal (cs_monitor_get_instance (((CsPoolMember *) g_ptr_array_index (pool->members, i))->monitor), instance))
      return TRUE;
  return FALSE;
}

/**
 * cs_pool_member_start:
 * @pool: a pool
 * @descriptor: whose module it is to load
 * @resource_id: (nullable): the one resource it is for
 *
 * Starts a monitor.
 *
 * Returns: (transfer none): the member; orders may be given to it at once
 */
CsPoolMember *
cs_pool_member_start (CsMonitorPool          *pool,
                      const CsTypeDescriptor *descriptor,
                      const char             *resource_id)
{
  g_autofree char *instance = NULL;
  CsPoolMember *member;

  for (guint number = 1; instance == NULL || is_taken (pool, instance); number++)
    {
      g_free (instance);
      instance = g_strdup_printf ("%s-%u", descriptor->name, number);
    }
  member = add_member (pool, cs_monitor_record_new (instance, descriptor->name, pool->type_dir, resource_id));
  cs_monitor_start (member->monitor);
  return member;
}

/**
 * cs_pool_member_adopt:
 * @pool: a pool that is starting
 * @record: (transfer full): the record of a monitor that another clusterd started
 *
 * Waits for it to come back; when its process is gone, cleans up after it.
 *
 * Returns: (transfer none): the member
 */
CsPoolMember *
cs_pool_member_adopt (CsMonitorPool   *pool,
                      CsMonitorRecord *record)
{
  gboolean is_dead = record->pid > 0 && !cs_monitor_record_is_running (record);
  CsPoolMember *member = add_member (pool, record);

  member->is_awaited = TRUE;
  if (is_dead)
    cs_monitor_end (member->monitor, _("the resource monitor exited while the cluster service was not running"));
  else
    cs_monitor_await (member->monitor);
  return member;
}

/**
 * cs_pool_member_choose:
 * @pool: a pool
 * @descriptor: whose module is needed
 * @resource_id: (nullable): a resource that gets a monitor of its own; %NULL: the one shared by all of the module
 *
 * Returns: (transfer none): the monitor, started when it was not there
 */
CsPoolMember *
cs_pool_member_choose (CsMonitorPool          *pool,
                       const CsTypeDescriptor *descriptor,
                       const char             *resource_id)
{
  for (guint i = 0; i < pool->members->len; i++)
    {
      CsPoolMember *member = g_ptr_array_index (pool->members, i);

      if (cs_monitor_is_usable (member->monitor) && !member->is_outdated && g_str_equal (cs_monitor_get_descriptor (member->monitor), descriptor->name)
          && g_strcmp0 (get_only_resource (member), resource_id) == 0)
        return member;
    }
  return cs_pool_member_start (pool, descriptor, resource_id);
}
