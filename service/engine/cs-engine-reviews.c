/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-engine.h"
#include "cs-problem-watch.h"
#include "cs-review-gossip.h"
#include "cs-review-schedule.h"
#include "cs-reviews.h"

/* The entry points for reviews. */

/* The monitors answer orders with the key Review. Until this is called, nothing is reviewed. */
void
cs_engine_enable_reviews (CsEngine *self)
{
  self->reviews->is_enabled = TRUE;
  cs_review_schedule_all (self);
}

/* Something has changed on this machine, such as an installed package. It reviews all resources soon. */
void
cs_engine_review_here (CsEngine *self, const CsClock *now)
{
  self->now = *now;
  cs_review_schedule_all (self);
}

/* Has all nodes review the resource or group at the path @object now. Nothing waits for their answers. */
void
cs_engine_review_everywhere (CsEngine *self, const char *object, const CsClock *now)
{
  self->now = *now;
  if (self->reviews->is_enabled)
    cs_review_gossip_end_round (self, cs_review_gossip_begin_round (self, object));
}

/* @answer (may be floating) has a warning for each disk of this machine that is nearly full, and an obstacle if a probe
 * port is closed. Returns whether that is news, so that the engine needs a turn. */
gboolean
cs_engine_set_node_review (CsEngine *self, GVariant *answer, const CsClock *now)
{
  self->now = *now;
  if (!cs_reviews_set (self, cs_model_get_local_node_id (self->model), CS_REVIEW_OF_NODE, answer))
    return FALSE;
  cs_problem_watch_note_group (self, NULL);
  return TRUE;
}
