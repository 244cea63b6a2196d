/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-proc-mounts.h"
#include "cs-network-mounts.h"

/* The types that systemd treats as network file systems, with or without the prefix "fuse.". */
static const char *const network_types[] = {
  "afs", "ceph", "cifs",  "davfs",    "gfs",   "gfs2", "glusterfs", "lustre", "ncp", "ncpfs",
  "nfs", "nfs4", "ocfs2", "orangefs", "pvfs2", "smb3", "smbfs",     "sshfs",  NULL,
};

/* Returns: (nullable): the last of @entries for the mount point @path */
static struct libmnt_fs *
find_entry (GPtrArray *entries, const char *path)
{
  for (guint i = entries->len; i-- > 0;)
    {
      g_autofree char *target = g_canonicalize_filename (mnt_fs_get_target (entries->pdata[i]), "/");

      if (g_str_equal (target, path))
        return entries->pdata[i];
    }
  return NULL;
}

static gboolean
has_option (struct libmnt_fs *entry, const char *name)
{
  return mnt_fs_get_option (entry, name, NULL, NULL) == 0;
}

static gboolean
is_left_to_systemd (struct libmnt_fs *entry)
{
  return !has_option (entry, "noauto") || strstr (mnt_fs_get_options (entry), "x-systemd.") != NULL;
}

static gboolean
has_early_option (struct libmnt_fs *entry)
{
  return entry != NULL && (has_option (entry, "_netdev") || has_option (entry, "nofail"));
}

static gboolean
is_network_type (const char *type)
{
  return g_strv_contains (network_types, g_str_has_prefix (type, "fuse.") ? type + strlen ("fuse.") : type);
}

/* Source: systemd.unit(5), "String escaping for inclusion in unit names". */
static char *
escape_path (const char *path)
{
  GString *name = g_string_new (NULL);

  for (const char *p = path + 1; *p != '\0'; p++)
    if (*p == '/')
      g_string_append_c (name, '-');
    else if (g_ascii_isalnum (*p) || *p == ':' || *p == '_' || (*p == '.' && name->len > 0))
      g_string_append_c (name, *p);
    else
      g_string_append_printf (name, "\\x%02x", (guchar) *p);
  return g_string_free (name, FALSE);
}

/**
 * cs_network_mounts_find:
 * @mounts: from cluster_proc_mounts_read_with_utab()
 * @fstab: from cluster_proc_mounts_read()
 *
 * Finds the mounts that systemd unmounts at the beginning of a shutdown, and that a resource may have made. A mount
 * that fstab leaves to systemd is not one of them: it may be an export of the cluster, which has to be unmounted while
 * that still runs.
 *
 * Returns: (transfer full): a set of the names of their mount units, without the suffix
 */
GHashTable *
cs_network_mounts_find (GPtrArray *mounts, GPtrArray *fstab)
{
  GHashTable *names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < mounts->len; i++)
    {
      struct libmnt_fs *mount = mounts->pdata[i];
      const char *path = mnt_fs_get_target (mount);
      struct libmnt_fs *entry = find_entry (fstab, path);

      if (strlen (path) < 2 || (entry != NULL && is_left_to_systemd (entry)))
        continue;
      if (is_network_type (mnt_fs_get_fstype (mount)) || has_early_option (mount) || has_early_option (entry))
        g_hash_table_add (names, escape_path (path));
    }
  return names;
}
