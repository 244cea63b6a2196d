/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "systemd-stand-in.h"

#define PREFIX "/org/freedesktop/systemd1/unit/"

struct _SystemdStandIn
{
  GMainContext *context;
  GMainLoop *loop;
  GThread *thread;
  GDBusConnection *connection;
  GDBusNodeInfo *unit_info; /* GDBus uses it after unit_introspect() without a reference */

  GMutex lock;
  GCond changed;
  GHashTable *states;  /* unit -> state */
  GHashTable *runs;    /* unit -> number of its runs so far */
  GHashTable *n_calls; /* method -> number */
  char *address;
  gboolean is_ready;
  guint n_jobs;
  int refusal;    /* (atomic): a GDBusError */
  int n_refusals; /* (atomic): so many reads of a property fail with it */
};

static const char manager_xml[] =
  "<node><interface name='org.freedesktop.systemd1.Manager'>"
  "<method name='Subscribe'/>"
  "<method name='LoadUnit'><arg type='s' direction='in'/><arg type='o' direction='out'/></method>"
  "<method name='StartUnit'><arg type='s' direction='in'/><arg type='s' direction='in'/><arg type='o' direction='out'/></method>"
  "<method name='RestartUnit'><arg type='s' direction='in'/><arg type='s' direction='in'/><arg type='o' direction='out'/></method>"
  "<method name='StopUnit'><arg type='s' direction='in'/><arg type='s' direction='in'/><arg type='o' direction='out'/></method>"
  "<method name='KillUnit'><arg type='s' direction='in'/><arg type='s' direction='in'/><arg type='i' direction='in'/></method>"
  "<method name='ResetFailedUnit'><arg type='s' direction='in'/></method>"
  "<method name='ListUnits'><arg type='a(ssssssouso)' direction='out'/></method>"
  "<method name='ListUnitFiles'><arg type='a(ss)' direction='out'/></method>"
  "</interface></node>";

static const char unit_xml[] =
  "<node><interface name='org.freedesktop.systemd1.Unit'>"
  "<property name='ActiveState' type='s' access='read'/>"
  "<property name='SubState' type='s' access='read'/>"
  "<property name='LoadState' type='s' access='read'/>"
  "<property name='UnitFileState' type='s' access='read'/>"
  "<property name='InvocationID' type='ay' access='read'/>"
  "<property name='Wants' type='as' access='read'/>"
  "<property name='ConsistsOf' type='as' access='read'/>"
  "</interface><interface name='org.freedesktop.systemd1.Service'>"
  "<property name='Result' type='s' access='read'/>"
  "</interface></node>";

static char *
build_path (const char *unit)
{
  g_autofree char *escaped = g_strdelimit (g_strdup (unit), ".-@", '_');

  return g_strconcat (PREFIX, escaped, NULL);
}

/* In the stand-in's thread */
static void
change_state (SystemdStandIn *self,
              const char     *unit,
              const char     *state)
{
  g_autofree char *path = build_path (unit);

  g_mutex_lock (&self->lock);
  if (g_str_equal (state, "active") && g_strcmp0 (g_hash_table_lookup (self->states, unit), "reloading") != 0)
    g_hash_table_replace (self->runs, g_strdup (unit), GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (self->runs, unit)) + 1));
  g_hash_table_replace (self->states, g_strdup (unit), g_strdup (state));
  g_cond_broadcast (&self->changed);
  g_mutex_unlock (&self->lock);
  g_dbus_connection_emit_signal (self->connection, NULL, path, "org.freedesktop.DBus.Properties", "PropertiesChanged",
                                 g_variant_new_parsed ("('org.freedesktop.systemd1.Unit', {'ActiveState': <%s>, 'Job': <(%u, @o '/')>}, @as [])", state,
                                                       (guint) g_str_equal (state, "deactivating")), NULL);
}

