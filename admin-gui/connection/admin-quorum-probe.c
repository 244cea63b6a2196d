/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-quorum-probe.h"

/* Asks one node over SSH whether it has quorum, without loading its objects. */

#define TIMEOUT_MS 10000

static void
read_property (GTask *task, GDBusConnection *bus, const char *interface, const char *name, GAsyncReadyCallback callback)
{
  g_dbus_connection_call (bus, "org.cluster.Service", "/org/cluster/Cluster", "org.freedesktop.DBus.Properties", "Get",
                          g_variant_new ("(ss)", interface, name), G_VARIANT_TYPE ("(v)"),
                          G_DBUS_CALL_FLAGS_NO_AUTO_START, TIMEOUT_MS, g_task_get_cancellable (task), callback, task);
}

static GVariant *
read_finish (GObject *bus, GAsyncResult *result, const GVariantType *type)
{
  g_autoptr (GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (bus), result, NULL), value = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(v)", &value);
  return value != NULL && g_variant_is_of_type (value, type) ? g_steal_pointer (&value) : NULL;
}

static void
end (GTask *task, GObject *bus, AdminProbeResult result)
{
  if (bus != NULL)
    g_dbus_connection_close (G_DBUS_CONNECTION (bus), NULL, NULL, NULL);
  g_task_return_int (task, result);
  g_object_unref (task);
}

static void
quorate_cb (GObject *bus, GAsyncResult *result, gpointer task)
{
  g_autoptr (GVariant) quorate = read_finish (bus, result, G_VARIANT_TYPE_BOOLEAN);

  end (task, bus, quorate != NULL && g_variant_get_boolean (quorate) ? ADMIN_PROBE_QUORATE : ADMIN_PROBE_NO_QUORUM);
}

static void
id_cb (GObject *bus, GAsyncResult *result, gpointer task)
{
  g_autoptr (GVariant) id = read_finish (bus, result, G_VARIANT_TYPE_STRING);

  if (id != NULL && g_strcmp0 (g_variant_get_string (id, NULL), g_task_get_task_data (task)) == 0)
    read_property (task, G_DBUS_CONNECTION (bus), "org.cluster.Quorum", "Quorate", quorate_cb);
  else
    end (task, bus, id != NULL ? ADMIN_PROBE_SILENT : ADMIN_PROBE_NO_QUORUM);
}

static void
connected_cb (GObject *remote, GAsyncResult *result, gpointer task)
{
  g_autoptr (GDBusConnection) bus = cluster_remote_connect_finish (CLUSTER_REMOTE (remote), result, NULL);
  const char *step = cluster_remote_get_step (CLUSTER_REMOTE (remote));

  if (bus != NULL)
    read_property (task, bus, "org.cluster.Cluster", "Id", id_cb);
  else if (g_str_equal (step, "reach"))
    end (task, NULL, ADMIN_PROBE_SILENT);
  else
    end (task, NULL, g_str_equal (step, "service") ? ADMIN_PROBE_NO_QUORUM : ADMIN_PROBE_LOCKED);
}

/* @remote has one host, and is the source object of the result. */
void
admin_quorum_probe_async (ClusterRemote *remote,
                          const char *cluster_id,
                          GCancellable *cancellable,
                          GAsyncReadyCallback callback,
                          gpointer user_data)
{
  GTask *task = g_task_new (remote, cancellable, callback, user_data);

  g_task_set_task_data (task, g_strdup (cluster_id), g_free);
  cluster_remote_connect_async (remote, cancellable, connected_cb, task);
}

/* The only error is a cancellation. */
AdminProbeResult
admin_quorum_probe_finish (GAsyncResult *result, GError **error)
{
  gssize value = g_task_propagate_int (G_TASK (result), error);

  return value < 0 ? ADMIN_PROBE_SILENT : (AdminProbeResult) value;
}
