/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_probes_look_at_group (CsEngine *self, CsGroup *group);
CsNode *cs_probes_foresee (CsEngine *self, CsGroup *group, GPtrArray *adopted);
gboolean cs_probes_is_running (CsEngine *self, CsResource *resource);

G_END_DECLS
