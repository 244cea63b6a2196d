/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-compression.h"
#include "cluster-endpoint.h"
#include "cluster-error.h"
#include "cluster-translate.h"

#define OBJECTS_TYPE "a{oa{sa{sv}}}"
#define CLUSTER_PATH CLUSTER_ROOT_PATH "/Cluster"
#define CLUSTER_INTERFACE "org.cluster.Cluster"
#define OLDEST_RELEASE "0.5"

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

static void
refuse_old_service (GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _ ("The cluster service is older than release %s, so this program cannot use it. Use the programs that "
                  "are installed on its node, or upgrade the cluster"),
               OLDEST_RELEASE);
}

/* @properties: (nullable): those of org.cluster.Cluster or org.cluster.Setup. Fails with %CLUSTER_ERROR_INCOMPATIBLE if
 * they name a release that the clients do not support. */
gboolean
cluster_endpoint_check_version (GVariant *properties, GError **error)
{
  const char *version = "";

  if (properties != NULL)
    g_variant_lookup (properties, "Version", "&s", &version);
  if (*version == '\0' || strverscmp (version, OLDEST_RELEASE) >= 0)
    return TRUE;
  refuse_old_service (error);
  return FALSE;
}

/*
 * GDBus allocates several values for each property in a reply, which takes seconds with ten thousand resources.
 * GetObjects avoids that by returning one serialized value. The largest clusters fit a reply only when they are
 * compressed.
 */
typedef struct
{
  ClusterEndpoint endpoint;
  gboolean is_compressed;
} Listing;

static const char *
get_list_method (gboolean is_compressed)
{
  return is_compressed ? "GetCompressedObjects" : "GetObjects";
}

static gboolean
is_too_large (const GError *error)
{
  g_autofree char *name = error != NULL ? g_dbus_error_get_remote_error (error) : NULL;

  return g_strcmp0 (name, "org.cluster.Error.Unsupported") == 0;
}

static GVariant *
unpack_objects (GVariant *reply, gboolean is_compressed, GError **error)
{
  g_autoptr (GVariant) content = g_variant_get_child_value (reply, 0);
  g_autoptr (GBytes) sent = g_variant_get_data_as_bytes (content);
  g_autoptr (GBytes) bytes =
    is_compressed ? cluster_expand (sent, CLUSTER_EXPANDED_BYTES_MAX, error) : g_bytes_ref (sent);
  g_autoptr (GVariant) objects = NULL;

  if (bytes == NULL)
    return NULL;
  objects = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (OBJECTS_TYPE), bytes, FALSE));
  return G_BYTE_ORDER == G_LITTLE_ENDIAN ? g_variant_get_normal_form (objects) : g_variant_byteswap (objects);
}

/* One of @reply and @fault is %NULL. Every machine has the object Setup, also outside a cluster. */
static GVariant *
read_list (GVariant *reply, const GError *fault, gboolean is_compressed, GError **error)
{
  g_autoptr (GVariant) objects = NULL, interfaces = NULL, setup = NULL;

  if (g_error_matches (fault, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD))
    refuse_old_service (error);
  else if (fault != NULL)
    g_propagate_error (error, g_error_copy (fault));
  else
    objects = unpack_objects (reply, is_compressed, error);
  if (objects == NULL)
    return NULL;
  interfaces = g_variant_lookup_value (objects, CLUSTER_ROOT_PATH "/Setup", NULL);
  if (interfaces != NULL)
    setup = g_variant_lookup_value (interfaces, "org.cluster.Setup", NULL);
  return cluster_endpoint_check_version (setup, error) ? g_steal_pointer (&objects) : NULL;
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
request_list (GTask *task, gboolean is_compressed)
{
  Listing *listing = g_task_get_task_data (task);

  listing->is_compressed = is_compressed;
  cluster_endpoint_call (&listing->endpoint, CLUSTER_PATH, CLUSTER_INTERFACE, get_list_method (is_compressed), NULL,
                         G_VARIANT_TYPE ("(ay)"), g_task_get_cancellable (task), listed_cb, task);
}

static void
listed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  const Listing *listing = g_task_get_task_data (task);
  g_autoptr (GError) fault = NULL, error = NULL;
  g_autoptr (GVariant) reply = cluster_endpoint_call_finish (G_DBUS_CONNECTION (source), result, FALSE, &fault);
  GVariant *objects;

  if (!listing->is_compressed && is_too_large (fault))
    {
      request_list (g_steal_pointer (&task), TRUE);
      return;
    }
  objects = read_list (reply, fault, listing->is_compressed, &error);
  if (objects != NULL)
    g_task_return_pointer (task, objects, (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

/* Reads all objects, and checks the version of the service. */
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
  request_list (task, FALSE);
}

/* Returns: (transfer full) (nullable): an `a{oa{sa{sv}}}` */
GVariant *
cluster_endpoint_list_finish (GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

static GVariant *
request_list_sync (const ClusterEndpoint *self, gboolean is_compressed, GCancellable *cancellable, GError **error)
{
  return cluster_endpoint_call_sync (self, CLUSTER_PATH, CLUSTER_INTERFACE, get_list_method (is_compressed), NULL,
                                     G_VARIANT_TYPE ("(ay)"), cancellable, error);
}

GVariant *
cluster_endpoint_list_sync (const ClusterEndpoint *self, GCancellable *cancellable, GError **error)
{
  g_autoptr (GError) fault = NULL;
  g_autoptr (GVariant) reply = request_list_sync (self, FALSE, cancellable, &fault);
  gboolean is_compressed = is_too_large (fault);

  if (is_compressed)
    {
      g_clear_error (&fault);
      reply = request_list_sync (self, TRUE, cancellable, &fault);
    }
  return read_list (reply, fault, is_compressed, error);
}
