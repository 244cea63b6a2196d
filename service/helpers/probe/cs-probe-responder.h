/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

#define CS_PROBE_RESPONDER_REQUEST_MAX 4096
#define CS_PROBE_RESPONDER_CLIENTS_MAX 256

/* Answers HTTP requests on the probe ports, in the default main context. */
typedef struct _CsProbeResponder CsProbeResponder;

CsProbeResponder *cs_probe_responder_new (void);
void cs_probe_responder_free (CsProbeResponder *self);
GVariant *cs_probe_responder_set_table (CsProbeResponder *self, GVariant *table);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsProbeResponder, cs_probe_responder_free)

G_END_DECLS
