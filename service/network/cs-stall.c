/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-stall.h"

/*
 * After heavy packet loss, Corosync can keep passing the token while it asks for ever for a message that no node has.
 * Nothing is delivered until a new ring forms, and restarting Corosync on any one node forms one.
 */

#define WEDGED_MIN_S 8
#define UNKNOWN_TIMING_S 45 /* longer than Corosync's default wait for a quorum device */
#define LEASE_MARGIN_S 4    /* by then this node's lease has expired, so a restart stops nothing */
#define TURN_S 6            /* for one node's restart to take effect */
#define TURNS 4
#define RETRY_S 30U
#define RETRY_DOUBLINGS 4U
#define RECOVERING_S 20

/**
 * cs_stall_expect:
 * @self: a detector
 *
 * This node has sent a message, or has no view.
 */
void
cs_stall_expect (CsStall *self)
{
  self->is_waiting = TRUE;
}

/**
 * cs_stall_end:
 * @self: a detector
 *
 * Corosync has delivered something, or there is another explanation for its silence.
 */
void
cs_stall_end (CsStall *self)
{
  *self = (CsStall){ .recovering_s = self->recovering_s };
}

static guint
get_wedged_after_s (const CsDriverTiming *timing)
{
  if (timing->detection_ms == 0)
    return UNKNOWN_TIMING_S;
  return MAX (WEDGED_MIN_S, (2 * timing->detection_ms + 999) / 1000 + 2) + (timing->device_wait_ms + 999) / 1000;
}

/* The nodes cannot talk, so they take turns in the order of their ids. */
static guint
get_turn (const CsDriverFacts *facts)
{
  guint before = 0;

  for (guint i = 0; i < facts->peers->len; i++)
    before += ((CsDriverPeer *) facts->peers->pdata[i])->node < facts->node;
  return before % TURNS;
}

/**
 * cs_stall_tick:
 * @self: a detector
 * @facts: the timing and the nodes
 *
 * To be called once a second.
 *
 * Returns: whether Corosync is to be restarted on this node now
 */
gboolean
cs_stall_tick (CsStall *self, const CsDriverFacts *facts)
{
  guint wedged_after_s = get_wedged_after_s (&facts->timing), due_s;

  self->recovering_s -= self->recovering_s > 0;
  if (!self->is_waiting || ++self->waited_s < wedged_after_s)
    return FALSE;
  self->is_wedged = TRUE;
  self->recovering_s = RECOVERING_S;
  if (self->restarts == 0)
    due_s = wedged_after_s + LEASE_MARGIN_S + get_turn (facts) * TURN_S;
  else
    due_s = self->restarted_at_s + (RETRY_S << MIN (self->restarts - 1, RETRY_DOUBLINGS));
  if (self->waited_s < due_s)
    return FALSE;
  self->restarts++;
  self->restarted_at_s = self->waited_s;
  return TRUE;
}
