/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-overlay.h"

G_BEGIN_DECLS

/**
 * CsGateSource:
 * @CS_GATE_CALL: a method that changes specific properties or keys, and has checked their references itself
 * @CS_GATE_IMPORT: a configuration file
 * @CS_GATE_RESTORE: a backup
 * @CS_GATE_UNDO: the inverse of a revision
 *
 * Where a transaction comes from.
 */
typedef enum
{
  CS_GATE_CALL,
  CS_GATE_IMPORT,
  CS_GATE_RESTORE,
  CS_GATE_UNDO,
} CsGateSource;

gboolean cs_gate_admit (CsEngine *self, CsRequest *request, CsTransaction *change);
GVariant *cs_gate_audit (CsEngine *self);

G_END_DECLS
