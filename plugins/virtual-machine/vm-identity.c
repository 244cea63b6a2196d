/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <gio/gio.h>
#include <linux/loop.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "cluster-proc-mounts.h"
#include "vm-identity.h"

/* Nothing here reads from a disk or asks a file server about an open file, because either may hang. */

#define BOOT_ID "/proc/sys/kernel/random/boot_id"
#define LOCAL "local:"
#define RESOLVE_MS 1000

static void add_device (GPtrArray *keys, const char *directory, const char *node);

/* Returns the directory that has /sys, /proc and /etc. Tests simulate them. */
const char *
vm_identity_get_root (void)
{
#if CLUSTER_TEST_BUILD
  if (g_getenv ("CLUSTER_GUEST_ROOT") != NULL)
    return g_getenv ("CLUSTER_GUEST_ROOT");
#endif
  return "/";
}

/* Returns what cluster_proc_mounts_read() does for the file @name below that directory. */
GPtrArray *
vm_identity_read_mounts (const char *name)
{
  g_autofree char *path = g_build_filename (vm_identity_get_root (), name, NULL);

  return cluster_proc_mounts_read (path);
}

/* Returns: (nullable): the contents of a file in /sys or /proc, unless it is empty */
static char *
read_value (const char *directory, const char *name)
{
  g_autofree char *path = g_build_filename (directory, name, NULL), *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) && *g_strstrip (text) != '\0' ? g_steal_pointer (&text) : NULL;
}

G_GNUC_PRINTF (2, 3)
static void
add_key (GPtrArray *keys, const char *format, ...)
{
  g_autofree char *text = NULL, *key = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  key = g_utf8_make_valid (text, -1);
  if (!g_ptr_array_find_with_equal_func (keys, key, g_str_equal, NULL))
    g_ptr_array_add (keys, g_steal_pointer (&key));
}

static char **
finish (GPtrArray *keys)
{
  g_ptr_array_add (keys, NULL);
  return (char **) g_ptr_array_free (keys, FALSE);
}

static void
add_local (GPtrArray *keys, const char *what)
{
  g_autofree char *boot = vm_identity_is_in_container () ? NULL : read_value (vm_identity_get_root (), BOOT_ID);

  add_key (keys, LOCAL "%s:%s", boot != NULL ? boot : "container", what);
}

static void
add_contained (GPtrArray *keys, const GPtrArray *outer, const char *part)
{
  for (guint i = 0; i < outer->len; i++)
    add_key (keys, "%s|%s", (const char *) outer->pdata[i], part);
}

/* A server may have several addresses, and an export several names, so there is one key without each. */
static void
add_remote_file (GPtrArray *keys, struct libmnt_fs *mount, const char *path, guint64 inode)
{
  const char *root = mnt_fs_get_root (mount), *point = mnt_fs_get_target (mount), *from = mnt_fs_get_source (mount);
  dev_t device = mnt_fs_get_devno (mount);
  g_autofree char *volumes = read_value (vm_identity_get_root (), "proc/fs/nfsfs/volumes");
  const char *export = strchr (g_str_has_prefix (from, "//") ? from + 2 : from, '/');
  const char *tail = strrchr (from, ':') != NULL ? strrchr (from, ':') + 1 : from;
  g_autofree char *joined = g_build_filename ("/", export != NULL ? export : tail, root, path + strlen (point), NULL);
  g_autofree char *remote = g_canonicalize_filename (joined, "/");
  g_autofree char *pattern = g_strdup_printf ("^v\\d +(\\S+) +\\S+ +%u:%u +(\\S+)", major (device), minor (device));
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  add_key (keys, "remote:%" G_GUINT64_FORMAT ":%s", inode, remote);
  if (volumes != NULL && g_regex_match (regex, volumes, 0, &match))
    {
      g_autofree char *volume = g_match_info_expand_references (match, "\\1:\\2", NULL);

      add_key (keys, "nfs:%s|inode:%" G_GUINT64_FORMAT, volume, inode);
    }
}

