/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "vm-migration.h"

/* How a migration reaches its target. All guests of a monitor share the results of the tests. */

#define TIMEOUT_S 10
/* Each test is a login. At this rate, failures stay below the usual limit of fail2ban, five in ten minutes. */
#define ROUTINE_AGE_US (3 * G_TIME_SPAN_MINUTE)
#define TRIGGERED_AGE_US (3 * G_TIME_SPAN_SECOND)
#define QEMU_SETTINGS "/etc/libvirt/qemu.conf"
#define QEMU_CERTIFICATES "/etc/pki/qemu"

typedef struct
{
  GMutex lock; /* is held during a test */
  gint64 tested_at;
  guint failures; /* in a row */
  GError *error;
} Result;

static GMutex results_lock;
static GHashTable *results; /* URI and channel -> Result */

static Result *
get_result (const char *uri, const char *channel)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&results_lock);
  g_autofree char *key = g_strjoin (" ", uri, channel, NULL);

  if (results == NULL)
    results = g_hash_table_new (g_str_hash, g_str_equal);
  if (!g_hash_table_contains (results, key))
    g_hash_table_insert (results, g_strdup (key), g_new0 (Result, 1));
  return g_hash_table_lookup (results, key);
}

/* libvirt's own call has no timeout. libvirtd has no SSH agent, so the test must not use one. */
static gboolean
test_login (ClusterResource *resource, const char *uri, GError **error)
{
  g_autofree char *virsh = g_find_program_in_path ("virsh"), *shown = g_strndup (uri, strcspn (uri, "?"));
  const ClusterRun run = { .argv = CLUSTER_ARGV (virsh, "--connect", uri, "hostname"),
                           .name = shown,
                           .resource = resource,
                           .environment = CLUSTER_ARGV ("SSH_AUTH_SOCK="),
                           .quote = CLUSTER_RUN_QUOTE_LAST_LINE };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) problem = NULL;

  if (virsh == NULL || cluster_run (&run, TIMEOUT_S * 1000, &result, &problem) || !result.has_started)
    return TRUE;
  if (result.has_ended)
    g_propagate_error (error, g_steal_pointer (&problem));
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("%s has not answered within %d s"), shown,
                 TIMEOUT_S);
  return FALSE;
}

/* libvirt uses this port last, so nothing listens there. A refusal shows that no firewall drops the packets. */
static gboolean
test_data_port (const char *host, GError **error)
{
  g_autoptr (GSocketClient) client =
    g_object_new (G_TYPE_SOCKET_CLIENT, "timeout", TIMEOUT_S / 2, "enable-proxy", FALSE, NULL);
  g_autoptr (GSocketConnectable) address = g_network_address_new (host, VM_LAST_DATA_PORT);
  g_autoptr (GError) problem = NULL;
  g_autoptr (GSocketConnection) connection = g_socket_client_connect (client, address, NULL, &problem);

  if (connection != NULL || g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CONNECTION_REFUSED))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("the ports 49152 to 49215 of %s are blocked: %s"), host,
               problem->message);
  return FALSE;
}

static gboolean
test_certificates (GError **error)
{
  static const char *const files[] = { "ca-cert.pem", "client-cert.pem", "client-key.pem" };
  g_autofree char *settings = NULL;

  if (g_file_get_contents (QEMU_SETTINGS, &settings, NULL, NULL)
      && g_regex_match_simple ("^\\s*(default|migrate)_tls_", settings, G_REGEX_MULTILINE | G_REGEX_RAW, 0))
    return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = g_build_filename (QEMU_CERTIFICATES, files[i], NULL);

      if (!g_file_test (path, G_FILE_TEST_EXISTS))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("MigrationChannel=tls needs %s"), path);
          return FALSE;
        }
    }
  return TRUE;
}

/* Returns: (nullable): this node's address on the route to @host. Connecting a datagram socket sends nothing */
static GSocketAddress *
find_source (const char *host)
{
  g_autoptr (GSocketClient) client = g_object_new (G_TYPE_SOCKET_CLIENT, "type", G_SOCKET_TYPE_DATAGRAM, "timeout",
                                                   TIMEOUT_S / 2, "enable-proxy", FALSE, NULL);
  g_autoptr (GSocketConnectable) address = g_network_address_new (host, VM_LAST_DATA_PORT);
  g_autoptr (GSocketConnection) connection = g_socket_client_connect (client, address, NULL, NULL);

  return connection != NULL ? g_socket_connection_get_local_address (connection, NULL) : NULL;
}

static gboolean
has_address (const struct ifaddrs *interface, GSocketAddress *address)
{
  g_autoptr (GSocketAddress) own = NULL;

  if (interface->ifa_addr == NULL || interface->ifa_addr->sa_family != g_socket_address_get_family (address))
    return FALSE;
  own = g_socket_address_new_from_native (interface->ifa_addr, g_socket_address_get_native_size (address));
  return g_inet_address_equal (g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (own)),
                               g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (address)));
}

