/* SPDX-License-Identifier: GPL-2.0-or-later */
/* suspension.pml - two nodes with fence devices, whose witness loses and regains its vote
 * (docs/decisions/0033-dynamic-votes.md)
 *
 * The log is that of votes.pml. The witness takes atomic steps, which witness.pml justifies. Any message may never
 * arrive, so the witness and the other node can be away at any time. A leader may change the voters at any time, so
 * nothing depends on the witness really being away. A fenced node may boot at once.
 *
 * Checked: a leader that commits has all data that was acknowledged in its epoch or an earlier one, and a fenced node
 * commits nothing until it has followed the survivor.
 *
 * Deliberate faults, each of which must break that:
 *  VOTING     a survivor continues alone while the witness has a vote. With STAYSOFF, the fenced node never boots, but
 *             has committed with the witness before. With NODATA, it has committed nothing, but boots and leads
 *  EARLY      a survivor continues alone before the removal of the vote is committed
 *  LATE       a survivor continues alone although its log has the return of the vote
 *  NOJOINT    the new voters alone commit a change of the voters
 *  UNSYNCED   a survivor continues alone after its own restart
 *
 * With REACH, the model instead shows that a survivor can commit after the vote was removed.
 */
#define MAXE 3 /* elections */
#define MAXI 5

/* Voters: one node, or one of these. */
#define PAIR 2
#define ALL 3
#define O(n) (1 - (n))
#define FURTHER(e1, i1, e2, i2) ((e1) > (e2) || ((e1) == (e2) && (i1) > (i2)))

/* On a node's disk. voters and before are equal unless a change is in progress. */
byte promised[2]; byte epoch[2]; byte index[2]; byte voters[2] = ALL; byte before[2] = ALL; bit data[2];
/* On the witness */
byte w_promised; byte w_epoch; byte w_index;
/* In memory. role: 0 none, 1 candidate, 2 leader. settled: its whole log is committed. */
byte role[2]; bit by_peer[2]; bit by_witness[2]; bit settled[2]; bit synced[2] = 1;
/* For the checks */
byte top; bit written; bit acked; byte acked_in; bit fenced[2];

#define HOLDS(n, v) ((v) == (n) || by_peer[n] || (v) == ALL && by_witness[n])
#ifdef NOJOINT
#define MAJORITY(n) HOLDS (n, voters[n])
#else
#define MAJORITY(n) (HOLDS (n, voters[n]) && HOLDS (n, before[n]))
#endif

#if defined VOTING
#define IS_PAIR(n) (voters[n] == ALL && before[n] == ALL)
#elif defined EARLY
#define IS_PAIR(n) (voters[n] == PAIR && before[n] >= PAIR)
#elif defined LATE
#define IS_PAIR(n) (before[n] == PAIR)
#else
#define IS_PAIR(n) (voters[n] == PAIR && before[n] == PAIR)
#endif

#ifdef UNSYNCED
#define SYNCED(n) true
#else
#define SYNCED(n) synced[n]
#endif
#ifdef STAYSOFF
#define BOOTS(n) !fenced[n]
#else
#define BOOTS(n) true
#endif

inline forget (n) { by_peer[n] = 0; by_witness[n] = 0; settled[n] = 0 }
inline resign (n) { role[n] = 0; forget (n) }
inline propose (n) { top++; promised[n] = top; role[n] = 1; forget (n) }
inline append (n) { epoch[n] = promised[n]; index[n]++; forget (n) }

inline commit (n) {
#ifdef REACH
  assert (!fenced[O (n)]);
#endif
  assert (!fenced[n]);
  assert (data[n] || !acked || promised[n] < acked_in);
  acked_in = (data[n] && !acked -> promised[n] : acked_in); acked = acked | data[n];
  before[n] = voters[n]; settled[n] = 1; synced[n] = 1
}

#define OPEN(n) (role[n] == 2 && settled[n] && index[n] < MAXI)
#define ASKS(n) ((voters[n] == ALL || before[n] == ALL) && w_promised <= promised[n])

#define NODE(n) \
  :: d_step { resign (n) } \
  :: d_step { resign (n); synced[n] = 0 } \
  :: d_step { role[n] == 0 && top < MAXE && BOOTS (n) && voters[n] != O (n) -> propose (n) } \
  :: d_step { role[n] == 1 && promised[O (n)] < promised[n] && !FURTHER (epoch[O (n)], index[O (n)], epoch[n], index[n]) \
              -> promised[O (n)] = promised[n]; resign (O (n)); by_peer[n] = 1 } \
  :: d_step { role[n] == 1 && ASKS (n) \
              -> w_promised = promised[n]; by_witness[n] = !FURTHER (w_epoch, w_index, epoch[n], index[n]) } \
  :: d_step { role[n] == 1 && MAJORITY (n) && index[n] < MAXI -> role[n] = 2; append (n) } \
  :: d_step { role[n] == 2 && promised[O (n)] <= promised[n] \
              -> promised[O (n)] = promised[n]; epoch[O (n)] = epoch[n]; index[O (n)] = index[n]; data[O (n)] = data[n]; \
                 voters[O (n)] = voters[n]; before[O (n)] = before[n]; resign (O (n)); fenced[O (n)] = 0; by_peer[n] = 1; \
                 synced[O (n)] = synced[O (n)] || settled[n] && voters[n] != n } \
  :: d_step { role[n] == 2 && ASKS (n) \
              -> w_promised = promised[n]; w_epoch = promised[n]; w_index = index[n]; by_witness[n] = 1 } \
  :: d_step { role[n] == 2 && MAJORITY (n) -> commit (n) } \
  :: d_step { OPEN (n) && !written -> written = 1; data[n] = 1; append (n) } \
  :: d_step { OPEN (n) && voters[n] != PAIR -> voters[n] = PAIR; append (n) } \
  :: d_step { OPEN (n) && voters[n] != ALL -> voters[n] = ALL; append (n) } \
  :: d_step { OPEN (n) && voters[n] == ALL -> voters[n] = n; append (n) } \
  :: d_step { IS_PAIR (n) && SYNCED (n) && top < MAXE && index[n] < MAXI \
              -> resign (O (n)); synced[O (n)] = 0; fenced[O (n)] = 1; \
                 propose (n); role[n] = 2; voters[n] = n; before[n] = n; append (n) }

active proctype system () {
  d_step { role[0] = 2; settled[0] = 1 }
#ifdef NODATA
  written = 1;
#endif
end:
  do
  NODE (0)
  NODE (1)
  od
}
