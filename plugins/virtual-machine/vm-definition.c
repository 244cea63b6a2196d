/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
#include "vm-definition.h"
#include "vm-xml.h"

#define MEMORY_PATH "/var/lib/libvirt/qemu/save/%s.save"

static gboolean
list_snapshots (virDomain *domain, GVariantBuilder *list)
{
  g_autofree virDomainSnapshot **snapshots = NULL;
  int count = virDomainListAllSnapshots (domain, &snapshots, VIR_DOMAIN_SNAPSHOT_LIST_TOPOLOGICAL);
  gboolean is_complete = count >= 0 || virGetLastErrorCode () == VIR_ERR_NO_SUPPORT;

  for (int i = 0; i < count; i++)
    {
      g_autofree char *xml = virDomainSnapshotGetXMLDesc (snapshots[i], VIR_DOMAIN_SNAPSHOT_XML_SECURE);

      if (xml != NULL)
        g_variant_builder_add (list, "(bbss)", FALSE, virDomainSnapshotIsCurrent (snapshots[i], 0) == 1,
                               virDomainSnapshotGetName (snapshots[i]), xml);
      is_complete &= xml != NULL;
      virDomainSnapshotFree (snapshots[i]);
    }
  return is_complete;
}

static gboolean
list_checkpoints (virDomain *domain, GVariantBuilder *list)
{
  g_autofree virDomainCheckpoint **checkpoints = NULL;
  int count = virDomainListAllCheckpoints (domain, &checkpoints, VIR_DOMAIN_CHECKPOINT_LIST_TOPOLOGICAL);
  gboolean is_complete = count >= 0 || virGetLastErrorCode () == VIR_ERR_NO_SUPPORT;

  for (int i = 0; i < count; i++)
    {
      g_autofree char *xml = virDomainCheckpointGetXMLDesc (checkpoints[i], VIR_DOMAIN_CHECKPOINT_XML_SECURE);

      if (xml != NULL)
        g_variant_builder_add (list, "(bbss)", TRUE, FALSE, virDomainCheckpointGetName (checkpoints[i]), xml);
      is_complete &= xml != NULL;
      virDomainCheckpointFree (checkpoints[i]);
    }
  return is_complete;
}

/* Returns: a key for each snapshot and checkpoint, in the order of the list */
static GPtrArray *
list_keys (const VmDefinition *self)
{
  GPtrArray *keys = g_ptr_array_new_with_free_func (g_free);
  gboolean is_checkpoint;
  GVariantIter iter;
  const char *name;

  g_variant_iter_init (&iter, self->snapshots);
  while (g_variant_iter_next (&iter, "(bb&s&s)", &is_checkpoint, NULL, &name, NULL))
    g_ptr_array_add (keys, g_strconcat (is_checkpoint ? "checkpoint/" : "snapshot/", name, NULL));
  return keys;
}

static char *
compute_digest (const VmDefinition *self, const char *text)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  g_autoptr (GPtrArray) keys = list_keys (self);

  g_ptr_array_sort (keys, cluster_compare_strings);
  g_checksum_update (checksum, (const guchar *) text, -1);
  for (guint i = 0; i < keys->len; i++)
    g_checksum_update (checksum, keys->pdata[i], (gssize) strlen (keys->pdata[i]) + 1);
  return g_strdup (g_checksum_get_string (checksum));
}

static gboolean
redefine (virDomain *domain, gboolean is_checkpoint, gboolean is_current, const char *xml)
{
  guint current = is_current ? VIR_DOMAIN_SNAPSHOT_CREATE_CURRENT : 0;
  virDomainCheckpoint *checkpoint;
  virDomainSnapshot *snapshot;

  if (is_checkpoint)
    {
      checkpoint = virDomainCheckpointCreateXML (domain, xml, VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE);
      return checkpoint != NULL && virDomainCheckpointFree (checkpoint) == 0;
    }
  snapshot = virDomainSnapshotCreateXML (domain, xml, VIR_DOMAIN_SNAPSHOT_CREATE_REDEFINE | current);
  return snapshot != NULL && virDomainSnapshotFree (snapshot) == 0;
}