/* Returns: the speed of the interface that leads to @host in Mbit/s, or at most 0 if it is unknown */
static gint64
read_link_speed (const char *host)
{
  g_autoptr (GSocketAddress) source = find_source (host);
  g_autofree char *path = NULL, *text = NULL;
  struct ifaddrs *interfaces;

  if (source == NULL || getifaddrs (&interfaces) != 0)
    return 0;
  for (const struct ifaddrs *each = interfaces; each != NULL && path == NULL; each = each->ifa_next)
    if (has_address (each, source))
      path = g_strdup_printf ("/sys/class/net/%.*s/speed", (int) strcspn (each->ifa_name, ":"), each->ifa_name);
  freeifaddrs (interfaces);
  return path != NULL && g_file_get_contents (path, &text, NULL, NULL) ? g_ascii_strtoll (text, NULL, 10) : 0;
}

/* Host keys and certificates usually belong to the name, so the address is the last choice. */
char *
vm_route_choose_host (ClusterResource *resource, const char *node, const char *address, GError **error)
{
  g_autoptr (GVariant) hosts = cluster_resource_get_property (resource, "MigrationHosts");
  g_autoptr (GResolver) resolver = g_resolver_get_default ();
  const char *host;

  if (hosts == NULL || !g_variant_lookup (hosts, node, "&s", &host))
    {
      GList *addresses = g_resolver_lookup_by_name (resolver, node, cluster_resource_get_cancellable (resource), NULL);

      host = addresses != NULL ? node : address;
      g_resolver_free_addresses (addresses);
    }
  if (g_hostname_is_ip_address (host) || g_regex_match_simple ("^[A-Za-z0-9][A-Za-z0-9._-]*\\z", host, 0, 0))
    return g_strdup (host);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("'%s' is not a host name or an address; correct MigrationHosts"), host);
  return NULL;
}

/* With no_tty, ssh fails instead of asking for a password. */
char *
vm_route_build_uri (ClusterResource *resource, const char *host)
{
  g_autofree char *transport = cluster_resource_dup_string (resource, "MigrationTransport");

  return g_strcmp0 (transport, "tls") == 0
           ? g_uri_join (G_URI_FLAGS_NONE, "qemu+tls", NULL, host, -1, "/system", NULL, NULL)
           : g_uri_join (G_URI_FLAGS_NONE, "qemu+ssh", NULL, host, -1, "/system",
                         "no_tty=1&command=cluster-migration-ssh", NULL);
}

/* Returns: the bytes per second that a migration to @node cannot exceed, or G_MAXUINT64 if no limit is known */
guint64
vm_route_get_rate (ClusterResource *resource, const char *node, const char *address)
{
  g_autofree char *host = vm_route_choose_host (resource, node, address, NULL);
  gint64 megabits = host != NULL ? read_link_speed (host) : 0;
  guint64 limit = (guint64) cluster_resource_get_integer (resource, "MigrationBandwidth") * 1024 * 1024;

  return MIN (megabits > 0 ? (guint64) megabits * 1000 * 1000 / 8 : G_MAXUINT64, limit > 0 ? limit : G_MAXUINT64);
}

/*
 * Tests the connections that a migration to @node would use, unless there is a recent result. A target may be busy or
 * restarting, so a first failure is tested again at the next review, and a routine review does not report it.
 */
gboolean
vm_route_test (ClusterResource *resource, const char *node, const char *address, gboolean is_routine, GError **error)
{
  g_autofree char *host = vm_route_choose_host (resource, node, address, error);
  g_autofree char *uri = host != NULL ? vm_route_build_uri (resource, host) : NULL;
  g_autofree char *channel = cluster_resource_dup_string (resource, "MigrationChannel");
  Result *result = uri != NULL ? get_result (uri, channel) : NULL;
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = result != NULL ? g_mutex_locker_new (&result->lock) : NULL;

  if (result == NULL)
    return FALSE;
  if (result->tested_at == 0
      || g_get_monotonic_time () - result->tested_at
           > (is_routine && result->failures != 1 ? ROUTINE_AGE_US : TRIGGERED_AGE_US))
    {
      g_clear_error (&result->error);
      if (test_login (resource, uri, &result->error)
          && (g_str_equal (channel, "tunnel") || test_data_port (host, &result->error)) && g_str_equal (channel, "tls"))
        test_certificates (&result->error);
      result->failures = result->error != NULL ? result->failures + 1 : 0;
      result->tested_at = g_get_monotonic_time ();
    }
  if (result->failures <= (is_routine ? 1U : 0U))
    return TRUE;
  g_propagate_error (error, g_error_copy (result->error));
  return FALSE;
}
