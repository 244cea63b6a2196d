/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

char **cs_provider_paths_list_missing (CsEngine *self, CsResource *definition);
char **cs_provider_paths_list_storage (CsEngine *self, CsResource *definition);

G_END_DECLS
