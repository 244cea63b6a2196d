/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "service-bus.h"

#define SYSTEMD_NAME "org.freedesktop.systemd1"
#define SYSTEMD_PATH "/org/freedesktop/systemd1"
#define MANAGER SYSTEMD_NAME ".Manager"
#define UNIT SYSTEMD_NAME ".Unit"
#define BUS_NAME "org.freedesktop.DBus"
#define PROPERTIES BUS_NAME ".Properties"

/* systemd answers at once; what takes time is its jobs. */
#define CALL_LIMIT_MS 25000

/* The source that a watch hands out: ready when a signal says so. */
typedef struct
{
  GSource parent;
  char *state; /* (nullable): guarded by the bus's lock */
} StateSource;

struct _ServiceWatch
{
  char *path;
  StateSource *source;
};

/* One connection for all units of the process. Signals are looked at by a filter in GDBus's own thread. */
typedef struct
{
  GMutex lock;
  GCond changed;
  GDBusConnection *connection; /* (nullable) */
  GHashTable *results;         /* job -> result: of all jobs that end while somebody waits for one */
  guint n_waiting;
  GHashTable *watches;         /* ServiceWatch* as keys */
} Bus;

static gpointer
create_bus (gpointer data)
{
  Bus *bus = g_new0 (Bus, 1);

  g_mutex_init (&bus->lock);
  g_cond_init (&bus->changed);
  bus->results = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  bus->watches = g_hash_table_new (NULL, NULL);
  return bus;
}

static Bus *
get_bus (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, create_bus, NULL);
}

/* @reply: (nullable): to the question for SystemState */
static gboolean
says_stopping (GVariant *reply)
{
  g_autoptr(GVariant) stopping = g_variant_ref_sink (g_variant_new_parsed ("(<'stopping'>,)"));

  return reply != NULL && g_variant_equal (reply, stopping);
}

/* A unit that systemd stops because the machine goes down has not failed, and must not be killed for it. */
static void
system_state_read (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  ServiceWatch *watch = user_data; /* may be gone by now */
  Bus *bus = get_bus ();
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  g_mutex_lock (&bus->lock);
  if (!says_stopping (reply) && g_hash_table_contains (bus->watches, watch))
    g_source_set_ready_time ((GSource *) watch->source, 0);
  g_mutex_unlock (&bus->lock);
}

static void
tell (ServiceWatch *watch,
      const char   *state)
{
  g_free (watch->source->state);
  watch->source->state = g_strdup (state);
  g_dbus_connection_call (get_bus ()->connection, SYSTEMD_NAME, SYSTEMD_PATH, PROPERTIES, "Get", g_variant_new ("(ss)", MANAGER, "SystemState"), NULL,
                          G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS, NULL, system_state_read, watch);
}

/* Locked. @path: (nullable): %NULL: every watch */
static void
tell_all (Bus        *bus,
          const char *path,
          const char *state)
{
  GHashTableIter iter;
  gpointer key;

  g_hash_table_iter_init (&iter, bus->watches);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    {
      ServiceWatch *watch = key;

      if (path == NULL || g_str_equal (watch->path, path))
        tell (watch, state);
    }
}

static void
take_properties (Bus        *bus,
                 const char *path,
                 GVariant   *body)
{
  g_autoptr(GVariant) properties = NULL;
  const char *interface;
  const char *state;

  if (!g_variant_is_of_type (body, G_VARIANT_TYPE ("(sa{sv}as)")))
    return;
  g_variant_get (body, "(&s@a{sv}as)", &interface, &properties, NULL);
  if (!g_str_equal (interface, UNIT) || !g_variant_lookup (properties, "ActiveState", "&s", &state))
    return;
  if (!g_str_equal (state, "active") && !g_str_equal (state, "reloading") && !g_str_equal (state, "refreshing"))
    tell_all (bus, path, state);
}

