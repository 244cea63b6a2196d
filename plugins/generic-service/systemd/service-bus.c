/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-bounded-call.h"
#include "cluster-error.h"
#include "service-bus.h"
#include "service-limit.h"

#define SYSTEMD_NAME "org.freedesktop.systemd1"
#define SYSTEMD_PATH "/org/freedesktop/systemd1"
#define MANAGER SYSTEMD_NAME ".Manager"
#define UNIT SYSTEMD_NAME ".Unit"
#define BUS_NAME "org.freedesktop.DBus"
#define PROPERTIES BUS_NAME ".Properties"

/* systemd answers at once; what takes time is its jobs. */
#define CALL_LIMIT_MS 25000
/* The bus allows a connection 512 match rules. Beyond this many units, one rule covers all. */
#define MAX_MATCHED 32

/* The source that a watch hands out: ready when a signal says so. */
typedef struct
{
  GSource parent;
  char *state; /* (nullable): guarded by the bus's lock */
  char *path;  /* (nullable): of the unit that is in @state; likewise */
} StateSource;

struct _ServiceWatch
{
  GStrv paths;
  StateSource *source;
  GHashTable *down;     /* those of @paths that were last heard not to be active; guarded by the bus's lock */
  int was_ordered;      /* (atomic) */
};

/* One connection for all units of the process. Signals are looked at by a filter in GDBus's own thread. */
typedef struct
{
  GMutex lock;
  GMutex connecting;           /* taken before @lock */
  GCond changed;
  GDBusConnection *connection; /* (nullable) */
  GHashTable *results;         /* job -> result: of all jobs that end while somebody waits for one */
  guint n_waiting;
  GHashTable *watches;         /* ServiceWatch* as keys */
  GHashTable *matched;         /* paths of the units whose signals @connection receives */
} Bus;

static gpointer
create_bus (gpointer data)
{
  Bus *bus = g_new0 (Bus, 1);

  g_mutex_init (&bus->lock);
  g_mutex_init (&bus->connecting);
  g_cond_init (&bus->changed);
  bus->results = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  bus->watches = g_hash_table_new (NULL, NULL);
  bus->matched = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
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
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_bounded_call_finish (result, &error);

  g_mutex_lock (&bus->lock);
  if (!says_stopping (reply) && g_hash_table_contains (bus->watches, watch))
    {
      if (cluster_bounded_call_is_transient (error))
        g_clear_pointer (&watch->source->path, g_free); /* only a check can tell */
      g_source_set_ready_time ((GSource *) watch->source, 0);
    }
  g_mutex_unlock (&bus->lock);
}

static void
tell (ServiceWatch *watch,
      const char   *path,
      const char   *state)
{
  /* The first failure is the cause of the others. */
  if (watch->source->path != NULL && *watch->source->state != '\0')
    return;
  g_free (watch->source->state);
  watch->source->state = g_strdup (state);
  g_free (watch->source->path);
  watch->source->path = g_strdup (path);
  if (path == NULL)
    g_source_set_ready_time ((GSource *) watch->source, 0);
  else
    cluster_bounded_call (get_bus ()->connection, SYSTEMD_NAME, SYSTEMD_PATH, PROPERTIES, "Get", g_variant_new ("(ss)", MANAGER, "SystemState"), NULL,
                          G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS, NULL, system_state_read, watch);
}

/* Locked. Something may have been missed. */
static void
tell_all (Bus *bus)
{
  g_autoptr(GList) watches = g_hash_table_get_keys (bus->watches);

  for (GList *link = watches; link != NULL; link = link->next)
    tell (link->data, NULL, "");
}

/* Locked. A unit that leaves the active state without a job has crashed or exited. With a job, somebody has ordered its stop or restart. */
static void
take_state (ServiceWatch *watch,
            const char   *path,
            GVariant     *properties)
{
  const char *state, *detail = "";
  guint32 job = 0;

  if (!g_strv_contains ((const char *const *) watch->paths, path) || !g_variant_lookup (properties, "ActiveState", "&s", &state))
    return;
  g_variant_lookup (properties, "SubState", "&s", &detail);
  g_variant_lookup (properties, "Job", "(u&o)", &job, NULL);
  if (!service_bus_is_active_state (state))
    {
      gboolean has_left = g_hash_table_add (watch->down, g_strdup (path));

      g_atomic_int_compare_and_exchange (&watch->was_ordered, FALSE, has_left && job != 0);
      tell (watch, path, has_left && job == 0 ? state : "");
    }
  else if (g_hash_table_remove (watch->down, path) || g_str_equal (detail, "exited"))
    tell (watch, path, "");
}

