/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixfdlist.h>
#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cs-checkpoint-control.h"
#include "cs-configuration-facts.h"
#include "cs-entry-configuration.h"
#include "cs-entry-points.h"
#include "cs-hosted.h"
#include "cs-module.h"
#include "cs-monitor-host.h"
#include "cs-monitor-wire.h"
#include "cs-report-batch.h"
#include "cs-review-call.h"
#include "cs-unattended.h"
#include "cs-uplink.h"

/* Orphans of resources are reaped this often at the latest; most are when their tree ends. */
#define REAP_MS 10000

/**
 * CsMonitorHost:
 *
 * A monitor's own process, as one object: what clusterd wants is obeyed here, what happens is told from here.
 */
typedef struct
{
  GMainLoop *loop;
  CsHostedContext context;
  CsCallBoard *board;
  CsModule *module;
  GHashTable *hosted;          /* id → CsHosted */
  GDBusConnection *connection; /* (unowned) (nullable) */
  GWeakRef uplink;             /* the same, for other threads */
  gboolean is_attached;
  GPtrArray *attaching;        /* GDBusMethodInvocation: they wait until the module is loaded */
  CsReportBatch *reports;
  CsUnattended *unattended;
  CsPathWatch *paths;
  gboolean is_leaving;
} CsMonitorHost;

static void
report_cb (CsReport *report,
           gpointer  user_data)
{
  CsMonitorHost *self = user_data;

  /* Without a clusterd nothing is kept: the next one asks what is held and in which state. */
  if (self->is_attached && self->connection != NULL)
    cs_report_batch_add (self->reports, self->connection, report);
  cs_report_free (report);
}

static void
path_changed_cb (const char *resource_id,
                 gpointer    user_data)
{
  report_cb (cs_report_new (CS_REPORT_REVIEW_DUE, resource_id, 0), user_data);
}

static void
emit (CsMonitorHost *self,
      const char    *signal,
      GVariant      *parameters)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (parameters);

  if (self->connection != NULL && self->is_attached)
    g_dbus_connection_emit_signal (self->connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, signal, owned, NULL);
}

static void
quorum_lost_cb (const char *resource_id,
                const char *message,
                gpointer    user_data)
{
  g_autofree char *text = cs_wire_dup_message (message);

  emit (user_data, "QuorumLost", g_variant_new ("(ss)", resource_id, text));
}

static void
leave_if_empty (CsMonitorHost *self)
{
  if (self->is_leaving && g_hash_table_size (self->hosted) == 0)
    g_main_loop_quit (self->loop);
}

static void
closed_cb (CsHosted *hosted,
           gpointer  user_data)
{
  CsMonitorHost *self = user_data;

  g_hash_table_remove (self->hosted, cs_hosted_get_id (hosted));
  leave_if_empty (self);
}

static void
deadlock_cb (CsCall     *call,
             const char *name,
             gpointer    user_data)
{
  emit (user_data, "Deadlocked", g_variant_new ("(ssu)", call->instance != NULL ? cluster_resource_get_id (call->instance->resource) : "", name,
                                                call->deadlock_timeout_ms));
}

static void
emit_held_roles (CsMonitorHost   *self,
                 GDBusConnection *connection)
{
  GVariantBuilder roles;
  GHashTableIter iter;
  gpointer hosted;
  GVariant *role;

  g_variant_builder_init (&roles, G_VARIANT_TYPE (CS_WIRE_HELD_ROLES));
  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, NULL, &hosted))
    if ((role = cs_hosted_to_held_role (hosted)) != NULL)
      g_variant_builder_add_value (&roles, role);
  g_dbus_connection_emit_signal (connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Holding", g_variant_new ("(" CS_WIRE_HELD_ROLES ")", &roles), NULL);
}

