/* SPDX-License-Identifier: GPL-2.0-or-later */
/* witness.pml - two nodes and a witness that is a disk (service/replication/protocol.md)
 *
 * The log between the nodes is that of commit.pml: every message may come late, twice, or never. The third voter is a disk without a
 * judgement of its own. Each node has a block there that only it writes: the epoch it wants, and how far the log goes that the witness
 * vouched for. Whoever wants its vote writes, and only then reads the other block; between the two anything may happen, and a node that
 * dies in between never reads. Both blocks together are the witness.
 *
 * Checked: what was acknowledged is never changed, and every later leader has it.
 *
 * Deliberate faults, each of which must break that:
 *  READFIRST  reads the other block before it writes its own
 *  NOTAG      a candidate does not compare its log with what the witness vouched for
 *  NOPROMISE  a leader does not look whether the witness has promised something to a later one
 *  FORGETS    a new promise takes the place of what was vouched for before
 *  TAGFIRST   the witness vouches for an entry that is not on the leader's disk yet
 *
 * With SERVER, the witness is on the network. A request or its reply may be lost, and a write may arrive at any later time, and repeatedly.
 * The server may restart, which loses only the replies, or lose its store, after which it refuses. Its faults:
 *  OVERWRITES a late write replaces the block instead of being merged
 *  UNSYNCED   it replies before the sync, so a restart loses the last write
 *  EMPTY      it answers from an empty store
 *  RESTORED   it answers from a backup, and no node notices. The product cannot always prevent this (docs/quorum.md)
 */
#ifndef MAXE
#define MAXE 4
#endif
#ifndef MAXI
#define MAXI 3
#endif

#define OWNER(e) ((e) % 2)
#define NEXTE(n) (promised[n] + 1 + (OWNER (promised[n] + 1) != (n)))
#define LOG(n, i) log[(n) * MAXI + (i) - 1]
#define L(e, i) sent[((e) - 1) * MAXI + (i) - 1]
#define LASTE(n) (ln[n] == 0 -> 0 : LOG (n, ln[n]))
#define FURTHER(e1, i1, e2, i2) ((e1) > (e2) || ((e1) == (e2) && (i1) > (i2)))

/* on the disks of the nodes; an entry is the epoch it was made in */
byte promised[2]; byte ln[2]; byte synced[2]; byte log[2 * MAXI];
/* on the witness, by who writes it */
byte w_promised[2]; byte w_epoch[2]; byte w_index[2];
/* what was said between the nodes, and may arrive at any time */
byte want_epoch[MAXE + 1]; byte want_index[MAXE + 1]; bit is_wanted[MAXE + 1]; bit other_votes[MAXE + 1]; byte other_has[MAXE + 1];
byte sent[MAXE * MAXI]; byte n_sent[MAXE + 1];
/* what the witness has granted, and what is under way there: 0 nothing, 1 a vote, 2 and above an entry */
bit witness_votes[MAXE + 1]; byte witness_has[MAXE + 1]; byte under_way[2];
#ifdef READFIRST
bit saw[2];
#endif
bit led[MAXE + 1];
/* what clients were told */
byte acked[MAXI]; byte acked_in[MAXI];
hidden byte k;
/* SERVER: one write that is still in the network, and an earlier state of the store */
byte late_promised; byte late_epoch; byte late_index; bit refuses;
byte old_promised[2]; byte old_epoch[2]; byte old_index[2];

#define SAVE(n) old_promised[n] = w_promised[n]; old_epoch[n] = w_epoch[n]; old_index[n] = w_index[n]
#define REVERT(n) w_promised[n] = old_promised[n]; w_epoch[n] = old_epoch[n]; w_index[n] = old_index[n]
#ifdef UNSYNCED
#define BEFORE_WRITE SAVE (0); SAVE (1);
#else
#define BEFORE_WRITE
#endif

#define LEADS(n) (promised[n] != 0 && OWNER (promised[n]) == n && led[promised[n]])
#define ASKS(n) (promised[n] != 0 && OWNER (promised[n]) == n && !led[promised[n]])

