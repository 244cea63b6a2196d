/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

extern const CsSequenceType cs_drill_type;

gboolean cs_drill_add_group (CsEngine *self, CsSequence *sequence, CsGroup *group, GError **error);

G_END_DECLS
