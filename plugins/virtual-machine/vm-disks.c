/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "vm-disks.h"
#include "vm-identity.h"
#include "vm-xml.h"

#define POOL_STATUS_PATH "/run/libvirt/storage/%s.xml"
/* libvirt's limit. It also ends a chain that refers to itself. */
#define CHAIN_MAX 200

typedef struct
{
  GPtrArray *disks;
  virConnect *connection; /* (nullable) */
  gboolean is_open;       /* the XML is that of a running guest, so it has the whole chains */
  GHashTable *files;      /* (nullable): the paths that the guest has open -> their links in /proc */

  /* Of the present drive. */
  VmDisk drive;
  guint depth;
} Walk;

static VmDisk *
add_disk (Walk *self, const char *name, VmDiskUse use, const VmDisk *overlay)
{
  VmDisk *disk = g_memdup2 (&self->drive, sizeof *disk);

  disk->name = g_utf8_make_valid (name, -1);
  disk->target = g_strdup (self->drive.target);
  disk->overlay = overlay != NULL ? g_strdup (overlay->name) : NULL;
  disk->use = use;
  g_ptr_array_add (self->disks, disk);
  return disk;
}

/* The path of a running guest may have become another file, and looking it up may hang. So the open file counts. If it
 * has another name, the disk gets no keys here, and the caller finds it among the open files. */
static VmDisk *
set_path (Walk *self, VmDisk *disk, const char *path)
{
  const char *link = self->files != NULL ? g_hash_table_lookup (self->files, path) : NULL;

  disk->path = g_strdup (path);
  if (self->files == NULL || link != NULL || g_str_has_prefix (path, "/dev/"))
    disk->keys = vm_identity_of_path (link != NULL ? link : path);
  return disk;
}

/* Sets @path to NULL if the volume does not exist. Returns: (nullable): the XML of the pool */
static char *
ask_for_volume (virConnect *connection, const char *pool_name, const char *name, char **path)
{
  virStoragePool *pool = virStoragePoolLookupByName (connection, pool_name);
  virStorageVol *volume = pool != NULL ? virStorageVolLookupByName (pool, name) : NULL;
  char *description = pool != NULL ? virStoragePoolGetXMLDesc (pool, 0) : NULL;

  *path = volume != NULL ? virStorageVolGetPath (volume) : NULL;
  g_clear_pointer (&volume, virStorageVolFree);
  g_clear_pointer (&pool, virStoragePoolFree);
  return description;
}

/* The same without libvirtd. The path is wrong for a LUN, which is then found among the guest's open files. */
static char *
guess_volume (const char *pool_name, const char *name, char **path)
{
  g_autofree char *status = g_strdup_printf (POOL_STATUS_PATH, pool_name), *directory = NULL;
  char *description = NULL;

  g_file_get_contents (status, &description, NULL, NULL);
  directory = vm_xml_get (description, "//pool/target/path");
  *path = directory != NULL ? g_build_filename (directory, name, NULL) : NULL;
  return description;
}

static void
set_volume (Walk *self, VmDisk *disk, const char *pool_name, const char *name, gboolean is_direct)
{
  g_autofree char *path = NULL;
  g_autofree char *pool = self->connection != NULL ? ask_for_volume (self->connection, pool_name, name, &path)
                                                   : guess_volume (pool_name, name, &path);
  g_autofree char *type = vm_xml_get (pool, "//pool/@type"), *source = vm_xml_get (pool, "//pool/source/name");
  g_autofree char *target = vm_xml_get (pool, "//pool/source/device/@path"), *remote = NULL;
  const char *lun = strrchr (name, ':');

  if (self->connection != NULL && path == NULL)
    return;
  if (source != NULL && (g_strcmp0 (type, "rbd") == 0 || g_strcmp0 (type, "gluster") == 0))
    remote = g_strjoin ("/", source, name, NULL);
  else if (target != NULL && lun != NULL && (is_direct || g_strcmp0 (type, "iscsi-direct") == 0))
    remote = g_strjoin ("/", target, lun + 1, NULL);
  if (remote != NULL)
    disk->keys = vm_identity_of_network_disk (g_str_has_prefix (type, "iscsi") ? "iscsi" : type, NULL, NULL, remote);
  else if (path != NULL)
    set_path (self, disk, path);
}

static VmDisk *
add_network_disk (Walk *self, const char *source, const char *protocol, VmDiskUse use, const VmDisk *overlay)
{
  g_autofree char *host = vm_xml_get (source, "/source/host/@name | /source/host/@socket");
  g_autofree char *port = vm_xml_get (source, "/source/host/@port"), *name = vm_xml_get (source, "/source/@name");
  g_autofree char *snapshot = vm_xml_get (source, "/source/snapshot/@name");
  g_autofree char *shown = g_strdup_printf ("%s://%s/%s", protocol, host != NULL ? host : "", name != NULL ? name : "");
  VmDisk *disk = add_disk (self, shown, snapshot != NULL ? VM_DISK_READ : use, overlay);

  disk->keys = vm_identity_of_network_disk (protocol, host, port, name);
  return disk;
}

