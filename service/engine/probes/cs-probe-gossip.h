/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_probes_flush (CsEngine *self);
void cs_probes_hear (CsEngine *self, const char *node, GVariant *status);

G_END_DECLS
