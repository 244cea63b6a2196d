/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-private.h"

G_BEGIN_DECLS

#define VM_STAMP_SUFFIX ".cluster"
/* For each node's name: a message, whether it forbids a start, and the control verbs that settle it. */
#define VM_TROUBLES_TYPE "a{s(sbas)}"

/* A guest's saved state, and the changes that are about to be saved. README.md describes the entries and stamps. */
typedef struct
{
  VmGuest *guest;
  GVariant *saved; /* empty if nothing was saved for this guest */
  guint64 revision;
  gboolean is_owner;
  gboolean is_for_another_guest; /* the properties no longer select the guest that was saved */
  gboolean is_from_backup;
  guint64 generation; /* 0 until the cluster has run the guest */
  const char *node;   /* the holder */
  int lock;           /* -1 if the record is only read */

  GVariantDict *next;
  GPtrArray *taken; /* paths of the local items that are in @next */
  char *lineage;
  gboolean is_managed; /* the cluster has run the guest, or is about to */
  gboolean is_changed;
} VmRecord;

VmRecord *vm_record_load (VmGuest *guest, GError **error);
VmRecord *vm_record_lock (VmGuest *guest, GError **error);
void vm_record_free (VmRecord *self);
const char *vm_record_get_text (VmRecord *self, const char *key);
gint64 vm_record_get_time (VmRecord *self, const char *key);
gboolean vm_record_is_here (VmRecord *self, const char *key);

char *vm_record_build_definition_path (VmRecord *self);
gboolean vm_record_is_current (VmRecord *self, const char *path);
char **vm_record_read_stamp_lines (VmRecord *self, const char *path);
void vm_record_remove_stamp (VmRecord *self, const char *path);

gboolean vm_record_set (VmRecord *self, const char *key, GVariant *value);
void vm_record_set_text (VmRecord *self, const char *key, const char *text);
GVariant *vm_record_dup_troubles (VmRecord *self);
gboolean vm_record_set_trouble (VmRecord *self, const char *node, GVariant *trouble);
void vm_record_begin_lineage (VmRecord *self);
void vm_record_keep_holding (VmRecord *self);
void vm_record_clear (VmRecord *self);
gboolean vm_record_commit (VmRecord *self, GError **error);
gboolean vm_record_confirm (VmRecord *self, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (VmRecord, vm_record_free)

G_END_DECLS
