/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-added.h"
#include "cluster-mount-table.h"
#include "service-inspect-parts.h"

/* The mounted disks and network file systems that could hold a service's data. */

/* A directory that the storage has taken over moves with the group too. */
static gboolean
is_carried (GUnixMountEntry *mount)
{
  const char *root = g_unix_mount_get_root_path (mount);

  return root != NULL && strstr (root, "/" CLUSTER_ADDED_BINLOG) != NULL;
}

void
service_inspect_skip_remote_mounts (ServiceSurvey *survey)
{
  for (GList *item = survey->mounts; item != NULL; item = item->next)
    if (cluster_mount_is_remote (item->data) || is_carried (item->data))
      service_set_add (survey->skipped, g_unix_mount_get_mount_path (item->data));
}

/* Returns the name that @device has on every node, or else @device. */
static char *
find_stable_name (const char *device)
{
  static const char folder[] = "/dev/disk/by-uuid";
  g_autoptr (GDir) directory = g_dir_open (folder, 0, NULL);
  struct stat wanted, found;
  const char *name;

  while (directory != NULL && stat (device, &wanted) == 0 && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      if (stat (path, &found) == 0 && found.st_rdev == wanted.st_rdev)
        return g_steal_pointer (&path);
    }
  return g_strdup (device);
}

static gboolean
is_used (ServiceSurvey *survey, const char *path)
{
  const GPtrArray *sets[] = { survey->arguments, survey->mentions, survey->shipped, survey->data };

  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    for (guint j = 0; j < sets[i]->len; j++)
      if (service_path_is_within (sets[i]->pdata[j], path))
        return TRUE;
  return FALSE;
}

gboolean
service_inspect_is_on_own_disk (ServiceSurvey *survey, const char *path)
{
  return cluster_mount_is_own_disk (cluster_mount_find (survey->mounts, path));
}

/* Returns an aa{sv}. Bind mounts are left out. */
GVariant *
service_inspect_list_mounts (ServiceSurvey *survey)
{
  GVariantBuilder mounts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (GList *item = survey->mounts; item != NULL; item = item->next)
    {
      const char *path = g_unix_mount_get_mount_path (item->data), *source = g_unix_mount_get_device_path (item->data);
      const char *options = g_unix_mount_get_options (item->data);
      gboolean is_disk =
        g_str_has_prefix (source, "/dev/") && g_strcmp0 (g_unix_mount_get_root_path (item->data), "/") == 0;
      g_autofree char *device = is_disk ? find_stable_name (source) : g_strdup (source);

      if ((!is_disk && !cluster_mount_is_remote (item->data)) || cluster_mount_is_system (path)
          || g_str_has_prefix (path, "/proc/") || options == NULL || !g_utf8_validate (path, -1, NULL)
          || !g_utf8_validate (device, -1, NULL) || !g_utf8_validate (options, -1, NULL))
        continue;
      g_variant_builder_add_parsed (&mounts,
                                    "{'path': <%s>, 'device': <%s>, 'type': <%s>, 'options': <%s>, 'remote': <%b>, "
                                    "'at-boot': <%b>, 'used': <%b>}",
                                    path, device, g_unix_mount_get_fs_type (item->data), options,
                                    cluster_mount_is_remote (item->data), cluster_mount_is_made_at_boot (path),
                                    is_used (survey, path));
    }
  return g_variant_builder_end (&mounts);
}

/* Returns the directory or the device @path as service_inspect_list_mounts() would spell it. */
char *
service_inspect_resolve (ServiceSurvey *survey, const char *path)
{
  g_autofree char *plain = g_canonicalize_filename (path, "/");
  g_autofree char *real = service_set_covers (survey->skipped, plain) ? NULL : realpath (plain, NULL);

  if (real == NULL || !g_utf8_validate (real, -1, NULL))
    return g_steal_pointer (&plain);
  return g_str_has_prefix (real, "/dev/") ? find_stable_name (real) : g_steal_pointer (&real);
}