static void
take_job (Bus      *bus,
          GVariant *body)
{
  const char *job;
  const char *result;

  if (bus->n_waiting == 0 || !g_variant_is_of_type (body, G_VARIANT_TYPE ("(uoss)")))
    return;
  g_variant_get (body, "(u&o&s&s)", NULL, &job, NULL, &result);
  g_hash_table_replace (bus->results, g_strdup (job), g_strdup (result));
  g_cond_broadcast (&bus->changed);
}

/* systemd was started anew (daemon-reexec): it does not know any more who listens, and something may have been missed. */
static void
take_owner (Bus             *bus,
            GDBusConnection *connection,
            GVariant        *body)
{
  const char *name;
  const char *owner;

  if (!g_variant_is_of_type (body, G_VARIANT_TYPE ("(sss)")))
    return;
  g_variant_get (body, "(&ss&s)", &name, NULL, &owner);
  if (!g_str_equal (name, SYSTEMD_NAME) || *owner == '\0')
    return;
  g_dbus_connection_call (connection, SYSTEMD_NAME, SYSTEMD_PATH, MANAGER, "Subscribe", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, NULL);
  tell_all (bus, NULL, "");
}

static GDBusMessage *
filter (GDBusConnection *connection,
        GDBusMessage    *message,
        gboolean         is_incoming,
        gpointer         user_data)
{
  Bus *bus = user_data;
  const char *member = g_dbus_message_get_member (message);
  GVariant *body = g_dbus_message_get_body (message);

  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_SIGNAL || member == NULL || body == NULL)
    return message;
  /* The rules let only systemd and the bus through, which speak to all; to one connection anybody may send, as that a stop is done. */
  if (g_dbus_message_get_destination (message) != NULL)
    return message;
  g_mutex_lock (&bus->lock);
  if (g_str_equal (member, "PropertiesChanged"))
    take_properties (bus, g_dbus_message_get_path (message), body);
  else if (g_str_equal (member, "JobRemoved"))
    take_job (bus, body);
  else if (g_str_equal (member, "NameOwnerChanged"))
    take_owner (bus, connection, body);
  g_mutex_unlock (&bus->lock);
  return message;
}

static gboolean
subscribe (GDBusConnection  *connection,
           GError          **error)
{
  static const char *const rules[] = {
    "type='signal',sender='" SYSTEMD_NAME "',path_namespace='" SYSTEMD_PATH "/unit',member='PropertiesChanged'",
    "type='signal',sender='" SYSTEMD_NAME "',path='" SYSTEMD_PATH "',member='JobRemoved'",
    "type='signal',sender='" BUS_NAME "',member='NameOwnerChanged',arg0='" SYSTEMD_NAME "'",
  };
  g_autoptr(GVariant) reply = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (rules); i++)
    {
      g_autoptr(GVariant) done = g_dbus_connection_call_sync (connection, BUS_NAME, "/org/freedesktop/DBus", BUS_NAME, "AddMatch",
                                                              g_variant_new ("(s)", rules[i]), NULL, G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS, NULL, error);

      if (done == NULL)
        return FALSE;
    }
  reply = g_dbus_connection_call_sync (connection, SYSTEMD_NAME, SYSTEMD_PATH, MANAGER, "Subscribe", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS,
                                       NULL, error);
  return reply != NULL;
}

static GDBusConnection *
open_connection (Bus     *bus,
                 GError **error)
{
  g_autofree char *address = g_dbus_address_get_for_bus_sync (G_BUS_TYPE_SYSTEM, NULL, error);
  g_autoptr(GDBusConnection) connection = NULL;

  if (address == NULL)
    return NULL;
  connection = g_dbus_connection_new_for_address_sync (address,
                                                       G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                       | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION,
                                                       NULL, NULL, error);
  if (connection == NULL)
    return NULL;
  g_dbus_connection_add_filter (connection, filter, bus, NULL);
  return subscribe (connection, error) ? g_steal_pointer (&connection) : NULL;
}