static void
answer_attach (CsMonitorHost         *self,
               GDBusMethodInvocation *invocation)
{
  g_autoptr(GUnixFDList) descriptors = g_unix_fd_list_new ();
  GVariantBuilder held;
  GHashTableIter iter;
  gpointer hosted;
  int index = -1;

  emit_held_roles (self, g_dbus_method_invocation_get_connection (invocation));
  g_variant_builder_init (&held, G_VARIANT_TYPE ("a" CS_WIRE_HELD));
  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, NULL, &hosted))
    {
      g_variant_builder_add_value (&held, cs_hosted_to_held (hosted));
      cs_hosted_forget_probes (hosted);
      cs_hosted_repeat (hosted);
    }
  if (cs_call_board_get_fd (self->board) >= 0)
    index = g_unix_fd_list_append (descriptors, cs_call_board_get_fd (self->board), NULL);
  g_dbus_method_invocation_return_value_with_unix_fd_list (invocation,
                                                           g_variant_new ("(h@aa{sv}a(stus)s)", index, cs_module_get_description (self->module), &held,
                                                                          cs_module_get_problem (self->module)),
                                                           descriptors);
  self->is_attached = TRUE;
  if (self->connection != NULL) /* the one who asked may be gone */
    cs_unattended_end (self->unattended);
  cs_call_pool_forget (self->context.calls);
}

static void
loaded_cb (gpointer user_data)
{
  CsMonitorHost *self = user_data;

  for (guint i = 0; i < self->attaching->len; i++)
    answer_attach (self, g_ptr_array_index (self->attaching, i));
  g_ptr_array_set_size (self->attaching, 0);
}

static void
handle_attach (CsMonitorHost         *self,
               GDBusMethodInvocation *invocation)
{
  if (cs_module_get_description (self->module) != NULL)
    answer_attach (self, invocation);
  else
    g_ptr_array_add (self->attaching, invocation);
}

static CsHosted *
find_or_open (CsMonitorHost  *self,
              const char     *id,
              const char     *type,
              GVariant       *config,
              GError        **error)
{
  CsHosted *hosted = g_hash_table_lookup (self->hosted, id);
  const ClusterResourceTable *table;

  if (hosted != NULL)
    return hosted;
  table = cs_module_get_table (self->module, type, error);
  if (table == NULL)
    return NULL;
  hosted = cs_hosted_new (&self->context, table, id, config);
  g_hash_table_insert (self->hosted, g_strdup (id), hosted);
  return hosted;
}

static void
answer_order (CsMonitorHost   *self,
              const CsOrder   *order,
              CsResourceState  state,
              const char      *message)
{
  CsReport *report = cs_report_new (cs_order_kind_is_role (order->kind) ? CS_REPORT_ANSWERED : CS_REPORT_STATE, order->resource_id, order->run);

  if (cs_order_kind_is_migration (order->kind))
    report->kind = CS_REPORT_MIGRATION_ANSWERED;
  if (order->kind == CS_ORDER_PROBE)
    {
      report->kind = CS_REPORT_PROBED;
      report->probe = CS_PROBE_UNKNOWN;
    }
  report->state = state;
  report->verdict = state == CS_RESOURCE_FAILED ? CS_VERDICT_NOT_ON_THIS_NODE : CS_VERDICT_NONE;
  report->message = g_strdup (message);
  report_cb (report, self);
}

static void
give (CsMonitorHost *self,
      CsOrder       *order)
{
  CsHosted *hosted = g_hash_table_lookup (self->hosted, order->resource_id);
  g_autoptr(CsOrder) owned = order;
  g_autoptr(GError) error = NULL;
  const char *type = "";

  /* With a configuration, to terminate means to end what a monitor that died has left of the resource, and offline means to stop a stray copy. */
  if (hosted == NULL && (order->kind == CS_ORDER_ONLINE || order->kind == CS_ORDER_PROBE || cs_order_kind_is_migration (order->kind)
                         || ((order->kind == CS_ORDER_TERMINATE || order->kind == CS_ORDER_OFFLINE) && order->config != NULL)))
    {
      if (order->config != NULL)
        g_variant_lookup (order->config, "Type", "&s", &type);
      hosted = find_or_open (self, order->resource_id, type, order->config, &error);
      if (hosted == NULL)
        answer_order (self, order, order->kind == CS_ORDER_ONLINE ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE, error->message);
    }
  else if (hosted == NULL && (order->kind == CS_ORDER_OFFLINE || order->kind == CS_ORDER_TERMINATE))
    answer_order (self, order, CS_RESOURCE_OFFLINE, NULL);
  else if (hosted == NULL && cs_order_kind_is_role (order->kind))
    answer_order (self, order, CS_RESOURCE_OFFLINE, _("the resource is not online"));
  if (hosted != NULL && order->kind == CS_ORDER_PROBE)
    cs_hosted_probe (hosted, order);
  else if (hosted != NULL)
    cs_hosted_give (hosted, g_steal_pointer (&owned));
}