static void
add_if_remote (GPtrArray *keys, dev_t device, const char *path, guint64 inode)
{
  g_autoptr (GPtrArray) mounts = vm_identity_read_mounts ("proc/self/mountinfo");

  for (guint i = 0; i < mounts->len; i++)
    {
      struct libmnt_fs *mount = mounts->pdata[i];
      const char *point = mnt_fs_get_target (mount);

      if (mnt_fs_get_devno (mount) == device && g_str_has_prefix (path, point)
          && (path[strlen (point)] == '/' || g_str_equal (point, "/"))
          && g_regex_match_simple ("^(nfs4?|cifs|smb3|ceph|9p|virtiofs|lustre|gpfs|beegfs|fuse(\\..*)?)$",
                                   mnt_fs_get_fstype (mount), 0, 0))
        add_remote_file (keys, mount, path, inode);
    }
}

static char *
build_device_directory (guint major_number, guint minor_number)
{
  g_autofree char *number = g_strdup_printf ("%u:%u", major_number, minor_number);

  return g_build_filename (vm_identity_get_root (), "sys/dev/block", number, NULL);
}

/* @path has no symbolic links. */
static void
add_file (GPtrArray *keys, dev_t device, guint64 inode, const char *path)
{
  g_autofree char *directory = build_device_directory (major (device), minor (device));
  g_autofree char *number = g_path_get_basename (directory),
                  *part = g_strdup_printf ("inode:%" G_GUINT64_FORMAT, inode);
  g_autoptr (GPtrArray) outer = g_ptr_array_new_with_free_func (g_free);

  add_local (outer, number);
  if (g_file_test (directory, G_FILE_TEST_EXISTS))
    add_device (outer, directory, NULL);
  else if (path != NULL)
    add_if_remote (keys, device, path, inode);
  add_contained (keys, outer, part);
}

