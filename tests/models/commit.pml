/* SPDX-License-Identifier: GPL-2.0-or-later */
/* commit.pml - Promela model of how updates are committed: the Fenced Epoch Log
 *
 * N=3 voters, epochs 1..MAXE (epoch e belongs to node e%3, so an epoch has one
 * leader by construction), log indices 1..MAXI, client updates 1..NV, NOOP for
 * the EPOCH entry.  NOTHING is assumed about CPG: every message ever sent may be
 * delivered late, repeatedly, out of order, to anybody, or never.  This covers
 * loss, duplicates, every partition (also asymmetric), stale views and pauses.
 *   PROPOSE(E)    reqE/reqI: last log (epoch,index) of the candidate; deliverable for ever
 *   PROMISE(E,n)  bit n of votes[E], countable at any later time
 *   APPEND(E,i)   the log of the leader of E is append-only, so L(E,1..llen[E]) IS
 *                 the set of all APPENDs it ever sent; each may arrive at any time
 *   ACK(E,n,i)    ACK(E,n): highest index n acknowledged (after fsync) in E
 *   COMMIT(E,i)   cm[E]
 * Durable per node: promised, log.  A crash+restart loses only the volatile role,
 * i.e. it equals "takes no further step as leader/candidate of that epoch", which
 * is already a behaviour of this model (no step is ever forced).  So any number of
 * crashes is covered.  The bug variants that lose durable data add a crash step.
 *
 * Checked: an acknowledged update is never lost, changed or reordered; it stays on
 * a majority of disks; every new leader has it; all applied prefixes agree; an
 * update is applied once (request id) although clients retry with any leader.
 *
 * Bug switches (each must give a counter-example):
 *  BUG_OLDCOMMIT   count acks for entries of older epochs, no EPOCH entry
 *  BUG_PROMISEVER  compare (promised epoch, length) instead of (last log epoch, length)
 *  BUG_LENONLY     compare the length only
 *  BUG_TRUNC       an APPEND always truncates what follows it
 *  BUG_NOPREV      no check of the previous entry
 *  BUG_ACKEARLY    ACK before fsync (a crash may lose the last entry)
 *  BUG_VOLPROMISE  promise not durable
 *  BUG_NODEDUP     no request-id check when a client retries
 *  BUG_STALEACK    ack counted for the entry index without its epoch (acks of other
 *                  epochs count too): what "ack = sequence number" over CPG would do
 *  BUG_HEADS       with WEIGHT=3: elections count nodes, commits count votes
 */
#ifndef MAXE
#define MAXE 4
#endif
#ifndef MAXI
#define MAXI 3
#endif
#ifndef NV
#define NV 2
#endif
#ifndef WEIGHT                          /* votes of node 1, which leads first; the others have one each */
#define WEIGHT 1
#endif
#define MAJ(x,y,w) (2*((x)+WEIGHT*(y)+(w)) > WEIGHT+2)
#define NOOP 0
#define ENT(e,v) ((e)*8+(v)+1)          /* log entry; 0 = none */
#define EPOF(x)  ((x)>>3)
#define VALOF(x) (((x)&7)-1)
#define LOG(n,i) log[(n)*MAXI+(i)-1]
#define L(e,i)   ll[((e)-1)*MAXI+(i)-1]
#define ACK(e,n) acks[((e)-1)*3+(n)]
#define OWNER(e) ((e)%3)
#ifdef BUG_HEADS
#define MAJ3(b)  ((b)==3||(b)==5||(b)==6||(b)==7)
#else
#define MAJ3(b)  MAJ((b)&1,((b)>>1)&1,(b)>>2)
#endif
#define NEXTE(n) (promised[n]+1+((n+30-promised[n]-1)%3))

byte promised[3]; byte ln[3]; byte log[3*MAXI];                       /* durable */
byte votes[MAXE+1]; byte reqE[MAXE+1]; byte reqI[MAXE+1];             /* messages */
bit led[MAXE+1]; byte llen[MAXE+1]; byte ll[MAXE*MAXI]; byte acks[MAXE*3]; byte cm[MAXE+1];
byte acked[MAXI]; byte ackedIn[MAXI];                                 /* ghost: what clients were told, in which epoch */
hidden byte k; hidden byte c; hidden byte m; hidden byte z;

#define LEADS(n) (OWNER(promised[n])==n && led[promised[n]])
#define CANDS(n) (promised[n]>0 && OWNER(promised[n])==n && !led[promised[n]] && MAJ3(votes[promised[n]]))
#define LASTE(n) (ln[n]==0 -> 0 : EPOF(LOG(n,ln[n])))

#if defined(BUG_PROMISEVER)
#define VER(n) promised[n]
#elif defined(BUG_LENONLY)
#define VER(n) 0
#else
#define VER(n) LASTE(n)
#endif
#define UPTODATE(n,e) (reqE[e]>VER(n) || (reqE[e]==VER(n) && reqI[e]>=ln[n]))