/* Returns: (transfer full): a connection that works, a new one when the old one was closed */
static GDBusConnection *
get_connection (GError **error)
{
  Bus *bus = get_bus ();
  g_autoptr(GDBusConnection) connection = NULL;
  g_autoptr(GError) problem = NULL;

  g_mutex_lock (&bus->lock);
  if (bus->connection != NULL && !g_dbus_connection_is_closed (bus->connection))
    connection = g_object_ref (bus->connection);
  g_mutex_unlock (&bus->lock);
  if (connection != NULL)
    return g_steal_pointer (&connection);

  connection = open_connection (bus, &problem);
  if (connection == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("systemd does not answer on the system bus: %s; this type needs systemd"),
                   problem->message);
      return NULL;
    }
  g_mutex_lock (&bus->lock);
  g_set_object (&bus->connection, connection);
  g_mutex_unlock (&bus->lock);
  return g_steal_pointer (&connection);
}

/**
 * service_bus_call:
 * @path: (nullable): an object of systemd; %NULL: its manager
 * @interface: (nullable): %NULL: the manager's
 * @method: a method
 * @arguments: (nullable): a floating reference is taken over
 * @reply_type: (nullable): what must come back
 * @error: %CLUSTER_ERROR_NOT_READY: there is no systemd; or systemd's own
 *
 * Calls systemd and waits for the answer, at most 25 seconds.
 *
 * Returns: (transfer full): the answer
 */
GVariant *
service_bus_call (const char  *path,
                  const char  *interface,
                  const char  *method,
                  GVariant    *arguments,
                  const char  *reply_type,
                  GError     **error)
{
  g_autoptr(GVariant) owned = arguments != NULL ? g_variant_ref_sink (arguments) : NULL;
  g_autoptr(GDBusConnection) connection = get_connection (error);
  GVariant *reply;

  if (connection == NULL)
    return NULL;
  reply = g_dbus_connection_call_sync (connection, SYSTEMD_NAME, path != NULL ? path : SYSTEMD_PATH, interface != NULL ? interface : MANAGER, method,
                                       owned, reply_type != NULL ? G_VARIANT_TYPE (reply_type) : NULL, G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS, NULL,
                                       error);
  if (reply == NULL && error != NULL)
    g_dbus_error_strip_remote_error (*error);
  return reply;
}

/**
 * service_bus_is_going_down:
 *
 * Waits as service_bus_call().
 *
 * Returns: whether systemd says that the machine is shut down
 */
gboolean
service_bus_is_going_down (void)
{
  g_autoptr(GVariant) reply = service_bus_call (NULL, PROPERTIES, "Get", g_variant_new ("(ss)", MANAGER, "SystemState"), NULL, NULL);

  return says_stopping (reply);
}

