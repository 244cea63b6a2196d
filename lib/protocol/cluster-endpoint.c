/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-compression.h"
#include "cluster-endpoint.h"
#include "cluster-translate.h"

#define OBJECT_MANAGER "org.freedesktop.DBus.ObjectManager"
#define OBJECTS_TYPE "a{oa{sa{sv}}}"
#define CLUSTER_PATH CLUSTER_ROOT_PATH "/Cluster"
#define CLUSTER_INTERFACE "org.cluster.Cluster"

/* Returns @address, or else CLUSTER_BUS_ADDRESS from the environment, or else NULL for the system bus. */
const char *
cluster_endpoint_choose_address (const char *address)
{
  const char *from_environment = g_getenv ("CLUSTER_BUS_ADDRESS");

  return address == NULL && from_environment != NULL && *from_environment != '\0' ? from_environment : address;
}

static const char *
get_destination (const ClusterEndpoint *self)
{
  return self->owner != NULL ? self->owner : CLUSTER_SERVICE_NAME;
}

static GDBusCallFlags
get_flags (const ClusterEndpoint *self)
{
  return G_DBUS_CALL_FLAGS_NO_AUTO_START
         | (self->is_interactive ? G_DBUS_CALL_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION : 0);
}

/* Takes @reply and @fault, one of which is %NULL. */
static GVariant *
translate_reply (GVariant *reply, GError *fault, gboolean has_messages, GError **error)
{
  g_autoptr (GVariant) original = reply;

  if (reply != NULL)
    return has_messages ? cluster_translate_value (original) : g_steal_pointer (&original);
  cluster_translate_error (fault);
  g_propagate_error (error, fault);
  return NULL;
}

/* Finish with cluster_endpoint_call_finish(). */
void
cluster_endpoint_call (const ClusterEndpoint *self,
                       const char *path,
                       const char *interface,
                       const char *method,
                       GVariant *parameters,
                       const GVariantType *reply_type,
                       GCancellable *cancellable,
                       GAsyncReadyCallback callback,
                       gpointer user_data)
{
  g_dbus_connection_call (self->connection, get_destination (self), path, interface, method, parameters, reply_type,
                          get_flags (self), self->timeout_ms, cancellable, callback, user_data);
}

/* @has_messages: the result of cluster_translate_is_for() for the method */
GVariant *
cluster_endpoint_call_finish (GDBusConnection *connection, GAsyncResult *result, gboolean has_messages, GError **error)
{
  GError *fault = NULL;
  GVariant *reply = g_dbus_connection_call_finish (connection, result, &fault);

  return translate_reply (reply, fault, has_messages, error);
}

GVariant *
cluster_endpoint_call_sync (const ClusterEndpoint *self,
                            const char *path,
                            const char *interface,
                            const char *method,
                            GVariant *parameters,
                            const GVariantType *reply_type,
                            GCancellable *cancellable,
                            GError **error)
{
  GError *fault = NULL;
  GVariant *reply =
    g_dbus_connection_call_sync (self->connection, get_destination (self), path, interface, method, parameters,
                                 reply_type, get_flags (self), self->timeout_ms, cancellable, &fault);

  return translate_reply (reply, fault, cluster_translate_is_for (interface, method), error);
}

/* A method that lists all objects. */
typedef struct
{
  const char *path, *interface, *name, *reply;
} ListMethod;

/*
 * GDBus allocates several values for each property in a reply, which takes seconds with ten thousand resources.
 * GetObjects avoids that by returning one serialized value. An older service only has GetManagedObjects, and the
 * largest clusters fit a reply only when they are compressed.
 */
static const ListMethod packed = { CLUSTER_PATH, CLUSTER_INTERFACE, "GetObjects", "(ay)" };
static const ListMethod compressed = { CLUSTER_PATH, CLUSTER_INTERFACE, "GetCompressedObjects", "(ay)" };
static const ListMethod managed = { CLUSTER_ROOT_PATH, OBJECT_MANAGER, "GetManagedObjects", "(" OBJECTS_TYPE ")" };

