/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib-unix.h>
#include <ifaddrs.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cs-device-monitor.h"

#define KERNEL_UEVENTS 1 /* the multicast group; udev repeats the events on group 2 */
#define MESSAGE_BYTES 8192
#define MESSAGES_PER_TURN 256

typedef struct
{
  int fd;
  guint source_id;
} Listener;

struct _CsDeviceMonitor
{
  CsDeviceFunc func;
  gpointer user_data;
  Listener network;
  Listener disks;
  GHashTable *usable; /* set of "link INDEX" and "address INTERFACE ADDRESS" */
};

/* Ports of bridges and bonds come and go with every container. Their master is what counts. */
static gboolean
is_port (const char *interface)
{
  g_autofree char *path = g_build_filename ("/sys/class/net", interface, "master", NULL);

  return g_file_test (path, G_FILE_TEST_IS_SYMLINK);
}

static char *
describe_entry (const struct ifaddrs *entry)
{
  const struct sockaddr *address = entry->ifa_addr;
  const struct sockaddr_in6 *ipv6 = (const void *) address;
  const struct sockaddr_ll *link = (const void *) address;
  char text[NI_MAXHOST];

  if (address == NULL || (entry->ifa_flags & IFF_RUNNING) == 0)
    return NULL;
  if (address->sa_family == AF_PACKET)
    return is_port (entry->ifa_name) ? NULL : g_strdup_printf ("link %d", link->sll_ifindex);
  if (address->sa_family == AF_INET6 && IN6_IS_ADDR_LINKLOCAL (&ipv6->sin6_addr))
    return NULL;
  if (getnameinfo (address, address->sa_family == AF_INET6 ? sizeof *ipv6 : sizeof (struct sockaddr_in), text,
                   sizeof text, NULL, 0, NI_NUMERICHOST)
      != 0)
    return NULL;
  return g_strdup_printf ("address %s %s", entry->ifa_name, text);
}

static GHashTable *
list_usable (void)
{
  GHashTable *usable = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  struct ifaddrs *entries = NULL;

  if (getifaddrs (&entries) != 0)
    return usable;
  for (const struct ifaddrs *entry = entries; entry != NULL; entry = entry->ifa_next)
    {
      char *key = describe_entry (entry);

      if (key != NULL)
        g_hash_table_add (usable, key);
    }
  freeifaddrs (entries);
  return usable;
}

/* The kernel also reports renewed leases and counters, so the state is compared, not the message. */
static gboolean
network_cb (int fd, GIOCondition condition, gpointer user_data)
{
  CsDeviceMonitor *self = user_data;
  g_autoptr (GHashTable) before = self->usable;
  gboolean has_gained = FALSE, is_link = FALSE;
  char message[MESSAGE_BYTES];
  GHashTableIter iter;
  gpointer key;

  for (guint i = 0; i < MESSAGES_PER_TURN; i++)
    if (recv (fd, message, sizeof message, 0) < 0 && errno != ENOBUFS)
      break;
  self->usable = list_usable ();
  g_hash_table_iter_init (&iter, self->usable);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    if (!g_hash_table_contains (before, key))
      {
        has_gained = TRUE;
        is_link |= g_str_has_prefix (key, "link ");
      }
  if (has_gained)
    self->func (is_link, self->user_data);
  return G_SOURCE_CONTINUE;
}

/**
 * cs_device_monitor_is_disk_arrival:
 * @uevent: a kernel uevent: strings that each end with a null byte
 * @length: its size in bytes
 *
 * Synthetic events do not count: udev causes one whenever a program such as fsck closes a device.
 *
 * Returns: whether a block device was added, or its medium or mapping changed
 */
gboolean
cs_device_monitor_is_disk_arrival (const char *uevent, gsize length)
{
  gboolean is_block = FALSE, is_arrival = FALSE;

  for (gsize at = 0; at < length && memchr (uevent + at, '\0', length - at) != NULL; at += strlen (uevent + at) + 1)
    {
      const char *field = uevent + at;

      if (g_str_has_prefix (field, "SYNTH_UUID="))
        return FALSE;
      is_block |= g_str_equal (field, "SUBSYSTEM=block");
      is_arrival |= g_str_equal (field, "ACTION=add") || g_str_equal (field, "ACTION=change");
    }
  return is_block && is_arrival;
}

static gboolean
disks_cb (int fd, GIOCondition condition, gpointer user_data)
{
  CsDeviceMonitor *self = user_data;
  gboolean has_gained = FALSE;
  char message[MESSAGE_BYTES];

  for (guint i = 0; i < MESSAGES_PER_TURN; i++)
    {
      ssize_t length = recv (fd, message, sizeof message, 0);

      if (length < 0 && errno != ENOBUFS)
        break;
      /* After an overflow, any of the lost events may have been a disk. */
      has_gained |= length < 0 || cs_device_monitor_is_disk_arrival (message, length);
    }
  if (has_gained)
    self->func (FALSE, self->user_data);
  return G_SOURCE_CONTINUE;
}

static Listener
listen_to (CsDeviceMonitor *self, int protocol, guint groups, GUnixFDSourceFunc func)
{
  struct sockaddr_nl address = { .nl_family = AF_NETLINK, .nl_groups = groups };
  Listener listener = { socket (AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, protocol), 0 };

  if (listener.fd >= 0 && bind (listener.fd, (struct sockaddr *) &address, sizeof address) == 0)
    listener.source_id = g_unix_fd_add (listener.fd, G_IO_IN, func, self);
  else
    g_message ("cannot listen to netlink protocol %d (%s): failed resources are retried by timer", protocol,
               g_strerror (errno));
  return listener;
}

static void
listener_clear (Listener *listener)
{
  g_clear_handle_id (&listener->source_id, g_source_remove);
  if (listener->fd >= 0)
    close (listener->fd);
}

/**
 * cs_device_monitor_new:
 * @func: called from the default main context
 * @user_data: for @func
 *
 * Needs no privileges. If netlink is unavailable, this is logged and @func is never called.
 *
 * Returns: (transfer full): a monitor
 */
CsDeviceMonitor *
cs_device_monitor_new (CsDeviceFunc func, gpointer user_data)
{
  CsDeviceMonitor *self = g_new0 (CsDeviceMonitor, 1);

  self->func = func;
  self->user_data = user_data;
  self->network = listen_to (self, NETLINK_ROUTE, RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR, network_cb);
  self->disks = listen_to (self, NETLINK_KOBJECT_UEVENT, KERNEL_UEVENTS, disks_cb);
  self->usable = list_usable ();
  return self;
}

/**
 * cs_device_monitor_free:
 * @self: (transfer full): a monitor
 *
 * Stops listening and frees @self.
 */
void
cs_device_monitor_free (CsDeviceMonitor *self)
{
  listener_clear (&self->network);
  listener_clear (&self->disks);
  g_hash_table_unref (self->usable);
  g_free (self);
}
