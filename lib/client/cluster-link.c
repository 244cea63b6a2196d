/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-link.h"
#include "cluster-relay.h"
#include "cluster-subscription.h"

struct _ClusterLink
{
  GDBusConnection *connection;   /* (owned) */
  const ClusterLinkNews *news;
  gpointer user_data;

  GMainContext *context;         /* (owned): where news is told */
  ClusterSubscription *watch;    /* (owned) */
  gulong closed_id;
  gboolean is_attaching;
  gboolean is_interactive;       /* polkit may ask before it lets one see the list */
  char *owner;                   /* (owned) (nullable): unique name of the instance that is listened to */
  ClusterSubscription *signals;  /* (owned) (nullable) */
  GCancellable *listing;         /* (owned) (nullable): the list that is on its way after another instance took over */
  GSource *retry;                /* (owned) (nullable) */
};

/* An instance that is still starting refuses the list; it is asked again. */
#define RETRY_S 1
/* How often a first list is begun anew because the service was restarted meanwhile. */
#define ATTACH_TRIES 5

static void relist (ClusterLink *self);

static void
signal_cb (GDBusConnection *connection,
           const char      *sender,
           const char      *path,
           const char      *interface,
           const char      *name,
           GVariant        *parameters,
           gpointer         user_data)
{
  ClusterLink *self = user_data;

  if (g_str_has_prefix (path, CLUSTER_ROOT_PATH))
    self->news->signal (self->user_data, path, interface, name, parameters);
}

static void
stop_listing (ClusterLink *self)
{
  if (self->listing != NULL)
    g_cancellable_cancel (self->listing);
  g_clear_object (&self->listing);
  if (self->retry != NULL)
    g_source_destroy (self->retry);
  g_clear_pointer (&self->retry, g_source_unref);
}

/*
 * One subscription for everything: all signals of this instance, by its unique name, which nobody else can send under. GDBus has no match by path
 * namespace, and the service's other signals are few.
 */
static void
set_owner (ClusterLink *self,
           const char  *owner)
{
  if (g_strcmp0 (self->owner, owner) == 0)
    return;
  g_clear_pointer (&self->signals, cluster_subscription_free);
  g_free (self->owner);
  self->owner = g_strdup (owner);
  if (owner != NULL)
    self->signals = cluster_subscription_new (self->connection, &(ClusterSignalMatch) { .sender = owner }, signal_cb, self, NULL);
}

/* Valid while the link listens to the same instance. */
static ClusterEndpoint
get_endpoint (ClusterLink *self)
{
  return (ClusterEndpoint) { self->connection, self->owner, self->is_interactive,
                             self->is_interactive ? CLUSTER_INTERACTIVE_TIMEOUT_MS : CLUSTER_CALL_TIMEOUT_MS };
}

static void
list_async (ClusterLink         *self,
            GCancellable        *cancellable,
            GAsyncReadyCallback  callback,
            gpointer             user_data)
{
  ClusterEndpoint endpoint = get_endpoint (self);

  cluster_endpoint_list_async (&endpoint, cancellable, callback, user_data);
}

/* ---- another instance took over ---- */

static gboolean
retry_cb (gpointer user_data)
{
  relist (user_data);
  return G_SOURCE_REMOVE;
}

static void
relisted_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  ClusterLink *self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) objects = cluster_endpoint_list_finish (result, &error);

  /* Cancelled: the link may be gone. */
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->listing);
  if (objects != NULL)
    {
      self->news->listed (self->user_data, objects);
      return;
    }
  if (g_dbus_connection_is_closed (self->connection))
    return;
  self->retry = g_timeout_source_new_seconds (RETRY_S);
  g_source_set_callback (self->retry, retry_cb, self, NULL);
  g_source_attach (self->retry, self->context);
}

static void
relist (ClusterLink *self)
{
  stop_listing (self);
  self->listing = g_cancellable_new ();
  list_async (self, self->listing, relisted_cb, self);
}

static void
owner_changed_cb (GDBusConnection *connection,
                  const char      *sender,
                  const char      *path,
                  const char      *interface,
                  const char      *name,
                  GVariant        *parameters,
                  gpointer         user_data)
{
  ClusterLink *self = user_data;
  const char *owner;

  g_variant_get (parameters, "(&s&s&s)", NULL, NULL, &owner);
  if (self->is_attaching || g_strcmp0 (owner, self->owner) == 0)
    return;
  stop_listing (self);
  if (*owner == '\0')
    {
      set_owner (self, NULL);
      self->news->lost (self->user_data);
      return;
    }
  /* The old instance may have handed over without a gap. */
  if (self->owner != NULL)
    self->news->lost (self->user_data);
  set_owner (self, owner);
  relist (self);
}

/* The bus is gone, or the connection to it, as when an SSH session ends: this client will not hear of the service again. */
static void
closed_cb (GDBusConnection *connection,
           gboolean         remote_peer_vanished,
           GError          *error,
           gpointer         user_data)
{
  ClusterLink *self = user_data;

  stop_listing (self);
  set_owner (self, NULL);
  self->news->lost (self->user_data);
}

/*
 * cluster_link_new:
 * @connection: a connection to a message bus
 * @news: static
 *
 * Begins to watch who owns the name. News is told in the thread-default main context of now.
 *
 * Returns: (transfer full): a link; cluster_link_attach_async() makes it live
 */
