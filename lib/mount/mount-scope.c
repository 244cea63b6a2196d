/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "mount-scope.h"

/*
 * A block device that only the resource has mounted is exclusive: every mount of it is a copy. A bind mount or an NFS
 * export shares its superblock with unrelated mounts, whose users must be left alone. Its copies are the mounts in
 * other namespaces that show the same directory.
 */
struct _MountScope
{
  char *mount_point;
  const MountSource *source;
  gboolean is_exclusive;
  dev_t device;        /* of the superblock */
  GHashTable *ids;     /* set of mount IDs */
  GArray *copies;      /* (element-type MountCopy) */
  GHashTable *holders; /* set of the mount namespaces that have a copy */
};

static void
copy_clear (gpointer data)
{
  g_free (((MountCopy *) data)->target);
}

/**
 * mount_scope_new:
 * @mount_point: full path
 * @source: what the resource mounts; must outlive the scope
 * @is_exclusive: whether older mounts of a block device also count as copies
 *
 * Call it before unmounting: the order of the mounts tells whether the device was in use before the resource's mount.
 *
 * Returns: (transfer full): a scope that is empty until mount_scope_refresh()
 */
MountScope *
mount_scope_new (const char *mount_point, const MountSource *source, gboolean is_exclusive)
{
  MountScope *self = g_new0 (MountScope, 1);
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *own = mount_table_get_own (table, mount_point, source->path, source->is_block);
  struct stat info;

  self->mount_point = g_strdup (mount_point);
  self->source = source;
  self->ids = g_hash_table_new (NULL, NULL);
  self->holders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->copies = g_array_new (FALSE, FALSE, sizeof (MountCopy));
  g_array_set_clear_func (self->copies, copy_clear);
  self->is_exclusive = source->is_block && stat (source->path, &info) == 0;
  if (self->is_exclusive)
    self->device = info.st_rdev;
  for (guint i = 0; !is_exclusive && self->is_exclusive && i < table->len && table->pdata[i] != own; i++)
    self->is_exclusive = !mount_entry_is_of (table->pdata[i], source->path);
  return self;
}

/**
 * mount_scope_free:
 * @self: (transfer full): a scope
 *
 * Frees @self.
 */
void
mount_scope_free (MountScope *self)
{
  g_free (self->mount_point);
  g_hash_table_unref (self->ids);
  g_array_unref (self->copies);
  g_hash_table_unref (self->holders);
  g_free (self);
}

/* @own: (nullable): the resource's mount in @own_table */
static gboolean
is_copy (MountScope *self, const MountEntry *entry, GPtrArray *own_table, const MountEntry *own)
{
  /* btrfs shows an anonymous device number. */
  if (self->is_exclusive)
    return entry->device == self->device
           || (g_strcmp0 (entry->type, "btrfs") == 0 && mount_entry_is_of (entry, self->source->path));
  if (own == NULL || entry->device != own->device || !mount_path_is_within (entry->root, own->root))
    return FALSE;
  if (g_str_equal (entry->target, own->target))
    return TRUE;
  /* If the directory is also reachable through another mount of the node, the entry may be a copy of that one. */
  for (guint i = 0; i < own_table->len; i++)
    {
      const MountEntry *other = own_table->pdata[i];

      if (other != own && other->device == own->device && mount_path_is_within (entry->root, other->root))
        return FALSE;
    }
  return TRUE;
}

/* The paths in the table of a process in a chroot are not those of its namespace. */
static gboolean
is_chrooted (const char *process)
{
  g_autofree char *link = g_build_filename (process, "root", NULL);
  g_autofree char *root = g_file_read_link (link, NULL);

  return g_strcmp0 (root, "/") != 0;
}

/* @name: an entry of /proc. Returns: (nullable): the identity of its mount namespace */
static char *
read_namespace (const char *name)
{
  g_autofree char *link = g_build_filename ("/proc", name, "ns", "mnt", NULL);

  return g_file_read_link (link, NULL);
}

static void
add_namespace (MountScope *self, pid_t pid, const char *process, GPtrArray *own_table, const MountEntry *own)
{
  g_autoptr (GPtrArray) table = mount_table_read (process);

  /* Newest first: that is the order in which they can be unmounted. */
  for (guint i = table->len; i-- > 0;)
    {
      const MountEntry *entry = table->pdata[i];
      MountCopy copy = { .pid = pid };

      if (!is_copy (self, entry, own_table, own) || !g_hash_table_add (self->ids, GINT_TO_POINTER (entry->id)))
        continue;
      if (is_chrooted (process) || g_str_equal (entry->target, "/") || mount_table_get_cover (table, entry) != NULL)
        continue;
      copy.target = g_strdup (entry->target);
      g_array_append_val (self->copies, copy);
    }
}

/**
 * mount_scope_refresh:
 * @self: a scope
 *
 * Reads the mount table of every mount namespace that has a process. The kernel reuses mount IDs, so call it before
 * each search for users.
 */
