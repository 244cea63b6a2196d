/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-endpoint.h"
#include "cluster-translate.h"

#define OBJECT_MANAGER "org.freedesktop.DBus.ObjectManager"
#define OBJECTS_TYPE "a{oa{sa{sv}}}"

static const ClusterKindInfo *const cluster_kind = &cluster_kinds[CLUSTER_KIND_CLUSTER];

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
  g_autoptr(GVariant) original = reply;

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

/*
 * GDBus allocates several values for each property in a reply, which takes seconds with ten thousand resources.
 * GetObjects avoids that by returning one serialized value. An older service only has GetManagedObjects.
 */
static GVariant *
unpack_objects (GVariant *reply)
{
  g_autoptr(GVariant) content = g_variant_get_child_value (reply, 0);
  g_autoptr(GVariant) objects = NULL;
  g_autoptr(GBytes) bytes = NULL;

  if (!g_variant_is_of_type (content, G_VARIANT_TYPE_BYTESTRING))
    return g_steal_pointer (&content);
  bytes = g_variant_get_data_as_bytes (content);
  objects = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (OBJECTS_TYPE), bytes, FALSE));
  return G_BYTE_ORDER == G_LITTLE_ENDIAN ? g_variant_get_normal_form (objects) : g_variant_byteswap (objects);
}

static void
free_copy (gpointer data)
{
  ClusterEndpoint *copy = data;

  g_object_unref (copy->connection);
  g_free ((char *) copy->owner);
  g_free (copy);
}

/* The task holds an endpoint until the fallback call has been made. */
static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr(GTask) task = user_data;
  const ClusterEndpoint *fallback = g_task_get_task_data (task);
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_endpoint_call_finish (G_DBUS_CONNECTION (source), result, FALSE, &error);

  if (reply != NULL)
    g_task_return_pointer (task, unpack_objects (reply), (GDestroyNotify) g_variant_unref);
  else if (fallback == NULL || !g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD))
    g_task_return_error (task, g_steal_pointer (&error));
  else
    {
      cluster_endpoint_call (fallback, CLUSTER_ROOT_PATH, OBJECT_MANAGER, "GetManagedObjects", NULL,
                             G_VARIANT_TYPE ("(" OBJECTS_TYPE ")"), g_task_get_cancellable (task), listed_cb,
                             g_object_ref (task));
      g_task_set_task_data (task, NULL, NULL);
    }
}

/* Reads all objects. */
void
cluster_endpoint_list_async (const ClusterEndpoint *self,
                             GCancellable *cancellable,
                             GAsyncReadyCallback callback,
                             gpointer user_data)
{
  GTask *task = g_task_new (NULL, cancellable, callback, user_data);
  ClusterEndpoint *copy = g_memdup2 (self, sizeof *self);

  g_object_ref (copy->connection);
  copy->owner = g_strdup (self->owner);
  g_task_set_task_data (task, copy, free_copy);
  cluster_endpoint_call (self, cluster_kind->path, cluster_kind->interface, "GetObjects", NULL, G_VARIANT_TYPE ("(ay)"),
                         cancellable, listed_cb, task);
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
  g_autoptr(GError) fault = NULL;
  g_autoptr(GVariant) reply =
               cluster_endpoint_call_sync (self, cluster_kind->path, cluster_kind->interface, "GetObjects", NULL,
                                           G_VARIANT_TYPE ("(ay)"), cancellable, &fault);

  if (g_error_matches (fault, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD))
    reply = cluster_endpoint_call_sync (self, CLUSTER_ROOT_PATH, OBJECT_MANAGER, "GetManagedObjects", NULL,
                                        G_VARIANT_TYPE ("(" OBJECTS_TYPE ")"), cancellable, error);
  else if (reply == NULL)
    g_propagate_error (error, g_steal_pointer (&fault));
  return reply != NULL ? unpack_objects (reply) : NULL;
}
