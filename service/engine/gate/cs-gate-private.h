/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-private.h"
#include "cs-gate.h"
#include "cs-key.h"

G_BEGIN_DECLS

/* One transaction under examination. */
typedef struct
{
  CsEngine *engine;
  CsRequest *request;
  CsGateSource source;
  CsOverlay *after;
  char *key; /* (nullable): the key that @error is about */
  GError *error;
} CsGate;

gboolean cs_gate_check_references (CsGate *gate, const char *key, const CsKey *parts, GVariant *value);
gboolean cs_gate_check_deletion (CsGate *gate, const char *key, const CsKey *parts);
gboolean cs_gate_keep_secrets (CsGate *gate, CsTransaction *change);
void cs_gate_remember_marks (CsGate *gate, CsTransaction *change);
gboolean cs_gate_authorize (CsGate *gate);

gboolean cs_calls_check_agent (const char *agent, GError **error);
gboolean cs_calls_check_name_syntax (const char *name, GError **error);
gboolean cs_calls_check_type_name (const char *name, GError **error);
GPtrArray *cs_validate_list (CsEngine *self, CsObjectKind kind, const char *only_object);
void cs_validate_stored (CsEngine *self, const char *only_object, GVariantBuilder *findings);

G_END_DECLS