void
mount_scope_refresh (MountScope *self)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GDir) processes = g_dir_open ("/proc", 0, NULL);
  const MountEntry *own = mount_table_get_own (table, self->mount_point, self->source->path, self->source->is_block);
  const char *name;

  g_hash_table_remove_all (self->ids);
  g_hash_table_remove_all (self->holders);
  g_array_set_size (self->copies, 0);
  if (own != NULL)
    g_hash_table_add (self->ids, GINT_TO_POINTER (own->id));
  if (own != NULL && !self->is_exclusive)
    self->device = own->device;
  while (processes != NULL && (name = g_dir_read_name (processes)) != NULL)
    {
      g_autofree char *process = g_build_filename ("/proc", name, NULL);
      g_autofree char *namespace = g_ascii_isdigit (*name) ? read_namespace (name) : NULL;
      guint n_before = g_hash_table_size (self->ids);

      if (namespace == NULL || g_hash_table_contains (seen, namespace))
        continue;
      add_namespace (self, (pid_t) g_ascii_strtoll (name, NULL, 10), process, table, own);
      if (g_hash_table_size (self->ids) > n_before)
        g_hash_table_add (self->holders, g_strdup (namespace));
      if (!is_chrooted (process))
        g_hash_table_add (seen, g_steal_pointer (&namespace));
    }
}

/* Does not call into the file system, so it also works after the kernel has shut that down. Returns: the mount ID, or
 * -1 */
static int
read_mount_id (const char *link)
{
  int fd = open (link, O_PATH | O_CLOEXEC);
  g_autofree char *path = g_strdup_printf (MOUNT_OWN_PROCESS "/fdinfo/%d", fd);
  g_autofree char *text = NULL;
  const char *field = NULL;

  if (fd < 0)
    return -1;
  if (g_file_get_contents (path, &text, NULL, NULL))
    field = strstr (text, "mnt_id:");
  close (fd);
  return field != NULL ? (int) g_ascii_strtoll (field + strlen ("mnt_id:"), NULL, 10) : -1;
}

/**
 * mount_scope_has_file:
 * @self: a scope
 * @link: a link in /proc to an open file or directory
 *
 * Uses cached attributes only, so it does not wait for a file server.
 *
 * Returns: whether the file was opened through one of the mounts
 */
gboolean
mount_scope_has_file (MountScope *self, const char *link)
{
  struct statx status;
  gboolean is_known = statx (AT_FDCWD, link, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, STATX_MNT_ID, &status) == 0;
  int id;

  /* This also finds the users of a lazily unmounted copy, which is in no table. */
  if (is_known && self->is_exclusive && makedev (status.stx_dev_major, status.stx_dev_minor) == self->device)
    return TRUE;
  id = is_known && (status.stx_mask & STATX_MNT_ID) != 0 ? (int) status.stx_mnt_id : read_mount_id (link);
  return g_hash_table_contains (self->ids, GINT_TO_POINTER (id));
}

/**
 * mount_scope_has_superblock:
 * @self: a scope
 * @device: a device number as /proc/PID/maps shows it
 *
 * Returns: %FALSE when a file on that device cannot be in the scope
 */
gboolean
mount_scope_has_superblock (MountScope *self, dev_t device)
{
  return device == self->device || (self->is_exclusive && major (device) == 0);
}

/**
 * mount_scope_get_copies:
 * @self: a scope
 *
 * Returns: (transfer none) (element-type MountCopy): the copies that the last refresh found
 */
GArray *
mount_scope_get_copies (MountScope *self)
{
  return self->copies;
}

/**
 * mount_scope_list_holders:
 * @self: a scope
 *
 * A mount namespace ends with its last process, and its mounts with it. That is the only way to remove a copy that is
 * locked in a user namespace or hidden under another mount.
 *
 * Returns: (transfer full) (element-type pid_t): the processes of the namespaces in which the last refresh found a
 * copy; none if the node's own namespace has one
 */
GArray *
mount_scope_list_holders (MountScope *self)
{
  GArray *holders = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autoptr (GDir) processes = g_dir_open ("/proc", 0, NULL);
  g_autofree char *own = read_namespace ("self");
  g_autofree char *init = read_namespace ("1");
  const char *name;

  if (own == NULL || g_hash_table_contains (self->holders, own)
      || (init != NULL && g_hash_table_contains (self->holders, init)))
    return holders;
  while (processes != NULL && (name = g_dir_read_name (processes)) != NULL)
    {
      g_autofree char *namespace = g_ascii_isdigit (*name) ? read_namespace (name) : NULL;
      pid_t pid = (pid_t) g_ascii_strtoll (name, NULL, 10);

      if (namespace != NULL && g_hash_table_contains (self->holders, namespace))
        g_array_append_val (holders, pid);
    }
  return holders;
}