/* The image of "virsh managedsave" is valid only until the guest runs elsewhere, so libvirt must not resume it. */
gboolean
vm_definition_set_memory_aside (VmGuest *guest, virDomain *domain, GError **error)
{
  g_autofree char *path = g_strdup_printf (MEMORY_PATH, virDomainGetName (domain));
  g_autofree char *kept = g_strconcat (path, ".replaced", NULL);

  if (virDomainHasManagedSaveImage (domain, 0) != 1)
    return TRUE;
  if (vm_guest_is_qemu (guest) && ((g_unlink (kept) != 0 && errno != ENOENT) || link (path, kept) != 0))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", kept, g_strerror (errno));
      return FALSE;
    }
  cluster_resource_log (guest->resource, G_LOG_LEVEL_WARNING,
                        _ ("the guest's saved memory cannot be restored, so it will boot; the image is kept as %s"),
                        kept);
  return virDomainManagedSaveRemove (domain, 0) == 0
         || vm_libvirt_fail (error, _ ("cannot remove the guest's outdated memory image"));
}

/* @snapshots may be NULL or floating. */
VmDefinition *
vm_definition_new (const char *xml, GVariant *snapshots)
{
  VmDefinition *self = g_new0 (VmDefinition, 1);

  self->xml = g_strdup (xml);
  self->name = vm_xml_get (xml, "/domain/name");
  self->snapshots = g_variant_ref_sink (snapshots != NULL ? snapshots : g_variant_new (VM_SNAPSHOTS_TYPE, NULL));
  return self;
}

VmDefinition *
vm_definition_read (VmGuest *guest, virDomain *domain, GError **error)
{
  g_autofree char *path = g_strdup_printf (VM_DEFINITION_PATH, virDomainGetName (domain)), *stored = NULL, *xml = NULL;
  g_auto (GVariantBuilder) snapshots = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (VM_SNAPSHOTS_TYPE));
  VmDefinition *self;

  /* An upgrade of libvirt can change the XML that it reports, but not its file. The file is read first, so that the
   * digest is never newer than the XML. */
  if (vm_guest_is_qemu (guest))
    g_file_get_contents (path, &stored, NULL, NULL);
  xml = virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
  if (xml == NULL)
    {
      vm_libvirt_fail (error, _ ("cannot read the guest's definition"));
      return NULL;
    }
  if (!list_snapshots (domain, &snapshots) || !list_checkpoints (domain, &snapshots))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("cannot read the guest's snapshots"));
      return NULL;
    }
  self = vm_definition_new (xml, g_variant_builder_end (&snapshots));
  self->digest = compute_digest (self, stored != NULL ? stored : xml);
  return self;
}

void
vm_definition_free (VmDefinition *self)
{
  g_variant_unref (self->snapshots);
  g_free (self->digest);
  g_free (self->name);
  g_free (self->xml);
  g_free (self);
}

gboolean
vm_definition_has_snapshots_of (const VmDefinition *self, const VmDefinition *other)
{
  g_autoptr (GPtrArray) own = list_keys (self), others = list_keys (other);

  for (guint i = 0; i < others->len; i++)
    if (!g_ptr_array_find_with_equal_func (own, others->pdata[i], g_str_equal, NULL))
      return FALSE;
  return TRUE;
}

/* Returns: whether nothing is lost if @self (nullable) replaces @other */
gboolean
vm_definition_includes (const VmDefinition *self, const VmDefinition *other)
{
  return self != NULL && g_str_equal (self->xml, other->xml) && vm_definition_has_snapshots_of (self, other);
}

