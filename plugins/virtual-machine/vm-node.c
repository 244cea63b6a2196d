/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cluster-review.h"
#include "vm-private.h"

/* What all guests of a node have in common. */

#define MANAGED_GUESTS CLUSTER_STATE_DIR "/guests"
#define SYSTEMD_PATH "/org/freedesktop/systemd1"
#define MANAGER "org.freedesktop.systemd1.Manager"
#define PROPERTIES "org.freedesktop.DBus.Properties"
#define CALL_TIMEOUT_MS 2000

static GMutex change_lock;
static gint64 changed_at; /* monotonic time, or 0 */

/* Returns: (nullable): the reply */
static GVariant *
call_systemd (const char *path, const char *interface, const char *method, GVariant *arguments)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (arguments);
  g_autofree char *address = g_dbus_address_get_for_bus_sync (G_BUS_TYPE_SYSTEM, NULL, NULL);
  g_autoptr (GDBusConnection) bus = g_dbus_connection_new_for_address_sync (
    address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL,
    NULL);

  if (bus == NULL)
    return NULL;
  return g_dbus_connection_call_sync (bus, "org.freedesktop.systemd1", path, interface, method, owned, NULL,
                                      G_DBUS_CALL_FLAGS_NO_AUTO_START, CALL_TIMEOUT_MS, NULL, NULL);
}

static gboolean
has_property (const char *path, const char *interface, const char *name, const char *value)
{
  g_autoptr (GVariant) reply = call_systemd (path, PROPERTIES, "Get", g_variant_new ("(ss)", interface, name));
  g_autoptr (GVariant) expected = g_variant_ref_sink (g_variant_new_parsed ("(<%s>,)", value));

  return reply != NULL && g_variant_equal (reply, expected);
}

static char *
build_change_path (void)
{
  const char *directory = VM_RUN_DIRECTORY;

#if CLUSTER_TEST_BUILD
  if (g_getenv ("CLUSTER_GUEST_DIR") != NULL)
    directory = g_getenv ("CLUSTER_GUEST_DIR");
#endif
  g_mkdir_with_parents (directory, 0700);
  return g_build_filename (directory, "disks-changed", NULL);
}

/* At shutdown, systemd kills guests once this target has stopped, and clusterd is ordered to stop before it. */
void
vm_node_start_shutdown_target (void)
{
  G_GNUC_UNUSED g_autoptr (GVariant) reply =
    call_systemd (SYSTEMD_PATH, MANAGER, "StartUnit", g_variant_new ("(ss)", "virt-guest-shutdown.target", "fail"));
}

/*
 * Returns: whether the machine or its Corosync is being stopped. A guest that fails to migrate is then rebooted.
 * This asks systemd, because the shutdown may have begun after the migration.
 */
gboolean
vm_node_is_leaving (void)
{
  return has_property (SYSTEMD_PATH, MANAGER, "SystemState", "stopping")
         || has_property (SYSTEMD_PATH "/unit/cluster_2dleave_2eservice", "org.freedesktop.systemd1.Unit",
                          "ActiveState", "deactivating");
}

/* Returns: whether the guest with @uuid belongs to the cluster */
gboolean
vm_node_is_managed (const char *uuid)
{
  g_autofree char *list = NULL, *line = g_strconcat ("\n", uuid, NULL);

  return *uuid != '\0' && g_file_get_contents (MANAGED_GUESTS, &list, NULL, NULL)
         && (g_str_has_prefix (list, uuid) || strstr (list, line) != NULL);
}

/* A guest may have opened a disk that the cluster has not checked. This triggers the reviews of all guests. */
void
vm_node_note_disk_change (void)
{
  g_autofree char *path = build_change_path ();
  int fd;

  g_mutex_lock (&change_lock);
  changed_at = g_get_monotonic_time ();
  g_mutex_unlock (&change_lock);
  fd = open (path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  if (fd >= 0)
    close (fd);
}

/* Repeats @review after the next change. Returns: @age_ms, or the time since the last change if that is shorter */
guint
vm_node_watch_disks (ClusterReview *review, guint age_ms)
{
  g_autofree char *path = build_change_path ();
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&change_lock);

  cluster_review_watch_path (review, path);
  return changed_at != 0 ? MIN (age_ms, (g_get_monotonic_time () - changed_at) / G_TIME_SPAN_MILLISECOND) : age_ms;
}
