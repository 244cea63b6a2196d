/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-proc-mounts.h"

static GPtrArray *
read_entries (int (*parse) (struct libmnt_table *, const char *), const char *path)
{
  GPtrArray *entries = g_ptr_array_new_with_free_func ((GDestroyNotify) mnt_unref_fs);
  struct libmnt_table *table = mnt_new_table ();
  struct libmnt_iter *iter = mnt_new_iter (MNT_ITER_FORWARD);
  gboolean is_read = table != NULL && parse (table, path) == 0;
  struct libmnt_fs *entry;

  while (is_read && mnt_table_next_fs (table, iter, &entry) == 0)
    {
      mnt_ref_fs (entry);
      g_ptr_array_add (entries, entry);
    }
  mnt_free_iter (iter);
  mnt_unref_table (table);
  return entries;
}

GPtrArray *
cluster_proc_mounts_read (const char *path)
{
  return read_entries (mnt_table_parse_file, path);
}

GPtrArray *
cluster_proc_mounts_read_with_utab (const char *mountinfo)
{
  return read_entries (mnt_table_parse_mtab, mountinfo);
}
