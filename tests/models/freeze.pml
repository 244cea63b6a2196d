/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The servers of a primary are frozen before a successor starts (docs/decisions/0037-freezing.md).
 *
 * One node owns the primary role. Its link, its Corosync and its service may fail and return at any time, the leader may
 * change, and a confirmed renewal may arrive late. Only the resource monitor is punctual: it is at most one tick late.
 *
 * Checked: the old servers do not run once the role was taken, also after the node has got it back. With -DBYSTANDER,
 * only another node fails, and the servers are never frozen. With -DPAUSE, the machine may stop together with its clock,
 * and the servers then run for at most the detection time.
 *
 * Mutants, chosen with -DMUTANT=NAME:
 *   QUICK      the majority takes the role when it detects the loss
 *   SHORT      so it does, and the deadline is short enough for that (holds, except with -DBYSTANDER)
 *   NOMARGIN   it does not allow for the monitor's delay
 *   OLDCOUNT   a new leader counts from the last answer that it saw as a follower
 *   BYSERVICE  the service freezes the servers, and not their monitor
 *   RECEIPT    a deadline counts from the arrival of the confirmation
 *   UNAPPLIED  it is extended before the node has applied the log
 *   NOTOKEN    it is extended if the node has the role, even again
 *   NOPROMISE  the majority waits, but does not ask for a promise
 *   OLDMONITOR the node promises although its monitor cannot freeze
 *   HOPEFUL    a service that exits lifts the deadline before its promise is withdrawn
 *   EAGER      the next one promises before it has set a deadline
 *   NONOTICE   a node that finds itself in a minority waits for the deadline (with -DPAUSE)
 */
#ifndef MUTANT
#define MUTANT 0
#endif
mtype = { QUICK, SHORT, NOMARGIN, OLDCOUNT, BYSERVICE, RECEIPT, UNAPPLIED, NOTOKEN, NOPROMISE, OLDMONITOR, HOPEFUL, EAGER, NONOTICE };
#define IS(mutant) (MUTANT == mutant)

#define DETECTION 3
#define FREEZE (IS (SHORT) -> DETECTION - 2 : DETECTION + 3)
#define WAIT (IS (QUICK) || IS (SHORT) -> DETECTION : (IS (NOMARGIN) -> FREEZE : FREEZE + 2))
#define NONE 255

/* The log, and the leader */
bool promised, replaced, returned;
byte silence;

/* The node */
bool linked = true, serviced = true, is_old, leaving, knows, paused, was_paused;
byte left = NONE; /* until the deadline */
byte age = NONE;  /* of the answer that is being confirmed */
bool confirmed, must_apply;
bool frozen, overdue, killed;
byte overlap;     /* ticks for which it has run beside its successor */

byte stall;       /* ticks until the ring has formed without another node */
bool has_stalled, renewed;

#define HEARD (linked && serviced && !paused && stall == 0)
#define SERVES (!frozen && !killed && !paused)
#define MAY_FREEZE (left == 0 && !frozen && !is_old && !paused && (serviced || !IS (BYSERVICE)))
#define NOTICES (was_paused && !paused && overlap >= DETECTION - 1 && (left != 0 || confirmed && !must_apply) && !IS (NONOTICE))

#ifdef BYSTANDER
#define PUNCTUAL (renewed || stall > 0)
#else
#define PUNCTUAL true
#endif

active proctype system ()
{
  if :: is_old = true :: skip fi;
end:
  do
  /* Time */
  :: d_step { !(MAY_FREEZE && overdue) && !NOTICES && PUNCTUAL ->
       overdue = MAY_FREEZE;
       renewed = false;
       if :: left != NONE && left > 0 && !paused -> left-- :: else fi;
       if :: age < FREEZE && !paused -> age++ :: else fi;
       if :: silence < WAIT -> silence++ :: else fi;
       if :: stall > 0 -> stall-- :: else fi;
       if :: SERVES && replaced -> overlap++; assert (overlap <= DETECTION) :: else fi }

  /* A renewal */
  :: d_step { HEARD && !confirmed -> silence = 0; age = 0; confirmed = true; must_apply = replaced }
  :: d_step { HEARD -> knows = replaced }
  :: d_step { confirmed && serviced && !paused && !leaving && (knows || !must_apply || IS (UNAPPLIED)) ->
       if
       :: knows && !(returned && IS (NOTOKEN)) -> killed = true
       :: else -> left = (IS (RECEIPT) -> FREEZE : FREEZE - age)
       fi;
       renewed = age == 0; confirmed = false; must_apply = false; age = NONE }
  :: d_step { NOTICES -> left = 0; confirmed = false; must_apply = false; age = NONE }

  /* The monitor */
  :: d_step { MAY_FREEZE -> frozen = true; overdue = false;
#ifdef BYSTANDER
       assert (false)
#endif
     }
  :: d_step { frozen && left > 0 && !paused -> frozen = false; assert (!replaced || killed || was_paused) }

  /* The promise. A node that commits it is lost a detection time later at the earliest. */
  :: d_step { HEARD && !leaving && !replaced && (!is_old || IS (OLDMONITOR)) && (left != NONE || IS (EAGER)) ->
       promised = true; silence = (silence + DETECTION > WAIT -> WAIT - DETECTION : silence) }

#ifdef BYSTANDER
  :: d_step { !has_stalled -> stall = DETECTION; has_stalled = true }
#else
  /* A clean stop of the service, and the next service */
  :: d_step { serviced && !paused -> leaving = true }
  :: d_step { leaving && HEARD && !replaced -> promised = false }
  :: d_step { leaving && serviced && !paused && (!promised || IS (HOPEFUL)) -> left = NONE }
  :: d_step { !serviced && !paused -> leaving = false; confirmed = false; must_apply = false; age = NONE }

  /* Faults. A hanging Corosync is a lost link that the node does not notice. */
  :: d_step { linked = !linked }
  :: d_step { serviced = !serviced }
  :: d_step { silence = (IS (OLDCOUNT) -> WAIT : 0) }
#ifdef PAUSE
  :: d_step { paused || !was_paused -> paused = !paused; was_paused = true }
#endif

  /* The majority */
  :: d_step { silence >= WAIT && (promised || IS (NOPROMISE)) && !replaced -> replaced = true; assert (!SERVES || was_paused) }
  :: d_step { replaced -> returned = true }
#endif
  od
}
