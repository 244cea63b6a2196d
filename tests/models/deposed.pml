/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A failover of replicated PostgreSQL without fencing (plugins/replicated-database/elections.md).
 *
 * Node 0 is the old primary, and it keeps running. Each of the N replicas may stand for election at any time, also
 * beside another candidate. There is no clock and no lease, and any process may wait for ever between two steps. That
 * covers partitions, power cuts and a machine that is paused and resumed at any step.
 *
 * The log is a number, because all copies are prefixes of the old primary's. The commit rule asks for K of the replicas,
 * or for none. Checked: at most one successor is recorded, and it has every commit that the old primary acknowledges,
 * before or after the promotion.
 *
 * Mutants, chosen with -DMUTANT=NAME:
 *   NOSEAL     the replicas disconnect for the election, but the record is not sealed
 *   UNSEALED   the answer of a replica counts before it has obeyed the seal
 *   NODETACH   a replica obeys the seal without disconnecting
 *   REATTACH   a replica connects again although the record is sealed
 *   BLINDRULE  the old primary writes the record without comparing it
 *   BLINDSEAL  so does a candidate when it seals the record
 *   BLINDWIN   so does the winner
 *   IGNORED    the old primary changes its rule under a sealed record
 *   RELEASE    it releases its replicas before the record says so
 *   TIGHTEN    it records a rule before the replicas have its earlier commits
 *   FEWER      the election needs one answer less
 */
#ifndef N
#define N 2
#endif
#ifndef CANDIDATES
#define CANDIDATES 1
#endif
#define K ((N + 1) / 2)
#ifndef COMMITS
#define COMMITS 1
#endif

/* The record */
byte copies = K;
bool sealed;
byte successor;
byte start;

/* The old primary */
byte applied = K;
byte written, acknowledged;

/* The replicas, numbered from 0 */
byte received[N];
bool attached[N] = true;
bool obeyed[N];

#define HAS(i, position) (i < N && received[i % N] >= position -> 1 : 0)
#define CONFIRMED(position) (HAS(0, position) + HAS(1, position) + HAS(2, position) + HAS(3, position))
#define UNCHANGED (copies == seen_copies && sealed == seen_sealed && successor == 0)
#define IS(mutant) (MUTANT == mutant)
#define SAFE (successor == 0 || acknowledged <= start)

#ifndef MUTANT
#define MUTANT 0
#endif
mtype = { NOSEAL, UNSEALED, NODETACH, REATTACH, BLINDRULE, BLINDSEAL, BLINDWIN, IGNORED, RELEASE, TIGHTEN, FEWER };

/* A confirmation that was sent before a replica disconnected may be acted on at any later time. */
active proctype server ()
{
end:
  do
  :: d_step { written < COMMITS -> written++ }
  :: d_step { acknowledged < written && CONFIRMED (acknowledged + 1) >= applied -> acknowledged++; assert (SAFE) }
  od
}

active [N] proctype stream ()
{
  byte me = _pid - 1;
end:
  do
  :: d_step { attached[me] && received[me] < written -> received[me]++ }
  od
}

/* The instance of a replica reads the record, and acts on it later. */
active [N] proctype follower ()
{
  byte me = _pid - 1 - N;
end:
  do
  :: sealed ->
     attached[me] = IS (NODETACH) && attached[me];
     obeyed[me] = true
  :: IS (NOSEAL) -> attached[me] = false; obeyed[me] = true
  :: (!sealed || IS (REATTACH)) && successor == 0 -> attached[me] = true
  od
}

/* The instance of the old primary goes on alone, or takes its replicas back. */
active proctype leader ()
{
  byte seen_copies, barrier;
  bool seen_sealed;
end:
  do
  :: d_step { successor == 0 && (!sealed || IS (IGNORED)) -> seen_copies = copies; seen_sealed = sealed };
     if
     :: IS (RELEASE) -> applied = 0
     :: if
        :: d_step { UNCHANGED || IS (BLINDRULE) -> copies = 0; sealed = seen_sealed }; applied = 0
        :: skip
        fi
     :: applied = K;
        barrier = written;
        if
        :: d_step { UNCHANGED && (CONFIRMED (barrier) >= K || IS (TIGHTEN)) -> copies = K; barrier = 0 }
        :: barrier = 0
        fi
     fi;
     d_step { seen_copies = 0; seen_sealed = false }
  od
}

/* A candidate that is behind fetches the log from another replica, or leaves the promotion to it. */
active [CANDIDATES] proctype candidate ()
{
  byte me = _pid - 2 - 2 * N;
  byte seen_copies, other, answers, best;
  bool seen_sealed;

  d_step { seen_copies = copies; seen_sealed = sealed };
end_seal:
  d_step {
    UNCHANGED || (IS (BLINDSEAL) && successor == 0) ->
    copies = seen_copies; sealed = !IS (NOSEAL); seen_sealed = sealed
  };
  do
  :: d_step { other < N && (obeyed[other] || IS (UNSEALED)) ->
              answers++; best = (received[other] > best -> received[other] : best); other++ }
  :: d_step { other < N -> other++ }
  :: other == N -> break
  od;
end_election:
  seen_copies > 0 && N - answers < seen_copies + IS (FEWER);
end_promotion: /* an interrupted promotion is resumed without another election, whatever the rule is by then */
  d_step {
    successor == 0 || IS (BLINDWIN) ->
    assert (successor == 0);
    successor = me + 1; start = best;
    assert (SAFE)
  }
}