static void
take_properties (Bus        *bus,
                 const char *path,
                 GVariant   *body)
{
  g_autoptr(GList) watches = g_hash_table_get_keys (bus->watches);
  g_autoptr(GVariant) properties = NULL;
  const char *interface;

  if (!g_variant_is_of_type (body, G_VARIANT_TYPE ("(sa{sv}as)")))
    return;
  g_variant_get (body, "(&s@a{sv}as)", &interface, &properties, NULL);
  for (GList *link = watches; link != NULL && g_str_equal (interface, UNIT); link = link->next)
    take_state (link->data, path, properties);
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
  cluster_bounded_call (connection, SYSTEMD_NAME, SYSTEMD_PATH, MANAGER, "Subscribe", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, G_MAXINT, NULL, NULL, NULL);
  tell_all (bus);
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

/* Locked. With hundreds of separate monitors, sending each of them every unit's signals would overload the bus. The bus applies a rule before it
 * forwards any later call, so nothing has to wait for the reply. */
static void
match_units (Bus                *bus,
             const ServiceWatch *watch)
{
  for (guint i = 0; watch->paths[i] != NULL && g_hash_table_size (bus->matched) <= MAX_MATCHED; i++)
    if (g_hash_table_add (bus->matched, g_strdup (watch->paths[i])))
      {
        g_autofree char *rule = g_strdup_printf ("type='signal',sender='" SYSTEMD_NAME "',member='PropertiesChanged',arg0='" UNIT "',path_namespace='%s'",
                                                 g_hash_table_size (bus->matched) > MAX_MATCHED ? SYSTEMD_PATH "/unit" : watch->paths[i]);

        g_dbus_connection_call (bus->connection, BUS_NAME, "/org/freedesktop/DBus", BUS_NAME, "AddMatch", g_variant_new ("(s)", rule), NULL,
                                G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, NULL);
      }
}

/* Locked. */
static void
take_connection (Bus             *bus,
                 GDBusConnection *connection)
{
  g_autoptr(GList) watches = g_hash_table_get_keys (bus->watches);

  g_set_object (&bus->connection, connection);
  g_hash_table_remove_all (bus->matched);
  for (GList *link = watches; link != NULL; link = link->next)
    match_units (bus, link->data);
  tell_all (bus);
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
  G_GNUC_UNUSED g_autoptr(GMutexLocker) only_one = g_mutex_locker_new (&bus->connecting);

  g_mutex_lock (&bus->lock);
  if (bus->connection != NULL && !g_dbus_connection_is_closed (bus->connection))
    connection = g_object_ref (bus->connection);
  g_mutex_unlock (&bus->lock);
  if (connection != NULL)
    return g_steal_pointer (&connection);

  connection = open_connection (bus, error);
  if (connection == NULL)
    return NULL;
  g_mutex_lock (&bus->lock);
  take_connection (bus, connection);
  g_mutex_unlock (&bus->lock);
  return g_steal_pointer (&connection);
}

/**
 * service_bus_call:
 * @path: (nullable): an object of systemd; %NULL: its manager
 * @interface: (nullable): %NULL: the manager's
 * @method: a method that is safe to call twice
 * @arguments: (nullable): a floating reference is taken over
 * @reply_type: (nullable): what must come back
 * @error: %CLUSTER_ERROR_NOT_READY: there is no systemd; %CLUSTER_ERROR_TIMED_OUT: it does not answer now; or systemd's own
 *
 * Calls systemd and waits for the answer, at most 25 seconds. A call that is lost, as during daemon-reexec, is repeated.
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
  const ServiceLimit limit = { .deadline = g_get_monotonic_time () + CALL_LIMIT_MS * G_TIME_SPAN_MILLISECOND };
  g_autoptr(GVariant) owned = arguments != NULL ? g_variant_ref_sink (arguments) : NULL;
  g_autoptr(GDBusConnection) connection = NULL;
  g_autoptr(GError) problem = NULL;
  GVariant *reply = NULL;

  do
    {
      g_clear_error (&problem);
      g_clear_object (&connection);
      connection = get_connection (&problem);
      if (connection != NULL)
        reply = cluster_bounded_call_sync (connection, SYSTEMD_NAME, path != NULL ? path : SYSTEMD_PATH, interface != NULL ? interface : MANAGER, method, owned,
                                           reply_type != NULL ? G_VARIANT_TYPE (reply_type) : NULL, G_DBUS_CALL_FLAGS_NONE, CALL_LIMIT_MS, NULL, &problem);
      if (reply != NULL)
        return reply;
    }
  while (cluster_bounded_call_is_transient (problem) && service_limit_pause (&limit, 0, method, NULL));
  g_dbus_error_strip_remote_error (problem);
  if (cluster_bounded_call_is_transient (problem))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("systemd is not responding: %s"), problem->message);
  else if (connection == NULL || g_error_matches (problem, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("systemd is not responding on the system bus: %s; this resource type requires systemd"), problem->message);
  else
    g_propagate_error (error, g_steal_pointer (&problem));
  return NULL;
}

/* Whether @error, which may be NULL, is the lack of an answer or of a result, and not a refusal. */
gboolean
service_bus_is_unanswered (const GError *error)
{
  return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
}

gboolean
service_bus_is_active_state (const char *state)
{
  return g_strcmp0 (state, "active") == 0 || g_strcmp0 (state, "reloading") == 0 || g_strcmp0 (state, "refreshing") == 0;
}

/* Whether systemd says that the machine is shutting down. @error: as service_bus_call() */
gboolean
service_bus_is_going_down (GError **error)
{
  g_autoptr(GVariant) reply = service_bus_call (NULL, PROPERTIES, "Get", g_variant_new ("(ss)", MANAGER, "SystemState"), NULL, error);

  return says_stopping (reply);
}

/* Returns: (transfer full) (nullable): how @job ended, if it does within one step of a limit */
char *
service_bus_wait_for_result (const char *job)
{
  Bus *bus = get_bus ();
  gint64 deadline = g_get_monotonic_time () + SERVICE_LIMIT_STEP_US;
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&bus->lock);

  while (!g_hash_table_contains (bus->results, job) && g_cond_wait_until (&bus->changed, &bus->lock, deadline))
    continue;
  return g_strdup (g_hash_table_lookup (bus->results, job));
}

