/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-config-values.h"

G_BEGIN_DECLS

void cs_migrate_config_section (CsConfigValues *section, guint format, gboolean is_merge, CsTransaction *change);
gboolean cs_migrate_config_omits (const ClusterPropertySpec *spec, GVariant *value);

G_END_DECLS
