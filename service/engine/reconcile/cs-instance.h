/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_instance_may_start (CsEngine *self, CsResource *resource);
gboolean cs_instance_may_stop (CsEngine *self, CsResource *resource);
void cs_instance_look (CsEngine *self, CsGroup *instance);

G_END_DECLS