#ifdef BUG_OLDCOMMIT
#define OWNEPOCH(n,i) true
#define ROOM(n) true
#else
#define OWNEPOCH(n,i) (EPOF(LOG(n,i))==promised[n])
#define ROOM(n) (ln[n]<MAXI)
#endif
#ifdef BUG_STALEACK
#define HAS(n,e,i) (ACK(1,n)>=i || ACK(2,n)>=i || ACK(3,n)>=i || ACK(MAXE,n)>=i)
#else
#define HAS(n,e,i) (ACK(e,n)>=i)
#endif
#define QUORUM_ACK(e,i) MAJ(HAS(0,e,i),HAS(1,e,i),HAS(2,e,i))
#ifdef BUG_NOPREV
#define PREVOK(n,e,i) (ln[n]>=i-1)
#else
#define PREVOK(n,e,i) (i==1 || (ln[n]>=i-1 && EPOF(LOG(n,i-1))==EPOF(L(e,i-1))))
#endif
#ifdef BUG_TRUNC
#define FRESH(n,e,i) !(promised[n]==e && ACK(e,n)>=i && ln[n]<=i)
#else
#define FRESH(n,e,i) !(promised[n]==e && ACK(e,n)>=i)
#endif

inline check_majority() {               /* every acknowledged entry is on a majority of disks */
  k=1;
  do :: k<=MAXI ->
        if :: acked[k-1]!=0 ->
              c = MAJ(ln[0]>=k && LOG(0,k)==acked[k-1], ln[1]>=k && LOG(1,k)==acked[k-1], ln[2]>=k && LOG(2,k)==acked[k-1]);
              assert(c)
           :: else -> skip fi;
        k++
     :: else -> break od;
  k=0; c=0
}
inline check_applied(n) {               /* what follower n may apply now is what clients were told */
  z = (cm[promised[n]] < ACK(promised[n],n) -> cm[promised[n]] : ACK(promised[n],n));
  k=1;
  do :: k<=z -> assert(ln[n]>=k && LOG(n,k)==acked[k-1]); k++ :: else -> break od;
  k=0; z=0
}
inline elect(n) {                       /* view change or suspicion: the next epoch I own */
  printf("elect n%d epoch %d last (%d,%d)\n", n, NEXTE(n), LASTE(n), ln[n]);
  k=NEXTE(n); z=LASTE(n);
#ifdef BUG_PROMISEVER
  z=k;
#endif
  promised[n]=k; reqE[k]=z; reqI[k]=ln[n]; votes[k]=1<<n; k=0; z=0
}
inline vote(n,e) {
  printf("promise n%d epoch %d\n", n, e);
  promised[n]=e; votes[e]=votes[e]|(1<<n)
}
inline lead(n) {
  k=promised[n]; led[k]=1;
#ifndef BUG_OLDCOMMIT
  ln[n]++; LOG(n,ln[n])=ENT(k,NOOP);    /* EPOCH entry, fsynced */
#endif
  printf("lead n%d epoch %d len %d\n", n, k, ln[n]);
  m=1; do :: m<=ln[n] -> L(k,m)=LOG(n,m); m++ :: else -> break od;
  llen[k]=ln[n]; ACK(k,n)=ln[n];
  /* leader completeness: everything acknowledged in an older epoch.  (A leader elected
     late, when a newer epoch exists, may miss newer entries; it can acknowledge nothing.) */
  m=1; do :: m<=MAXI -> assert(acked[m-1]==0 || ackedIn[m-1]>=k || (ln[n]>=m && LOG(n,m)==acked[m-1])); m++ :: else -> break od;
  k=0; m=0
}
inline client(n,v) {                    /* leader appends update v unless its log has it */
  c=0;
#ifndef BUG_NODEDUP
  k=1; do :: k<=ln[n] -> c=c+(VALOF(LOG(n,k))==v); k++ :: else -> break od;
#endif
  if :: c==0 -> k=promised[n]; ln[n]++; LOG(n,ln[n])=ENT(k,v); llen[k]=ln[n]; L(k,ln[n])=ENT(k,v); ACK(k,n)=ln[n];
        printf("client n%d epoch %d idx %d v%d\n", n, k, ln[n], v)
     :: else -> skip fi;
  k=0; c=0
}
inline append(n,e,i) {
  printf("append n%d epoch %d idx %d entry %d/%d\n", n, e, i, EPOF(L(e,i)), VALOF(L(e,i)));
  promised[n]=e;
  if :: ln[n]>=i && LOG(n,i)==L(e,i) ->
#ifdef BUG_TRUNC
        k=i+1; do :: k<=MAXI -> LOG(n,k)=0; k++ :: else -> break od; ln[n]=i; k=0
#else
        skip                            /* already there: keep what follows */
#endif
     :: else ->                         /* new, or conflicting: truncate and write, fsync */
        assert(!(acked[i-1]!=0 && ln[n]>=i && LOG(n,i)==acked[i-1]));
        LOG(n,i)=L(e,i); k=i+1; do :: k<=MAXI -> LOG(n,k)=0; k++ :: else -> break od; ln[n]=i; k=0
  fi;
  if :: ACK(e,n)<i -> ACK(e,n)=i :: else -> skip fi;
  check_majority(); check_applied(n)
}
inline do_commit(n,i) {
  printf("COMMIT n%d epoch %d idx %d\n", n, promised[n], i);
  cm[promised[n]]=i;
  k=1; do :: k<=i -> if :: acked[k-1]==0 -> acked[k-1]=LOG(n,k); ackedIn[k-1]=promised[n] :: else -> assert(acked[k-1]==LOG(n,k)) fi; k++ :: else -> break od;
  k=1; do :: k<=i -> m=k+1;
             do :: m<=i -> assert(VALOF(acked[k-1])==NOOP || VALOF(acked[k-1])!=VALOF(acked[m-1])); m++ :: else -> break od;
             k++ :: else -> break od;
  k=0; m=0;
  check_majority()
}
#define CRASHSTEP(n)
#ifdef BUG_VOLPROMISE
#undef CRASHSTEP
#define CRASHSTEP(n) :: d_step { promised[n]>LASTE(n) -> printf("crash n%d\n",n); promised[n]=LASTE(n) }
#endif
#ifdef BUG_ACKEARLY
#undef CRASHSTEP
#define CRASHSTEP(n) :: d_step { ln[n]>0 && !LEADS(n) -> printf("crash n%d loses idx %d\n",n,ln[n]); LOG(n,ln[n])=0; ln[n]-- }
#endif

