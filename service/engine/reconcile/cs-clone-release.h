/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"

G_BEGIN_DECLS

void cs_clone_release_look (CsEngine *self, CsGroup *part);
gboolean cs_clone_release_switch_over (CsEngine *self, CsGroup *primary, const char *why);

G_END_DECLS
