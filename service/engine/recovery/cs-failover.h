/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-placement.h"
#include "cs-run.h"

G_BEGIN_DECLS

char *cs_failover_why_not (CsEngine *self, CsGroup *group);
CsNode *cs_failover_get_target (CsEngine *self, CsGroup *group, gboolean may_return);
gboolean
cs_failover_begin (CsEngine *self, CsResource *resource, CsEvidence evidence, const char *why, gboolean may_return);
CsTransaction *
cs_failover_prepare (CsEngine *self, CsResource *resource, CsEvidence evidence, CsPlace *place, const char *reason);

G_END_DECLS
