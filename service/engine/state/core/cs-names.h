/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_names_take (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *name, const char *id);
void cs_names_release (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id);
void cs_names_mark_structure (CsEngine *self, CsTransaction *change, const char *mark, gboolean is_alone);

G_END_DECLS
