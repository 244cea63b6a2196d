/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* A resource is safe if a copy that still runs on an isolated node does no harm. See docs/protection.md. */

gboolean cs_safety_is_resource_safe (const CsResource *resource);
CsResource *cs_safety_find_unsafe (CsModel *model, CsGroup *group);
guint cs_safety_get_freeze_ms (CsModel *model, CsGroup *group, const CsNode *node);
gboolean cs_safety_is_safe (CsModel *model, CsGroup *group);
gboolean cs_safety_has_left_running (const CsNode *node);
guint cs_safety_count_owned (CsModel *model, const char *node, guint *n_others);
gboolean cs_safety_is_waived (CsModel *model, const CsGroup *group);
gboolean cs_safety_covers_cluster (CsModel *model);
const char *cs_safety_get_protection (CsModel *model, CsGroup *group);

void cs_safety_refresh_nodes (CsModel *model);
void cs_safety_applied (CsModel *model, const CsApplied *applied);

G_END_DECLS
