/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_last_online_note_state (CsEngine *self, CsResource *resource);
void cs_last_online_note_event (CsEngine *self, GVariant *event);
gboolean cs_last_online_is_recent (CsEngine *self, CsResource *resource);
gboolean cs_last_online_has_failed (CsResource *resource, gint64 since_us);
void cs_last_online_count_start (CsResource *resource);
void cs_last_online_note_count (CsResource *resource, guint64 times_online);

G_END_DECLS
