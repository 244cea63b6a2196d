/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-network-mounts.h"

/* The types that systemd treats as network file systems, with or without the prefix "fuse.". */
static const char *const network_types[] = {
  "afs", "ceph", "cifs",  "davfs",    "gfs",   "gfs2", "glusterfs", "lustre", "ncp", "ncpfs",
  "nfs", "nfs4", "ocfs2", "orangefs", "pvfs2", "smb3", "smbfs",     "sshfs",  NULL,
};

/* Returns the lines of @text, each as a list of its fields with octal escapes resolved. */
static GPtrArray *
split_table (const char *text)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit_set (lines[i], " \t", -1);
      GPtrArray *row = g_ptr_array_new_with_free_func (g_free);

      for (guint j = 0; fields[j] != NULL && *fields[j] != '#'; j++)
        if (*fields[j] != '\0')
          g_ptr_array_add (row, g_str_has_suffix (fields[j], "\\") ? g_strdup (fields[j]) : g_strcompress (fields[j]));
      g_ptr_array_add (rows, row);
    }
  return rows;
}

static gboolean
has_option (const char *options, const char *name)
{
  g_auto (GStrv) list = g_strsplit (options != NULL ? options : "", ",", -1);

  return g_strv_contains ((const char *const *) list, name);
}

/* Returns mount point -> options. The kernel does not know _netdev; mount(8) records it in utab. */
static GHashTable *
read_utab (const char *text)
{
  GHashTable *options = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GPtrArray) rows = split_table (text);

  for (guint i = 0; i < rows->len; i++)
    {
      GPtrArray *row = rows->pdata[i];
      const char *target = NULL;

      for (guint j = 0; j < row->len; j++)
        {
          const char *field = row->pdata[j];

          if (g_str_has_prefix (field, "TARGET="))
            target = field + strlen ("TARGET=");
          else if (target != NULL && g_str_has_prefix (field, "OPTS="))
            g_hash_table_replace (options, g_strdup (target), g_strdup (field + strlen ("OPTS=")));
        }
    }
  return options;
}

/* Returns mount point -> options. */
static GHashTable *
read_fstab (const char *text)
{
  GHashTable *options = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GPtrArray) rows = split_table (text);

  for (guint i = 0; i < rows->len; i++)
    {
      GPtrArray *row = rows->pdata[i];

      if (row->len >= 3)
        g_hash_table_replace (options, g_canonicalize_filename (row->pdata[1], "/"),
                              g_strdup (row->len > 3 ? row->pdata[3] : ""));
    }
  return options;
}

static gboolean
is_unmounted_early (const char *type, const char *options)
{
  return has_option (options, "_netdev") || has_option (options, "nofail")
         || g_strv_contains (network_types, g_str_has_prefix (type, "fuse.") ? type + strlen ("fuse.") : type);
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
 * @mountinfo: the text of /proc/PID/mountinfo
 * @utab: (nullable): the text of /run/mount/utab
 * @fstab: (nullable): the text of /etc/fstab
 *
 * Finds the mounts that systemd unmounts at the beginning of a shutdown, and that a resource may have made. A mount
 * that fstab leaves to systemd is not one of them: it may be an export of the cluster, which has to be unmounted while
 * that still runs.
 *
 * Returns: (transfer full): a set of the names of their mount units, without the suffix
 */
GHashTable *
cs_network_mounts_find (const char *mountinfo, const char *utab, const char *fstab)
{
  GHashTable *names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) rows = split_table (mountinfo);
  g_autoptr (GHashTable) recorded = read_utab (utab);
  g_autoptr (GHashTable) configured = read_fstab (fstab);

  for (guint i = 0; i < rows->len; i++)
    {
      GPtrArray *row = rows->pdata[i];
      const char *path, *type, *options;
      guint dash;

      if (!g_ptr_array_find_with_equal_func (row, "-", g_str_equal, &dash) || dash < 6 || dash + 1 >= row->len)
        continue;
      path = row->pdata[4];
      type = row->pdata[dash + 1];
      options = g_hash_table_lookup (configured, path);
      if (strlen (path) < 2
          || (options != NULL && (!has_option (options, "noauto") || strstr (options, "x-systemd.") != NULL)))
        continue;
      if (is_unmounted_early (type, options) || is_unmounted_early (type, g_hash_table_lookup (recorded, path)))
        g_hash_table_add (names, escape_path (path));
    }
  return names;
}
