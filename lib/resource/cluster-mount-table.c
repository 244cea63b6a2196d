/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <mntent.h>
#include <stdio.h>
#include <string.h>

#include "cluster-mount-table.h"

/* Tells a node's own file systems from those that other nodes may have too. Nothing here touches a mounted one. */

gboolean
cluster_mount_is_remote (GUnixMountEntry *mount)
{
  static const char *const types[] = { "nfs",  "nfs4",  "cifs",   "smb3",     "ceph", "fuse.glusterfs", "fuse.sshfs",
                                       "gfs2", "ocfs2", "lustre", "virtiofs", "9p",   "autofs",         NULL };
  const char *type = g_unix_mount_get_fs_type (mount);

  return g_strv_contains (types, type) || g_str_has_prefix (type, "fuse.ceph");
}

gboolean
cluster_mount_is_system (const char *mount_point)
{
  static const char *const paths[] = { "/", "/boot", "/usr", "/var", "/var/lib", "/var/log", NULL };

  return g_strv_contains (paths, mount_point);
}

gboolean
cluster_mount_is_made_at_boot (const char *mount_point)
{
  FILE *table = setmntent ("/etc/fstab", "re");
  gboolean is_listed = FALSE;
  struct mntent entry;
  char buffer[4096];

  if (table == NULL)
    return FALSE;
  while (getmntent_r (table, &entry, buffer, sizeof buffer) != NULL)
    {
      g_autofree char *directory = g_canonicalize_filename (entry.mnt_dir, "/");

      is_listed |= g_str_equal (directory, mount_point) && hasmntopt (&entry, MNTOPT_NOAUTO) == NULL;
    }
  endmntent (table);
  return is_listed;
}

/* Returns the one of @mounts that holds @path, or NULL for the root file system. */
GUnixMountEntry *
cluster_mount_find (GList *mounts, const char *path)
{
  GUnixMountEntry *deepest = NULL;
  gsize longest = 2;

  for (GList *item = mounts; item != NULL; item = item->next)
    {
      const char *top = g_unix_mount_get_mount_path (item->data);
      gsize length = strlen (top);

      if (length >= longest && strncmp (path, top, length) == 0 && (path[length] == '\0' || path[length] == '/'))
        {
          deepest = item->data;
          longest = length;
        }
    }
  return deepest;
}

/* A file system that is not mounted at boot may belong to another group, or to the host of a container. @mount is from
 * cluster_mount_find(). */
gboolean
cluster_mount_is_own_disk (GUnixMountEntry *mount)
{
  const char *top = mount != NULL ? g_unix_mount_get_mount_path (mount) : "/";

  return cluster_mount_is_system (top) || cluster_mount_is_made_at_boot (top);
}
