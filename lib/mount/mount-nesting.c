/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "mount-nesting.h"

/**
 * mount_nesting_check_hides_nothing:
 * @mount_point: full path
 * @error: %CLUSTER_ERROR_EXISTS: which mount is in the way
 *
 * Can be called before mounting, and again afterwards to catch a mount that arrived in between.
 *
 * Returns: whether a mount on the directory hides no other mount
 */
gboolean
mount_nesting_check_hides_nothing (const char *mount_point, GError **error)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *own = mount_table_get_own (table, mount_point, NULL, FALSE);
  const MountEntry *hidden =
    mount_table_get_below (table, mount_point, own != NULL ? own->parent_id : MOUNT_ANY_PARENT);
  g_autofree char *quoted = hidden != NULL ? g_shell_quote (hidden->target) : NULL;

  if (hidden == NULL)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
    _ (
      "a mount on '%s' would hide the file system on '%s'; if that is a resource, move it to this group, otherwise run: umount %s"),
    mount_point, hidden->target, quoted);
  return FALSE;
}

/**
 * mount_nesting_check_visible:
 * @table: (element-type MountEntry): the mounts of this namespace
 * @entry: one of them
 * @error: %CLUSTER_ERROR_FAILED: which mount hides it
 *
 * Returns: whether its mount point leads to the mount
 */
gboolean
mount_nesting_check_visible (GPtrArray *table, const MountEntry *entry, GError **error)
{
  const MountEntry *cover = mount_table_get_cover (table, entry);
  g_autofree char *quoted = cover != NULL ? g_shell_quote (cover->target) : NULL;

  if (cover == NULL)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ (
      "'%s' was mounted on '%s' and hides the file system on '%s', which can be neither used nor unmounted; run: umount %s"),
    cover->source != NULL ? cover->source : cover->type, cover->target, entry->target, quoted);
  return FALSE;
}
