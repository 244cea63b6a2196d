/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "vm-conflict.h"
#include "vm-firmware.h"

static const char *const both_choices[] = { "use-saved", "use-local", NULL };
static const char *const saved_only[] = { "use-saved", NULL };
static const char *const no_choice[] = { NULL };

static const char *
get_node (VmRecord *record)
{
  return cluster_resource_get_node_name (record->guest->resource);
}

/* Takes over @message. Returns: @blocks */
static gboolean
report (VmRecord *record, gboolean blocks, const char *const *choices, char *message)
{
  vm_record_set_trouble (record, get_node (record),
                         g_variant_new ("(@sb^as)", g_variant_new_take_string (message), blocks, choices));
  return blocks;
}

static gboolean
has_saved_tpm (VmCopy *copy)
{
  g_autoptr (GPtrArray) files = vm_firmware_list (copy->saved->xml);

  for (guint i = 0; i < files->len; i++)
    {
      const char *key = ((VmFirmware *) files->pdata[i])->key;

      if (g_str_has_prefix (key, "tpm:") && g_variant_dict_contains (copy->record->next, key))
        return TRUE;
    }
  return FALSE;
}

static char *
describe_edit (VmCopy *copy)
{
  if (!g_str_equal (copy->local->xml, copy->saved->xml))
    return g_strdup_printf (_ ("“%s” is defined on this node too, and differs from the saved definition"),
                            copy->local->name);
  if (!vm_definition_has_snapshots_of (copy->saved, copy->local))
    return g_strdup_printf (_ ("“%s” has snapshots or checkpoints on this node that the saved definition lacks"),
                            copy->local->name);
  return g_strdup_printf (_ ("“%s” has other UEFI variables or another TPM state on this node than the saved guest"),
                          copy->local->name);
}

static gboolean
refuse_running (virDomain *domain, GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
               _ ("The guest “%1$s” is running on this node, so nothing was changed. Shut it down first"),
               virDomainGetName (domain));
  return FALSE;
}

static gboolean
remove_namesake (VmCopy *copy, GError **error)
{
  VmGuest *guest = copy->record->guest;
  g_autoptr (VmDefinition) other = NULL;
  char uuid[VIR_UUID_STRING_BUFLEN] = "";

  virDomainGetUUIDString (copy->namesake, uuid);
  if (!vm_guest_check_unclaimed (guest, "guest", g_variant_new_string (uuid), error))
    return FALSE;
  if (virDomainIsActive (copy->namesake) != 0)
    return refuse_running (copy->namesake, error);
  other = vm_definition_read (guest, copy->namesake, error);
  if (other == NULL || !vm_definition_back_up (other, guest, error)
      || !vm_definition_undefine (other, guest, copy->namesake, error))
    return FALSE;
  g_clear_pointer (&copy->namesake, virDomainFree);
  return TRUE;
}

/* The owner adopts a namesake that runs. On another node, it would run beside the owner's next start. */
static gboolean
use_namesake (VmCopy *copy, GError **error)
{
  VmRecord *record = copy->record;
  g_autoptr (GPtrArray) files = vm_firmware_list (copy->saved->xml);

  if (!vm_guest_check_unclaimed (record->guest, "stopped", g_variant_new_boolean (TRUE), error))
    return FALSE;
  if (copy->is_active)
    return refuse_running (copy->domain, error);
  if (!record->is_owner && virDomainIsActive (copy->namesake) != 0)
    return refuse_running (copy->namesake, error);
  for (guint i = 0; i < files->len; i++)
    vm_record_set (record, ((VmFirmware *) files->pdata[i])->key, NULL);
  vm_record_set (record, "cpu", NULL);
  vm_record_set (record, "devices", NULL);
  return vm_definition_back_up (copy->saved, record->guest, error)
         && vm_copy_set_domain (copy, g_steal_pointer (&copy->namesake), error)
         && vm_copy_take (copy, VM_FILES_TRUST, error);
}

