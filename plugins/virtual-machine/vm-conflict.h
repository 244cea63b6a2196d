/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-copy.h"

G_BEGIN_DECLS

/* What the cluster cannot settle by itself, and the administrator's choices. */

gboolean vm_conflict_note (VmCopy *copy);
void vm_conflict_note_failure (VmRecord *record, const GError *failure);
gboolean vm_conflict_check (VmRecord *record, const char *only_node, GError **error);
gboolean vm_conflict_use_saved (VmCopy *copy, GError **error);
gboolean vm_conflict_use_local (VmCopy *copy, GError **error);

G_END_DECLS
