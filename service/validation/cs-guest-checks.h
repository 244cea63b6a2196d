/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"

G_BEGIN_DECLS

GHashTable *cs_guest_checks_map_disks (CsEngine *engine);
void cs_guest_checks_compare_disk (GHashTable *writers,
                                   const char *guest,
                                   const char *key,
                                   const char *name,
                                   GPtrArray *messages);
void cs_guest_checks_add (CsEngine *engine, const char *only_object, GVariantBuilder *findings);

G_END_DECLS
