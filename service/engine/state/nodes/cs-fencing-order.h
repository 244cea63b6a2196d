/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

char *cs_fencing_describe_hazard (CsEngine *self, CsNode *node);
gboolean cs_fencing_has_levels (CsEngine *self, CsNode *node);
GVariant *cs_fencing_make_levels (CsEngine *self, CsNode *target);
GVariant *cs_fencing_make_level_of (CsFenceDevice *device, CsNode *target);
guint cs_fencing_get_device_delay_ms (CsEngine *self, CsNode *target);
guint cs_fencing_get_own_delay_ms (CsFenceDevice *device);
void cs_fencing_withdraw_order (CsEngine *self, const char *id);
const char *cs_fencing_choose_executor (CsEngine *self, const char *target, guint tries);
guint cs_fencing_give_order (CsEngine *self,
                             const char *id,
                             const char *verb,
                             const char *executor,
                             CsNode *target,
                             GVariant *levels);

G_END_DECLS