/* Results of jobs are kept from a call with @by = 1 until the matching call with -1. */
void
service_bus_keep_results (int by)
{
  Bus *bus = get_bus ();

  g_mutex_lock (&bus->lock);
  bus->n_waiting += (guint) by;
  if (bus->n_waiting == 0)
    g_hash_table_remove_all (bus->results);
  g_mutex_unlock (&bus->lock);
}

static gboolean
state_source_dispatch (GSource     *source,
                       GSourceFunc  callback,
                       gpointer     user_data)
{
  StateSource *self = (StateSource *) source;
  g_autofree char *state = NULL, *path = NULL;

  g_mutex_lock (&get_bus ()->lock);
  g_source_set_ready_time (source, -1);
  state = g_steal_pointer (&self->state);
  path = g_steal_pointer (&self->path);
  g_mutex_unlock (&get_bus ()->lock);
  if (state == NULL || callback == NULL)
    return G_SOURCE_CONTINUE;
  return ((ServiceWatchFunc) (gpointer) callback) (path, state, user_data);
}

static void
state_source_finalize (GSource *source)
{
  g_free (((StateSource *) source)->state);
  g_free (((StateSource *) source)->path);
}

static GSourceFuncs state_source_funcs = { .dispatch = state_source_dispatch, .finalize = state_source_finalize };

/* @paths: the objects of units that are active */
ServiceWatch *
service_watch_new (const char *const *paths)
{
  Bus *bus = get_bus ();
  ServiceWatch *watch = g_new0 (ServiceWatch, 1);

  watch->paths = g_strdupv ((char **) paths);
  watch->down = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  watch->source = (StateSource *) g_source_new (&state_source_funcs, sizeof (StateSource));
  g_mutex_lock (&bus->lock);
  g_hash_table_add (bus->watches, watch);
  match_units (bus, watch);
  g_mutex_unlock (&bus->lock);
  return watch;
}

/* Returns: (transfer none): a source, not attached, whose callback is a #ServiceWatchFunc. It is told which unit has ended by itself, and its state.
 * An empty state or a %NULL path means that only a check can tell. It is told nothing while the machine shuts down. */
GSource *
service_watch_get_source (ServiceWatch *watch)
{
  return (GSource *) watch->source;
}

/* Whether a job has stopped one of its units since the last call. */
gboolean
service_watch_take_order (ServiceWatch *watch)
{
  return g_atomic_int_exchange (&watch->was_ordered, FALSE);
}

void
service_watch_free (ServiceWatch *watch)
{
  Bus *bus = get_bus ();

  g_mutex_lock (&bus->lock);
  g_hash_table_remove (bus->watches, watch);
  g_mutex_unlock (&bus->lock);
  g_source_destroy ((GSource *) watch->source);
  g_source_unref ((GSource *) watch->source);
  g_strfreev (watch->paths);
  g_hash_table_unref (watch->down);
  g_free (watch);
}