/* Puts this node's trouble, or its end, into the next commit. Returns: whether it forbids a start */
gboolean
vm_conflict_note (VmCopy *copy)
{
  VmRecord *record = copy->record;

  if (copy->namesake != NULL && !g_str_equal (virDomainGetName (copy->namesake), copy->saved->name))
    return report (record, TRUE, both_choices,
                   g_strdup_printf (_ ("The guest was renamed, and Domain now names another guest on this node. "
                                       "To keep both, set Domain to “%s”"),
                                    copy->saved->name));
  if (copy->namesake != NULL)
    return report (record, TRUE, both_choices,
                   g_strdup_printf (_ ("Another guest on this node is named “%s”. It has a different UUID"),
                                    virDomainGetName (copy->namesake)));
  /* The probes stop or adopt a copy that runs. */
  if (copy->standing == VM_COPY_EDITED && !copy->is_active)
    return report (record, TRUE, both_choices, describe_edit (copy));
  if (record->is_owner && record->is_from_backup && copy->standing != VM_COPY_CURRENT && has_saved_tpm (copy))
    return report (record, TRUE, saved_only,
                   g_strdup (_ ("The saved TPM state comes from a backup, and may be older than the guest's disks. "
                                "If a node that is down still has the guest, start that node")));
  if (record->is_owner && copy->is_holder && copy->standing == VM_COPY_ABSENT && !record->is_from_backup)
    return report (record, FALSE, saved_only,
                   g_strdup_printf (_ ("“%s” was undefined by hand. The next start or move defines it again. "
                                       "To remove it for good, delete the resource"),
                                    copy->saved->name));
  vm_record_set_trouble (record, get_node (record), NULL);
  return FALSE;
}

/* A failure never hides a conflict. */
void
vm_conflict_note_failure (VmRecord *record, const GError *failure)
{
  if (vm_conflict_check (record, get_node (record), NULL))
    report (record, FALSE, no_choice, g_utf8_make_valid (failure->message, -1));
}

/* Returns: FALSE with CLUSTER_ERROR_INVALID_STATE if @only_node, or any node if that is NULL, has a conflict */
gboolean
vm_conflict_check (VmRecord *record, const char *only_node, GError **error)
{
  g_autoptr (GVariant) troubles = vm_record_dup_troubles (record);
  const char *node, *message;
  GVariantIter iter;
  gboolean blocks;

  g_variant_iter_init (&iter, troubles);
  while (g_variant_iter_next (&iter, "{&s(&sb*)}", &node, &message, &blocks, NULL))
    if (blocks && (only_node == NULL || g_str_equal (node, only_node)))
      {
        g_set_error (
          error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
          _ ("the guest's definition has a conflict on node “%1$s”: %2$s. For the choices, run: cluster problems"),
          node, message);
        return FALSE;
      }
  return TRUE;
}

/* Removes whatever contradicts the saved definition on this node. */
gboolean
vm_conflict_use_saved (VmCopy *copy, GError **error)
{
  VmRecord *record = copy->record;

  if (copy->standing == VM_COPY_EDITED && copy->is_active)
    return refuse_running (copy->domain, error);
  if (copy->namesake != NULL && !remove_namesake (copy, error))
    return FALSE;
  if ((copy->standing == VM_COPY_EDITED || copy->standing == VM_COPY_ABSENT) && !vm_copy_remove (copy, error))
    return FALSE;
  if (!record->is_owner || record->generation == 0 || copy->standing == VM_COPY_CURRENT || copy->is_active)
    return TRUE;
  if (record->is_from_backup)
    vm_record_begin_lineage (record);
  return vm_copy_install (copy, error) && vm_copy_take (copy, VM_FILES_RESTORE | VM_FILES_MAY_BE_ELSEWHERE, error);
}

/* Makes this node's definition the saved one. The guest keeps its snapshots, and the firmware files of its last run. */
gboolean
vm_conflict_use_local (VmCopy *copy, GError **error)
{
  VmRecord *record = copy->record;
  VmFiles files = record->generation == 0 || record->is_from_backup ? VM_FILES_TRUST : 0;

  if (copy->namesake != NULL)
    return use_namesake (copy, error);
  if (copy->standing != VM_COPY_EDITED)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                   _ ("Node “%s” has no conflicting definition of the guest, so nothing was changed"),
                   get_node (record));
      return FALSE;
    }
  if (copy->is_active)
    return refuse_running (copy->domain, error);
  if (record->is_from_backup)
    vm_record_begin_lineage (record);
  return vm_definition_back_up (copy->saved, record->guest, error)
         && vm_definition_add_snapshots (copy->saved, record->guest, copy->domain, error)
         && virDomainRef (copy->domain) == 0 && vm_copy_set_domain (copy, copy->domain, error)
         && vm_copy_take (copy, files | VM_FILES_RESTORE | VM_FILES_MAY_BE_ELSEWHERE, error);
}
