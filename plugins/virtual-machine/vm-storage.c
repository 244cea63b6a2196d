/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-reach.h"
#include "vm-disks.h"
#include "vm-xml.h"

/* A guest that completes no disk request may be idle, or may be waiting. A read of its disks tells which. */

#define DISKS "/domain/devices/disk"
/* After its disk has answered, the guest gets this time to catch up. */
#define CATCH_UP_US (30 * G_TIME_SPAN_SECOND)

static gboolean
is_lost (const char *storage, gboolean is_stalled)
{
  ClusterReach reach = cluster_reach_test (storage);

  return reach == CLUSTER_REACH_SILENT || (reach == CLUSTER_REACH_FAILS && is_stalled);
}

/* Listing the disks with an empty table of open files touches no file system. */
static char *
find_lost_path (const char *live, gboolean is_stalled)
{
  g_auto (GStrv) drives = vm_xml_dump_all (live, DISKS "[@type!='network']");
  g_autofree char *joined = g_strjoinv ("", drives);
  g_autofree char *text = g_strconcat ("<domain><devices>", joined, "</devices></domain>", NULL);
  g_autoptr (GHashTable) files = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) disks = vm_disks_list_open (text, files);

  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];

      if (disk->path != NULL && g_path_is_absolute (disk->path) && (is_stalled || disk->use != VM_DISK_READ)
          && is_lost (disk->path, is_stalled))
        return g_strdup (disk->path);
    }
  return NULL;
}

/* Returns: (nullable): a server of the network disk with @source, if none of them accepts a connection */
static char *
find_lost_server (const char *source)
{
  g_auto (GStrv) hosts = vm_xml_list (source, "/source/host[@port]/@name");
  g_auto (GStrv) ports = vm_xml_list (source, "/source/host[@name]/@port");
  g_autofree char *server = NULL;

  for (guint i = 0; hosts[i] != NULL && ports[i] != NULL; i++)
    {
      g_free (server);
      server = g_strdup_printf (strchr (hosts[i], ':') != NULL ? "[%s]:%s" : "%s:%s", hosts[i], ports[i]);
      if (!is_lost (server, TRUE))
        return NULL;
    }
  return g_steal_pointer (&server);
}

/*
 * Looks for storage that this node has lost, and updates `excused_until`. @is_stalled says that QEMU is unresponsive or
 * paused by an error. Errors, read-only media and network disks then count too, because they may explain that.
 *
 * Returns: (nullable): a description of the outage
 */
char *
vm_storage_check (VmGuest *self, const char *live, gboolean is_stalled)
{
  g_autofree char *hanging = vm_ping_dup_hanging_disk (self->ping);
  g_auto (GStrv) sources =
    vm_xml_dump_all (is_stalled || hanging != NULL ? live : NULL, DISKS "[@type='network']/source");
  g_autofree char *lost = is_stalled || !vm_ping_shows_progress (self->ping) ? find_lost_path (live, is_stalled) : NULL;

  for (guint i = 0; lost == NULL && sources[i] != NULL; i++)
    lost = find_lost_server (sources[i]);
  if (lost == NULL && hanging == NULL)
    return NULL;
  if (lost == NULL)
    {
      /* Nothing shows that another node would get an answer. */
      self->health.excused_until = MAX (self->health.excused_until, g_get_monotonic_time () + CATCH_UP_US);
      return g_strdup_printf (
        _ ("The guest waits for its network disk %s, which does not respond. Check the storage servers"), hanging);
    }
  if (cluster_reach_compare (self->resource, lost, &self->health.excused_until))
    return g_strdup_printf (_ ("The storage of “%s” does not respond. A failover would not help, so the cluster waits"),
                            lost);
  return g_strdup_printf (_ ("The storage of “%s” does not respond on this node, but another node reaches it"), lost);
}
