/* SPDX-License-Identifier: GPL-2.0-or-later */
/* votes.pml - two nodes and a witness whose voters change (docs/decisions/0033-dynamic-votes.md)
 *
 * The log and the witness's blocks are those of commit.pml and witness.pml, in larger steps. The voters are both nodes
 * and the witness, or one node. A leader may drop the other node at any time, so nothing depends on that node being off.
 * Any node may stop and restart at any step. A node writes its block and reads the other one in separate steps.
 *
 * Checked: a leader that commits has all data that was acknowledged in its epoch or an earlier one.
 *
 * Deliberate faults, each of which must break that:
 *  NOJOINT    the new voters alone commit a change of the voters
 *  DIRTY      the last voter makes an offer although it has committed data since the other node left
 *  KEEPSVOTE  the last voter makes an offer and remains the only voter
 *  STALE      a node claims an offer after it has followed its author again
 *  NOREAD     a node claims an offer without reading the witness again after its write
 *
 * With REACH, the model instead shows that a claim can succeed.
 */
#ifndef MAXE
#define MAXE 2 /* elections */
#endif
#ifndef MAXI
#define MAXI 6
#endif
#define MAXD 1

/* An epoch is 3 * counter + 1 + node. Multiples of 3 belong to no node, and mark offers. */
#define ALL 2
#define O(n) (1 - (n))
#define NEXT(n) ((top / 3 + 1) * 3 + 1 + (n))
#define ROOM (top / 3 < MAXE)
#define FURTHER(e1, i1, e2, i2) ((e1) > (e2) || ((e1) == (e2) && (i1) > (i2)))
#define IS_OFFER(n) (w_epoch[n] != 0 && w_epoch[n] % 3 == 0)

/* On a node's disk. voters and before are ALL or the only voter, and are equal unless a change is in progress.
 * data has a bit for each update in the log. */
byte promised[2]; byte epoch[2]; byte index[2]; byte voters[2] = ALL; byte before[2] = ALL; byte data[2]; bit generation[2];
/* On the witness */
byte w_promised[2]; byte w_epoch[2]; byte w_index[2];
/* In memory. role: 0 none, 1 candidate, 2 leader, 3 offering, 4 claiming. wrote: its block is written and not yet read. */
byte role[2]; bit wrote[2]; bit by_peer[2]; bit by_witness[2]; bit open[2]; byte since[2];
byte top; byte updates; byte acked; byte acked_in;

#define HOLDS(n, v) ((v) == (n) || (v) == O (n) && by_peer[n] || (v) == ALL && (by_peer[n] || by_witness[n]))
#ifdef NOJOINT
#define MAJORITY(n) HOLDS (n, voters[n])
#else
#define MAJORITY(n) (HOLDS (n, voters[n]) && HOLDS (n, before[n]))
#endif
#define REACHES(n, m) (!FURTHER (w_epoch[m], w_index[m], epoch[n], index[n]) || (m) == (n) && IS_OFFER (n))
#define NOBODY_LATER(n) (w_promised[O (n)] <= promised[n])
#ifdef STALE
#define IS_FRESH(n) true
#else
#define IS_FRESH(n) (epoch[n] < w_epoch[O (n)])
#endif
#define MAY_CLAIM(n) (IS_OFFER (O (n)) && voters[n] == O (n) && before[n] == O (n) && index[n] >= w_index[O (n)] && IS_FRESH (n))
#ifdef NOREAD
#define WINS(n) true
#else
#define WINS(n) (MAY_CLAIM (n) && NOBODY_LATER (n))
#endif

inline forget (n) { wrote[n] = 0; by_peer[n] = 0; by_witness[n] = 0 }
inline propose (n, r) { promised[n] = NEXT (n); top = promised[n]; role[n] = r; forget (n) }
inline append (n) { epoch[n] = promised[n]; index[n]++; forget (n) }
inline tag (n, e, i) {
  w_promised[n] = promised[n]; wrote[n] = 1;
  if
  :: FURTHER (e, i, w_epoch[n], w_index[n]) -> w_epoch[n] = e; w_index[n] = i
  :: else -> skip
  fi
}

