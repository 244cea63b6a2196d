/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-configuration-files.h"

G_BEGIN_DECLS

/* @var is /var, except in tests. */
void cs_package_defaults_stamp (const char *var, GString *stamp);
GHashTable *cs_package_defaults_find (const char *var, const CsConfigurationFiles *list);

G_END_DECLS
