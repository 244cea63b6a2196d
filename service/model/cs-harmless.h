/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_harmless_is_address (const CsResource *resource);
gboolean cs_harmless_is_group (CsModel *model, CsGroup *group);
const char *cs_harmless_why_needs_quorum (CsModel *model, CsGroup *group);
gboolean cs_harmless_is_opted_in (CsModel *model, CsGroup *group);
gboolean cs_harmless_needs_no_quorum (CsModel *model, CsGroup *group);

G_END_DECLS
