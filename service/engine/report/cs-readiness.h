/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-problem.h"

G_BEGIN_DECLS

/* Each function returns sentences for users. An empty list means that nothing is wrong. */

char **cs_readiness_list_obstacles (CsEngine *self, CsNode *node, gboolean allows_downtime);
char *cs_readiness_find_obstacle (CsEngine *self, CsNode *node);
gboolean cs_readiness_is_failing_check (CsEngine *engine, const CsProblem *problem);
gboolean cs_readiness_is_catching_up (CsEngine *self, const CsGroup *clone);
char **cs_readiness_list_faults (CsEngine *self);
char **cs_readiness_list_risks (CsEngine *self);
char **cs_readiness_list_node_faults (CsEngine *self, CsNode *node);

G_END_DECLS