static void
run_job (SystemdStandIn        *self,
         const char            *unit,
         const char            *method,
         GDBusMethodInvocation *invocation)
{
  gboolean is_start = !g_str_equal (method, "StopUnit");
  g_autofree char *before = systemd_stand_in_get_state (self, unit);
  g_autofree char *job = g_strdup_printf ("/org/freedesktop/systemd1/job/%u", ++self->n_jobs);
  const char *result = is_start && g_str_has_prefix (unit, "bad") ? "failed" : "done";

  g_dbus_method_invocation_return_value (invocation, g_variant_new ("(o)", job));
  if (g_str_has_prefix (unit, "lingering") && !is_start && systemd_stand_in_count (self, "KillUnit") == 0)
    return;
  if (g_str_has_prefix (unit, "slow") && is_start)
    return;
  if (!is_start)
    change_state (self, unit, g_str_has_prefix (unit, "stuck") ? "deactivating" : "inactive");
  else if (g_str_equal (method, "StartUnit") && g_str_equal (before, "active"))
    ; /* there is nothing to do */
  else if (g_str_equal (result, "failed"))
    change_state (self, unit, "failed");
  else
    {
      change_state (self, unit, "activating");
      change_state (self, unit, "active");
      if (g_str_equal (unit, "app.service"))
        change_state (self, "worker.service", "active");
      if (g_str_has_prefix (unit, "oneshot"))
        change_state (self, unit, "inactive");
    }
  g_dbus_connection_emit_signal (self->connection, NULL, "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager", "JobRemoved",
                                 g_variant_new ("(uoss)", self->n_jobs, job, unit, result), NULL);
}

static void
count_call (SystemdStandIn *self,
            const char     *method)
{
  g_mutex_lock (&self->lock);
  g_hash_table_replace (self->n_calls, g_strdup (method),
                        GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (self->n_calls, method)) + 1));
  g_mutex_unlock (&self->lock);
}

static void
manager_call (GDBusConnection       *connection,
              const char            *sender,
              const char            *path,
              const char            *interface,
              const char            *method,
              GVariant              *arguments,
              GDBusMethodInvocation *invocation,
              gpointer               user_data)
{
  SystemdStandIn *self = user_data;
  const char *unit = "";
  g_autofree char *object = NULL;

  count_call (self, method);
  if (g_variant_n_children (arguments) > 0)
    g_variant_get_child (arguments, 0, "&s", &unit);
  if (g_str_equal (method, "LoadUnit"))
    {
      object = build_path (unit);
      g_dbus_method_invocation_return_value (invocation, g_variant_new ("(o)", object));
    }
  else if (g_str_equal (method, "StartUnit") || g_str_equal (method, "RestartUnit") || g_str_equal (method, "StopUnit"))
    run_job (self, unit, method, invocation);
  else if (g_str_equal (method, "ListUnits"))
    g_dbus_method_invocation_return_value (invocation, g_variant_new_parsed ("([('good.service', 'A good service', 'loaded', 'active', 'running', '',"
                                                                             " objectpath '/', uint32 0, '', objectpath '/')],)"));
  else if (g_str_equal (method, "ListUnitFiles"))
    g_dbus_method_invocation_return_value (invocation, g_variant_new_parsed ("([('/lib/systemd/system/good.service', 'disabled'),"
                                                                             " ('/lib/systemd/system/idle.service', 'enabled'),"
                                                                             " ('/lib/systemd/system/getty@.service', 'enabled'),"
                                                                             " ('/lib/systemd/system/x.timer', 'enabled')],)"));
  else
    g_dbus_method_invocation_return_value (invocation, NULL);
}

static GVariant *
get_invocation (SystemdStandIn *self,
                const char     *unit)
{
  guint8 run;

  g_mutex_lock (&self->lock);
  run = GPOINTER_TO_UINT (g_hash_table_lookup (self->runs, unit));
  g_mutex_unlock (&self->lock);
  return g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, &run, run > 0 ? 1 : 0, 1);
}

