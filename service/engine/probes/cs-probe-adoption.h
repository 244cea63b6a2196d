/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

G_BEGIN_DECLS

gboolean cs_probe_adoption_is_first (CsEngine *self, CsResource *resource);
gboolean cs_probe_adoption_is_early (CsEngine *self, CsGroup *group);
gboolean cs_probe_adoption_is_instance_refused (CsEngine *self, CsResource *resource);
gboolean cs_probe_adoption_lacks_provider (CsEngine *self, CsGroup *group, const CsNode *node);
gboolean cs_probe_adoption_needs_offline_group (CsEngine *self, CsGroup *group);
CsWhy *cs_probe_adoption_guard_original (CsEngine *self, CsGroup *group, const CsNode *owner);
char *cs_probe_adoption_yield_instance (CsEngine *self, CsGroup *instance);

G_END_DECLS
