/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "vm-firmware.h"
#include "vm-migrate.h"

/* Whether the @local definition is as the cluster has left it. Release 0.3 wrote no receipts and saved no snapshots,
 * but it wrote the stamp with every save. Its stamps have no version in their last line. */
gboolean
vm_migrate_implies_receipt (VmRecord *record, VmDefinition *saved, VmDefinition *local)
{
  g_autofree char *path = vm_record_build_definition_path (record);
  g_autofree char *stamp = g_strconcat (path, VM_STAMP_SUFFIX, NULL);
  g_autofree char *stored = g_strdup_printf (VM_DEFINITION_PATH, local->name);
  g_auto (GStrv) lines = vm_record_read_stamp_lines (record, path);
  gint64 changed = vm_firmware_get_mtime (stored);

  return lines != NULL && *lines[3] == '\0' && changed > 0 && changed <= vm_firmware_get_mtime (stamp)
         && vm_definition_has_snapshots_of (saved, local);
}