static GVariant *
unit_get (GDBusConnection *connection,
          const char      *sender,
          const char      *path,
          const char      *interface,
          const char      *property,
          GError         **error,
          gpointer         user_data)
{
  SystemdStandIn *self = user_data;
  const char *unit = path + strlen (PREFIX);
  g_autofree char *name = g_strdup (unit);
  g_autofree char *state = NULL;

  if (g_atomic_int_get (&self->n_refusals) > 0)
    {
      g_atomic_int_add (&self->n_refusals, -1);
      g_set_error_literal (error, G_DBUS_ERROR, g_atomic_int_get (&self->refusal), "not now");
      return NULL;
    }
  /* good_2_service -> good-2.service */
  g_strdelimit (name, "_", '-');
  name[strlen (name) - strlen (".service")] = '.';
  if (g_str_equal (property, "LoadState"))
    return g_variant_new_string (g_str_has_prefix (unit, "missing") ? "not-found" : g_str_has_prefix (unit, "masked") ? "masked" : "loaded");
  if (g_str_equal (property, "UnitFileState"))
    return g_variant_new_string (g_str_has_prefix (unit, "enabled") ? "enabled" : g_str_has_prefix (unit, "generated") ? "enabled-runtime" : "disabled");
  if (g_str_equal (property, "Wants") || g_str_equal (property, "ConsistsOf"))
    return g_variant_new_parsed (g_str_equal (name, "app.service") ? "['worker.service']" : "@as []");
  if (g_str_equal (property, "SubState"))
    return g_variant_new_string (g_str_has_prefix (unit, "stuck_empty") ? "final-sigkill" : g_str_has_prefix (unit, "stuck_mixed") ? "stop-sigkill" : "stop");
  if (g_str_equal (property, "InvocationID"))
    return get_invocation (self, name);
  state = systemd_stand_in_get_state (self, name);
  if (g_str_equal (property, "Result"))
    return g_variant_new_string (g_str_equal (state, "failed") ? "exit-code" : "success");
  return g_variant_new_string (state);
}

static const GDBusInterfaceVTable manager_vtable = { .method_call = manager_call };
static const GDBusInterfaceVTable unit_vtable = { .get_property = unit_get };

static char **
unit_enumerate (GDBusConnection *connection,
                const char      *sender,
                const char      *path,
                gpointer         user_data)
{
  return g_new0 (char *, 1);
}

static GDBusInterfaceInfo **
unit_introspect (GDBusConnection *connection,
                 const char      *sender,
                 const char      *path,
                 const char      *node,
                 gpointer         user_data)
{
  GDBusNodeInfo *info = ((SystemdStandIn *) user_data)->unit_info;
  GDBusInterfaceInfo **interfaces = g_new0 (GDBusInterfaceInfo *, 3);

  interfaces[0] = g_dbus_interface_info_ref (info->interfaces[0]);
  interfaces[1] = g_dbus_interface_info_ref (info->interfaces[1]);
  return interfaces;
}

static const GDBusInterfaceVTable *
unit_dispatch (GDBusConnection *connection,
               const char      *sender,
               const char      *path,
               const char      *interface,
               const char      *node,
               gpointer        *out_user_data,
               gpointer         user_data)
{
  *out_user_data = user_data;
  return &unit_vtable;
}

static const GDBusSubtreeVTable units_vtable = { unit_enumerate, unit_introspect, unit_dispatch, { 0 } };

static gpointer
run (gpointer data)
{
  SystemdStandIn *self = data;
  g_autoptr(GDBusNodeInfo) info = g_dbus_node_info_new_for_xml (manager_xml, NULL);
  g_autoptr(GVariant) owned = NULL;

  g_main_context_push_thread_default (self->context);
  self->connection = g_dbus_connection_new_for_address_sync (
    self->address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, NULL);
  ck_assert_ptr_nonnull (self->connection);
  g_dbus_connection_register_object (self->connection, "/org/freedesktop/systemd1", info->interfaces[0], &manager_vtable, self, NULL, NULL);
  g_dbus_connection_register_subtree (self->connection, "/org/freedesktop/systemd1/unit", &units_vtable,
                                      G_DBUS_SUBTREE_FLAGS_DISPATCH_TO_UNENUMERATED_NODES, self, NULL, NULL);
  owned = g_dbus_connection_call_sync (self->connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "RequestName",
                                       g_variant_new ("(su)", "org.freedesktop.systemd1", 4u), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);
  ck_assert_ptr_nonnull (owned);
  g_mutex_lock (&self->lock);
  self->is_ready = TRUE;
  g_cond_broadcast (&self->changed);
  g_mutex_unlock (&self->lock);
  g_main_loop_run (self->loop);
  g_dbus_connection_close_sync (self->connection, NULL, NULL);
  g_main_context_pop_thread_default (self->context);
  return NULL;
}

