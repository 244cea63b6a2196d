/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-problem-set.h"

G_BEGIN_DECLS

/* The rules, in the order in which they run. A rule looks for causes among the problems that are already in the set. */

void cs_find_cluster_problems (CsProblemSet *set,
                               const char *corosync_error,
                               const char *witness_error,
                               const char *quorum_error);
void cs_find_device_problems (CsProblemSet *set);
void cs_find_controller_problems (CsProblemSet *set);
gboolean cs_find_needs_witness (CsProblemSet *set);
void cs_find_quorum_risk (CsProblemSet *set);
void cs_find_group_problems (CsProblemSet *set, const CsProblemSet *previous, const GPtrArray *groups);
void cs_find_standby_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_checkpoint_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_probe_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_review_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_definition_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_drift (CsProblemSet *set, const GPtrArray *groups);
void cs_find_check_problems (CsProblemSet *set, const GPtrArray *groups);
char *cs_find_missing_gateway (CsProblemSet *set, const GPtrArray *nodes);
void cs_find_reach_problems (CsProblemSet *set, const GPtrArray *groups);
void cs_find_degradations (CsProblemSet *set, const GPtrArray *groups);
void cs_find_old_defaults (CsProblemSet *set, const GPtrArray *groups);

CsGroup *cs_find_offline_provider (CsProblemSet *set, CsGroup *group);
CsProblem *cs_find_add_stray_copy (CsProblemSet *set, CsResource *resource, CsNode *node, const char *details);
CsProblem *cs_find_absent_host (CsProblemSet *set, CsGroup *group);

G_END_DECLS
