/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-driver-facts.h"

G_BEGIN_DECLS

/**
 * CsStall:
 * @is_waiting: Corosync owes this node a message or a view
 * @waited_s: for how many seconds
 * @restarted_at_s: value of @waited_s when a restart was last requested
 * @restarts: restarts requested during this wait
 * @is_wedged: the wait is longer than any regroup
 * @recovering_s: seconds left in which other nodes may still be restarting their Corosync
 *
 * Detects a Corosync that runs but delivers nothing. It counts ticks rather than reading a clock, so a paused machine
 * is not mistaken for one.
 */
typedef struct
{
  gboolean is_waiting;
  guint waited_s;
  guint restarted_at_s;
  guint restarts;
  gboolean is_wedged;
  guint recovering_s;
} CsStall;

void cs_stall_expect (CsStall *self);
void cs_stall_end (CsStall *self);
gboolean cs_stall_tick (CsStall *self, const CsDriverFacts *facts);

G_END_DECLS
