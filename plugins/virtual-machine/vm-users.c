/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cluster-error.h"
#include "vm-disks.h"
#include "vm-identity.h"
#include "vm-xml.h"

/*
 * QEMU's guests are found without libvirtd, which may be down or hang. The kernel says which files a process has open.
 * libvirt's status file adds the network disks, and says how each disk is used. That file is not a public interface.
 * Without it, every file that is open for writing counts as an exclusive disk.
 */

#define STATUS_DIRECTORY "/run/libvirt/qemu"
#define SUFFIX ".disks"

/* A file with the disks of a guest that is about to start. Its lock ends with the monitor. */
struct _VmAnnouncement
{
  char *path;
  int fd;
};

static const char *
get_directory (const char *usual)
{
#if CLUSTER_TEST_BUILD
  if (g_getenv ("CLUSTER_GUEST_DIR") != NULL)
    return g_getenv ("CLUSTER_GUEST_DIR");
#endif
  return usual;
}

static GVariant *
describe (const char *name, const char *uuid, const GPtrArray *disks, const char *starter, guint64 memory)
{
  g_autofree char *valid = g_utf8_make_valid (name, -1);

  return g_variant_new_parsed ("{'name': <%s>, 'uuid': <%s>, 'disks': %v, 'starter': <%s>, 'memory': <%t>}", valid,
                               uuid != NULL ? uuid : "", vm_disks_serialize (disks), starter, memory);
}

static void
add_announced (GVariantBuilder *guests)
{
  g_autoptr (GDir) entries = g_dir_open (get_directory (VM_RUN_DIRECTORY), 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (get_directory (VM_RUN_DIRECTORY), name, NULL), *text = NULL;
      int fd = g_str_has_suffix (name, SUFFIX) ? open (path, O_RDONLY | O_CLOEXEC) : -1;
      g_autoptr (GVariant) guest = NULL;

      if (fd < 0)
        continue;
      if (flock (fd, LOCK_SH | LOCK_NB) != 0 && g_file_get_contents (path, &text, NULL, NULL))
        guest = g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);
      close (fd);
      if (guest != NULL)
        g_variant_builder_add_value (guests, guest);
    }
}

/* Returns: the process IDs of guests -> their status files */
static GHashTable *
read_statuses (void)
{
  GHashTable *statuses = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GDir) entries = g_dir_open (get_directory (STATUS_DIRECTORY), 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (get_directory (STATUS_DIRECTORY), name, NULL), *text = NULL;
      char *pid = g_str_has_suffix (name, ".xml") && g_file_get_contents (path, &text, NULL, NULL)
                    ? vm_xml_get (text, "/domstatus/@pid")
                    : NULL;

      if (pid != NULL)
        g_hash_table_insert (statuses, pid, g_steal_pointer (&text));
    }
  return statuses;
}

/* The mode of a descriptor's link says how it was opened. */
static gboolean
is_written (const char *link)
{
  struct stat info;

  return lstat (link, &info) == 0 && (info.st_mode & S_IWUSR) != 0;
}

/* Returns: the paths that the process has open -> their links in /proc */
static GHashTable *
list_files (const char *pid)
{
  GHashTable *files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *directory = g_build_filename ("/proc", pid, "fd", NULL);
  g_autoptr (GDir) entries = g_dir_open (directory, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *link = g_build_filename (directory, name, NULL), *path = g_file_read_link (link, NULL);

      if (path != NULL && *path == '/' && (is_written (link) || !g_hash_table_contains (files, path)))
        g_hash_table_insert (files, g_steal_pointer (&path), g_steal_pointer (&link));
    }
  return files;
}

static gboolean
is_listed (const GPtrArray *disks, char **keys)
{
  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];

      if (disk->keys != NULL && g_strv_equal ((const char *const *) disk->keys, (const char *const *) keys))
        return TRUE;
    }
  return FALSE;
}

static gboolean
has_unknown (const GPtrArray *disks, VmDiskUse use)
{
  for (guint i = 0; i < disks->len; i++)
    if (((VmDisk *) disks->pdata[i])->keys == NULL && ((VmDisk *) disks->pdata[i])->use == use)
      return TRUE;
  return FALSE;
}

/* These include the disks that the status file names by a symbolic link, or as a LUN of a pool. */
static void
add_other_files (GPtrArray *disks, GHashTable *files)
{
  VmDiskUse written = has_unknown (disks, VM_DISK_SHARED) ? VM_DISK_SHARED : VM_DISK_WRITTEN;
  VmDiskUse read = has_unknown (disks, VM_DISK_BACKING) ? VM_DISK_BACKING : VM_DISK_READ;
  GHashTableIter iter;
  gpointer path, link;

  g_hash_table_iter_init (&iter, files);
  while (g_hash_table_iter_next (&iter, &path, &link))
    {
      VmDisk disk = { .use = is_written (link) ? written : read };
      g_auto (GStrv) keys = disk.use != VM_DISK_READ ? vm_identity_of_path (link) : NULL;

      if (keys == NULL || keys[0] == NULL || is_listed (disks, keys))
        continue;
      disk.name = g_utf8_make_valid (path, -1);
      disk.keys = g_steal_pointer (&keys);
      g_ptr_array_add (disks, g_memdup2 (&disk, sizeof disk));
    }
}