/* since: the index at which the node became the only voter, until it commits data. */
inline commit (n) {
  assert ((data[n] & acked) == acked || promised[n] < acked_in);
#ifndef DIRTY
  since[n] = (data[n] & ~acked -> 0 : since[n]);
#endif
  since[n] = (voters[n] != n -> 0 : (before[n] == ALL -> index[n] : since[n]));
  acked_in = (data[n] & ~acked -> promised[n] : acked_in); acked = acked | data[n]; before[n] = voters[n]
}

inline offer (n) {
#ifndef KEEPSVOTE
  voters[n] = ALL; append (n);
#endif
  propose (n, 3)
}

inline inherit (n) {
#ifdef REACH
  assert (false);
#endif
  generation[n] = 1; voters[n] = n; before[n] = n; role[n] = 2; append (n)
}

#define SETTLED(n) (role[n] == 2 && voters[n] == before[n] && index[n] < MAXI && (data[n] & ~acked) == 0 && open[n])

#define NODE(n) \
  :: d_step { role[n] != 0 -> role[n] = 0; since[n] = 0; open[n] = 0; forget (n) } \
  :: d_step { role[n] == 0 && ROOM && (voters[n] != O (n) || before[n] != O (n)) -> propose (n, 1) } \
  :: d_step { role[n] == 1 && promised[O (n)] < promised[n] && generation[0] == generation[1] \
              && !FURTHER (epoch[O (n)], index[O (n)], epoch[n], index[n]) \
              -> promised[O (n)] = promised[n]; role[O (n)] = 0; open[O (n)] = 0; since[O (n)] = 0; forget (O (n)); by_peer[n] = 1 } \
  :: d_step { role[n] == 1 && !wrote[n] && !by_witness[n] -> w_promised[n] = promised[n]; wrote[n] = 1 } \
  :: d_step { role[n] == 1 && wrote[n] -> wrote[n] = 0; by_witness[n] = NOBODY_LATER (n) && REACHES (n, 0) && REACHES (n, 1) } \
  :: d_step { role[n] == 1 && MAJORITY (n) && index[n] < MAXI -> role[n] = 2; append (n) } \
  :: d_step { role[n] == 2 && promised[O (n)] <= promised[n] && generation[O (n)] <= generation[n] \
              -> promised[O (n)] = promised[n]; epoch[O (n)] = epoch[n]; index[O (n)] = index[n]; data[O (n)] = data[n]; \
                 voters[O (n)] = voters[n]; before[O (n)] = before[n]; generation[O (n)] = generation[n]; \
                 role[O (n)] = 0; open[O (n)] = 0; since[O (n)] = 0; forget (O (n)); by_peer[n] = 1 } \
  :: d_step { role[n] == 2 && !wrote[n] && !by_witness[n] && (voters[n] == ALL || before[n] == ALL) -> tag (n, promised[n], index[n]) } \
  :: d_step { role[n] == 2 && wrote[n] -> wrote[n] = 0; by_witness[n] = NOBODY_LATER (n) } \
  :: d_step { role[n] == 2 && MAJORITY (n) -> commit (n); role[n] = (voters[n] == O (n) -> 0 : 2); open[n] = role[n] / 2 } \
  :: d_step { SETTLED (n) && updates < MAXD -> data[n] = data[n] | 1 << updates; updates++; append (n) } \
  :: d_step { SETTLED (n) && voters[n] == ALL -> voters[n] = n; append (n) } \
  :: d_step { SETTLED (n) && voters[n] == ALL -> voters[n] = O (n); append (n) } \
  :: d_step { SETTLED (n) && voters[n] == n && by_peer[n] -> voters[n] = ALL; append (n) } \
  :: d_step { SETTLED (n) && voters[n] == n && since[n] != 0 && ROOM && !generation[n] -> open[n] = 0; offer (n) } \
  :: d_step { role[n] == 3 -> tag (n, promised[n] / 3 * 3, since[n]); since[n] = 0; role[n] = 1 } \
  :: d_step { role[n] == 0 && MAY_CLAIM (n) && ROOM && index[n] < MAXI -> propose (n, 4) } \
  :: d_step { role[n] == 4 && !wrote[n] -> tag (n, promised[n], index[n]) } \
  :: d_step { role[n] == 4 && wrote[n] && WINS (n) -> inherit (n) }

active proctype system () {
  d_step { promised[0] = 1; promised[1] = 1; role[0] = 2; open[0] = 1; top = 1; epoch[0] = 1; epoch[1] = 1 }
end:
  do
  NODE (0)
  NODE (1)
  od
}
