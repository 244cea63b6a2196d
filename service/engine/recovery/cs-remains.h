/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_remains_look (CsEngine *self, CsResource *resource);
void cs_remains_found (CsEngine *self, CsResource *resource, const char *what);
void cs_remains_lost (CsEngine *self, CsResource *resource, const char *why);
void cs_remains_try_again (CsEngine *self, CsResource *resource);
void cs_remains_confirm (CsEngine *self, CsResource *resource);
gboolean cs_remains_are_none (CsEngine *self, CsResource *resource);

G_END_DECLS