/* @source (nullable) is a <source>. Returns: (nullable): NULL for an empty drive */
static VmDisk *
add_source (Walk *self, const char *source, VmDiskUse use, const VmDisk *overlay)
{
  g_autofree char *path = vm_xml_get (source, "/source/@*[(name()='file' or name()='dev') and . != '']");
  g_autofree char *pool = NULL, *volume = NULL, *protocol = NULL, *direct = NULL, *shown = NULL;
  VmDisk *disk;

  if (path != NULL)
    return set_path (self, add_disk (self, path, use, overlay), path);
  protocol = vm_xml_get (source, "/source/@protocol");
  if (protocol != NULL)
    return add_network_disk (self, source, protocol, use, overlay);
  pool = vm_xml_get (source, "/source/@pool");
  volume = vm_xml_get (source, "/source/@volume");
  if (pool == NULL || volume == NULL)
    return NULL;
  direct = vm_xml_get (source, "/source[@mode='direct']/@mode");
  shown = g_strjoin ("/", pool, volume, NULL);
  disk = add_disk (self, shown, use, overlay);
  set_volume (self, disk, pool, volume, direct != NULL);
  return disk;
}

/* @name is from the header of @overlay. Returns: (nullable): NULL for a kind of name that is not understood */
static VmDisk *
add_reference (Walk *self, const char *name, VmDiskUse use, const VmDisk *overlay)
{
  g_autofree char *directory = g_path_get_dirname (overlay->path), *path = NULL;
  g_autoptr (GUri) uri = strstr (name, "://") != NULL ? g_uri_parse (name, G_URI_FLAGS_NONE, NULL) : NULL;
  g_autofree char *port = uri != NULL && g_uri_get_port (uri) > 0 ? g_strdup_printf ("%d", g_uri_get_port (uri)) : NULL;
  VmDisk *disk;

  if (name[strcspn (name, ":/")] != ':')
    {
      path = g_path_is_absolute (name) ? g_strdup (name) : g_build_filename (directory, name, NULL);
      return set_path (self, add_disk (self, path, use, overlay), path);
    }
  /* The name itself is not shown, because it may have a password. */
  if (uri != NULL)
    path = g_strdup (g_uri_get_path (uri) + (*g_uri_get_path (uri) == '/'));
  else if (g_str_has_prefix (name, "rbd:"))
    path = g_strndup (name + 4, strcspn (name + 4, ":"));
  else
    return NULL;
  disk = add_disk (self, path, use, overlay);
  disk->keys = uri != NULL ? vm_identity_of_network_disk (g_uri_get_scheme (uri), g_uri_get_host (uri), port, path)
                           : vm_identity_of_network_disk ("rbd", NULL, NULL, path);
  return disk;
}

static VmDiskUse
get_backing_use (const VmDisk *overlay)
{
  return overlay->use == VM_DISK_READ ? VM_DISK_READ : VM_DISK_BACKING;
}

/* A guest can write any header into a raw disk, so only the declared @format (nullable) counts. */
static void
follow_header (Walk *self, const VmDisk *disk, const char *format, gboolean has_explicit_chain)
{
  g_auto (VmImage) image = { NULL };
  const VmDisk *backing;

  if (self->is_open || disk->path == NULL || g_strcmp0 (format, "qcow2") != 0 || ++self->depth > CHAIN_MAX)
    return;
  image = vm_image_read (disk->path);
  if (image.data_file != NULL)
    add_reference (self, image.data_file, disk->use, disk);
  backing = image.backing != NULL && !has_explicit_chain
              ? add_reference (self, image.backing, get_backing_use (disk), disk)
              : NULL;
  if (backing != NULL)
    follow_header (self, backing, image.backing_format, FALSE);
}

/* @layer is a <disk> or a <backingStore>. */
static void
add_layer (Walk *self, const char *layer, VmDiskUse use, const VmDisk *overlay)
{
  g_autofree char *source = vm_xml_dump (layer, "/*/source"), *next = vm_xml_dump (layer, "/*/backingStore");
  g_autofree char *format = self->is_open ? NULL : vm_xml_get (layer, "/*/driver/@type | /*/format/@type");
  const VmDisk *disk = add_source (self, source, use, overlay);

  if (disk == NULL)
    return;
  follow_header (self, disk, format, next != NULL);
  if (next != NULL)
    add_layer (self, next, get_backing_use (disk), disk);
}

