/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-explanation.h"

void cs_explain_links (CsEngine *self, CsGroup *group, CsExplanation *explanation);
void cs_validate_links (CsEngine *self, CsGroup *group, GVariantBuilder *findings);
guint64 cs_links_get_wait_ms (CsEngine *self, CsGroup *group);
