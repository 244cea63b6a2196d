/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libmount.h>

#include "cluster-hand-back.h"
#include "mount-hand-back.h"
#include "mount-note.h"
#include "mount-options.h"

/* A name in /dev/cluster exists only while the cluster has the disk. */
static char *
dup_lasting_source (const char *device)
{
  struct libmnt_cache *cache = g_str_has_prefix (device, "/dev/cluster/") ? mnt_new_cache () : NULL;
  const char *uuid = cache != NULL ? mnt_cache_find_tag_value (cache, device, "UUID") : NULL;
  char *source = uuid != NULL ? g_strconcat ("UUID=", uuid, NULL) : mnt_mangle (device);

  mnt_unref_cache (cache);
  return source;
}

/* /etc/fstab is left to the administrator, because a wrong line there can stop the node from booting. */
ClusterResourceResult
mount_hand_back_control (ClusterResource *resource,
                         const char *verb,
                         GVariant *input,
                         GVariant **output,
                         GError **error)
{
  g_autoptr (MountOptions) options = NULL;
  g_autofree char *source = NULL, *target = NULL;

  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  options = mount_options_read (resource, error);
  if (options == NULL)
    return CLUSTER_RESOURCE_FAILED;
  source = dup_lasting_source (options->device);
  target = mnt_mangle (options->mount_point);
  if (!cluster_hand_back_has (input, "plan"))
    mount_note_remove (resource);
  return cluster_hand_back_add (
    output, "warnings",
    _ ("the mount will not survive a reboot. To keep it, add this line to /etc/fstab on this node: %s %s %s %s 0 0"),
    source, target, *options->type != '\0' ? options->type : "auto",
    *options->options != '\0' ? options->options : "defaults");
}
