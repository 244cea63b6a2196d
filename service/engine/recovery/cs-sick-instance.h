/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_sick_instance_compare (CsEngine *self, CsResource *resource);
gboolean cs_sick_instance_shares_fault (CsEngine *self, CsResource *resource);
gboolean cs_sick_instance_is_shunned (CsEngine *self, CsGroup *group);
void cs_sick_instance_note_peer (CsEngine *self, CsGroup *group);

G_END_DECLS