ClusterLink *
cluster_link_new (GDBusConnection       *connection,
                  const ClusterLinkNews *news,
                  gpointer               user_data)
{
  const ClusterSignalMatch owner_changed = { "org.freedesktop.DBus", "org.freedesktop.DBus", "NameOwnerChanged", "/org/freedesktop/DBus", CLUSTER_SERVICE_NAME };
  ClusterLink *self = g_new0 (ClusterLink, 1);

  cluster_relay_accept (connection);
  self->connection = g_object_ref (connection);
  self->news = news;
  self->user_data = user_data;
  self->context = g_main_context_ref_thread_default ();
  self->watch = cluster_subscription_new (connection, &owner_changed, owner_changed_cb, self, NULL);
  self->closed_id = g_signal_connect (connection, "closed", G_CALLBACK (closed_cb), self);
  return self;
}

/* No news after this. */
void
cluster_link_free (ClusterLink *self)
{
  stop_listing (self);
  set_owner (self, NULL);
  cluster_subscription_free (self->watch);
  g_signal_handler_disconnect (self->connection, self->closed_id);
  g_main_context_unref (self->context);
  g_object_unref (self->connection);
  g_free (self);
}

/* Whether polkit may ask the user for a password before the list is shown. */
void
cluster_link_set_interactive (ClusterLink *self,
                              gboolean     interactive)
{
  self->is_interactive = interactive;
}

/* Unique name of the instance, NULL while there is none. */
const char *
cluster_link_get_owner (ClusterLink *self)
{
  return self->owner;
}

/* ---- the first list ---- */

typedef struct
{
  ClusterLink *link;
  guint tries;
} Attach;

static void ask_owner (GTask *owned_task);

/* Whether the instance that was asked is gone, and the next one should be. */
static gboolean
should_try_again (const GError *error,
                  guint         tries)
{
  return tries < ATTACH_TRIES
         && (g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN)
             || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NAME_HAS_NO_OWNER)
             || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NO_REPLY));
}

static void
attach_failed (GTask  *task,
               GError *error)
{
  Attach *attach = g_task_get_task_data (task);

  attach->link->is_attaching = FALSE;
  set_owner (attach->link, NULL);
  g_task_return_error (task, cluster_fault_translate (error, CLUSTER_CALL_READS));
}

static void
first_list_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  Attach *attach = g_task_get_task_data (task);
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) objects = cluster_endpoint_list_finish (result, &error);

  if (objects == NULL && should_try_again (error, attach->tries))
    {
      ask_owner (g_steal_pointer (&task));
      return;
    }
  if (objects == NULL)
    {
      attach_failed (task, g_steal_pointer (&error));
      return;
    }
  attach->link->is_attaching = FALSE;
  attach->link->news->listed (attach->link->user_data, objects);
  g_task_return_boolean (task, TRUE);
}

static void
got_owner_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  Attach *attach = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);
  const char *owner;

  if (reply == NULL)
    {
      attach_failed (task, error);
      return;
    }
  g_variant_get (reply, "(&s)", &owner);
  set_owner (attach->link, owner);
  list_async (attach->link, g_task_get_cancellable (task), first_list_cb, g_object_ref (task));
}

static void
ask_owner (GTask *owned_task)
{
  Attach *attach = g_task_get_task_data (owned_task);

  attach->tries++;
  g_dbus_connection_call (attach->link->connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetNameOwner",
                          g_variant_new ("(s)", CLUSTER_SERVICE_NAME), G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE,
                          CLUSTER_CALL_TIMEOUT_MS, g_task_get_cancellable (owned_task), got_owner_cb, owned_task);
}

/*
 * cluster_link_attach_async:
 *
 * Finds the service and tells its objects, before @callback. The link must outlive the call. Call it once.
 */
void
cluster_link_attach_async (ClusterLink         *self,
                           GCancellable        *cancellable,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  GTask *task = g_task_new (NULL, cancellable, callback, user_data);
  Attach *attach = g_new0 (Attach, 1);

  attach->link = self;
  self->is_attaching = TRUE;
  g_task_set_task_data (task, attach, g_free);
  ask_owner (task);
}

/* CLUSTER_ERROR_NOT_READY: the service is not there, or not ready; the link goes on watching for it. */
gboolean
cluster_link_attach_finish (GAsyncResult  *result,
                            GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

static GVariant *
try_attach_sync (ClusterLink   *self,
                 GCancellable  *cancellable,
                 GError       **error)
{
  g_autoptr(GVariant) reply = NULL;
  ClusterEndpoint endpoint;
  const char *owner;

  reply = g_dbus_connection_call_sync (self->connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetNameOwner",
                                       g_variant_new ("(s)", CLUSTER_SERVICE_NAME), G_VARIANT_TYPE ("(s)"), G_DBUS_CALL_FLAGS_NONE,
                                       CLUSTER_CALL_TIMEOUT_MS, cancellable, error);
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(&s)", &owner);
  set_owner (self, owner);
  endpoint = get_endpoint (self);
  return cluster_endpoint_list_sync (&endpoint, cancellable, error);
}

/* As cluster_link_attach_async(), and blocks meanwhile. */
gboolean
cluster_link_attach_sync (ClusterLink   *self,
                          GCancellable  *cancellable,
                          GError       **error)
{
  g_autoptr(GError) fault = NULL;

  for (guint tries = 1;; tries++)
    {
      g_autoptr(GVariant) objects = try_attach_sync (self, cancellable, &fault);

      if (objects != NULL)
        {
          self->news->listed (self->user_data, objects);
          return TRUE;
        }
      if (self->owner == NULL || !should_try_again (fault, tries))
        break;
      set_owner (self, NULL);
      g_clear_error (&fault);
    }
  set_owner (self, NULL);
  g_propagate_error (error, cluster_fault_translate (g_steal_pointer (&fault), CLUSTER_CALL_READS));
  return FALSE;
}
