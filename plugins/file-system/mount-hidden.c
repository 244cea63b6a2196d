/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "mount-hidden.h"

/*
 * The first mount of a resource must not hide data that nobody has copied to the file system. Later mounts are not
 * checked, because packages fill such directories on the standbys, and that must not prevent a failover.
 */

/* A tree with more entries counts as data, so that the search takes a bounded time. */
#define ENTRIES_MAX 1000

static gboolean
has_data (const char *path, guint *n_entries)
{
  g_autoptr (GDir) entries = NULL;
  const char *name;
  struct stat info;

  if (lstat (path, &info) != 0)
    return FALSE;
  if (++*n_entries > ENTRIES_MAX || (S_ISREG (info.st_mode) && info.st_size > 0))
    return TRUE;
  entries = S_ISDIR (info.st_mode) ? g_dir_open (path, 0, NULL) : NULL;
  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      if (has_data (child, n_entries))
        return TRUE;
    }
  return FALSE;
}

/* Before the mount: returns the paths in @mount_point that must still have data after it. */
GStrv
mount_hidden_list (ClusterResource *resource, const char *mount_point)
{
  gboolean is_checked =
    g_atomic_int_get (&resource->is_first_start) && !cluster_resource_get_boolean (resource, "HideExistingFiles");
  g_autoptr (GDir) entries = is_checked ? g_dir_open (mount_point, 0, NULL) : NULL;
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();
  const char *name;

  for (guint i = 0; entries != NULL && i < ENTRIES_MAX && (name = g_dir_read_name (entries)) != NULL; i++)
    {
      g_autofree char *path = g_build_filename (mount_point, name, NULL);

      if (has_data (path, &(guint){ 0 }))
        g_strv_builder_add (paths, path);
    }
  return g_strv_builder_end (paths);
}

/* After the mount. A copy that has been in use may lack some of the @paths, so half of them are enough. */
gboolean
mount_hidden_check (ClusterResource *resource, char **paths, GError **error)
{
  g_autofree char *example = NULL, *name = g_shell_quote (cluster_resource_get_name (resource));
  guint n_missing = 0;

  for (guint i = 0; paths[i] != NULL; i++)
    if (!has_data (paths[i], &(guint){ 0 }) && n_missing++ == 0)
      example = g_filename_display_name (paths[i]);
  if (2 * n_missing <= g_strv_length (paths))
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_EMPTY,
    _ (
      "the mount would hide data that the file system lacks, such as '%s'; copy the data to it, or run: cluster resource set %s HideExistingFiles=yes"),
    example, name);
  return FALSE;
}