/* At a shutdown the unit's stop waits for the end of clusterd, which waits for the unit. This is merged into that job, and lets it run now. */
static void
release_stop (const char *unit)
{
  GVariant *reply = service_bus_call (NULL, NULL, "StopUnit", g_variant_new ("(ss)", unit, "ignore-dependencies"), NULL, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}

static void
wake_waiters (GCancellable *cancellable,
              gpointer      user_data)
{
  Bus *bus = user_data;

  g_mutex_lock (&bus->lock);
  g_cond_broadcast (&bus->changed);
  g_mutex_unlock (&bus->lock);
}

/* Returns: (transfer full) (nullable): how @job ended */
static char *
wait_for_job (Bus          *bus,
              const char   *job,
              guint         timeout_ms,
              GCancellable *cancellable)
{
  gint64 deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  const char *result;
  char *copy;

  g_mutex_lock (&bus->lock);
  while ((result = g_hash_table_lookup (bus->results, job)) == NULL && !g_cancellable_is_cancelled (cancellable))
    if (!g_cond_wait_until (&bus->changed, &bus->lock, deadline))
      break;
  copy = g_strdup (g_hash_table_lookup (bus->results, job));
  g_mutex_unlock (&bus->lock);
  return copy;
}

static void
change_waiting (Bus *bus,
                int  by)
{
  g_mutex_lock (&bus->lock);
  bus->n_waiting += (guint) by;
  if (bus->n_waiting == 0)
    g_hash_table_remove_all (bus->results);
  g_mutex_unlock (&bus->lock);
}

/**
 * service_bus_run_job:
 * @method: `StartUnit`, `RestartUnit` or `StopUnit`
 * @unit: a unit's name
 * @timeout_ms: the longest to wait
 * @cancellable: (nullable): ends the wait early; the job goes on
 * @error: %CLUSTER_ERROR_TIMED_OUT, %G_IO_ERROR_CANCELLED, or as service_bus_call()
 *
 * Gives systemd a job and waits until that very job is over.
 *
 * Source: org.freedesktop.systemd1(5), JobRemoved.
 *
 * Returns: (transfer full): its result, `done` when it went well
 */
char *
service_bus_run_job (const char    *method,
                     const char    *unit,
                     guint          timeout_ms,
                     GCancellable  *cancellable,
                     GError       **error)
{
  Bus *bus = get_bus ();
  g_autoptr(GVariant) reply = NULL;
  char *result = NULL;
  const char *job;
  gulong handler;

  /* From here on results are kept: the job may be over before its name has arrived. */
  change_waiting (bus, 1);
  reply = service_bus_call (NULL, NULL, method, g_variant_new ("(ss)", unit, "replace"), "(o)", error);
  if (reply != NULL)
    {
      g_variant_get (reply, "(&o)", &job);
      if (g_str_equal (method, "StopUnit") && service_bus_is_going_down ())
        release_stop (unit);
      handler = cancellable != NULL ? g_cancellable_connect (cancellable, G_CALLBACK (wake_waiters), bus, NULL) : 0;
      result = wait_for_job (bus, job, timeout_ms, cancellable);
      g_cancellable_disconnect (cancellable, handler);
    }
  change_waiting (bus, -1);
  if (reply != NULL && result == NULL && !g_cancellable_set_error_if_cancelled (cancellable, error))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("systemd did not finish %s of '%s' within %u ms"), method, unit, timeout_ms);
  return result;
}

static gboolean
state_source_dispatch (GSource     *source,
                       GSourceFunc  callback,
                       gpointer     user_data)
{
  StateSource *self = (StateSource *) source;
  g_autofree char *state = NULL;

  g_mutex_lock (&get_bus ()->lock);
  g_source_set_ready_time (source, -1);
  state = g_steal_pointer (&self->state);
  g_mutex_unlock (&get_bus ()->lock);
  if (state == NULL || callback == NULL)
    return G_SOURCE_CONTINUE;
  return ((ServiceWatchFunc) (gpointer) callback) (state, user_data);
}

static void
state_source_finalize (GSource *source)
{
  g_free (((StateSource *) source)->state);
}

static GSourceFuncs state_source_funcs = { .dispatch = state_source_dispatch, .finalize = state_source_finalize };

/**
 * service_watch_new:
 * @path: a unit's object
 *
 * Returns: (transfer full): a watch
 */
ServiceWatch *
service_watch_new (const char *path)
{
  Bus *bus = get_bus ();
  ServiceWatch *watch = g_new0 (ServiceWatch, 1);

  watch->path = g_strdup (path);
  watch->source = (StateSource *) g_source_new (&state_source_funcs, sizeof (StateSource));
  g_mutex_lock (&bus->lock);
  g_hash_table_add (bus->watches, watch);
  g_mutex_unlock (&bus->lock);
  return watch;
}

/**
 * service_watch_get_source:
 * @watch: a watch
 *
 * Returns: (transfer none): a source, not attached, whose callback is a #ServiceWatchFunc; it is told the state that is not active any more, or an
 *   empty string when something may have been missed; nothing while the machine goes down
 */
GSource *
service_watch_get_source (ServiceWatch *watch)
{
  return (GSource *) watch->source;
}

/**
 * service_watch_free:
 * @watch: (transfer full): a watch
 *
 * Ends it.
 */
void
service_watch_free (ServiceWatch *watch)
{
  Bus *bus = get_bus ();

  g_mutex_lock (&bus->lock);
  g_hash_table_remove (bus->watches, watch);
  g_mutex_unlock (&bus->lock);
  g_source_destroy ((GSource *) watch->source);
  g_source_unref ((GSource *) watch->source);
  g_free (watch->path);
  g_free (watch);
}
