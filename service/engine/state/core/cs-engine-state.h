/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

struct _CsEngine
{
  CsModel *model;
  CsClock now; /* of the event being handled */
  struct _CsTimers *timers;
  GPtrArray *actions; /* CsAction, for the next cs_engine_take_actions() */
  gboolean is_started;
  gboolean is_settled; /* every monitor of the previous service has reattached or is gone */
  gint64 settled_us;   /* steady time since which that is so */

  /* The state of each topic. Its type is defined in the topic's header, so only the topic's layer and those above it
   * can look inside. */
  struct _CsRuns *runs;
  struct _CsPresence *presence;
  struct _CsLease *lease;
  struct _CsDue *due;
  struct _CsCommits *commits;
  struct _CsRecord *record;
  struct _CsGathering *gathering;
  struct _CsGossip *gossip;
  struct _CsListening *listening;
  struct _CsProbes *probes;
  struct _CsReviews *reviews;
  struct _CsReviewSchedule *review_schedule;
  struct _CsReviewGossip *review_gossip;
  struct _CsValidations *validations;
  struct _CsDoubts *doubts;
  struct _CsInstances *instances;
  struct _CsWatch *watch;
  struct _CsSurvivor *survivor;
  struct _CsShutdown *shutdown;
  struct _CsHearing *hearing;
  struct _CsAttributeWatch *attributes;
  struct _CsReach *reach;
  struct _CsObserver *observer;
  struct _CsHolderChecks *holder_checks;
  struct _CsDrain *drain;
  struct _CsFailback *failback;
  struct _CsRoomKeeper *room;
  struct _CsCoordinator *coordinator;
  struct _CsFencing *fencing;
  struct _CsProblemWatch *problems;
  struct _CsJobs *jobs;
  struct _CsSequenceDriver *sequence;
  struct _CsStepCheck *step_check;
  struct _CsCalls *calls;
};

G_END_DECLS
