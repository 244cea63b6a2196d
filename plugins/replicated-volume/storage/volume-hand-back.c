/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-hand-back.h"
#include "mount-durability.h"
#include "volume-hand-back.h"
#include "volume-pool-file.h"
#include "volume-pool.h"
#include "volume-root.h"
#include "volume-tool.h"

/*
 * DRBD keeps its metadata elsewhere, so the logical volume can be mounted directly. A unit does that
 * before the services start. Unlike a line in /etc/fstab, it cannot stop the node from booting.
 */

#define UNITS "/etc/systemd/system"
#define WANTS UNITS "/sysinit.target.wants"

static char *
build_unit_path (const VolumeSite *site, const char *directory)
{
  return g_strdup_printf ("%s/cluster-volume-%s.service", directory, site->id);
}

static char *
quote (const char *path)
{
  GString *text = g_string_new (path);

  g_string_replace (text, "\\", "\\\\", 0);
  g_string_replace (text, "\"", "\\\"", 0);
  g_string_replace (text, "%", "%%", 0);
  return g_string_free (g_string_append_c (g_string_prepend_c (text, '"'), '"'), FALSE);
}

/* Repeats the bind mounts that lie on a guard. The prefix ':' turns off the expansion of variables. */
static void
append_binds (GString *unit, const VolumeSite *site)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_autofree char *guard = g_strconcat (VOLUME_GUARD_PREFIX, site->id, NULL);

  for (guint i = 0; i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];
      g_autoptr (MountEntry) top =
        g_strcmp0 (entry->source, guard) == 0 ? mount_table_find_target (entry->target) : NULL;
      g_autofree char *path = NULL, *source = NULL, *target = NULL;

      if (top == NULL)
        continue;
      path = volume_root_build_path (site, top->root, NULL);
      source = quote (path);
      target = quote (top->target);
      g_string_append_printf (
        unit, "ExecStartPre=:mount -t tmpfs -o ro,size=4k,mode=0 unmounted-volume %s\nExecStart=:mount --bind %s %s\n",
        target, source, target);
    }
}

static gboolean
install_unit (const VolumeSite *site, const char *device, GError **error)
{
  g_autofree char *root = volume_root_build_path (site, NULL, NULL);
  g_autofree char *file = build_unit_path (site, UNITS), *link = build_unit_path (site, WANTS);
  g_autofree char *attach = volume_pool_file_build_command (VOLUME_POOL_FILE);
  g_autoptr (GString) unit = g_string_new (NULL);

  g_string_append_printf (unit,
                          "[Unit]\nDescription=Mount the former replicated volume %s\nDefaultDependencies=no\n"
                          "After=local-fs.target systemd-udevd.service systemd-udev-trigger.service\n"
                          "Before=sysinit.target systemd-tmpfiles-setup.service\nConditionPathIsMountPoint=!%s\n\n"
                          "[Service]\nType=oneshot\nRemainAfterExit=yes\n",
                          device, root);
  /* Both may fail, because the pool can move to a disk later, which udev activates. */
  if (access (VOLUME_POOL_FILE, F_OK) == 0)
    g_string_append_printf (unit, "ExecStart=-:%s\nExecStart=-lvm lvchange --activate=y %s\n", attach, device);
  g_string_append_printf (unit,
                          "ExecStart=udevadm wait --timeout=90 %s\n"
                          "ExecStart=-e2fsck -p %s\n"
                          "ExecStart=mount -t ext4 -o X-mount.mkdir=0700 %s %s\n",
                          device, device, device, root);
  append_binds (unit, site);
  g_string_append (unit, "\n[Install]\nWantedBy=sysinit.target\n");
  if (g_mkdir_with_parents (WANTS, 0755) != 0 || (symlink (file, link) != 0 && errno != EEXIST))
    return volume_fail_on_path (error, link);
  return g_file_set_contents_full (file, unit->str, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                   0644, error);
}

ClusterResourceResult
volume_hand_back (const VolumeSite *site, gboolean is_primary, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (VolumeBacking) backing = volume_pool_find (site, error);
  g_autofree char *unit = build_unit_path (site, UNITS), *root = volume_root_build_path (site, NULL, NULL);

  if (backing == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (!is_primary)
    return cluster_hand_back_add (
      output, "warnings", _ ("replication ends. The copy in %s is kept, but gets no more changes"), backing->path);
  if (!cluster_hand_back_has (input, "plan")
      && (!volume_pool_mark_imported (site, error) || !install_unit (site, backing->path, error)))
    return CLUSTER_RESOURCE_FAILED;
  if (!cluster_hand_back_has (input, "plan"))
    mount_durability_end (site->resource, root);
  return cluster_hand_back_add (
    output, "notes", _ ("the directories stay mounted. After a reboot, %s mounts them from %s"), unit, backing->path);
}

void
volume_hand_back_revoke (const VolumeSite *site)
{
  g_autofree char *file = build_unit_path (site, UNITS), *link = build_unit_path (site, WANTS);

  unlink (link);
  unlink (file);
}
