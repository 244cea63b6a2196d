/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* A file with a guest's UEFI variables or TPM state. */
typedef struct
{
  char *key; /* in the saved state; it names the format, so that one firmware never gets the file of another */
  char *path;
  char *unlinked; /* (nullable): where /proc has the file, if it was deleted while QEMU has it open */
} VmFirmware;

GPtrArray *vm_firmware_list (const char *definition);
gint64 vm_firmware_get_mtime (const char *path);
const char *vm_firmware_get_source (const VmFirmware *self);
GVariant *vm_firmware_pack (GBytes *contents);
GBytes *vm_firmware_unpack (GVariant *packed, GError **error);
GVariant *vm_firmware_read (const VmFirmware *self, GError **error);
gboolean vm_firmware_write (const VmFirmware *self, GVariant *packed, GError **error);

G_END_DECLS