static void
handle_give (CsMonitorHost         *self,
             GDBusMethodInvocation *invocation)
{
  g_autoptr(GVariant) orders = g_variant_get_child_value (g_dbus_method_invocation_get_parameters (invocation), 0);
  GVariantIter iter;
  GVariant *wire;

  /* A check that has ended already holds no order up. */
  cs_call_pool_collect (self->context.calls);
  g_variant_iter_init (&iter, orders);
  while ((wire = g_variant_iter_next_value (&iter)) != NULL)
    {
      g_autoptr(GVariant) owned = wire;
      g_autoptr(GError) error = NULL;
      CsOrder *order = cs_order_from_wire (owned, &error);

      if (order != NULL)
        give (self, order);
      else
        g_warning ("%s", error->message);
    }
  g_object_unref (invocation);
}

static void
room_cb (gpointer invocation)
{
  g_dbus_method_invocation_return_value (invocation, NULL);
}

static void
handle_await_room (CsMonitorHost         *self,
                   GDBusMethodInvocation *invocation)
{
  cs_call_pool_await_room (self->context.calls, room_cb, invocation);
}

static void
controlled_cb (CsCall   *call,
               gpointer  user_data)
{
  GDBusMethodInvocation *invocation = user_data;

  if (call->error != NULL)
    g_dbus_method_invocation_return_gerror (invocation, call->error);
  else
    g_dbus_method_invocation_return_value (invocation, g_variant_new ("(@a{sv})", call->output != NULL ? call->output : g_variant_new_array (G_VARIANT_TYPE ("{sv}"), NULL, 0)));
}

