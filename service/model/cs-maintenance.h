/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_cluster_is_maintained (const CsProperties *cluster);
gboolean cs_group_is_maintained (CsGroup *group);
gboolean cs_resource_is_maintained (CsResource *resource);

G_END_DECLS