static void
add_loop (GPtrArray *keys, const char *directory, const char *node)
{
  g_autofree char *name = g_path_get_basename (directory), *usual = g_build_filename ("/dev", name, NULL);
  g_autofree char *path = read_value (directory, "loop/backing_file");
  g_autoptr (GPtrArray) file = g_ptr_array_new_with_free_func (g_free);
  int fd = path != NULL ? open (node != NULL ? node : usual, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
  struct loop_info64 info;

  if (fd < 0)
    return;
  if (ioctl (fd, LOOP_GET_STATUS64, &info) == 0)
    {
      g_autofree char *part = g_strdup_printf ("offset:%" G_GUINT64_FORMAT, (guint64) info.lo_offset);

      add_file (info.lo_offset == 0 ? keys : file, info.lo_device, info.lo_inode, path);
      add_contained (keys, file, part);
    }
  close (fd);
}

/* QEMU can open the same LUN without the kernel. */
static void
add_iscsi_lun (GPtrArray *keys, const char *directory)
{
  g_auto (GStrv) parts = g_regex_split_simple ("/(session\\d+)/target[^/]+/\\d+:\\d+:\\d+:(\\d+)/", directory, 0, 0);
  g_autofree char *session = NULL, *target = NULL;

  if (g_strv_length (parts) < 3)
    return;
  session = g_build_filename (vm_identity_get_root (), "sys/class/iscsi_session", parts[1], NULL);
  target = read_value (session, "targetname");
  if (target != NULL)
    add_key (keys, "iscsi:%s/%s", target, parts[2]);
}

/* The IDs of a whole disk. QEMU gives the local disks of all its machines the same default IDs. */
static void
add_hardware (GPtrArray *keys, const char *directory)
{
  static const char *const attributes[] = { "wwid", "device/wwid", "serial" };
  g_autofree char *name = g_path_get_basename (directory), *size = read_value (directory, "size");
  g_autofree char *pool = read_value (directory, "device/pool"), *image = read_value (directory, "device/name");

  for (guint i = 0; i < G_N_ELEMENTS (attributes); i++)
    {
      g_autofree char *id = read_value (directory, attributes[i]);

      if (id != NULL && !g_regex_match_simple ("QEMU.*(QM\\d{5}|drive-)|^\\w+\\.0+$", id, 0, 0))
        add_key (keys, "wwid:%s", id);
    }
  if (g_str_has_prefix (name, "rbd") && pool != NULL && image != NULL)
    add_key (keys, "rbd:%s/%s", pool, image);
  if (g_str_has_prefix (name, "drbd") && size != NULL)
    add_key (keys, "drbd:%s:%s", name, size);
  add_iscsi_lun (keys, directory);
}

/* Multipath, RAID and encryption stand for their whole disks. A logical volume is a part of them. */
static void
add_stacked (GPtrArray *keys, const char *directory)
{
  g_autofree char *slaves = g_build_filename (directory, "slaves", NULL), *part = NULL;
  g_autofree char *uuid = read_value (directory, "dm/uuid"), *name = read_value (directory, "dm/name");
  g_autoptr (GPtrArray) below = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GDir) entries = g_dir_open (slaves, 0, NULL);
  gboolean has_id = FALSE;
  const char *entry;

  if (uuid != NULL && g_str_has_prefix (uuid, "part"))
    part = g_strdup_printf ("part:%" G_GUINT64_FORMAT, g_ascii_strtoull (uuid + strlen ("part"), NULL, 10));
  else if (uuid == NULL || !(g_str_has_prefix (uuid, "mpath-") || g_str_has_prefix (uuid, "CRYPT-")))
    part = g_strdup (uuid != NULL ? uuid : name);
  while (entries != NULL && (entry = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *slave = g_build_filename (slaves, entry, NULL);

      add_device (part != NULL ? below : keys, slave, NULL);
    }
  add_contained (keys, below, part);
  for (guint i = 0; i < below->len; i++)
    has_id |= !vm_identity_is_local (below->pdata[i]);
  /* Nodes that were installed from one image have the same UUIDs on their own disks, so a disk's ID goes first. */
  if (uuid != NULL && g_str_has_prefix (uuid, "LVM-") && !has_id)
    add_key (keys, "%s", uuid);
  /* The map may have lost all paths. It writes the kernel's prefixes "naa." and "eui." as digits. */
  if (uuid != NULL && (g_str_has_prefix (uuid, "mpath-3") || g_str_has_prefix (uuid, "mpath-2")))
    add_key (keys, "wwid:%s.%s", uuid[6] == '3' ? "naa" : "eui", uuid + 7);
}

/* @directory is in /sys. @node (nullable) is a device file for it. */
static void
add_device (GPtrArray *keys, const char *directory, const char *node)
{
  g_autofree char *real = realpath (directory, NULL);
  g_autofree char *number = real != NULL ? read_value (real, "dev") : NULL;
  g_autofree char *partition = real != NULL ? read_value (real, "partition") : NULL;

  if (number == NULL)
    return;
  add_local (keys, number);
  if (partition != NULL)
    {
      g_autofree char *parent = g_path_get_dirname (real), *part = g_strconcat ("part:", partition, NULL);
      g_autoptr (GPtrArray) whole = g_ptr_array_new_with_free_func (g_free);

      add_device (whole, parent, NULL);
      add_contained (keys, whole, part);
      return;
    }
  add_hardware (keys, real);
  add_loop (keys, real, node);
  add_stacked (keys, real);
}

/* @path is a file, a block device, or a link to one in /proc. Returns: (nullable): NULL if it does not exist */
char **
vm_identity_of_path (const char *path)
{
  int fd = open (path, O_PATH | O_CLOEXEC);
  g_autofree char *link = g_strdup_printf ("/proc/self/fd/%d", fd), *real = g_file_read_link (link, NULL);
  GPtrArray *keys = NULL;
  struct statx info;

  if (fd < 0)
    return NULL;
  if (statx (fd, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, STATX_TYPE | STATX_INO, &info) == 0)
    keys = g_ptr_array_new ();
  if (keys != NULL && S_ISREG (info.stx_mode))
    add_file (keys, makedev (info.stx_dev_major, info.stx_dev_minor), info.stx_ino, real);
  if (keys != NULL && S_ISBLK (info.stx_mode))
    {
      g_autofree char *directory = build_device_directory (info.stx_rdev_major, info.stx_rdev_minor);
      g_autofree char *number = g_path_get_basename (directory);

      add_local (keys, number);
      add_device (keys, directory, link);
    }
  close (fd);
  return keys != NULL ? finish (keys) : NULL;
}

/* Btrfs and ZFS show no device, but derive an ID from their UUID. Cloned nodes share that of the root file system. */
static void
add_pool (GPtrArray *keys, const char *directory, const struct stat *info)
{
  struct statfs system;
  struct stat root;

  if (stat (vm_identity_get_root (), &root) == 0 && root.st_dev != info->st_dev && statfs (directory, &system) == 0
      && ((guint32) system.f_type == BTRFS_SUPER_MAGIC || system.f_type == ZFS_SUPER_MAGIC))
    add_key (keys, "pool:%x:%x|inode:%" G_GUINT64_FORMAT, (guint) system.f_fsid.__val[0],
             (guint) system.f_fsid.__val[1], (guint64) info->st_ino);
}

/* Like vm_identity_of_path(), but the keys still match after a file was restored from a backup, or a DRBD device has
 * grown. Unlike the rest of this file, it may wait for a file server. */
char **
vm_identity_of_place (const char *path)
{
  g_auto (GStrv) own = vm_identity_of_path (path);
  g_autofree char *real = own != NULL ? realpath (path, NULL) : NULL;
  g_autofree char *directory = real != NULL ? g_path_get_dirname (real) : NULL;
  g_autoptr (GPtrArray) outer = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GRegex) unstable = NULL;
  gboolean is_nfs = FALSE;
  GPtrArray *keys;
  struct stat info;

  if (real == NULL)
    return NULL;
  keys = g_ptr_array_new ();
  for (guint i = 0; own[i] != NULL; i++)
    {
      add_key (keys, "%s", own[i]);
      is_nfs |= g_str_has_prefix (own[i], "nfs:");
    }
  if (g_file_test (real, G_FILE_TEST_IS_REGULAR) && stat (directory, &info) == 0)
    {
      add_file (outer, info.st_dev, info.st_ino, real);
      add_pool (outer, directory, &info);
      add_contained (keys, outer, strrchr (real, '/'));
    }
  /* With SMB and FUSE, each client may invent its own inode numbers. */
  unstable = g_regex_new (is_nfs ? "^(drbd:\\w+):\\d+" : "^(drbd:\\w+|remote):\\d+", 0, 0, NULL);
  for (guint i = 0; i < keys->len; i++)
    {
      g_autofree char *key = keys->pdata[i];

      keys->pdata[i] = g_regex_replace (unstable, key, -1, 0, "\\1", 0, NULL);
    }
  return finish (keys);
}