static void
handle_control (CsMonitorHost         *self,
                GDBusMethodInvocation *invocation)
{
  g_autoptr(GVariant) config = NULL;
  g_autoptr(GVariant) input = NULL;
  g_autoptr(GError) error = NULL;
  const ClusterResourceTable *table;
  CsHosted *hosted = NULL;
  const char *type;
  const char *id;
  const char *verb;
  guint timeout_ms;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(&s&s@a{sv}&s@a{sv}u)", &type, &id, &config, &verb, &input, &timeout_ms);
  if (g_str_equal (verb, CS_CHECKPOINT_VERB))
    {
      cs_checkpoint_control (self->context.checkpoints, self->context.calls, config, invocation);
      return;
    }
  table = cs_module_get_table (self->module, type, &error);
  if (table != NULL && id[0] != '\0' && !cs_resource_id_is_valid (id))
    g_set_error (&error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%.32s' is not a valid resource ID"), id);
  else if (table != NULL && id[0] != '\0' && !g_str_equal (verb, CS_WIRE_REVIEW_VERB))
    hosted = find_or_open (self, id, type, config, &error);
  if (hosted != NULL && !g_str_equal (verb, CS_WIRE_PROBE_VERB))
    cs_hosted_refresh (hosted, config);
  if (error != NULL)
    g_dbus_method_invocation_return_gerror (invocation, error);
  else if (g_str_equal (verb, CS_WIRE_REVIEW_VERB))
    cs_review_call_run (&self->context, table, self->paths, input, cs_module_is_replaced (self->module), invocation);
  else if (hosted != NULL)
    cs_hosted_control (hosted, verb, g_str_equal (verb, CS_WIRE_PROBE_VERB) ? config : input, timeout_ms, controlled_cb, invocation);
  else if (g_str_equal (verb, CS_WIRE_CONFIGURATION_VERB))
    cs_call_pool_run (self->context.calls, cs_entry_configuration_new (&self->context, table, input, controlled_cb, invocation));
  else
    {
      CsCall *call = cs_call_new (cs_entry_type_control, controlled_cb, invocation);

      call->table = table;
      call->verb = g_strdup (verb);
      call->input = g_variant_ref (input);
      cs_call_pool_run (self->context.calls, call);
    }
}

static void
handle_get_protocol (CsMonitorHost         *self,
                     GDBusMethodInvocation *invocation)
{
  g_dbus_method_invocation_return_value (invocation, g_variant_new ("(u)", CS_MONITOR_PROTOCOL));
}

static void
handle_ping (CsMonitorHost         *self,
             GDBusMethodInvocation *invocation)
{
  g_dbus_method_invocation_return_value (invocation, NULL);
}

static void
leave (gpointer user_data)
{
  CsMonitorHost *self = user_data;
  GHashTableIter iter;
  gpointer hosted;

  self->is_leaving = TRUE;
  g_hash_table_iter_init (&iter, self->hosted);
  while (g_hash_table_iter_next (&iter, NULL, &hosted))
    cs_hosted_give (hosted, cs_order_new (CS_ORDER_CLOSE, cs_hosted_get_id (hosted), 0, NULL));
  leave_if_empty (self);
}

static void
handle_leave (CsMonitorHost         *self,
              GDBusMethodInvocation *invocation)
{
  leave (self);
  g_object_unref (invocation);
}

static const struct
{
  const char *name;
  void (*handle) (CsMonitorHost *self, GDBusMethodInvocation *invocation);
} methods[] = {
  { "GetProtocol", handle_get_protocol },
  { "Attach", handle_attach },
  { "Give", handle_give },
  { "AwaitRoom", handle_await_room },
  { "Control", handle_control },
  { "Ping", handle_ping },
  { "Leave", handle_leave },
};

static void
method_cb (GDBusMethodInvocation *invocation,
           gpointer               user_data)
{
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    if (g_str_equal (methods[i].name, g_dbus_method_invocation_get_method_name (invocation)))
      {
        methods[i].handle (user_data, invocation);
        return;
      }
  g_dbus_method_invocation_return_error (invocation, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, _("unknown method"));
}

static void
changed_cb (GDBusConnection *connection,
            gpointer         user_data)
{
  CsMonitorHost *self = user_data;

  self->connection = connection;
  g_weak_ref_set (&self->uplink, connection);
  self->is_attached = FALSE;
  cs_report_batch_clear (self->reports);
  if (connection == NULL)
    cs_unattended_begin (self->unattended);
}

static gboolean
reap_cb (gpointer user_data)
{
  cluster_process_reap_orphans ();
  return G_SOURCE_CONTINUE;
}

static void
unref_hosted (gpointer data)
{
  cs_hosted_unref (data);
}

/**
 * cs_monitor_host_run:
 * @descriptor: what it is for
 * @run_dir: directory of sockets and records
 * @run_directory: where it keeps records of the processes it starts
 *
 * A monitor's life: returns when it has been told to leave, or is of no use any more.
 */
void
cs_monitor_host_run (const CsTypeDescriptor *descriptor,
                     const char             *run_dir,
                     const char             *run_directory)
{
  static const CsUplinkEvents events = { method_cb, changed_cb };
  CsMonitorHost *self = g_new0 (CsMonitorHost, 1);

  cs_call_board_watch_crashes ();
  self->loop = g_main_loop_new (NULL, FALSE);
  self->board = cs_call_board_new ();
  self->hosted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, unref_hosted);
  self->attaching = g_ptr_array_new ();
  self->reports = cs_report_batch_new ();
  self->paths = cs_path_watch_new (path_changed_cb, self);
  self->context = (CsHostedContext) {
    .calls = cs_call_pool_new (self->board, deadlock_cb, self),
    .run_dir = run_dir,
    .run_directory = run_directory,
    .uplink = &self->uplink,
    .configuration = cs_configuration_review_new (CS_CONFIGURATION_KEY_FILE),
    .checkpoints = cs_checkpoint_agent_new (run_directory, &self->uplink),
    .report = report_cb,
    .quorum_lost = quorum_lost_cb,
    .closed = closed_cb,
    .user_data = self,
  };
  self->context.alarms = cs_alarms_new (self->context.calls);
  self->module = cs_module_new (descriptor);
  cs_module_load (self->module, self->context.calls, loaded_cb, self);
  self->unattended = cs_unattended_new (run_dir, run_directory, self->hosted, leave, self);
  cs_unattended_begin (self->unattended);
  g_timeout_add (REAP_MS, reap_cb, self);
  cs_uplink_new (run_dir, &events, self);
  g_main_loop_run (self->loop);
}