/**
 * systemd_stand_in_new:
 * @address: of the private bus
 *
 * Returns: (transfer full): a stand-in that answers
 */
SystemdStandIn *
systemd_stand_in_new (const char *address)
{
  SystemdStandIn *self = g_new0 (SystemdStandIn, 1);

  self->address = g_strdup (address);
  self->unit_info = g_dbus_node_info_new_for_xml (unit_xml, NULL);
  self->context = g_main_context_new ();
  self->loop = g_main_loop_new (self->context, FALSE);
  self->states = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->runs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->n_calls = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_mutex_init (&self->lock);
  g_cond_init (&self->changed);
  self->thread = g_thread_new ("systemd", run, self);
  g_mutex_lock (&self->lock);
  while (!self->is_ready)
    g_cond_wait (&self->changed, &self->lock);
  g_mutex_unlock (&self->lock);
  return self;
}

typedef struct
{
  SystemdStandIn *self;
  const char *unit;
  const char *state;
} Change;

static gboolean
change_state_cb (gpointer user_data)
{
  Change *change = user_data;

  change_state (change->self, change->unit, change->state);
  return G_SOURCE_REMOVE;
}

/**
 * systemd_stand_in_set_state:
 * @self: a stand-in
 * @unit: a unit's name, a literal
 * @state: the state it is in from now on, a literal
 *
 * Something happened to a unit. Waits until it has.
 */
void
systemd_stand_in_set_state (SystemdStandIn *self,
                            const char     *unit,
                            const char     *state)
{
  Change change = { self, unit, state };

  g_main_context_invoke (self->context, change_state_cb, &change);
  g_mutex_lock (&self->lock);
  while (g_strcmp0 (g_hash_table_lookup (self->states, unit), state) != 0)
    g_cond_wait (&self->changed, &self->lock);
  g_mutex_unlock (&self->lock);
}

char *
systemd_stand_in_get_state (SystemdStandIn *self,
                            const char     *unit)
{
  const char *state;
  char *copy;

  g_mutex_lock (&self->lock);
  state = g_hash_table_lookup (self->states, unit);
  copy = g_strdup (state != NULL ? state : "inactive");
  g_mutex_unlock (&self->lock);
  return copy;
}

/**
 * systemd_stand_in_count:
 * @self: a stand-in
 * @method: a method of the manager
 *
 * Returns: how often it was called
 */
guint
systemd_stand_in_count (SystemdStandIn *self,
                        const char     *method)
{
  guint n_calls;

  g_mutex_lock (&self->lock);
  n_calls = GPOINTER_TO_UINT (g_hash_table_lookup (self->n_calls, method));
  g_mutex_unlock (&self->lock);
  return n_calls;
}

/* The next @n_reads reads of a unit's property fail with @code. */
void
systemd_stand_in_refuse (SystemdStandIn *self,
                         GDBusError      code,
                         int             n_reads)
{
  g_atomic_int_set (&self->refusal, code);
  g_atomic_int_set (&self->n_refusals, n_reads);
}

static gboolean
quit_cb (gpointer user_data)
{
  g_main_loop_quit (user_data);
  return G_SOURCE_REMOVE;
}

void
systemd_stand_in_free (SystemdStandIn *self)
{
  g_main_context_invoke (self->context, quit_cb, self->loop);
  g_thread_join (self->thread);
  g_clear_object (&self->connection);
  g_main_loop_unref (self->loop);
  g_main_context_unref (self->context);
  g_hash_table_unref (self->states);
  g_hash_table_unref (self->runs);
  g_hash_table_unref (self->n_calls);
  g_mutex_clear (&self->lock);
  g_cond_clear (&self->changed);
  g_dbus_node_info_unref (self->unit_info);
  g_free (self->address);
  g_free (self);
}