/* A SCSI device that is passed through as a whole. Returns: (nullable): its block device */
static char *
find_scsi_device (const char *device)
{
  g_autofree char *adapter = vm_xml_get (device, "/hostdev/source/adapter/@name[starts-with(., 'scsi_host')]");
  g_autofree char *bus = vm_xml_get (device, "/hostdev/source/address/@bus"), *directory = NULL;
  g_autofree char *target = vm_xml_get (device, "/hostdev/source/address/@target");
  g_autofree char *unit = vm_xml_get (device, "/hostdev/source/address/@unit");
  g_autoptr (GDir) entries = NULL;
  const char *name;

  if (adapter == NULL || bus == NULL || target == NULL || unit == NULL)
    return NULL;
  directory =
    g_strdup_printf ("/sys/bus/scsi/devices/%s:%s:%s:%s/block", adapter + strlen ("scsi_host"), bus, target, unit);
  entries = g_dir_open (directory, 0, NULL);
  name = entries != NULL ? g_dir_read_name (entries) : NULL;
  return name != NULL ? g_build_filename ("/dev", name, NULL) : NULL;
}

static gboolean
has (const char *text, const char *xpath)
{
  g_autofree char *found = vm_xml_get (text, xpath);

  return found != NULL;
}

static void
add_drive (Walk *self, const char *device)
{
  g_autofree char *target = vm_xml_get (device, "/disk/target/@dev"), *passed = find_scsi_device (device);
  g_autofree char *copy = self->is_open ? vm_xml_dump (device, "/disk/mirror/source") : NULL;
  VmDiskUse use = has (device, "/*[readonly or @device='cdrom']") ? VM_DISK_READ
                  : has (device, "/*/transient")                  ? VM_DISK_BACKING
                  : has (device, "/*/shareable")                  ? VM_DISK_SHARED
                                                                  : VM_DISK_WRITTEN;

  self->depth = 0;
  self->drive = (VmDisk){ .target = target,
                          .is_removable = has (device, "/disk[@device='cdrom' or @device='floppy']"),
                          .is_optional = has (device, "/disk/source[@startupPolicy='optional']") };
  if (passed != NULL)
    set_path (self, add_disk (self, passed, use, NULL), passed);
  add_layer (self, device, use, NULL);
  add_source (self, copy, VM_DISK_WRITTEN, NULL);
}

static GPtrArray *
walk (Walk self, const char *text)
{
  g_auto (GStrv) devices = vm_xml_dump_all (text, "(/devices | /domain/devices | /domstatus/domain/devices)"
                                                  "/*[self::disk or self::hostdev[@type='scsi']]");

  self.disks = g_ptr_array_new_with_free_func ((GDestroyNotify) vm_disk_free);
  for (guint i = 0; devices[i] != NULL; i++)
    add_drive (&self, devices[i]);
  return self.disks;
}

void
vm_disk_free (VmDisk *self)
{
  g_free (self->name);
  g_free (self->path);
  g_free (self->target);
  g_free (self->overlay);
  g_strfreev (self->keys);
  g_free (self);
}

/* Returns: every VmDisk that a start with @definition would open on this node. It blocks if the storage hangs. */
GPtrArray *
vm_disks_list (const char *definition, virConnect *connection)
{
  return walk ((Walk){ .connection = connection }, definition);
}

/* The same for a running guest, without libvirt's help. @files (nullable) maps its open paths to links in /proc. */
GPtrArray *
vm_disks_list_open (const char *live, GHashTable *files)
{
  return walk ((Walk){ .is_open = TRUE, .files = files }, live);
}

/* Returns: (transfer floating): a VM_DISKS_TYPE with those that can conflict */
GVariant *
vm_disks_serialize (const GPtrArray *disks)
{
  GVariantBuilder list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (VM_DISKS_TYPE));

  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];

      if (disk->keys != NULL && disk->use != VM_DISK_READ)
        g_variant_builder_add (&list, "(sy^as)", disk->name, (guchar) disk->use, disk->keys);
    }
  return g_variant_builder_end (&list);
}

/* @disks is nullable. Returns: (transfer floating): an a(ss) with each key of the exclusive ones, and its disk's name
 */
GVariant *
vm_disks_list_keys (const GPtrArray *disks)
{
  GVariantBuilder list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(ss)"));

  for (guint i = 0; disks != NULL && i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];

      for (guint j = 0; disk->use == VM_DISK_WRITTEN && disk->keys != NULL && disk->keys[j] != NULL; j++)
        g_variant_builder_add (&list, "(ss)", disk->keys[j], disk->name);
    }
  return g_variant_builder_end (&list);
}

/* @others is a VM_DISKS_TYPE. Returns: (nullable): one of @disks that must not be open together with them */
const VmDisk *
vm_disks_find_conflict (const GPtrArray *disks, GVariant *others, VmDiskUse *other_use)
{
  for (gsize i = 0; i < g_variant_n_children (others); i++)
    {
      g_auto (GStrv) keys = NULL;
      guchar use;

      g_variant_get_child (others, i, "(&sy^as)", NULL, &use, &keys);
      *other_use = use;
      for (guint j = 0; j < disks->len; j++)
        {
          const VmDisk *disk = disks->pdata[j];

          if (disk->keys != NULL && disk->use != VM_DISK_READ && (disk->use != use || use == VM_DISK_WRITTEN)
              && vm_identity_overlaps ((const char *const *) disk->keys, (const char *const *) keys))
            return disk;
        }
    }
  return NULL;
}
