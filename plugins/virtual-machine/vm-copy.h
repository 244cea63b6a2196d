/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-definition.h"
#include "vm-record.h"

G_BEGIN_DECLS

/* How this node's definition relates to the saved one. */
typedef enum
{
  VM_COPY_ABSENT,
  VM_COPY_CURRENT,  /* this node is the holder, so its changes count */
  VM_COPY_OUTDATED, /* it has nothing that was not saved */
  VM_COPY_ARRIVING, /* it was made for a live migration */
  VM_COPY_EDITED,   /* someone has made or changed it, and this node is not the holder */
} VmStanding;

/* This node's copy of a guest, and the changes that can be made to it. */
typedef struct
{
  VmRecord *record;
  VmDefinition *saved; /* (nullable) */
  virConnect *connection;
  virDomain *domain;   /* (nullable) */
  VmDefinition *local; /* of @domain */
  gboolean is_active;
  gboolean is_holder; /* also if the guest was undefined by hand */
  VmStanding standing;
  virDomain *namesake; /* (nullable): another guest with this guest's name */
} VmCopy;

/* What vm_copy_take() does with the UEFI variables and the TPM state. Files with a current stamp are always saved. */
typedef enum
{
  VM_FILES_NONE = 0,
  VM_FILES_TRUST = 1 << 0,            /* save the others too */
  VM_FILES_RESTORE = 1 << 1,          /* replace the others with the saved ones */
  VM_FILES_MAY_BE_ELSEWHERE = 1 << 2, /* the group's storage is not here, so write only to libvirt's directory */
} VmFiles;

VmCopy *vm_copy_new (VmRecord *record, GError **error);
void vm_copy_free (VmCopy *self);
gboolean vm_copy_set_domain (VmCopy *self, virDomain *domain, GError **error);
gboolean vm_copy_install (VmCopy *self, GError **error);
gboolean vm_copy_remove (VmCopy *self, GError **error);
gboolean vm_copy_expect_arrival (VmCopy *self, GError **error);
gboolean vm_copy_take_files (VmRecord *record, const char *xml, VmFiles files, GError **error);
gboolean vm_copy_take (VmCopy *self, VmFiles files, GError **error);
gboolean vm_copy_commit (VmCopy *self, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (VmCopy, vm_copy_free)

G_END_DECLS