#ifdef NOTAG
#define GOES_AS_FAR(n) true
#else
#define GOES_AS_FAR(n) (!FURTHER (w_epoch[0], w_index[0], LASTE (n), ln[n]) && !FURTHER (w_epoch[1], w_index[1], LASTE (n), ln[n]))
#endif
#define NOBODY_LATER(n) (w_promised[1 - (n)] <= promised[n])
#ifdef NOPROMISE
#define MAY_VOUCH(n) true
#else
#define MAY_VOUCH(n) NOBODY_LATER (n)
#endif
#ifdef TAGFIRST
#define MAY_BE_VOUCHED(n, i) (i <= ln[n])
#else
#define MAY_BE_VOUCHED(n, i) (i <= synced[n])
#endif

inline propose (n) {
  promised[n] = NEXTE (n); under_way[n] = 0;
  want_epoch[promised[n]] = LASTE (n); want_index[promised[n]] = ln[n]; is_wanted[promised[n]] = 1
}

inline write_promise (n) {
  BEFORE_WRITE
  w_promised[n] = promised[n]; under_way[n] = 1;
#ifdef FORGETS
  w_epoch[n] = 0; w_index[n] = 0
#endif
}

inline write_tag (n, i) {
  BEFORE_WRITE
  w_promised[n] = promised[n]; under_way[n] = 1 + i;
  if
  :: FURTHER (promised[n], i, w_epoch[n], w_index[n]) -> w_epoch[n] = promised[n]; w_index[n] = i
  :: else -> skip
  fi
}

inline lead (n) {
  led[promised[n]] = 1; under_way[n] = 0;
  ln[n]++; LOG (n, ln[n]) = promised[n]; synced[n] = ln[n];
  k = 1;
  do
  :: k <= ln[n] -> L (promised[n], k) = LOG (n, k); k++
  :: else -> break
  od;
  n_sent[promised[n]] = ln[n];
  k = 1;
  do
  :: k <= MAXI -> assert (acked[k - 1] == 0 || acked_in[k - 1] >= promised[n] || (ln[n] >= k && LOG (n, k) == acked[k - 1])); k++
  :: else -> break
  od;
  k = 0
}

inline write (n) {
  ln[n]++; LOG (n, ln[n]) = promised[n]; L (promised[n], ln[n]) = promised[n]; n_sent[promised[n]] = ln[n]
}

/* The other node takes entry i of the leader of e, and has it on its disk before it says so. */
inline take (n, e, i) {
  promised[n] = e; under_way[n] = 0;
  if
  :: ln[n] >= i && LOG (n, i) == L (e, i) -> skip
  :: else ->
     LOG (n, i) = L (e, i); k = i + 1;
     do
     :: k <= MAXI -> LOG (n, k) = 0; k++
     :: else -> break
     od;
     ln[n] = i; k = 0
  fi;
  synced[n] = ln[n];
  if
  :: other_has[e] < i -> other_has[e] = i
  :: else -> skip
  fi
}

inline commit (n, i) {
  k = 1;
  do
  :: k <= i ->
     if
     :: acked[k - 1] == 0 -> acked[k - 1] = LOG (n, k); acked_in[k - 1] = promised[n]
     :: else -> assert (acked[k - 1] == LOG (n, k))
     fi;
     k++
  :: else -> break
  od;
  k = 0
}

/* Power goes: what was not on the disk is gone, and nobody waits for the witness any more. */
inline crash (n) {
  under_way[n] = 0; k = synced[n] + 1;
  do
  :: k <= MAXI -> LOG (n, k) = 0; k++
  :: else -> break
  od;
  ln[n] = synced[n]; k = 0;
  /* It leads no more: a new start proposes itself anew. */
  if
  :: LEADS (n) && NEXTE (n) <= MAXE -> propose (n)
  :: else -> skip
  fi
}

#define PROMISE(n, e) \
  :: d_step { e <= MAXE && OWNER (e) != n && is_wanted[e] && promised[n] < e && !FURTHER (LASTE (n), ln[n], want_epoch[e], want_index[e]) \
              -> promised[n] = e; under_way[n] = 0; other_votes[e] = 1 }
#define TAKE(n, e, i) \
  :: d_step { e <= MAXE && OWNER (e) != n && i <= n_sent[e] && promised[n] <= e && (i == 1 || (ln[n] >= i - 1 && LOG (n, i - 1) == L (e, i - 1))) \
              && !(promised[n] == e && other_has[e] >= i) -> take (n, e, i) }
