/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "cluster-proc-mounts.h"
#include "vm-identity.h"
#include "vm-likeness.h"

/* A mark says what kind of storage a disk is. Marks are saved among its keys, so their form must not change. */
#define MARK "is:"
#define MARK_OWN "is:own" /* on a file system that belongs to one node */
#define MARK_LOOP "is:loop"
#define MARK_ZVOL "is:zvol"
#define MARK_NODE "is:on:" /* followed by the name of a node that has had this disk */

/* Two disks that have IDs of the same kind, and share none, are different. */
static const char *const id_kinds[] = { "wwid:", "iscsi:", "rbd:", "LVM-", "pool:", "nfs:", MARK_LOOP };

static gboolean
has_kind (const char *const *keys, const char *prefix)
{
  for (guint i = 0; keys[i] != NULL; i++)
    if (g_str_has_prefix (keys[i], prefix))
      return TRUE;
  return FALSE;
}

static gboolean
is_needed_at_boot (const char *point)
{
  g_autoptr (GPtrArray) entries = vm_identity_read_mounts ("etc/fstab");

  for (guint i = 0; i < entries->len; i++)
    {
      const char *options = mnt_fs_get_options (entries->pdata[i]);

      if (mnt_fs_streq_target (entries->pdata[i], point) && options != NULL
          && !g_regex_match_simple ("noauto|nofail|automount", options, G_REGEX_RAW, 0))
        return TRUE;
    }
  return g_str_equal (point, "/");
}

/* A file system that only one machine can mount, and without which this one does not boot, cannot fail over. */
static gboolean
is_on_own_file_system (const char *file)
{
  g_autoptr (GPtrArray) mounts = vm_identity_read_mounts ("proc/self/mountinfo");
  g_autofree char *real = realpath (file, NULL), *path = g_strconcat (real != NULL ? real : file, "/", NULL);
  struct libmnt_fs *top = NULL;
  gsize longest = 0;

  for (guint i = 0; i < mounts->len; i++)
    {
      const char *point = mnt_fs_get_target (mounts->pdata[i]);
      g_autofree char *prefix = g_strconcat (point, g_str_has_suffix (point, "/") ? "" : "/", NULL);

      if (g_str_has_prefix (path, prefix) && strlen (prefix) >= longest)
        {
          top = mounts->pdata[i];
          longest = strlen (prefix);
        }
    }
  if (top == NULL || !mnt_fs_match_fstype (top, "ext2,ext3,ext4,xfs,btrfs,zfs,f2fs,overlay,tmpfs"))
    return FALSE;
  for (guint i = 0; i < mounts->len; i++)
    if (mnt_fs_get_devno (mounts->pdata[i]) == mnt_fs_get_devno (top)
        && is_needed_at_boot (mnt_fs_get_target (mounts->pdata[i])))
      return TRUE;
  return FALSE;
}

static void
mark_device (GStrvBuilder *keys, dev_t device)
{
  g_autofree char *link =
    g_strdup_printf ("%s/sys/dev/block/%u:%u", vm_identity_get_root (), major (device), minor (device));
  g_autofree char *target = g_file_read_link (link, NULL);

  if (target != NULL && g_regex_match_simple ("/loop\\d+(/|$)", target, G_REGEX_RAW, 0))
    g_strv_builder_add (keys, MARK_LOOP);
  if (target != NULL && g_regex_match_simple ("/zd\\d+(/|$)", target, G_REGEX_RAW, 0))
    g_strv_builder_add (keys, MARK_ZVOL);
}

