/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>

#include "mount-table.h"
#include "volume-directories.h"
#include "volume-tool.h"

#define LINKS_MAX 40

/* A standby needs these, so a directory must not contain one. */
static const char *const needed[] = { "/etc/cluster",      "/etc/corosync", "/etc/lvm",      "/etc/ssh",
                                      "/etc/systemd",      "/root",         "/tmp",          "/usr/bin",
                                      "/usr/lib",          "/usr/libexec",  "/usr/sbin",     "/usr/share",
                                      "/var/lib/corosync", "/var/lib/dpkg", "/var/lib/drbd", "/var/lib/systemd",
                                      "/var/log/journal",  "/var/tmp" };
/* Nor may it be inside one of these. */
static const char *const closed[] = { "/boot", "/dev", "/proc", "/run", "/sys", "/var/lib/cluster" };

static gboolean
check_allowed (const char *path, GError **error)
{
  gboolean is_system = FALSE;

  for (gsize i = 0; i < G_N_ELEMENTS (needed); i++)
    is_system |= mount_path_is_within (needed[i], path);
  for (gsize i = 0; i < G_N_ELEMENTS (closed); i++)
    is_system |= mount_path_is_within (path, closed[i]);
  return !is_system
         || volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                         _ ("every node needs its own '%s'; name only the application's data directories"), path);
}

static char *
build_key (const char *directory)
{
  g_autofree char *canonical = g_canonicalize_filename (directory + strspn (directory, "/"), "/");

  return g_uri_escape_string (canonical, NULL, TRUE);
}

/* Only root's links are followed. Otherwise an application could have its files mounted anywhere. */
static char *
follow (const char *start, const char *path, guint *n_links, GError **error)
{
  g_auto (GStrv) names = g_strsplit (path, "/", -1);
  char *current = g_strdup (*path == '/' ? "/" : start);

  for (guint i = 0; current != NULL && names[i] != NULL; i++)
    {
      g_autofree char *parent = g_steal_pointer (&current);
      g_autofree char *next = g_canonicalize_filename (names[i], parent), *target = g_file_read_link (next, NULL);
      struct stat info;

      if (lstat (next, &info) != 0 || S_ISDIR (info.st_mode))
        current = g_steal_pointer (&next);
      else if (target == NULL || ++*n_links > LINKS_MAX)
        volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("'%s' is not a directory"), next);
      else if (info.st_uid != 0)
        volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("the symbolic link '%s' does not belong to root; name its target instead"), next);
      else
        current = follow (parent, target, n_links, error);
    }
  return current;
}

static void
directory_free (gpointer data)
{
  VolumeDirectory *self = data;

  g_free (self->key);
  g_free (self->path);
  g_free (self);
}

static gboolean
contains (gconstpointer directory, gconstpointer path)
{
  return mount_path_is_within (path, ((const VolumeDirectory *) directory)->path);
}

gboolean
volume_directories_validate (const char *const *directories, GError **error)
{
  for (guint i = 0; directories != NULL && directories[i] != NULL; i++)
    {
      g_autofree char *key = build_key (directories[i]), *path = g_uri_unescape_string (key, NULL);

      if (*directories[i] != '/' || g_regex_match_simple ("/\\.\\.(/|$)|[[:cntrl:]]", directories[i], 0, 0))
        return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                            _ ("'%.256s' is not an absolute path without '..' and control characters"), directories[i]);
      if (strlen (key) > NAME_MAX)
        return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                            _ ("the path '%.256s' is too long; name a directory above it"), path);
      if (!check_allowed (path, error))
        return FALSE;
    }
  return TRUE;
}

char *
volume_directories_locate (const char *directory, GError **error)
{
  g_autofree char *path = follow ("/", directory, &(guint){ 0 }, error);

  return path != NULL && check_allowed (path, error) ? g_steal_pointer (&path) : NULL;
}

GPtrArray *
volume_directories_resolve (const char *const *directories, GError **error)
{
  g_autoptr (GPtrArray) list = g_ptr_array_new_with_free_func (directory_free);

  if (!volume_directories_validate (directories, error))
    return NULL;
  for (guint i = 0; directories != NULL && directories[i] != NULL; i++)
    {
      g_autofree char *path = volume_directories_locate (directories[i], error);
      VolumeDirectory *directory;

      if (path == NULL)
        return NULL;
      if (g_ptr_array_find_with_equal_func (list, path, contains, NULL))
        continue;
      for (guint j = list->len; j-- > 0;)
        if (mount_path_is_within (((VolumeDirectory *) list->pdata[j])->path, path))
          g_ptr_array_remove_index (list, j);
      directory = g_new0 (VolumeDirectory, 1);
      directory->key = build_key (directories[i]);
      directory->path = g_steal_pointer (&path);
      g_ptr_array_add (list, directory);
    }
  return g_steal_pointer (&list);
}

gboolean
volume_directories_redirect (GPtrArray *directories, GVariant *sources, GError **error)
{
  g_autoptr (GHashTable) by_key = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  char *name, *source;

  for (gsize i = 0; sources != NULL && i < g_variant_n_children (sources); i++)
    {
      g_variant_get_child (sources, i, "{&ss}", &name, &source);
      g_hash_table_insert (by_key, build_key (name), source);
    }
  for (guint i = 0; g_hash_table_size (by_key) > 0 && i < directories->len; i++)
    {
      VolumeDirectory *directory = directories->pdata[i];

      /* The import would take a missing directory for an empty one. */
      source = g_hash_table_lookup (by_key, directory->key);
      if (source == NULL || !g_file_test (source, G_FILE_TEST_IS_DIR))
        return volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                            _ ("the restored files of '%s' are missing; repeat the restore"), directory->path);
      g_free (directory->path);
      directory->path = g_strdup (source);
    }
  return TRUE;
}

gboolean
volume_directories_overlap (const char *const *directories, const char *directory)
{
  for (guint i = 0; directories != NULL && directories[i] != NULL; i++)
    {
      g_autofree char *listed = g_canonicalize_filename (directories[i] + strspn (directories[i], "/"), "/");

      if (mount_path_is_within (listed, directory) || mount_path_is_within (directory, listed))
        return TRUE;
    }
  return FALSE;
}

gboolean
volume_directories_check_plain (const char *path, GError **error)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *below;

  for (guint i = table->len; i-- > 0;)
    if (g_strcmp0 (((MountEntry *) table->pdata[i])->source, VOLUME_MAILDROP_SOURCE) == 0)
      g_ptr_array_remove_index (table, i);
  below = mount_table_get_below (table, path, MOUNT_ANY_PARENT);
  return below == NULL
         || volume_fail (
           error, CLUSTER_ERROR_EXISTS,
           _ ("a volume on '%s' would hide the file system on '%s'; unmount that, or name other directories"), path,
           below->target);
}
