/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"
#include "cs-step.h"

G_BEGIN_DECLS

/* In this file, a group is a plain group or a primary role. */

/* Returns the replication trouble that the instance of a clone reports, or NULL. */
const char *cs_step_why_not_replicating (const CsGroup *instance);
/* Returns what is known to keep @group from starting or from being reached on @node, or NULL. */
char *cs_step_find_obstacle (CsPlacement *placement, CsGroup *group, CsNode *node);
/* Returns why @group and the groups tied to it cannot be sent to @node now, or NULL. */
char *cs_step_why_no_move (CsEngine *self, CsGroup *group, CsNode *node);
/* Sends @group and the groups tied to it to @node, live if possible. */
void cs_step_send (CsStepRun *run, CsGroup *group, CsNode *node);
/* Whether the step has sent @group to @node. A move that a restart of either service turned back does not count.
 */
gboolean cs_step_is_sent (const CsStepRun *run, CsGroup *group, CsNode *node);
/* Whether @group is not moving, and everything of it that should run is online. */
gboolean cs_step_is_settled (CsEngine *self, CsGroup *group);
/* Likewise, unless an operator has acknowledged its outage: a group that keeps crashing is online now and then. */
gboolean cs_step_is_healthy (CsEngine *self, CsGroup *group);
/* Suspends the timeout while @group is being copied. Its monitor ends a transfer that makes no progress. */
void cs_step_note_transfer (CsStepRun *run, CsGroup *group);
/* Waits for @group, which is not settled, or fails if the cluster has given up on it. */
CsStepState cs_step_await_group (CsStepRun *run, CsGroup *group);
/* Fails with the reason why @group, which was sent to @node, is not there. */
CsStepState cs_step_fail_move (CsStepRun *run, CsGroup *group, CsNode *node);

/* Notes the owner of @group as its home. With @earlier (nullable), a home that is still valid there is kept instead. */
void cs_step_note_home (CsEngine *self, CsSequence *sequence, CsGroup *group, const CsSequence *earlier);
/* Returns the home of @group, or NULL if it has none or an operator has moved it since. */
CsNode *cs_step_get_home (CsEngine *self, const CsSequence *sequence, CsGroup *group);
/* Brings groups home and waits until they run: the step's group, or else all whose home is the step's node, or else
 * all. */
CsStepState cs_step_return (CsStepRun *run);
/* An operator moves groups with @change, so no sequence may bring them home. */
void cs_step_note_manual_moves (CsEngine *self, CsTransaction *change);
void cs_step_forget_manual_moves (CsEngine *self, const CsSequence *ending, CsTransaction *change);

G_END_DECLS
