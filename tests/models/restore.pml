/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A restore from backups has left two histories (service/replication/cs-replica-fork.c). Each may have its own voters, so
 * any node may lead. A node whose log is a prefix of both can acknowledge entries of either, until it applies one.
 * Verdicts may arrive at any later time.
 *
 * Only one history is ever overruled, and fewer than half of the nodes set their databases aside.
 *
 * Faults: HALF (half of the nodes are enough), ACKED (an acknowledgement counts as support), OBEYS (a follower gives its
 * history up for any leader).
 */
#ifndef N
#define N 4
#endif
#define PREFIX 0

byte history[N];   /* PREFIX, 1 or 2 */
byte supporters[3]; /* of each history, as its leaders have heard: a bit for each node */
byte counted[3];
bool has_won[3];
byte set_aside;

inline support (h)
{
  if
  :: !(supporters[h] & (1 << _pid)) -> supporters[h] = supporters[h] | (1 << _pid); counted[h]++
  :: else
  fi
}

active [N] proctype node ()
{
  if
  :: history[_pid] = 1
  :: history[_pid] = 2
  :: skip
  fi;
end:
  do
  :: atomic { history[_pid] == PREFIX -> history[_pid] = 1 }
  :: atomic { history[_pid] == PREFIX -> history[_pid] = 2 }
  :: atomic { history[_pid] != PREFIX -> support (history[_pid]) }
#ifdef ACKED
  :: atomic { history[_pid] == PREFIX -> support (1) }
#endif
  :: atomic {
#ifdef HALF
       2 * counted[history[_pid]] >= N ->
#else
       2 * counted[history[_pid]] > N ->
#endif
       has_won[history[_pid]] = true;
       assert (!has_won[1] || !has_won[2])
     }
  :: atomic {
#ifdef OBEYS
       history[_pid] != PREFIX && counted[3 - history[_pid]] > 0 ->
#else
       history[_pid] != PREFIX && has_won[3 - history[_pid]] ->
#endif
       set_aside++;
       assert (2 * set_aside < N);
       history[_pid] = 3 - history[_pid]
     }
  od
}
