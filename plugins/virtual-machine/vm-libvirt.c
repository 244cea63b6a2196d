/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster-error.h"
#include "vm-private.h"

/* All guests of a monitor share one connection for each URI, because libvirtd limits its clients. */

#define OPEN_TIMEOUT_US (15 * G_TIME_SPAN_SECOND)
/* Calls have no timeout of their own. They fail when the daemon has missed this many keepalive messages. */
#define KEEPALIVE_INTERVAL_S 5
#define KEEPALIVE_COUNT 3

typedef struct
{
  char *uri;
  virConnect *connection; /* (nullable) */
  virConnect *sentinel;   /* (nullable): an idle connection that only exchanges keepalive messages */
  int callbacks[6];
  int socket;           /* a duplicate of the connection's socket, or -1 */
  gint64 opening_since; /* 0 unless a thread is connecting */
  GError *error;        /* of the last attempt */
} Link;

typedef struct
{
  char uuid[VIR_UUID_STRING_BUFLEN];
  VmEventFunc func;
} Subscriber;

static GMutex links_lock, subscribers_lock;
static GCond opened;
static GHashTable *links;       /* URI -> Link */
static GHashTable *subscribers; /* user data -> Subscriber */

static int
lifecycle_cb (virConnect *connection, virDomain *domain, int event, int detail, void *unused)
{
  char uuid[VIR_UUID_STRING_BUFLEN] = "";
  GHashTableIter iter;
  gpointer user_data, value;

  virDomainGetUUIDString (domain, uuid);
  if (event == VM_EVENT_DEVICES_CHANGED || (event == VIR_DOMAIN_EVENT_STARTED && !vm_node_is_managed (uuid)))
    vm_node_note_disk_change ();
  g_mutex_lock (&subscribers_lock);
  g_hash_table_iter_init (&iter, subscribers);
  while (g_hash_table_iter_next (&iter, &user_data, &value))
    {
      Subscriber *subscriber = value;

      if (g_str_equal (subscriber->uuid, uuid))
        subscriber->func (event, detail, user_data);
    }
  g_mutex_unlock (&subscribers_lock);
  return 0;
}

static void
rebooted_cb (virConnect *connection, virDomain *domain, void *unused)
{
  lifecycle_cb (connection, domain, VM_EVENT_REBOOTED, 0, NULL);
}

static void
device_cb (virConnect *connection, virDomain *domain, const char *alias, void *unused)
{
  lifecycle_cb (connection, domain, VM_EVENT_DEVICES_CHANGED, 0, NULL);
}

static void
watchdog_cb (virConnect *connection, virDomain *domain, int action, void *unused)
{
  if (action == VIR_DOMAIN_EVENT_WATCHDOG_POWEROFF || action == VIR_DOMAIN_EVENT_WATCHDOG_SHUTDOWN)
    lifecycle_cb (connection, domain, VM_EVENT_WATCHDOG, 0, NULL);
}

/* A request that has paused the guest is repeated, so it has not failed yet. */
static void
disk_error_cb (virConnect *connection, virDomain *domain, const char *path, const char *alias, int action, void *unused)
{
  if (action != VIR_DOMAIN_EVENT_IO_ERROR_PAUSE && alias != NULL)
    lifecycle_cb (connection, domain, VM_EVENT_DISK_ERROR, (int) g_quark_from_string (alias), NULL);
}

static int
listen_to (virConnect *connection, virDomainEventID id, GCallback callback)
{
  return virConnectDomainEventRegisterAny (connection, NULL, (int) id, VIR_DOMAIN_EVENT_CALLBACK (callback), NULL,
                                           NULL);
}

/* By default, libvirt prints every error. */
static void
ignore_error (void *unused, virError *error)
{
}

static gpointer
run_events (gpointer unused)
{
  while (virEventRunDefaultImpl () == 0)
    continue;
  return NULL;
}

/* Fails all waiting calls. In libvirt 9.0, an expired keepalive fails only one, and leaves a watch on the socket that
 * points into that thread's stack. The next waiting thread can crash on it, so the keepalive has its own connection. */
static void
shut_down_socket (Link *link)
{
  if (link->socket < 0)
    return;
  shutdown (link->socket, SHUT_RDWR);
  close (link->socket);
  link->socket = -1;
}

static void
check_links_cb (int timer, void *unused)
{
  GHashTableIter iter;
  gpointer value;

  g_mutex_lock (&links_lock);
  g_hash_table_iter_init (&iter, links);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      Link *link = value;

      if (link->opening_since == 0 && link->socket >= 0
          && (virConnectIsAlive (link->connection) != 1
              || (link->sentinel != NULL && virConnectIsAlive (link->sentinel) != 1)))
        shut_down_socket (link);
    }
  g_mutex_unlock (&links_lock);
}

static void
initialize (void)
{
  static gsize is_initialized;

  if (!g_once_init_enter (&is_initialized))
    return;
  links = g_hash_table_new (g_str_hash, g_str_equal);
  subscribers = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  virInitialize ();
  virSetErrorFunc (NULL, ignore_error);
  virEventRegisterDefaultImpl ();
  virEventAddTimeout (KEEPALIVE_INTERVAL_S * 1000, check_links_cb, NULL, NULL);
  g_thread_unref (g_thread_new ("libvirt-events", run_events, NULL));
  g_once_init_leave (&is_initialized, 1);
}

