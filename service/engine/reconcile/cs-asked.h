/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-object-keys.h"

G_BEGIN_DECLS

void cs_asked_add (CsEngine *engine, CsTransaction *change, CsObjectKind kind, const char *id, const char *what);
void cs_asked_applied (CsEngine *engine, CsObjectKind kind, const char *id, GVariant *value);
void cs_asked_cancel (CsEngine *engine, CsResource *resource, const char *why);

G_END_DECLS
