/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-free-space.h"
#include "cluster-review-private.h"
#include "vm-check.h"
#include "vm-disks.h"
#include "vm-identity.h"
#include "vm-xml.h"

#define LIBVIRT_STATE "/var/lib/libvirt"
#define SECRETS "/etc/libvirt/secrets"

static gboolean
is_full (const char *path)
{
  struct statvfs info;

  return statvfs (path, &info) == 0
         && ((info.f_blocks > 0 && info.f_bavail == 0) || (info.f_files > 0 && info.f_favail == 0));
}

void
vm_check_space (VmCheck *self)
{
  if (is_full (LIBVIRT_STATE))
    vm_finding_add (self, VM_OBSTACLE, _ ("the file system of %s is full"), LIBVIRT_STATE);
  else if (!self->is_migration && cluster_free_space_is_low (LIBVIRT_STATE))
    vm_finding_add (self, VM_RISK, _ ("the file system of %s is nearly full; guests cannot start once it is full"),
                    LIBVIRT_STATE);
}

static void
report_missing (VmCheck *self, const VmDisk *disk)
{
  if (disk->is_removable && !self->is_migration)
    vm_finding_add (self, VM_RISK,
                    _ ("the image “%s” does not exist, so the guest would start with an empty drive and cannot migrate "
                       "with it; restore the image, or eject it from drive %s with “virsh change-media --eject”"),
                    disk->name, disk->target != NULL ? disk->target : "");
  else if (disk->overlay != NULL)
    vm_finding_add (self, VM_OBSTACLE, _ ("the disk “%s” needs the file “%s”, which does not exist"), disk->overlay,
                    disk->name);
  else if (disk->path == NULL)
    vm_finding_add (self, VM_OBSTACLE,
                    _ ("the guest needs the volume “%s”, which libvirt does not list; if it exists, start its pool or "
                       "run “virsh pool-refresh”"),
                    disk->name);
  else
    vm_finding_add (self, VM_OBSTACLE, _ ("the guest needs “%s”, which does not exist"), disk->name);
}

/* Only the owner reports the space, because all nodes see the same. */
static void
check_written (VmCheck *self, const VmDisk *disk)
{
  gboolean is_recognized = FALSE;
  struct stat info;

  if (self->review == NULL || disk->path == NULL || stat (disk->path, &info) != 0)
    return;
  for (guint i = 0; disk->keys[i] != NULL; i++)
    is_recognized |= !vm_identity_is_local (disk->keys[i]);
  if (S_ISBLK (info.st_mode) && !is_recognized && !vm_identity_is_in_container ())
    vm_finding_add (self, VM_RISK,
                    _ ("“%s” has no WWID or serial number, so the cluster cannot tell whether a guest on another node "
                       "uses it"),
                    disk->name);
  if (S_ISREG (info.st_mode) && cluster_review_is_running (self->review) && cluster_free_space_is_low (disk->path))
    vm_finding_add (self, VM_RISK, _ ("the file system of “%s” is nearly full; the guest is paused once it is full"),
                    disk->name);
}

/* Checks the files that are no disks. With @review, only those that no provider can bring. */
static void
check_files (VmCheck *self, const char *text, ClusterReview *review)
{
  g_auto (GStrv) paths =
    vm_xml_list (text, VM_DEVICES "emulator | " VM_DEVICES "filesystem[@type='mount']/source/@dir | "
                                  "/domain/os/*[self::loader or self::kernel or self::initrd]/text()");

  for (guint i = 0; paths[i] != NULL; i++)
    if ((review == NULL || !cluster_review_may_lack_path (review, paths[i]))
        && !g_file_test (paths[i], G_FILE_TEST_EXISTS))
      vm_finding_add (self, VM_OBSTACLE, _ ("the guest needs “%s”, which does not exist"), paths[i]);
}

/* For a review on a node where the guest's providers are offline. */
void
vm_check_local_files (VmCheck *self, const char *text)
{
  g_autoptr (GPtrArray) disks = vm_disks_list (text, self->connection);

  check_files (self, text, self->review);
  for (guint i = 0; i < disks->len; i++)
    {
      const VmDisk *disk = disks->pdata[i];

      if (disk->keys == NULL && !disk->is_optional && disk->path != NULL
          && !cluster_review_may_lack_path (self->review, disk->path))
        report_missing (self, disk);
    }
}

void
vm_check_storage (VmCheck *self, const char *text)
{
  g_autofree char *unwatched = vm_xml_get (
    text, VM_DEVICES "disk[@type='network'][not(readonly)]/target[@bus!='virtio']"
                     "[@bus!='scsi' or not(//controller[@type='scsi'][starts-with(@model, 'virtio')])]/@dev");

  if (unwatched != NULL && self->review != NULL)
    vm_finding_add (self, VM_ADVICE,
                    _ ("a hang of the network disk %s would go unnoticed; attach it with virtio or virtio-scsi"),
                    unwatched);
  check_files (self, text, NULL);
  self->disks = vm_disks_list (text, self->connection);
  for (guint i = 0; i < self->disks->len; i++)
    {
      const VmDisk *disk = self->disks->pdata[i];

      if (disk->keys == NULL && !disk->is_optional)
        report_missing (self, disk);
      else if (disk->keys != NULL && disk->use == VM_DISK_WRITTEN)
        check_written (self, disk);
    }
}

/* libvirt does not return the value of a private secret, but keeps it in a file next to the description. */
static gboolean
lacks_value (const char *uuid)
{
  g_autoptr (GDir) entries = g_dir_open (SECRETS, 0, NULL);
  const char *name;
  guint files = 0;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    files += g_str_has_prefix (name, uuid) ? 1 : 0;
  return files == 1;
}

static void
check_secret (VmCheck *self, const char *reference)
{
  g_autofree char *uuid = vm_xml_get (reference, "/secret/@uuid | /encryption/@secret");
  g_autofree char *usage = vm_xml_get (reference, "/secret/@usage"), *type = vm_xml_get (reference, "/secret/@type");
  int usage_type = g_strcmp0 (type, "ceph") == 0    ? VIR_SECRET_USAGE_TYPE_CEPH
                   : g_strcmp0 (type, "iscsi") == 0 ? VIR_SECRET_USAGE_TYPE_ISCSI
                                                    : VIR_SECRET_USAGE_TYPE_VOLUME;
  const char *name = uuid != NULL ? uuid : usage;
  char found[VIR_UUID_STRING_BUFLEN];
  virSecret *secret;

  if (name == NULL)
    return;
  secret = uuid != NULL ? virSecretLookupByUUIDString (self->connection, uuid)
                        : virSecretLookupByUsage (self->connection, usage_type, usage);
  if (secret == NULL)
    vm_finding_add (
      self, VM_OBSTACLE,
      _ ("the guest needs the libvirt secret “%s”, which is not defined; add it with “virsh secret-define” "
         "and “virsh secret-set-value”"),
      name);
  else if (virSecretGetUUIDString (secret, found) == 0 && lacks_value (found))
    vm_finding_add (self, VM_OBSTACLE, _ ("the libvirt secret “%s” has no value; set it with “virsh secret-set-value”"),
                    name);
  g_clear_pointer (&secret, virSecretFree);
}

/* Those of Ceph and iSCSI logins, encrypted disks and an encrypted TPM. */
void
vm_check_secrets (VmCheck *self, const char *text)
{
  g_auto (GStrv) references = vm_xml_dump_all (text, VM_DEVICES "/secret | " VM_DEVICES "tpm//encryption[@secret]");

  for (guint i = 0; references[i] != NULL; i++)
    check_secret (self, references[i]);
}