/* Returns the keys of all disks and logical volumes that this node has now. It opens none of them. */
char **
vm_identity_of_attached (void)
{
  g_autofree char *all = g_build_filename (vm_identity_get_root (), "sys/dev/block", NULL);
  g_autoptr (GDir) entries = g_dir_open (all, 0, NULL);
  GPtrArray *keys = g_ptr_array_new ();
  const char *number;

  while (entries != NULL && (number = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *link = g_build_filename (all, number, NULL), *real = realpath (link, NULL);
      g_autofree char *uuid = read_value (link, "dm/uuid");

      add_local (keys, number);
      if (real != NULL)
        add_hardware (keys, real);
      if (uuid != NULL)
        add_key (keys, "%s", uuid);
    }
  return finish (keys);
}

static void
resolved_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

static gboolean
cancel_cb (gpointer cancellable)
{
  g_cancellable_cancel (cancellable);
  return G_SOURCE_REMOVE;
}

/* Gives up soon, because a dead name server must not delay a start. Returns: GInetAddress */
static GList *
resolve (const char *host)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  g_autoptr (GResolver) resolver = g_resolver_get_default ();
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GSource) timeout = g_timeout_source_new (RESOLVE_MS);
  g_autoptr (GAsyncResult) result = NULL;

  g_source_set_callback (timeout, cancel_cb, cancellable, NULL);
  g_source_attach (timeout, context);
  g_main_context_push_thread_default (context);
  g_resolver_lookup_by_name_async (resolver, host, cancellable, resolved_cb, &result);
  while (result == NULL)
    g_main_context_iteration (context, TRUE);
  g_main_context_pop_thread_default (context);
  g_source_destroy (timeout);
  return g_resolver_lookup_by_name_finish (resolver, result, NULL);
}

