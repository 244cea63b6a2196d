/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_validate_find (GVariantBuilder *findings,
                       const char *object,
                       const char *severity,
                       const char *advice,
                       const char *format,
                       ...);
void cs_validate_begin (GVariantBuilder *findings, const char *passed);
GVariant *cs_validate_end (GVariantBuilder *findings, gboolean lists_passed);
GPtrArray *cs_validate_list (CsEngine *self, CsObjectKind kind, const char *only_object);

G_END_DECLS
