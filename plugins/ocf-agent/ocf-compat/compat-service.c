/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>

#include "cluster-error.h"
#include "compat-service.h"
#include "compat-tools.h"

/* The connection of the stand-ins to the cluster service, and what they know from the agent's environment. */

#define CALL_TIMEOUT_MS 10000
#define RESTART_WAIT_US (15 * G_TIME_SPAN_SECOND)
#define RESTART_POLL_US (100 * G_TIME_SPAN_MILLISECOND)

const char *
compat_get_node (void)
{
  const char *node = g_getenv ("CLUSTER_NODE");

  return node != NULL ? node : g_get_host_name ();
}

/* An agent knows its resource by a name without special characters. Returns: the name that the cluster uses */
const char *
compat_get_resource_name (const char *instance)
{
  const char *name = g_getenv ("CLUSTER_RESOURCE");

  return name != NULL && g_strcmp0 (instance, g_getenv ("OCF_RESOURCE_INSTANCE")) == 0 ? name : instance;
}

/* Whether a cluster service has run since the boot. Its socket stays while it restarts. */
gboolean
compat_service_exists (void)
{
  const char *run_dir = g_getenv ("CLUSTER_RUN_DIR");
  g_autofree char *path = g_build_filename (run_dir != NULL ? run_dir : CLUSTER_RUN_DIR, "monitor.sock", NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

gboolean
compat_service_is_away (const GError *error)
{
  return g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN)
         || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NAME_HAS_NO_OWNER)
         || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NO_REPLY)
         || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
}

/* Consumes @parameters if it is floating. Returns: (transfer full) (nullable): the out arguments */
GVariant *
compat_service_call_once (const char *path,
                          const char *interface,
                          const char *method,
                          GVariant *parameters,
                          GError **error)
{
  static GDBusConnection *bus;
  g_autoptr (GVariant) owned = g_variant_ref_sink (parameters);
  GQuark domain = CLUSTER_ERROR; /* registers the D-Bus names of the errors */
  GVariant *reply;

  if (!compat_service_exists ())
    {
      g_set_error_literal (error, domain, CLUSTER_ERROR_FAILED, _ ("no cluster service runs on this machine"));
      return NULL;
    }
  if (bus == NULL)
    bus = g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, error);
  if (bus == NULL)
    return NULL;
  reply = g_dbus_connection_call_sync (bus, "org.cluster.Service", path, interface, method, owned, NULL,
                                       G_DBUS_CALL_FLAGS_NO_AUTO_START, CALL_TIMEOUT_MS, NULL, error);
  if (reply == NULL && error != NULL)
    g_dbus_error_strip_remote_error (*error);
  return reply;
}

/* The same, but waits while the service restarts: an agent would take the error for a failure of its resource. */
GVariant *
compat_service_call (const char *path, const char *interface, const char *method, GVariant *parameters, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (parameters);
  gint64 until_us = g_get_monotonic_time () + RESTART_WAIT_US;

  for (;;)
    {
      g_autoptr (GError) problem = NULL;
      GVariant *reply = compat_service_call_once (path, interface, method, owned, &problem);

      if (reply != NULL)
        return reply;
      if (!compat_service_is_away (problem) || g_get_monotonic_time () > until_us)
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return NULL;
        }
      g_usleep (RESTART_POLL_US);
    }
}

/* Returns: (transfer full) (nullable): the properties of one interface, `a{sv}` */
GVariant *
compat_service_get_all (const char *path, const char *interface, GError **error)
{
  g_autoptr (GVariant) reply =
    compat_service_call (path, "org.freedesktop.DBus.Properties", "GetAll", g_variant_new ("(s)", interface), error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Returns: (transfer full) (nullable): the path of an object */
char *
compat_service_find (const char *kind, const char *name, GError **error)
{
  g_autofree char *valid = g_utf8_make_valid (name, -1);
  g_autoptr (GVariant) reply =
    compat_service_call (COMPAT_CLUSTER_PATH, COMPAT_CLUSTER, "Find", g_variant_new ("(ss)", kind, valid), error);
  char *path = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(o)", &path);
  return path;
}

/* Prints @error. Returns: its exit code */
int
compat_fail (const GError *error)
{
  fprintf (stderr, "%s: %s\n", g_get_prgname (), error->message);
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    return COMPAT_NO_SUCH;
  return compat_service_is_away (error) || !compat_service_exists () ? COMPAT_NOT_CONNECTED : COMPAT_ERROR;
}

int
compat_refuse (const char *what)
{
  fprintf (stderr, _ ("%s: %s is not supported by Cluster Server's replacement for this Pacemaker tool\n"),
           g_get_prgname (), what);
  return COMPAT_UNIMPLEMENTED;
}
