/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run-check.h"

G_BEGIN_DECLS

gboolean cs_decide_wants (CsEngine *self, CsResource *resource);
gboolean cs_decide_wants_empty (CsEngine *self, CsGroup *group);
gboolean cs_decide_is_satisfied (CsEngine *self, CsResource *resource);
gboolean cs_decide_stays (CsEngine *self, CsResource *resource);
gboolean cs_decide_is_left_to_end (CsEngine *self, CsResource *resource);
gboolean cs_decide_may_stop (CsEngine *self, CsResource *resource);
gboolean cs_decide_is_forbidden (CsEngine *self, CsResource *resource);
gboolean cs_decide_is_blocked (CsEngine *self, CsResource *resource);
gboolean cs_decide_may_start (CsEngine *self, CsResource *resource, CsWhy **why);
gboolean cs_decide_is_due (CsEngine *self, CsResource *resource);
gboolean cs_decide_lacks_wanted_provider (CsEngine *self, CsResource *resource);
CsRunVerdict cs_decide_check_dependencies (const CsRunCheck *check);
void cs_decide_begin_pass (CsEngine *self);

G_END_DECLS
