/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"
#include "cs-why.h"

G_BEGIN_DECLS

CsWhy *cs_clone_state_why_vacant (CsEngine *self, CsGroup *primary, gboolean *is_pending);
gboolean cs_clone_state_expects_instance (CsEngine *self, CsGroup *clone);
gboolean cs_clone_state_lacks_primary (CsEngine *self, CsGroup *clone);
void cs_clone_state_derive (CsEngine *self, CsGroup *clone);

G_END_DECLS
