/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cluster-error.h"
#include "vm-copy.h"
#include "vm-cpu.h"
#include "vm-firmware.h"
#include "vm-migrate.h"
#include "vm-places.h"
#include "vm-xml.h"

/* README.md describes the holder, the stamps and the receipt. */

#define ARRIVING "arriving"

static char *
build_receipt_path (VmRecord *record)
{
  return vm_guest_build_path (record->guest, VM_STATE_DIRECTORY, ".receipt");
}

static gboolean
has_receipt (VmRecord *record, const char *digest)
{
  g_autofree char *path = build_receipt_path (record), *text = NULL;
  g_autofree char *expected = g_strjoin (" ", record->lineage, digest, NULL);

  return g_file_get_contents (path, &text, NULL, NULL) && g_str_equal (text, expected);
}

static gboolean
write_receipt (VmRecord *record, const char *digest, GError **error)
{
  g_autofree char *path = build_receipt_path (record), *text = g_strjoin (" ", record->lineage, digest, NULL);

  return has_receipt (record, digest)
         || g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                      0600, error);
}

/* Without stamps, equal definitions may still have different firmware files. */
static VmStanding
compare_files (VmCopy *self)
{
  g_autoptr (GPtrArray) files = vm_firmware_list (self->local->xml);
  gboolean has_own = FALSE, has_saved = FALSE;

  for (guint i = 0; i < files->len; i++)
    {
      VmFirmware *file = files->pdata[i];
      g_autoptr (GVariant) saved = g_variant_lookup_value (self->record->saved, file->key, NULL);
      g_autoptr (GVariant) own = vm_firmware_get_mtime (file->path) > 0 ? vm_firmware_read (file, NULL) : NULL;

      has_saved |= saved != NULL;
      has_own |= own != NULL && (saved == NULL || !g_variant_equal (own, saved));
    }
  if (!has_own)
    return VM_COPY_OUTDATED;
  return has_saved ? VM_COPY_EDITED : VM_COPY_CURRENT;
}

static VmStanding
judge (VmCopy *self)
{
  VmRecord *record = self->record;

  if (self->domain == NULL)
    return VM_COPY_ABSENT;
  if (self->saved == NULL || self->is_holder)
    return VM_COPY_CURRENT;
  if (has_receipt (record, ARRIVING))
    return VM_COPY_ARRIVING;
  if (has_receipt (record, self->local->digest) || vm_migrate_implies_receipt (record, self->saved, self->local))
    return VM_COPY_OUTDATED;
  if (!vm_definition_includes (self->saved, self->local))
    return VM_COPY_EDITED;
  return record->generation == 0 || record->is_from_backup ? compare_files (self) : VM_COPY_OUTDATED;
}

static VmDefinition *
read_saved (VmRecord *record)
{
  g_autoptr (GVariant) packed = g_variant_lookup_value (record->saved, "snapshots", G_VARIANT_TYPE_BYTESTRING);
  g_autoptr (GBytes) bytes = packed != NULL ? vm_firmware_unpack (packed, NULL) : NULL;
  const char *xml = vm_record_get_text (record, "definition");

  if (xml == NULL)
    return NULL;
  return vm_definition_new (
    xml, bytes != NULL ? g_variant_new_from_bytes (G_VARIANT_TYPE (VM_SNAPSHOTS_TYPE), bytes, FALSE) : NULL);
}

/* Consumes @problem. Returns: whether it only says that a guest does not exist */
static gboolean
is_absent (GError *problem, GError **error)
{
  gboolean is_missing = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);

  g_propagate_error (is_missing ? NULL : error, problem);
  return is_missing;
}

static gboolean
find_domain (VmCopy *self, GError **error)
{
  GError *problem = NULL;
  VmRecord *record = self->record;
  g_autofree char *uuid = record->generation > 0 ? g_strdup (vm_record_get_text (record, "uuid"))
                                                 : vm_guest_dup_uuid (record->guest, &problem);
  virDomain *domain = uuid != NULL ? vm_libvirt_look_up (self->connection, uuid, &problem) : NULL;

  return domain != NULL ? vm_copy_set_domain (self, domain, error) : is_absent (problem, error);
}

/* @name is nullable. */
static gboolean
find_namesake (VmCopy *self, const char *name, GError **error)
{
  g_autoptr (virDomain) domain = NULL;
  char uuid[VIR_UUID_STRING_BUFLEN] = "";
  GError *problem = NULL;

  if (self->namesake != NULL || name == NULL || *name == '\0'
      || (self->local != NULL && g_strcmp0 (name, self->local->name) == 0))
    return TRUE;
  domain = vm_libvirt_look_up (self->connection, name, &problem);
  if (domain == NULL)
    return is_absent (problem, error);
  virDomainGetUUIDString (domain, uuid);
  if (g_strcmp0 (uuid, vm_record_get_text (self->record, "uuid")) != 0)
    self->namesake = g_steal_pointer (&domain);
  return TRUE;
}