#define VOTE(n,e)   :: d_step { votes[e]!=0 && promised[n]<e && UPTODATE(n,e) -> vote(n,e) }
#define APPEND(n,e,i) :: d_step { i<=llen[e] && OWNER(e)!=n && promised[n]<=e && PREVOK(n,e,i) && FRESH(n,e,i) -> append(n,e,i) }
#define CLIENT(n,v) :: d_step { LEADS(n) && ln[n]<MAXI -> client(n,v) }
#define COMMIT(n,i) :: d_step { LEADS(n) && i>cm[promised[n]] && i<=ln[n] && OWNEPOCH(n,i) && QUORUM_ACK(promised[n],i) -> do_commit(n,i) }

#if MAXI>=4
#define APPENDS(n,e) APPEND(n,e,1) APPEND(n,e,2) APPEND(n,e,3) APPEND(n,e,4)
#define COMMITS(n) COMMIT(n,1) COMMIT(n,2) COMMIT(n,3) COMMIT(n,4)
#else
#define APPENDS(n,e) APPEND(n,e,1) APPEND(n,e,2) APPEND(n,e,3)
#define COMMITS(n) COMMIT(n,1) COMMIT(n,2) COMMIT(n,3)
#endif
#if MAXE>=6
#define EPOCHS(n) VOTE(n,1) VOTE(n,2) VOTE(n,3) VOTE(n,4) VOTE(n,5) VOTE(n,6) APPENDS(n,1) APPENDS(n,2) APPENDS(n,3) APPENDS(n,4) APPENDS(n,5) APPENDS(n,6)
#elif MAXE==5
#define EPOCHS(n) VOTE(n,1) VOTE(n,2) VOTE(n,3) VOTE(n,4) VOTE(n,5) APPENDS(n,1) APPENDS(n,2) APPENDS(n,3) APPENDS(n,4) APPENDS(n,5)
#elif MAXE==4
#define EPOCHS(n) VOTE(n,1) VOTE(n,2) VOTE(n,3) VOTE(n,4) APPENDS(n,1) APPENDS(n,2) APPENDS(n,3) APPENDS(n,4)
#else
#define EPOCHS(n) VOTE(n,1) VOTE(n,2) VOTE(n,3) APPENDS(n,1) APPENDS(n,2) APPENDS(n,3)
#endif
#if NV>=3
#define CLIENTS(n) CLIENT(n,1) CLIENT(n,2) CLIENT(n,3)
#elif NV==2
#define CLIENTS(n) CLIENT(n,1) CLIENT(n,2)
#else
#define CLIENTS(n) CLIENT(n,1)
#endif
#ifdef FIG8                             /* narrow the search for the BUG_OLDCOMMIT trail */
#define MAYELECT(n) (n!=0)
#else
#define MAYELECT(n) true
#endif
#define NODE(n) \
  :: d_step { NEXTE(n)<=MAXE && MAYELECT(n) && !LEADS(n) -> elect(n) } \
  :: d_step { CANDS(n) && ROOM(n) -> lead(n) } \
  CRASHSTEP(n) CLIENTS(n) COMMITS(n) EPOCHS(n)

active proctype sys() {
end:
  do
  NODE(0)
  NODE(1)
  NODE(2)
  od
}
