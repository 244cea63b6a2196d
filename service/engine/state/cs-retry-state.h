/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_retry_is_allowed (CsResource *resource);
gboolean cs_retry_awaits_failover (CsResource *resource);
void cs_retry_cancel (CsEngine *self, CsResource *resource);
void cs_retry_reset (CsResource *resource);
void cs_retry_note_leaving_state (CsEngine *self, CsResource *resource);

G_END_DECLS