/* The namesake may be the guest that the resource had before "use-local". Any other may use this guest's files. */
static gboolean
examine_namesake (VmCopy *self, GError **error)
{
  g_autoptr (VmDefinition) other = vm_definition_read (self->record->guest, self->namesake, error);
  g_autoptr (GPtrArray) files = vm_firmware_list (other != NULL ? other->xml : NULL);

  if (other == NULL)
    return FALSE;
  if (self->domain != NULL)
    return TRUE;
  if (virDomainIsActive (self->namesake) == 0 && has_receipt (self->record, other->digest))
    return vm_copy_set_domain (self, g_steal_pointer (&self->namesake), error);
  for (guint i = 0; i < files->len; i++)
    vm_record_remove_stamp (self->record, ((VmFirmware *) files->pdata[i])->path);
  return TRUE;
}

/* Whether someone has pointed the definition at this file. */
static gboolean
is_new_file (VmRecord *record, const VmFirmware *file)
{
  g_autoptr (GPtrArray) before = vm_firmware_list (vm_record_get_text (record, "definition"));

  for (guint i = 0; i < before->len; i++)
    if (g_str_equal (((VmFirmware *) before->pdata[i])->path, file->path))
      return FALSE;
  return TRUE;
}

static gboolean
take_file (VmRecord *record, const VmFirmware *file, VmFiles files, GError **error)
{
  g_autoptr (GVariant) contents = NULL;

  if (vm_firmware_get_mtime (vm_firmware_get_source (file)) > 0
      && ((files & VM_FILES_TRUST) || vm_record_is_current (record, file->path) || is_new_file (record, file)))
    {
      contents = vm_firmware_read (file, error);
      if (contents == NULL)
        return FALSE;
      vm_record_set (record, file->key, contents);
    }
  else
    {
      contents = g_variant_dict_lookup_value (record->next, file->key, G_VARIANT_TYPE_BYTESTRING);
      if (contents == NULL || !(files & VM_FILES_RESTORE)
          || ((files & VM_FILES_MAY_BE_ELSEWHERE) && !g_str_has_prefix (file->path, "/var/lib/libvirt/")))
        return TRUE;
      if (!vm_firmware_write (file, contents, error))
        return FALSE;
    }
  g_ptr_array_add (record->taken, g_strdup (file->path));
  return TRUE;
}

/* A migration's target must provide the CPU that the guest has booted with, and its present devices. */
static void
take_hardware (VmRecord *record, virDomain *domain)
{
  g_autofree char *live = virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_UPDATE_CPU | VIR_DOMAIN_XML_MIGRATABLE);
  g_autofree char *cpu = vm_cpu_describe (virDomainGetConnect (domain), live);
  g_autofree char *devices = vm_xml_dump (live, "/domain/devices");

  vm_record_set_text (record, "devices", devices);
  if (live != NULL)
    vm_record_set_text (record, "cpu", cpu != NULL ? cpu : "");
}

static char **
list_sources (const char *xml)
{
  return vm_xml_list (xml, "/domain/devices/disk[not(@device='cdrom')]/source/@*"
                           "[name()='file' or name()='dev' or name()='name' or name()='volume']");
}

/* A running guest that was undefined keeps its saved definition, unless a block copy has given it other disks. */
static const char *
choose_xml (VmCopy *self)
{
  g_auto (GStrv) before = NULL, after = NULL;

  if (!self->is_active || self->record->generation == 0 || virDomainIsPersistent (self->domain) != 0)
    return self->local->xml;
  before = list_sources (self->saved->xml);
  after = list_sources (self->local->xml);
  return g_strv_equal ((const char *const *) before, (const char *const *) after) ? self->saved->xml : self->local->xml;
}

/* Examines this node's libvirt. @record must outlive the result. */
VmCopy *
vm_copy_new (VmRecord *record, GError **error)
{
  g_autofree char *path = vm_record_build_definition_path (record);
  g_autofree char *selector = cluster_resource_dup_string (record->guest->resource, "Domain");
  g_autoptr (VmCopy) self = g_new0 (VmCopy, 1);

  self->record = record;
  self->saved = read_saved (record);
  self->connection = vm_guest_connect (record->guest, error);
  if (self->connection == NULL || !find_domain (self, error))
    return NULL;
  self->is_holder = record->generation > 0 ? vm_record_is_current (record, path) : vm_record_is_here (record, "node");
  if (self->saved != NULL
      && (!find_namesake (self, self->saved->name, error) || !find_namesake (self, selector, error)))
    return NULL;
  if (self->namesake != NULL && !examine_namesake (self, error))
    return NULL;
  self->standing = judge (self);
  return g_steal_pointer (&self);
}

