/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

char **cs_review_providers_list_paths (CsEngine *self, CsResource *definition);

G_END_DECLS