/* Runs on a thread of its own, because connecting to a hung daemon never returns. */
static gpointer
reopen (gpointer data)
{
  Link *link = data;
  GError *error = NULL;
  int fd;

  shut_down_socket (link);
  g_clear_pointer (&link->sentinel, virConnectClose);
  if (link->connection != NULL)
    {
      for (guint i = 0; i < G_N_ELEMENTS (link->callbacks); i++)
        virConnectDomainEventDeregisterAny (link->connection, link->callbacks[i]);
      virConnectClose (link->connection);
    }
  link->connection = vm_sockets_connect (link->uri, &fd);
  if (link->connection == NULL)
    vm_libvirt_fail (&error, _ ("cannot connect to libvirt"));
  else
    {
      link->socket = fd >= 0 ? fcntl (fd, F_DUPFD_CLOEXEC, 0) : -1;
      link->sentinel = link->socket >= 0 ? virConnectOpen (link->uri) : NULL;
      virConnectSetKeepAlive (link->sentinel != NULL ? link->sentinel : link->connection, KEEPALIVE_INTERVAL_S,
                              KEEPALIVE_COUNT);
      link->callbacks[0] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_LIFECYCLE, G_CALLBACK (lifecycle_cb));
      link->callbacks[1] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_REBOOT, G_CALLBACK (rebooted_cb));
      link->callbacks[2] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_DEVICE_ADDED, G_CALLBACK (device_cb));
      link->callbacks[3] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_DEVICE_REMOVED, G_CALLBACK (device_cb));
      link->callbacks[4] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_WATCHDOG, G_CALLBACK (watchdog_cb));
      link->callbacks[5] = listen_to (link->connection, VIR_DOMAIN_EVENT_ID_IO_ERROR, G_CALLBACK (disk_error_cb));
    }
  g_mutex_lock (&links_lock);
  g_clear_error (&link->error);
  link->error = error;
  link->opening_since = 0;
  g_cond_broadcast (&opened);
  g_mutex_unlock (&links_lock);
  return NULL;
}

/* Returns: (transfer full) (nullable): the shared connection to a local hypervisor */
virConnect *
vm_libvirt_connect (const char *uri, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&links_lock);
  Link *link;

  initialize ();
  link = g_hash_table_lookup (links, uri);
  if (link == NULL)
    {
      link = g_new0 (Link, 1);
      link->uri = g_strdup (uri);
      link->socket = -1;
      g_hash_table_insert (links, link->uri, link);
    }
  if (link->opening_since == 0 && (link->connection == NULL || virConnectIsAlive (link->connection) != 1))
    {
      link->opening_since = g_get_monotonic_time ();
      g_thread_unref (g_thread_new ("libvirt-open", reopen, link));
    }
  while (link->opening_since != 0)
    if (!g_cond_wait_until (&opened, &links_lock, link->opening_since + OPEN_TIMEOUT_US))
      {
        g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("libvirt does not respond"));
        return NULL;
      }
  if (link->connection == NULL)
    g_propagate_error (error, g_error_copy (link->error));
  else
    virConnectRef (link->connection);
  return link->connection;
}

/* Returns: FALSE if no daemon on this node could run a guest for @uri */
gboolean
vm_libvirt_is_installed (const char *uri, GError **error)
{
  g_autofree char *monolithic = g_find_program_in_path ("libvirtd"), *modular = g_find_program_in_path ("virtqemud");

  if (!g_str_equal (uri, VM_DEFAULT_URI) || monolithic != NULL || modular != NULL
      || g_file_test ("/run/libvirt", G_FILE_TEST_EXISTS))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                       _ ("the libvirt daemon is not installed on this node"));
  return FALSE;
}

/* Sets @error to @what and the reason why this thread's last libvirt call failed. Returns: FALSE */
gboolean
vm_libvirt_fail (GError **error, const char *what)
{
  g_autofree char *reason = g_utf8_make_valid (virGetLastErrorMessage (), -1);

  g_set_error (error, CLUSTER_ERROR,
               virGetLastErrorCode () == VIR_ERR_NO_DOMAIN ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_FAILED, "%s: %s",
               what, g_strstrip (g_strdelimit (reason, "\r\n", ' ')));
  return FALSE;
}

virDomain *
vm_libvirt_look_up (virConnect *connection, const char *name_or_uuid, GError **error)
{
  virDomain *domain = g_uuid_string_is_valid (name_or_uuid) ? virDomainLookupByUUIDString (connection, name_or_uuid)
                                                            : virDomainLookupByName (connection, name_or_uuid);

  if (domain == NULL)
    vm_libvirt_fail (error, _ ("cannot find the guest"));
  return domain;
}

void
vm_libvirt_subscribe (const char *uuid, VmEventFunc func, gpointer user_data)
{
  Subscriber *subscriber = g_new0 (Subscriber, 1);

  initialize ();
  g_strlcpy (subscriber->uuid, uuid, sizeof subscriber->uuid);
  subscriber->func = func;
  g_mutex_lock (&subscribers_lock);
  g_hash_table_insert (subscribers, user_data, subscriber);
  g_mutex_unlock (&subscribers_lock);
}

/* When this returns, the subscriber's function no longer runs. */
void
vm_libvirt_unsubscribe (gpointer user_data)
{
  g_mutex_lock (&subscribers_lock);
  g_hash_table_remove (subscribers, user_data);
  g_mutex_unlock (&subscribers_lock);
}
