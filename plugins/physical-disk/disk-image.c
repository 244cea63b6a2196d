/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "disk-image.h"
#include "disk-tool.h"

#define TOOL_MS 60000
/* A loop device that somebody still has open goes when he closes it. */
#define DETACH_MS 10000
#define DETACH_FINAL_MS 2000
#define DETACH_LOOK_MS 20

/**
 * disk_image_lock:
 * @path: a file that stands for a disk
 * @error: %CLUSTER_ERROR_CONFLICT: another node or program has it; %CLUSTER_ERROR_FAILED
 *
 * Takes the lock that makes the file exclusive, for as long as the descriptor is open. It reaches as far as the locks of the file system do that the
 * file is on: with NFS 4 to the other nodes.
 *
 * Returns: a descriptor, or -1 with @error
 */
int
disk_image_lock (const char  *path,
                 GError     **error)
{
  struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
  int fd = open (path, O_RDWR | O_CLOEXEC);

  if (fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot open '%s': %s"), path, g_strerror (errno));
      return -1;
    }
  if (fcntl (fd, F_OFD_SETLK, &lock) == 0)
    return fd;
  if (errno == EAGAIN || errno == EACCES)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("'%s' is locked by another node or program; stop using it there first"), path);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot lock '%s': %s"), path, g_strerror (errno));
  close (fd);
  return -1;
}

/* @device: (out): the loop device that has the file, %NULL: none */
static gboolean
find_device (ClusterResource  *resource,
             const char       *path,
             GCancellable     *cancellable,
             char            **device,
             GError          **error)
{
  const char *argv[] = { "losetup", "--associated", path, "--noheadings", "--output", "NAME", NULL };
  g_autofree char *output = NULL;

  *device = NULL;
  if (!disk_tool_run (resource, argv, TOOL_MS, cancellable, &output, error))
    return FALSE;
  if (*output == '/')
    *device = g_strndup (output, strcspn (output, " \n"));
  return TRUE;
}

/**
 * disk_image_attach:
 * @resource: a resource that comes online
 * @path: a file that is locked
 * @error: what losetup(8) says
 *
 * Makes a loop device of the file, or goes on with the one that was left.
 *
 * Returns: (transfer full): its path, or %NULL with @error
 */
char *
disk_image_attach (ClusterResource  *resource,
                   const char       *path,
                   GError          **error)
{
  const char *argv[] = { "losetup", "--find", "--show", "--partscan", "--", path, NULL };
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  char *device;

  if (!find_device (resource, path, cancellable, &device, error))
    return NULL;
  if (device != NULL)
    {
      cluster_resource_log (resource, G_LOG_LEVEL_INFO, _("'%s' is already attached as '%s'; adopting the device"), path, device);
      return device;
    }
  if (!disk_tool_run (resource, argv, TOOL_MS, cancellable, &device, error))
    {
      g_prefix_error (error, _("cannot attach '%s' as a loop device: "), path);
      return NULL;
    }
  return device;
}

/**
 * disk_image_detach:
 * @resource: a resource
 * @path: a file that stands for a disk
 * @is_final: nothing cancels it, and it takes little time
 * @error: %CLUSTER_ERROR_FAILED: the loop device is still in use
 *
 * Undoes what disk_image_attach() did; does nothing when there is nothing to undo.
 *
 * Returns: whether no loop device has the file any more
 */
gboolean
disk_image_detach (ClusterResource  *resource,
                   const char       *path,
                   gboolean          is_final,
                   GError          **error)
{
  GCancellable *cancellable = is_final ? NULL : cluster_resource_get_cancellable (resource);
  gint64 deadline = g_get_monotonic_time () + (is_final ? DETACH_FINAL_MS : DETACH_MS) * G_TIME_SPAN_MILLISECOND;
  gboolean is_asked = FALSE;

  for (;;)
    {
      g_autofree char *device = NULL;
      const char *argv[] = { "losetup", "--detach", NULL, NULL };

      if (!find_device (resource, path, cancellable, &device, error))
        return FALSE;
      if (device == NULL)
        return TRUE;
      argv[2] = device;
      if (!is_asked)
        {
          if (!disk_tool_run (resource, argv, TOOL_MS, cancellable, NULL, error))
            return FALSE;
          /* The kernel remembers the request. An unused device is already gone, so look again at once. */
          is_asked = TRUE;
          continue;
        }
      if (g_get_monotonic_time () >= deadline || g_cancellable_is_cancelled (cancellable))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s', the loop device for '%s', is still in use; unmount its file systems"),
                       device, path);
          return FALSE;
        }
      disk_tool_pause (DETACH_LOOK_MS, cancellable);
    }
}
