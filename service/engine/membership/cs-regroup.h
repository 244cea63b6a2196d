/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_regroup_nodes_changed (CsEngine *self);
void cs_regroup_set_membership (CsEngine *self, const CsMembership *membership);

G_END_DECLS
