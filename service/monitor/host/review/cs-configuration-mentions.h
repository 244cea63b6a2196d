/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-configuration-files.h"

G_BEGIN_DECLS

void cs_configuration_mentions_scan (GHashTable *paths, const char *text);
GTree *cs_configuration_mentions_resolve (GHashTable *paths, const CsConfigurationFiles *list);
char *cs_configuration_mentions_dup_checkpoint (GHashTable *paths, const char *path, const char *target);

G_END_DECLS
