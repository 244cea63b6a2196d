/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-fence-metadata.h"

G_BEGIN_DECLS

GVariant *cs_fence_schema_new   (CsFenceMetadata *metadata);
GVariant *cs_fence_schema_parse (const char *type, const char *text);

G_END_DECLS
