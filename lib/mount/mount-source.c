/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <libmount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "mount-source.h"
#include "mount-table.h"

static gboolean
is_tag (const char *device)
{
  static const char *const tags[] = { "UUID=", "LABEL=", "PARTUUID=", "PARTLABEL=" };

  for (gsize i = 0; i < G_N_ELEMENTS (tags); i++)
    if (g_str_has_prefix (device, tags[i]))
      return TRUE;
  return FALSE;
}

static gboolean
check_file (const MountOptions  *options,
            MountSource         *source,
            GError             **error)
{
  struct stat info;

  if (stat (source->path, &info) < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                   _("device '%.256s' is not available on this node: %s; check the storage connection, and that this resource depends on the disk resource"), options->device,
                   g_strerror (errno));
      return FALSE;
    }
  source->is_block = S_ISBLK (info.st_mode);
  if (source->is_block || (S_ISDIR (info.st_mode) && mount_options_has (options, "bind")))
    return TRUE;
  if (S_ISREG (info.st_mode))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("'%.256s' is a regular file; create a physical-disk resource with this file as its Path, and mount that resource's device"), options->device);
  else if (S_ISDIR (info.st_mode))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("'%.256s' is a directory; to bind-mount it, set Options to 'bind'"), options->device);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%.256s' is not a block device; correct Device"), options->device);
  return FALSE;
}

/**
 * mount_source_find:
 * @options: a resource's properties
 * @source: (out caller-allocates): what to mount; cleared by the caller also after an error
 * @error: %CLUSTER_ERROR_NOT_FOUND: it is not on this node; %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be mounted
 *
 * Finds what Device means on this node. What is on another machine is not asked for.
 *
 * Returns: whether it was found
 */
gboolean
mount_source_find (const MountOptions  *options,
                   MountSource         *source,
                   GError             **error)
{
  *source = (MountSource) { 0 };
  if (!is_tag (options->device) && (*options->device != '/' || mount_options_is_remote (options)))
    {
      source->path = g_strdup (options->device);
      return TRUE;
    }
  source->path = mnt_resolve_spec (options->device, NULL);
  if (source->path != NULL)
    return check_file (options, source, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
               _("no device on this node matches '%.256s'; check the storage connection, and that this resource depends on the disk resource"), options->device);
  return FALSE;
}

/**
 * mount_source_claim:
 * @source: what is to be mounted
 * @error: %CLUSTER_ERROR_EXISTS: something of this node uses it
 *
 * Makes sure that nothing else of this node uses a block device: mounting one a second time would succeed.
 *
 * Returns: whether it is free
 */
gboolean
mount_source_claim (const MountSource  *source,
                    GError            **error)
{
  g_autoptr(MountEntry) entry = NULL;
  int fd;

  if (!source->is_block)
    return TRUE;
  entry = mount_table_find_source (source->path);
  if (entry != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("'%s' is already mounted on '%s'; unmount it and remove it from /etc/fstab"),
                   source->path, entry->target);
      return FALSE;
    }
  fd = open (source->path, O_RDONLY | O_EXCL | O_CLOEXEC);
  if (fd < 0 && errno == EBUSY)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                   _("'%s' is in use on this node but has no visible mount; check whether RAID, LVM, swap or a container is using it"),
                   source->path);
      return FALSE;
    }
  if (fd >= 0)
    close (fd);
  return TRUE;
}

/**
 * mount_source_clear:
 * @source: a source
 *
 * Frees what it points to.
 */
void
mount_source_clear (MountSource *source)
{
  g_clear_pointer (&source->path, g_free);
}
