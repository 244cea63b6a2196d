/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libmount.h>
#include <string.h>

#include "cluster-hand-back.h"
#include "mount-binlog.h"
#include "mount-durability.h"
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

/* Returns the further lines for /etc/fstab. */
static char *
dup_binds (const char *mount_point)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *own = mount_table_get_own (table, mount_point, NULL, FALSE);
  GString *lines = g_string_new (NULL);

  for (guint i = 0; own != NULL && i < table->len; i++)
    if (mount_binlog_is_bind (table->pdata[i], own))
      {
        const MountEntry *entry = table->pdata[i];
        g_autofree char *path = g_build_filename (mount_point, entry->root + strlen (own->root), NULL);
        g_autofree char *source = mnt_mangle (path), *target = mnt_mangle (entry->target);

        g_string_append_printf (lines, _ (". For the binary log, also add: %s %s none bind 0 0"), source, target);
      }
  return g_string_free (lines, FALSE);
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
  g_autofree char *source = NULL, *target = NULL, *binds = NULL, *line = NULL;

  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  options = mount_options_read (resource, error);
  if (options == NULL)
    return CLUSTER_RESOURCE_FAILED;
  source = dup_lasting_source (options->device);
  target = mnt_mangle (options->mount_point);
  binds = dup_binds (options->mount_point);
  if (!cluster_hand_back_has (input, "plan"))
    {
      mount_note_remove (resource);
      mount_durability_end (resource, options->mount_point);
    }
  line = g_strdup_printf (
    _ ("the mount will not survive a reboot. To keep it, add this line to /etc/fstab on this node: %s %s %s %s 0 0"),
    source, target, *options->type != '\0' ? options->type : "auto",
    *options->options != '\0' ? options->options : "defaults");
  return cluster_hand_back_add (output, "warnings", "%s%s", line, binds);
}
