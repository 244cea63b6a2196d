/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-gate.h"
#include "cs-key.h"

G_BEGIN_DECLS

/* One transaction under examination. */
typedef struct
{
  CsEngine *engine;
  CsRequest *request;
  CsGateSource source;
  gboolean is_lenient; /* shell syntax and useless secret marks only get a warning */
  CsOverlay *after;
  char *key; /* (nullable): the key that @error is about */
  GError *error;
} CsGate;

gboolean cs_gate_check_references (CsGate *gate, const char *key, const CsKey *parts, GVariant *value);
gboolean cs_gate_check_deletion (CsGate *gate, const char *key, const CsKey *parts);
gboolean cs_gate_check_conversion (CsGate *gate, const CsKey *parts);
gboolean cs_gate_check_export (CsGate *gate, const CsKey *parts);
gboolean cs_gate_check_command (CsGate *gate, const char *key, const CsKey *parts, GVariant *value);
gboolean cs_gate_check_entries (CsGate *gate, const char *key, const CsKey *parts, GVariant *value);
gboolean cs_gate_check_marks (CsGate *gate, const char *key, const CsKey *parts, GVariant *value);
gboolean cs_gate_check_probe_ports (CsGate *gate);
gboolean cs_gate_check_links (CsGate *gate);
gboolean cs_gate_check_rename (CsGate *gate, const CsKey *parts, const char *name);
gboolean cs_gate_check_unregistration (CsGate *gate, const char *name);
gboolean cs_gate_check_alerts (CsGate *gate);
gboolean cs_gate_keep_secrets (CsGate *gate, CsTransaction *change);
void cs_gate_remember_marks (CsGate *gate, CsTransaction *change);
gboolean cs_gate_authorize (CsGate *gate);

/* cs-gate-clones.c */
gboolean cs_gate_check_clones (CsGate *gate, CsTransaction *change);

/* cs-gate-types.c */
gboolean cs_gate_check_acceptance (CsGate *gate, const char *key, const CsKey *parts);

/* cs-gate-units.c */
void cs_gate_explain_released_units (CsGate *gate);

G_END_DECLS
