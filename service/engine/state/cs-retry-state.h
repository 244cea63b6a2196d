/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_retry_is_allowed (CsResource *resource);
gboolean cs_retry_awaits_failover (CsResource *resource);
void cs_retry_cancel (CsEngine *self, CsResource *resource);
void cs_retry_reset (CsEngine *self, CsResource *resource);
void cs_retry_note_leaving_state (CsEngine *self, CsResource *resource);
void cs_retry_unschedule (CsEngine *self, CsResource *resource);
void cs_retry_back_off (CsEngine *self, CsResource *resource, const char *cause);
void cs_retry_bring_forward (CsEngine *self, CsResource *resource, gboolean is_on_owner);
void cs_retry_note_remote (CsResource *resource, gboolean is_given_up, gint64 retry_us);

guint64 cs_retry_get_node_bit (const char *node_id);

G_END_DECLS
