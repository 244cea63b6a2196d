/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-private.h"

G_BEGIN_DECLS

/* Whether it is a checkpoint, whether it is the current snapshot, its name and its XML. Parents come first. */
#define VM_SNAPSHOTS_TYPE "a(bbss)"

/* Everything that libvirt forgets when a guest is undefined. */
typedef struct
{
  char *xml;
  char *name;
  GVariant *snapshots; /* VM_SNAPSHOTS_TYPE */
  char *digest;        /* (nullable): of a definition in libvirt; it changes only if someone changes the guest */
} VmDefinition;

VmDefinition *vm_definition_new (const char *xml, GVariant *snapshots);
VmDefinition *vm_definition_read (VmGuest *guest, virDomain *domain, GError **error);
void vm_definition_free (VmDefinition *self);
gboolean vm_definition_has_snapshots_of (const VmDefinition *self, const VmDefinition *other);
gboolean vm_definition_includes (const VmDefinition *self, const VmDefinition *other);
gboolean vm_definition_back_up (const VmDefinition *self, VmGuest *guest, GError **error);
virDomain *vm_definition_define (virConnect *connection, const char *xml, GError **error);
gboolean vm_definition_add_snapshots (const VmDefinition *self, VmGuest *guest, virDomain *domain, GError **error);
gboolean vm_definition_set_memory_aside (VmGuest *guest, virDomain *domain, GError **error);
gboolean vm_definition_undefine (const VmDefinition *self, VmGuest *guest, virDomain *domain, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (VmDefinition, vm_definition_free)

G_END_DECLS
