/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

char *cs_health_check_dup_address (CsEngine *self, CsResource *resource);
GVariant *cs_health_check_list_addresses (CsEngine *self, CsResource *resource);
gboolean cs_health_check_has_passed (CsEngine *self, CsResource *resource);
gboolean cs_health_check_is_proven_choice (CsEngine *self, CsResource *resource);
gboolean cs_health_check_acts (CsEngine *self, CsResource *resource);
gint64 cs_health_check_get_wait_us (CsResource *resource);
void cs_health_check_add_config (CsEngine *self, CsResource *resource, GVariantBuilder *config);
void cs_health_check_note_passed (CsEngine *self, CsResource *resource, const char *id);

G_END_DECLS