#ifdef READFIRST
#define VOTE(n) \
  :: d_step { ASKS (n) && !witness_votes[promised[n]] && under_way[n] == 0 -> saw[n] = NOBODY_LATER (n) && GOES_AS_FAR (n); under_way[n] = 1 } \
  :: d_step { ASKS (n) && under_way[n] == 1 -> w_promised[n] = promised[n]; witness_votes[promised[n]] = saw[n]; saw[n] = 0; under_way[n] = 0 }
#else
#define VOTE(n) \
  :: d_step { ASKS (n) && !witness_votes[promised[n]] && under_way[n] == 0 && !refuses -> write_promise (n) } \
  :: d_step { ASKS (n) && under_way[n] == 1 -> witness_votes[promised[n]] = NOBODY_LATER (n) && GOES_AS_FAR (n); under_way[n] = 0 }
#endif
#define VOUCH(n, i) \
  :: d_step { LEADS (n) && under_way[n] == 0 && !refuses && MAY_BE_VOUCHED (n, i) && LOG (n, i) == promised[n] && witness_has[promised[n]] < i -> write_tag (n, i) } \
  :: d_step { LEADS (n) && under_way[n] == 1 + i -> under_way[n] = 0; witness_has[promised[n]] = (MAY_VOUCH (n) -> i : witness_has[promised[n]]) }
#ifdef TAGFIRST
#define HAS(n, i) 1
#else
#define HAS(n, i) (synced[n] >= i)
#endif
#define COMMIT(n, i) \
  :: d_step { LEADS (n) && i <= ln[n] && LOG (n, i) == promised[n] && acked[i - 1] == 0 \
              && HAS (n, i) + (other_has[promised[n]] >= i) + (witness_has[promised[n]] >= i) >= 2 -> commit (n, i) }
#define EPOCH(n, e) PROMISE (n, e) TAKE (n, e, 1) TAKE (n, e, 2) TAKE (n, e, 3)
#define NODE(n) \
  :: d_step { NEXTE (n) <= MAXE && !LEADS (n) -> propose (n) } \
  :: d_step { ASKS (n) && ln[n] < MAXI && 1 + other_votes[promised[n]] + witness_votes[promised[n]] >= 2 -> lead (n) } \
  :: d_step { LEADS (n) && ln[n] < MAXI -> write (n) } \
  :: d_step { synced[n] < ln[n] -> synced[n] = ln[n] } \
  :: d_step { synced[n] < ln[n] && NEXTE (n) <= MAXE -> crash (n) } \
  VOTE (n) VOUCH (n, 1) VOUCH (n, 2) VOUCH (n, 3) COMMIT (n, 1) COMMIT (n, 2) COMMIT (n, 3) \
  EPOCH (n, 1) EPOCH (n, 2) EPOCH (n, 3) EPOCH (n, 4)

inline arrive (n) {
#ifdef OVERWRITES
  w_promised[n] = 0; w_epoch[n] = 0; w_index[n] = 0;
#endif
  w_promised[n] = (late_promised > w_promised[n] -> late_promised : w_promised[n]);
  if
  :: FURTHER (late_epoch, late_index, w_epoch[n], w_index[n]) -> w_epoch[n] = late_epoch; w_index[n] = late_index
  :: else -> skip
  fi
}

#define NETWORK(n) \
  :: d_step { under_way[n] != 0 -> under_way[n] = 0 } \
  :: d_step { ASKS (n) -> late_promised = promised[n]; late_epoch = w_epoch[n]; late_index = w_index[n] } \
  :: d_step { LEADS (n) -> late_promised = promised[n]; late_epoch = promised[n]; late_index = synced[n] } \
  :: d_step { late_promised != 0 && OWNER (late_promised) == n && !refuses -> arrive (n) }

active proctype system () {
end:
  do
  NODE (0)
  NODE (1)
#ifdef SERVER
  NETWORK (0)
  NETWORK (1)
#ifdef RESTORED
  :: d_step { old_promised[0] + old_promised[1] == 0 -> SAVE (0); SAVE (1) }
  :: d_step { old_promised[0] + old_promised[1] != 0 -> under_way[0] = 0; under_way[1] = 0; REVERT (0); REVERT (1) }
#elif defined(UNSYNCED) || defined(EMPTY)
  :: d_step { under_way[0] = 0; under_way[1] = 0; REVERT (0); REVERT (1) }
#else
  :: d_step { under_way[0] = 0; under_way[1] = 0; REVERT (0); REVERT (1); refuses = 1 }
#endif
#endif
  od
}
