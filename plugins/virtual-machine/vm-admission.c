/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "vm-private.h"

gboolean
vm_admission_set (VmGuest *self, VmAdmission admission, GError **error)
{
  g_autofree char *migrate = vm_guest_build_path (self, VM_RUN_DIRECTORY, ".migrate"),
                  *start = vm_guest_build_path (self, VM_RUN_DIRECTORY, ".start"), *uuid = NULL;

  /* In this order, because the hook renames the first file to the second. */
  g_unlink (migrate);
  g_unlink (start);
  if (admission == VM_ADMIT_NOTHING)
    return TRUE;
  uuid = vm_guest_dup_uuid (self, error);
  if (uuid == NULL)
    return FALSE;
  vm_guest_pin (self, uuid);
  return g_file_set_contents_full (admission == VM_ADMIT_START ? start : migrate, "", 0, G_FILE_SET_CONTENTS_NONE, 0600,
                                   error);
}