typedef struct
{
  ClusterEndpoint endpoint;
  const ListMethod *method;
} Listing;

/* Returns: (nullable): the method to try after @failed has returned @error */
static const ListMethod *
find_fallback (const ListMethod *failed, const GError *error)
{
  g_autofree char *name = g_dbus_error_get_remote_error (error);

  if (failed != &managed && g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD))
    return &managed;
  return failed == &packed && g_strcmp0 (name, "org.cluster.Error.Unsupported") == 0 ? &compressed : NULL;
}

static GVariant *
unpack_objects (const ListMethod *method, GVariant *reply, GError **error)
{
  g_autoptr (GVariant) content = g_variant_get_child_value (reply, 0);
  g_autoptr (GVariant) objects = NULL;
  g_autoptr (GBytes) sent = NULL, bytes = NULL;

  if (method == &managed)
    return g_steal_pointer (&content);
  sent = g_variant_get_data_as_bytes (content);
  bytes = method == &compressed ? cluster_expand (sent, CLUSTER_EXPANDED_BYTES_MAX, error) : g_bytes_ref (sent);
  if (bytes == NULL)
    return NULL;
  objects = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (OBJECTS_TYPE), bytes, FALSE));
  return G_BYTE_ORDER == G_LITTLE_ENDIAN ? g_variant_get_normal_form (objects) : g_variant_byteswap (objects);
}

static void
free_listing (gpointer data)
{
  Listing *listing = data;

  g_object_unref (listing->endpoint.connection);
  g_free ((char *) listing->endpoint.owner);
  g_free (listing);
}

static void listed_cb (GObject *source, GAsyncResult *result, gpointer user_data);

/* Takes @task. */
static void
request_list (GTask *task, const ListMethod *method)
{
  Listing *listing = g_task_get_task_data (task);

  listing->method = method;
  cluster_endpoint_call (&listing->endpoint, method->path, method->interface, method->name, NULL,
                         G_VARIANT_TYPE (method->reply), g_task_get_cancellable (task), listed_cb, task);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  const Listing *listing = g_task_get_task_data (task);
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) reply = cluster_endpoint_call_finish (G_DBUS_CONNECTION (source), result, FALSE, &error);
  GVariant *objects = reply != NULL ? unpack_objects (listing->method, reply, &error) : NULL;
  const ListMethod *fallback = reply == NULL ? find_fallback (listing->method, error) : NULL;

  if (objects != NULL)
    g_task_return_pointer (task, objects, (GDestroyNotify) g_variant_unref);
  else if (fallback != NULL)
    request_list (g_steal_pointer (&task), fallback);
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

/* Reads all objects. */
void
cluster_endpoint_list_async (const ClusterEndpoint *self,
                             GCancellable *cancellable,
                             GAsyncReadyCallback callback,
                             gpointer user_data)
{
  GTask *task = g_task_new (NULL, cancellable, callback, user_data);
  Listing *listing = g_new0 (Listing, 1);

  listing->endpoint = *self;
  listing->endpoint.owner = g_strdup (self->owner);
  g_object_ref (self->connection);
  g_task_set_task_data (task, listing, free_listing);
  request_list (task, &packed);
}

/* Returns: (transfer full) (nullable): an `a{oa{sa{sv}}}` */
GVariant *
cluster_endpoint_list_finish (GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

GVariant *
cluster_endpoint_list_sync (const ClusterEndpoint *self, GCancellable *cancellable, GError **error)
{
  g_autoptr (GError) fault = NULL;

  for (const ListMethod *method = &packed; method != NULL; method = find_fallback (method, fault))
    {
      g_autoptr (GVariant) reply = NULL;

      g_clear_error (&fault);
      reply = cluster_endpoint_call_sync (self, method->path, method->interface, method->name, NULL,
                                          G_VARIANT_TYPE (method->reply), cancellable, &fault);
      if (reply != NULL)
        return unpack_objects (method, reply, error);
    }
  g_propagate_error (error, g_steal_pointer (&fault));
  return NULL;
}