/* @status is nullable. */
static void
add_process (GVariantBuilder *guests, const char *pid, const char *command, const char *status)
{
  g_autoptr (GHashTable) files = list_files (pid);
  g_autoptr (GPtrArray) disks = NULL;
  g_auto (GStrv) names = vm_xml_list (status, "/domstatus/domain/name | /domstatus/domain/uuid");
  g_autofree char *unnamed = g_strdup_printf ("%s[%s]", command, pid);
  g_autofree char *kib = vm_xml_get (status, "/domstatus/domain/currentMemory");
  guint64 memory = kib != NULL ? g_ascii_strtoull (kib, NULL, 10) * 1024 : 0;
  gboolean is_named = g_strv_length (names) == 2;

  /* It has exited, and libvirtd has not noticed. */
  if (g_hash_table_size (files) == 0)
    return;
  disks = vm_disks_list_open (status, files);
  add_other_files (disks, files);
  g_variant_builder_add_value (guests,
                               describe (is_named ? names[0] : unnamed, is_named ? names[1] : NULL, disks, "", memory));
}

static void
add_processes (GVariantBuilder *guests)
{
  g_autoptr (GHashTable) statuses = read_statuses ();
  g_autoptr (GDir) entries = g_dir_open ("/proc", 0, NULL);
  const char *pid;

  while (entries != NULL && (pid = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename ("/proc", pid, "comm", NULL), *command = NULL;
      const char *status = g_hash_table_lookup (statuses, pid);

      if (!g_ascii_isdigit (*pid) || !g_file_get_contents (path, &command, NULL, NULL))
        continue;
      g_strchomp (command);
      if (status != NULL || g_str_has_prefix (command, "qemu-system") || g_str_equal (command, "qemu-kvm")
          || g_str_equal (command, "kvm"))
        add_process (guests, pid, command, status);
    }
}

static gboolean
add_domains (GVariantBuilder *guests, const char *uri, GError **error)
{
  g_autoptr (virConnect) connection = vm_libvirt_connect (uri, error);
  g_autofree virDomain **domains = NULL;
  int count;

  if (connection == NULL)
    return FALSE;
  count = virConnectListAllDomains (connection, &domains, VIR_CONNECT_LIST_DOMAINS_ACTIVE);
  for (int i = 0; i < count; i++)
    {
      g_autoptr (virDomain) domain = domains[i];
      g_autofree char *live = virDomainGetXMLDesc (domain, 0), *uuid = vm_xml_get (live, "/domain/uuid");
      g_autoptr (GPtrArray) disks = vm_disks_list (live, connection);

      g_variant_builder_add_value (guests,
                                   describe (virDomainGetName (domain), uuid, disks, "", vm_xml_get_memory (live)));
    }
  return count >= 0 || vm_libvirt_fail (error, _ ("cannot list the guests"));
}

/* Makes vm_users_list() report the @disks of @domain, in every monitor of this node, until the result is freed. */
VmAnnouncement *
vm_users_announce (VmGuest *guest, virDomain *domain, const GPtrArray *disks, GError **error)
{
  g_autoptr (VmAnnouncement) self = g_new0 (VmAnnouncement, 1);
  g_autoptr (GVariant) description = NULL;
  g_autofree char *text = NULL;
  char uuid[VIR_UUID_STRING_BUFLEN] = "";

  virDomainGetUUIDString (domain, uuid);
  description = g_variant_ref_sink (
    describe (virDomainGetName (domain), uuid, disks, cluster_resource_get_id (guest->resource), 0));
  text = g_variant_print (description, TRUE);
  self->path = vm_guest_build_path (guest, VM_RUN_DIRECTORY, SUFFIX);
  self->fd = -1;
  if (!g_file_set_contents_full (self->path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, error))
    return NULL;
  self->fd = open (self->path, O_RDONLY | O_CLOEXEC);
  if (self->fd >= 0 && flock (self->fd, LOCK_EX) == 0)
    return g_steal_pointer (&self);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", self->path, g_strerror (errno));
  return NULL;
}

void
vm_announcement_free (VmAnnouncement *self)
{
  g_unlink (self->path);
  if (self->fd >= 0)
    close (self->fd);
  g_free (self->path);
  g_free (self);
}

/*
 * Returns: (transfer floating) (nullable): the answer to VM_USERS_VERB. Each of its `guests` has a `name`, a `uuid`,
 * `disks`, `memory` in bytes, and as its `starter` the ID of the resource that is about to start it, if any.
 */
GVariant *
vm_users_list (const char *uri, GError **error)
{
  g_auto (GVariantBuilder) guests = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  /* In this order, because an announcement ends only when its guest runs. */
  add_announced (&guests);
  add_processes (&guests);
  if (!g_str_has_prefix (uri, "qemu") && !add_domains (&guests, uri, error))
    return NULL;
  return g_variant_new_parsed ("{'guests': %v}", g_variant_builder_end (&guests));
}