/* Writes files for "virsh define", "virsh snapshot-create --redefine" and "virsh checkpoint-create --redefine". */
gboolean
vm_definition_back_up (const VmDefinition *self, VmGuest *guest, GError **error)
{
  static const GFileSetContentsFlags flags = G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE;
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *suffix = g_date_time_format (now, ".%Y%m%d-%H%M%S.%f");
  g_autofree char *stem = vm_guest_build_path (guest, VM_STATE_DIRECTORY, suffix);
  g_autofree char *path = g_strconcat (stem, ".xml", NULL);

  for (guint i = 0; i < g_variant_n_children (self->snapshots); i++)
    {
      g_autofree char *name = NULL;
      gboolean is_checkpoint;
      const char *xml;

      g_variant_get_child (self->snapshots, i, "(bb&s&s)", &is_checkpoint, NULL, NULL, &xml);
      name = g_strdup_printf ("%s.%s-%03u.xml", stem, is_checkpoint ? "checkpoint" : "snapshot", i + 1);
      if (!g_file_set_contents_full (name, xml, -1, flags, 0600, error))
        return FALSE;
    }
  if (!g_file_set_contents_full (path, self->xml, -1, flags, 0600, error))
    return FALSE;
  cluster_resource_log (guest->resource, G_LOG_LEVEL_MESSAGE, _ ("the replaced definition of “%1$s” is kept as %2$s"),
                        self->name, path);
  return TRUE;
}

virDomain *
vm_definition_define (virConnect *connection, const char *xml, GError **error)
{
  virDomain *domain = virDomainDefineXML (connection, xml);

  if (domain == NULL)
    vm_libvirt_fail (error, _ ("cannot define the guest"));
  return domain;
}

/* Gives @domain the snapshots and checkpoints of @self. One that libvirt rejects must not keep the guest down. */
gboolean
vm_definition_add_snapshots (const VmDefinition *self, VmGuest *guest, virDomain *domain, GError **error)
{
  gboolean is_checkpoint, is_current, is_complete = TRUE;
  const char *name, *xml;
  GVariantIter iter;

  g_variant_iter_init (&iter, self->snapshots);
  while (g_variant_iter_next (&iter, "(bb&s&s)", &is_checkpoint, &is_current, &name, &xml))
    {
      if (redefine (domain, is_checkpoint, is_current, xml))
        continue;
      if (virGetLastErrorDomain () == VIR_FROM_RPC)
        return vm_libvirt_fail (error, _ ("cannot define the guest"));
      is_complete = FALSE;
      cluster_resource_log (guest->resource, G_LOG_LEVEL_WARNING,
                            _ ("libvirt rejects the guest's snapshot or checkpoint “%1$s”: %2$s"), name,
                            virGetLastErrorMessage ());
    }
  return is_complete || vm_definition_back_up (self, guest, error);
}

/* Undefines @domain, which is shut off and has the definition @self. Its disks and firmware files stay. */
gboolean
vm_definition_undefine (const VmDefinition *self, VmGuest *guest, virDomain *domain, GError **error)
{
  g_autofree char *tpm = vm_xml_get (self->xml, "/domain/devices/tpm/backend[@type='emulator']");
  guint flags = g_variant_n_children (self->snapshots) > 0 ? VIR_DOMAIN_UNDEFINE_SNAPSHOTS_METADATA : 0;

  /* libvirt before 8.9 always deletes the TPM state. It rejects the flag, so such a guest stays defined. */
  if (vm_guest_is_qemu (guest))
    flags |= VIR_DOMAIN_UNDEFINE_KEEP_NVRAM | VIR_DOMAIN_UNDEFINE_CHECKPOINTS_METADATA
             | (tpm != NULL ? VIR_DOMAIN_UNDEFINE_KEEP_TPM : 0);
  return vm_definition_set_memory_aside (guest, domain, error)
         && (virDomainUndefineFlags (domain, flags) == 0 || vm_libvirt_fail (error, _ ("cannot undefine the guest")));
}