/* Returns: (nullable): the keys and marks of @path, if it exists. It may wait for a file server. */
char **
vm_likeness_describe (const char *path)
{
  g_auto (GStrv) place = vm_identity_of_place (path);
  g_autoptr (GStrvBuilder) keys = g_strv_builder_new ();
  struct stat info;
  gboolean is_own;

  if (place == NULL || stat (path, &info) != 0)
    return NULL;
  /* DRBD may be mounted over a file system that /etc/fstab names. */
  is_own = S_ISREG (info.st_mode) && !has_kind ((const char *const *) place, "drbd:") && is_on_own_file_system (path);
  /* Nodes that were cloned from one image have the same IDs on their own disks. */
  for (guint i = 0; place[i] != NULL; i++)
    if (!is_own || vm_identity_is_local (place[i]))
      g_strv_builder_add (keys, place[i]);
  if (is_own)
    g_strv_builder_add (keys, MARK_OWN);
  mark_device (keys, S_ISBLK (info.st_mode) ? info.st_rdev : info.st_dev);
  return g_strv_builder_end (keys);
}

/* Compares two nodes' descriptions. @is_simultaneous: both nodes have their disk now, as in a live migration. */
VmLikeness
vm_likeness_compare (const char *const *first, const char *const *second, gboolean is_simultaneous)
{
  for (guint i = 0; first[i] != NULL; i++)
    if (!g_str_has_prefix (first[i], MARK) && g_strv_contains (second, first[i]))
      return VM_LIKENESS_SAME;
  if (has_kind (first, MARK_OWN) || has_kind (second, MARK_OWN))
    return VM_LIKENESS_DIFFERENT;
  /* Only one node at a time imports a ZFS pool. */
  if (is_simultaneous && has_kind (first, MARK_ZVOL) && has_kind (second, MARK_ZVOL))
    return VM_LIKENESS_DIFFERENT;
  /* The disks below DRBD always differ, and each node may choose its own minor number. */
  if (has_kind (first, "drbd:") && has_kind (second, "drbd:"))
    return VM_LIKENESS_UNKNOWN;
  for (guint i = 0; i < G_N_ELEMENTS (id_kinds); i++)
    if (has_kind (first, id_kinds[i]) && has_kind (second, id_kinds[i]))
      return VM_LIKENESS_DIFFERENT;
  return VM_LIKENESS_UNKNOWN;
}

/* Returns @keys. If @former is the same disk, it adds marks for @former_node and the nodes that had it before. */
char **
vm_likeness_inherit (const char *const *keys, const char *const *former, const char *former_node)
{
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();
  g_autofree char *mark = g_strconcat (MARK_NODE, former_node, NULL);

  g_strv_builder_addv (all, (const char **) keys);
  if (vm_likeness_compare (former, keys, FALSE) != VM_LIKENESS_SAME)
    return g_strv_builder_end (all);
  for (guint i = 0; former[i] != NULL; i++)
    if (g_str_has_prefix (former[i], MARK_NODE) && !g_str_equal (former[i], mark))
      g_strv_builder_add (all, former[i]);
  g_strv_builder_add (all, mark);
  return g_strv_builder_end (all);
}

static gboolean
is_attached (const char *const *keys)
{
  g_auto (GStrv) attached = vm_identity_of_attached ();

  return vm_identity_overlaps (keys, (const char *const *) attached);
}

/* Returns what to expect on this node, named @here, which gets the disk only together with the guest's group. */
VmLikeness
vm_likeness_predict (const char *const *keys, const char *here)
{
  g_autofree char *mark = g_strconcat (MARK_NODE, here, NULL);

  if (has_kind (keys, MARK_OWN))
    return VM_LIKENESS_DIFFERENT;
  /* These keys come from names that the group uses on every node. */
  if (has_kind (keys, "drbd:") || has_kind (keys, "remote:") || has_kind (keys, "rbd:"))
    return VM_LIKENESS_SAME;
  for (guint i = 0; i < G_N_ELEMENTS (id_kinds); i++)
    if (has_kind (keys, id_kinds[i]))
      return g_strv_contains (keys, mark) || is_attached (keys) ? VM_LIKENESS_SAME : VM_LIKENESS_UNSEEN;
  return VM_LIKENESS_UNKNOWN;
}
