/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_upgrade_restart_is_planned (CsEngine *self, CsResource *resource);
char *cs_upgrade_restart_why_wait (CsEngine *self, CsResource *resource);
void cs_upgrade_restart_look (CsEngine *self, CsResource *resource);

G_END_DECLS
