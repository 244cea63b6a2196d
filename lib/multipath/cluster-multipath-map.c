/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <linux/dm-ioctl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "cluster-multipath-map.h"

typedef struct
{
  struct dm_ioctl header;
  struct dm_target_spec target;
  char text[16384];
} StatusRequest;

static void
map_free (gpointer data)
{
  ClusterMultipathMap *map = data;

  g_free (map->name);
  g_free (map->uuid);
  g_free (map);
}

static char *
read_attribute (const char *sysfs, const char *kernel_name, const char *attribute)
{
  g_autofree char *path = g_build_filename (sysfs, kernel_name, attribute, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? g_strchomp (text) : NULL;
}

/* Asks the kernel, because multipathd can block while paths time out. Returns NULL if the state is unknown. */
static char *
read_status (const char *name)
{
  g_autofree StatusRequest *request = g_new0 (StatusRequest, 1);
  int fd = open ("/dev/mapper/control", O_RDWR | O_CLOEXEC);
  int result;

  if (fd < 0)
    return NULL;
  request->header.version[0] = DM_VERSION_MAJOR;
  request->header.data_size = sizeof *request;
  request->header.data_start = offsetof (StatusRequest, target);
  request->header.flags = DM_NOFLUSH_FLAG;
  g_strlcpy (request->header.name, name, sizeof request->header.name);
  result = ioctl (fd, DM_TABLE_STATUS, request);
  close (fd);
  if (result < 0 || request->header.target_count != 1 || (request->header.flags & DM_BUFFER_FULL_FLAG) != 0)
    return NULL;
  return g_strndup (request->text, sizeof request->text);
}

static void
add_map (GPtrArray *maps, const char *name, const char *uuid)
{
  g_autofree char *status = read_status (name);
  ClusterMultipathMap *map;

  if (status == NULL)
    return;
  map = g_new0 (ClusterMultipathMap, 1);
  map->name = g_strdup (name);
  map->uuid = g_strdup (uuid);
  cluster_multipath_map_count_paths (map, status);
  g_ptr_array_add (maps, map);
}

static void
add_lower_devices (const char *sysfs, GPtrArray *devices, const char *kernel_name)
{
  g_autofree char *path = g_build_filename (sysfs, kernel_name, "slaves", NULL);
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  const char *entry;

  while (directory != NULL && (entry = g_dir_read_name (directory)) != NULL)
    if (!g_ptr_array_find_with_equal_func (devices, entry, g_str_equal, NULL))
      g_ptr_array_add (devices, g_strdup (entry));
}

/* lvm(8) reserves these names for the parts of RAID and mirror volumes. */
static gboolean
is_mirror_part (const char *name)
{
  return strstr (name, "_rimage_") != NULL || strstr (name, "_rmeta_") != NULL || strstr (name, "_mimage_") != NULL
         || strstr (name, "_mlog") != NULL;
}

/**
 * cluster_multipath_map_list:
 * @device: (nullable): a block device, or a link to one
 *
 * Looks through partitions, logical volumes and encryption, but not through RAID or DRBD, which can survive the loss
 * of a disk. Never waits for a disk.
 *
 * Returns: (transfer full) (element-type ClusterMultipathMap): the multipath disks that @device needs, except those
 *   whose state is unknown
 */
GPtrArray *
cluster_multipath_map_list (const char *device)
{
  g_autofree char *real = device != NULL ? realpath (device, NULL) : NULL;
  g_autoptr (GPtrArray) devices = g_ptr_array_new_with_free_func (g_free);
  GPtrArray *maps = g_ptr_array_new_with_free_func (map_free);

  if (real != NULL)
    g_ptr_array_add (devices, g_path_get_basename (real));
  for (guint i = 0; i < devices->len; i++)
    {
      g_autofree char *name = read_attribute (CLUSTER_MULTIPATH_SYSFS, devices->pdata[i], "dm/name");
      g_autofree char *uuid = read_attribute (CLUSTER_MULTIPATH_SYSFS, devices->pdata[i], "dm/uuid");

      if (name == NULL || uuid == NULL)
        continue;
      if (g_str_has_prefix (uuid, "mpath-"))
        add_map (maps, name, uuid);
      else if (!is_mirror_part (name))
        add_lower_devices (CLUSTER_MULTIPATH_SYSFS, devices, devices->pdata[i]);
    }
  return maps;
}

/* The paths of the namespace nvme1n2 are the hidden disks nvme1c0n2, nvme1c1n2 and so on, one for each controller. */
static gboolean
examine_nvme (const char *sysfs, const char *kernel_name, char **fault)
{
  g_autoptr (GDir) disks = NULL;
  g_autofree char *pattern = NULL;
  gboolean has_paths = FALSE;
  const char *disk;
  guint subsystem, number;

  /* This also matches a partition. */
  /* NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the kernel's numbers fit */
  if (sscanf (kernel_name, "nvme%un%u", &subsystem, &number) != 2)
    return FALSE;
  pattern = g_strdup_printf ("nvme%uc*n%u", subsystem, number);
  disks = g_dir_open (sysfs, 0, NULL);
  while (disks != NULL && (disk = g_dir_read_name (disks)) != NULL)
    {
      g_autofree char *state =
        g_pattern_match_simple (pattern, disk) ? read_attribute (sysfs, disk, "device/state") : NULL;

      has_paths |= state != NULL;
      if (*fault == NULL && state != NULL && !g_str_equal (state, "live"))
        *fault =
          g_strdup_printf (_ ("a path to disk '%s' has failed; for details, run: nvme list-subsys"), kernel_name);
    }
  return has_paths;
}

static gboolean
has_name (gconstpointer map, gconstpointer name)
{
  return g_str_equal (((const ClusterMultipathMap *) map)->name, name);
}

/* A mirror needs no redundant paths, so only a failed one counts. */
static void
examine_mirror_part (const char *name, char **fault)
{
  g_autoptr (GPtrArray) maps = g_ptr_array_new_with_free_func (map_free);
  const ClusterMultipathMap *map;

  add_map (maps, name, NULL);
  map = maps->len > 0 ? maps->pdata[0] : NULL;
  if (*fault == NULL && map != NULL && map->n_working < MAX (map->n_paths, 1))
    *fault = cluster_multipath_map_describe_fault (map);
}

/**
 * cluster_multipath_map_examine_others:
 * @sysfs: %CLUSTER_MULTIPATH_SYSFS, except in tests
 * @device: (nullable): a block device, or a link to one
 * @fault: (inout): if it is %NULL, it is set to the description of a failed path
 *
 * Examines the paths that cluster_multipath_map_list() leaves out, and whose loss is only reported: those of NVMe, and
 * those below RAID, an LVM mirror or DRBD. Never waits for a disk.
 *
 * Returns: whether @device has such paths
 */
gboolean
cluster_multipath_map_examine_others (const char *sysfs, const char *device, char **fault)
{
  g_autofree char *real = device != NULL ? realpath (device, NULL) : NULL;
  g_autoptr (GPtrArray) devices = g_ptr_array_new_with_free_func (g_free), needed = cluster_multipath_map_list (device);
  gboolean has_paths = FALSE;

  if (real != NULL)
    g_ptr_array_add (devices, g_path_get_basename (real));
  for (guint i = 0; i < devices->len; i++)
    {
      g_autofree char *name = read_attribute (sysfs, devices->pdata[i], "dm/name");
      g_autofree char *uuid = read_attribute (sysfs, devices->pdata[i], "dm/uuid");

      has_paths |= examine_nvme (sysfs, devices->pdata[i], fault);
      if (name == NULL || uuid == NULL || !g_str_has_prefix (uuid, "mpath-"))
        add_lower_devices (sysfs, devices, devices->pdata[i]);
      else if (!g_ptr_array_find_with_equal_func (needed, name, has_name, NULL))
        {
          has_paths = TRUE;
          examine_mirror_part (name, fault);
        }
    }
  return has_paths;
}

/* In the kernel's @status line, each path is MAJOR:MINOR followed by A (active) or F (failed). */
void
cluster_multipath_map_count_paths (ClusterMultipathMap *map, const char *status)
{
  g_auto (GStrv) words = g_strsplit (status, " ", -1);

  map->n_paths = map->n_working = 0;
  for (guint i = 0; words[i] != NULL; i++)
    if (strchr (words[i], ':') != NULL)
      {
        map->n_paths++;
        map->n_working += g_strcmp0 (words[i + 1], "A") == 0;
      }
}

/* Returns NULL if the disk has redundant paths and all of them work. */
char *
cluster_multipath_map_describe_fault (const ClusterMultipathMap *map)
{
  guint n_failed = map->n_paths - map->n_working;

  if (map->n_working == 0)
    return g_strdup_printf (_ ("all paths to disk '%s' have failed; for details, run: multipath -ll"), map->name);
  if (n_failed > 0)
    return g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%u of %u paths to disk '%s' has failed; for details, run: multipath -ll",
                   "%u of %u paths to disk '%s' have failed; for details, run: multipath -ll", n_failed),
      n_failed, map->n_paths, map->name);
  /* A path that was down at boot, or for longer than dev_loss_tmo, is not in the map. */
  if (map->n_paths == 1)
    return g_strdup_printf (_ ("disk '%s' has only one path; for details, run: multipath -ll"), map->name);
  return NULL;
}
