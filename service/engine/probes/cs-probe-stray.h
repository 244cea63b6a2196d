/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_probe_stray_look (CsEngine *self, CsResource *resource);
void cs_probe_stray_follow (CsEngine *self);
char *cs_probe_stray_why_protected (CsEngine *self, CsResource *resource, gboolean is_offline_asked);

G_END_DECLS
