/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_lease_promise_review (CsEngine *self);
void cs_lease_promise_note_key (CsEngine *self, const char *key);
void cs_lease_promise_look (CsEngine *self);

G_END_DECLS