void
vm_copy_free (VmCopy *self)
{
  g_clear_pointer (&self->namesake, virDomainFree);
  g_clear_pointer (&self->domain, virDomainFree);
  g_clear_pointer (&self->connection, virConnectClose);
  g_clear_pointer (&self->local, vm_definition_free);
  g_clear_pointer (&self->saved, vm_definition_free);
  g_free (self);
}

/* Takes over @domain and reads its definition. If it is NULL, the caller must have set @error. */
gboolean
vm_copy_set_domain (VmCopy *self, virDomain *domain, GError **error)
{
  g_clear_pointer (&self->domain, virDomainFree);
  g_clear_pointer (&self->local, vm_definition_free);
  self->domain = domain;
  self->is_active = domain != NULL && virDomainIsActive (domain) != 0;
  if (domain != NULL)
    self->local = vm_definition_read (self->record->guest, domain, error);
  return self->local != NULL;
}

/* Replaces this node's definition with the saved one. */
gboolean
vm_copy_install (VmCopy *self, GError **error)
{
  g_autoptr (virDomain) domain = NULL;

  if (!self->is_active && !vm_copy_remove (self, error))
    return FALSE;
  domain = vm_definition_define (self->connection, self->saved->xml, error);
  return domain != NULL && vm_definition_add_snapshots (self->saved, self->record->guest, domain, error)
         && vm_copy_set_domain (self, g_steal_pointer (&domain), error)
         && write_receipt (self->record, self->local->digest, error);
}

/* Undefines the guest, which must be shut off. A definition that differs from the saved one is backed up. */
gboolean
vm_copy_remove (VmCopy *self, GError **error)
{
  g_autofree char *path = vm_record_build_definition_path (self->record), *receipt = build_receipt_path (self->record);
  VmGuest *guest = self->record->guest;

  if (self->domain != NULL
      && !((vm_definition_includes (self->saved, self->local) || vm_definition_back_up (self->local, guest, error))
           && vm_definition_undefine (self->local, guest, self->domain, error)))
    return FALSE;
  vm_copy_set_domain (self, NULL, NULL);
  vm_record_remove_stamp (self->record, path);
  g_unlink (receipt);
  self->standing = VM_COPY_ABSENT;
  self->is_holder = FALSE;
  return TRUE;
}

/* libvirt rewrites the definition during an incoming migration, which is nobody's edit. */
gboolean
vm_copy_expect_arrival (VmCopy *self, GError **error)
{
  return write_receipt (self->record, ARRIVING, error);
}

/* Puts the firmware files of the definition @xml into the next commit. */
gboolean
vm_copy_take_files (VmRecord *record, const char *xml, VmFiles files, GError **error)
{
  g_autoptr (GPtrArray) list = vm_firmware_list (xml);

  for (guint i = 0; i < list->len; i++)
    if (!take_file (record, list->pdata[i], files, error))
      return FALSE;
  return TRUE;
}

/* Puts this node's copy into the next commit, which makes this node the holder. */
gboolean
vm_copy_take (VmCopy *self, VmFiles files, GError **error)
{
  VmRecord *record = self->record;
  const char *xml = choose_xml (self);
  g_autofree char *uuid = vm_xml_get (xml, "/domain/uuid"), *source = vm_guest_dup_source (record->guest);
  g_autoptr (GBytes) snapshots = g_variant_get_data_as_bytes (self->local->snapshots);
  g_autoptr (GVariant) packed = vm_firmware_pack (snapshots);

  vm_record_set_text (record, "uuid", uuid);
  vm_record_set_text (record, "name", self->local->name);
  /* A changed property does not apply to a running guest. */
  if (!self->is_active || record->generation == 0)
    vm_record_set_text (record, "source", source);
  vm_record_set (record, "disks", vm_xml_list_disks (xml));
  vm_record_set (record, "snapshots", packed);
  if (vm_record_set (record, "definition", g_variant_new_string (xml)))
    vm_record_set (record, "defined", g_variant_new_int64 (g_get_real_time ()));
  vm_record_set (record, "from-backup", NULL);
  if (self->is_active)
    take_hardware (record, self->domain);
  vm_places_follow (record, self->domain, self->is_active);
  g_ptr_array_add (record->taken, vm_record_build_definition_path (record));
  self->standing = VM_COPY_CURRENT;
  return vm_copy_take_files (record, xml, files, error);
}

/* The receipt follows the commit, so that an edit that was not saved never counts as outdated. */
gboolean
vm_copy_commit (VmCopy *self, GError **error)
{
  if (!vm_record_commit (self->record, error))
    return FALSE;
  if (self->record->taken->len > 0 && self->local != NULL)
    write_receipt (self->record, self->local->digest, NULL);
  return TRUE;
}
