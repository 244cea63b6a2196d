/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What release 0.3 left on a node. */

#include "vm-definition.h"
#include "vm-record.h"

gboolean vm_migrate_implies_receipt (VmRecord *record, VmDefinition *saved, VmDefinition *local);