static void
add_server (GPtrArray *keys, const char *host, const char *what)
{
  g_autofree char *lower = g_ascii_strdown (host, -1);
  g_autolist (GInetAddress) addresses = resolve (host);
  gboolean is_local = FALSE;

  for (GList *link = addresses; link != NULL; link = link->next)
    {
      g_autofree char *address = g_inet_address_to_string (link->data);
      gboolean is_loopback = g_inet_address_get_is_loopback (link->data);

      add_key (keys, "server:%s:%s", is_loopback ? g_get_host_name () : address, what);
      is_local |= is_loopback;
    }
  if (!is_local)
    add_key (keys, "server:%s:%s", lower, what);
}

/* The arguments are those of a <source>, and all but @protocol are nullable. @host may be the path of a socket. */
char **
vm_identity_of_network_disk (const char *protocol, const char *host, const char *port, const char *name)
{
  GPtrArray *keys = g_ptr_array_new ();
  const char *image = name != NULL ? name : "";
  const char *usual_port = g_str_equal (protocol, "nbd") ? "10809" : "";
  g_autofree char *what = g_strjoin (":", protocol, port != NULL ? port : usual_port, image, NULL);

  /* These have many servers, and any of them may be named. */
  if (g_str_equal (protocol, "rbd"))
    add_key (keys, "rbd:%s%s", strchr (image, '/') == NULL ? "rbd/" : "", image);
  else if (g_str_equal (protocol, "iscsi"))
    add_key (keys, "iscsi:%s%s", image, strchr (image, '/') == NULL ? "/0" : "");
  else if (g_str_equal (protocol, "gluster") || host == NULL)
    add_key (keys, "%s:%s", protocol, image);
  else if (*host == '/')
    add_key (keys, "server:%s:%s:%s", g_get_host_name (), host, what);
  else
    add_server (keys, host, what);
  return finish (keys);
}

static gboolean
contains (const char *outer, const char *inner)
{
  return g_str_has_prefix (inner, outer) && (inner[strlen (outer)] == '\0' || inner[strlen (outer)] == '|');
}

/* Returns: whether two disks are the same, or one contains the other */
gboolean
vm_identity_overlaps (const char *const *first, const char *const *second)
{
  for (guint i = 0; first[i] != NULL; i++)
    for (guint j = 0; second[j] != NULL; j++)
      if (contains (first[i], second[j]) || contains (second[j], first[i]))
        return TRUE;
  return FALSE;
}

/* Returns: whether only this machine can have @key */
gboolean
vm_identity_is_local (const char *key)
{
  return g_str_has_prefix (key, LOCAL);
}

/* Containers have boot IDs of their own, but share the devices of their kernel. So they count as one machine. */
gboolean
vm_identity_is_in_container (void)
{
  g_autofree char *path = g_build_filename (vm_identity_get_root (), BOOT_ID, NULL);
  g_autofree char *directory = g_path_get_dirname (path);
  struct stat file, parent;

  return stat (path, &file) == 0 && stat (directory, &parent) == 0 && file.st_dev != parent.st_dev;
}
