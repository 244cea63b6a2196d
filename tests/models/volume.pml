/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A replicated volume without fencing (docs/decisions/0035-replicated-volumes.md).
 *
 * The process `kernel` follows DRBD in Linux 6.1, and the comments name its functions. Each node's keeper may try a
 * promotion at any time. There is no clock, and any process may wait for ever between two steps, which covers pauses
 * and the loss of quorum. Each side notices a broken link by itself. A change of the record may arrive after its sender
 * has given up or rebooted. FAULTS limits the broken links, reboots, stops, timeouts and disk failures.
 * Only one disk fails.
 *
 * Checked: a node that starts to serve, or acknowledges a write, has every write that was ever acknowledged.
 *
 * Mutants, chosen with -DNAME:
 *   RESOURCEONLY  a lost link does not suspend I/O
 *   GIVEUP        I/O resumes although the record was not changed
 *   NOSILENCE     a deposed primary resumes I/O while its users live
 *   HANDSHAKE     a rebooted copy connects to a primary while it is still recorded as current
 *   LONER         a candidate that has sealed the record connects before it has been promoted
 *   INDOUBT       a copy connects while its change of the record may still arrive
 *   ALONE         the only current copy is promoted after a reboot, although the other had caught up
 *   UNPROVEN      a rebooted copy is promoted although the record also names the other
 *   BLIND         the record is changed without a comparison
 *   NOBUMP        a primary that is recorded as alone resumes without raising the generation
 *   HEARSAY       a copy is admitted without its own report
 *   IOERROR       a primary without any disk does not suspend I/O
 */
#ifndef FAULTS
#define FAULTS 2
#endif
#ifndef PROMOTIONS
#define PROMOTIONS 2
#endif

#define o (1 - n)
#define ME (1 << n)
#define BOTH 3
#define NOBODY 2

#define DISKLESS 0
#define INCONSISTENT 1
#define OUTDATED 2
#define UNKNOWN 3
#define CONSISTENT 4
#define UPTODATE 5

#define STANDALONE 0
#define LISTENING 1
#define CONNECTED 2

/* DRBD. `ahead` is a new current UUID, and `stored` the disk state in the metadata of a failed disk. */
byte disk[2] = UPTODATE, pdsk[2] = UPTODATE, conn[2] = CONNECTED, stored;
bool primary[2], sees_primary[2], suspended[2], ahead[2], crashed[2], wire = true, disk_has_failed;
/* The data. A `frozen` write has reached only the local disk. */
bool complete[2] = true, serving[2], frozen[2];
/* The record. `sent` is a change on its way, and any other change voids it. */
byte current = BOTH, writer = 0, live = BOTH;
bool sealed, sent[2], sent_sealed[2];
byte sent_current[2], sent_writer[2], sent_live[2];
/* The keepers. `intact`: the copy was up to date when its node stopped it. */
mtype = { IDLE, RESUME, FORCE, CLAIM, MOUNT, CONNECT };
mtype next[2] = IDLE;
bool waits[2], joined[2] = true, intact[2];
byte faults, promotions;

#define in_sync (conn[n] == CONNECTED && disk[n] == UPTODATE && pdsk[n] == UPTODATE)
#ifdef HEARSAY
#define peer_is_live true
#else
#define peer_is_live (live & (1 << o))
#endif
#ifdef UNPROVEN
#define is_proven (disk[n] >= CONSISTENT)
#else
#define is_proven (disk[n] == UPTODATE || (disk[n] == CONSISTENT && intact[n]))
#endif
#ifdef ALONE
#define is_unshared true
#else
#define is_unshared (sealed || ahead[n])
#endif
#define is_promotable ((current & ME) && (is_proven || (current == ME && disk[n] >= OUTDATED && is_unshared)))
#define is_idle (next[n] == IDLE && !waits[n])
#define own_live (disk[n] == UPTODATE -> live | ME : live & ~ME)

inline acknowledge_alone (x)
{
  assert (complete[x] && !(serving[1 - x] && writer == 1 - x && !suspended[1 - x] && conn[1 - x] != CONNECTED));
  complete[1 - x] = false
}

/* tl_clear(): drbd_req_complete() reports success if the local write succeeded. */
inline thaw (x)
{
  if :: frozen[x] && serving[x] -> acknowledge_alone (x) :: else fi;
  frozen[x] = false
}

/* sanitize_state() */
inline lose_link (state)
{
  if
  :: conn[n] == CONNECTED ->
    wire = false;
    sees_primary[n] = false;
    if :: pdsk[n] == DISKLESS || pdsk[n] > UNKNOWN -> pdsk[n] = UNKNOWN :: else fi;
#if defined RESOURCEONLY
#elif defined IOERROR
    suspended[n] = primary[n] && pdsk[n] == UNKNOWN && disk[n] != DISKLESS;
#else
    suspended[n] = primary[n] && (pdsk[n] == UNKNOWN || disk[n] == DISKLESS);
#endif
    if :: primary[n] && !suspended[n] -> thaw (n); ahead[n] = ahead[n] || disk[n] != DISKLESS :: else fi
  :: else
  fi;
  conn[n] = state
}

/* The node goes down, and attaches its disk again: drbd_adm_attach() */
inline restart ()
{
  serving[n] = false;
  lose_link (STANDALONE);
  crashed[n] = crashed[n] || primary[n];
  if :: disk[n] == DISKLESS -> disk[n] = stored; stored = 0; pdsk[n] = UNKNOWN :: else fi;
  if :: disk[n] == UPTODATE && pdsk[n] == UNKNOWN -> disk[n] = CONSISTENT :: else fi;
  primary[n] = false; suspended[n] = false; frozen[n] = false;
  next[n] = IDLE; waits[n] = false; joined[n] = false
}

inline step_down ()
{
#ifdef NOSILENCE
  thaw (n);
#endif
  intact[n] = is_proven;
  restart ()
}

/* The keeper reads the record, looks at DRBD and sends a change. One step is enough for that, because the change fails
 * if the record has changed since the read. */
#define send(new_current, new_writer, then) \
  sent[n] = true; sent_current[n] = new_current; sent_writer[n] = new_writer; sent_live[n] = own_live; \
  sent_sealed[n] = then == FORCE || (sealed && !(primary[n] && writer == n)); waits[n] = true; next[n] = then

inline forget (x)
{
  sent[x] = false; sent_sealed[x] = false; sent_current[x] = 0; sent_writer[x] = 0; sent_live[x] = 0
}

proctype majority (byte n)
{
end:
  do
  :: d_step { sent[n] ->
      current = sent_current[n]; writer = sent_writer[n]; live = sent_live[n]; sealed = sent_sealed[n];
      joined[n] = joined[n] || waits[n];
      waits[n] = false;
      forget (n);
#ifndef BLIND
      forget (o)
#endif
    }
  od
}

/* drbd_sync_handshake() and receive_state(). Node n is the source of a resynchronization, if there is one. */
#define is_source(a, b) (disk[a] > INCONSISTENT && (disk[b] == INCONSISTENT || (ahead[a] && !ahead[b]) \
  || (!ahead[a] && !ahead[b] && (crashed[a] || crashed[b]) && !primary[b] && (primary[a] || crashed[a]))))
#define is_equal (!ahead[0] && !ahead[1] && !crashed[0] && !crashed[1] && disk[0] > INCONSISTENT && disk[1] > INCONSISTENT)
#define may_meet (conn[0] == LISTENING && conn[1] == LISTENING && disk[0] != DISKLESS && disk[1] != DISKLESS && !primary[o])

inline meet (target)
{
  wire = true; conn[0] = CONNECTED; conn[1] = CONNECTED; intact[0] = false; intact[1] = false;
  disk[n] = UPTODATE; pdsk[o] = UPTODATE; disk[o] = target; pdsk[n] = target;
  sees_primary[o] = primary[n];
  suspended[n] = false; frozen[n] = false /* they are sent again */
}

proctype kernel (byte n)
{
end:
  do
  :: d_step { serving[n] && !suspended[n] ->
      if
      :: wire && disk[n] == DISKLESS && pdsk[n] == UPTODATE -> assert (complete[o]); complete[n] = false
      :: wire && disk[n] != DISKLESS && disk[o] != DISKLESS -> assert (complete[n])
      :: !wire && disk[n] != DISKLESS && conn[n] == CONNECTED && pdsk[n] != DISKLESS -> frozen[n] = true
      :: disk[n] != DISKLESS && (conn[n] != CONNECTED || pdsk[n] == DISKLESS) -> acknowledge_alone (n)
      :: else
      fi }
  :: d_step { conn[n] == CONNECTED && !wire -> lose_link (LISTENING) }
  :: d_step { may_meet && is_equal ->
      if
      :: suspended[n] && disk[o] == CONSISTENT -> thaw (n); ahead[n] = true /* "can not thaw IO" */
      :: else -> meet (UPTODATE)
      fi }
  :: d_step { may_meet && is_source (n, o) -> meet (INCONSISTENT); ahead[n] = true; ahead[o] = false }
  /* The target finishes first. */
  :: d_step { wire && disk[n] == INCONSISTENT && disk[o] == UPTODATE ->
      disk[n] = UPTODATE; complete[n] = complete[o]; crashed[n] = false }
  :: d_step { wire && pdsk[n] == INCONSISTENT && disk[o] == UPTODATE && disk[n] == UPTODATE ->
      pdsk[n] = UPTODATE; ahead[n] = false; crashed[n] = false }
  :: d_step { faults < FAULTS && wire -> faults++; wire = false }
  :: d_step { faults < FAULTS -> faults++; intact[n] = false; restart () }
  :: d_step { faults < FAULTS && !disk_has_failed ->
      faults++; disk_has_failed = true; stored = disk[n]; disk[n] = DISKLESS; crashed[n] = crashed[n] || primary[n];
      if
      :: wire -> pdsk[o] = DISKLESS; ahead[o] = ahead[o] || ((primary[0] || primary[1]) && disk[o] == UPTODATE)
      :: else
      fi }
  od
}

#if defined HANDSHAKE
#define may_connect (!(current & ME) || !sealed)
#elif defined LONER
#define may_connect (!(current & ME) || disk[n] == UPTODATE || writer == NOBODY)
#else
#define may_connect (!(current & ME) || (!sealed && (disk[n] == UPTODATE || writer == NOBODY)))
#endif

proctype keeper (byte n)
{
end:
  do
  /* A change was refused, or has timed out. */
  :: d_step { waits[n] && (!sent[n] || faults < FAULTS) ->
      faults = faults + sent[n];
      waits[n] = false;
#ifndef INDOUBT
      joined[n] = false;
#endif
      if
#ifdef GIVEUP
      :: next[n] == RESUME
#endif
      :: next[n] == MOUNT -> next[n] = CLAIM
      :: else -> next[n] = IDLE
      fi }

  /* Reports, admissions and exclusions */
  :: d_step { is_idle && (!joined[n] || live != own_live || (sealed && primary[n] && writer == n)) ->
      send (current, writer, IDLE) }
  :: d_step { is_idle && current == ME && in_sync && peer_is_live && !sees_primary[n] -> send (BOTH, writer, IDLE) }
  :: d_step { is_idle && primary[n] && writer == n && current == BOTH && disk[n] == UPTODATE && pdsk[n] < UNKNOWN ->
      send (ME, n, IDLE) }
  :: d_step { is_idle && primary[n] && writer == n && (current & ME) && disk[n] == DISKLESS && pdsk[n] == UPTODATE ->
      send (BOTH - ME, n, IDLE) }
  :: d_step { is_idle && writer == n && !primary[n] && conn[n] != CONNECTED -> send (current, NOBODY, IDLE) }
  :: d_step { is_idle && joined[n] && conn[n] == STANDALONE && !suspended[n] && may_connect -> next[n] = CONNECT }
  :: d_step { next[n] == CONNECT -> conn[n] = LISTENING; next[n] = IDLE }

  /* The primary has lost its peer. */
  :: d_step { is_idle && suspended[n] && writer == n && (current & ME) && disk[n] == UPTODATE ->
      if
#ifdef NOBUMP
      :: current == ME -> next[n] = RESUME
#endif
      :: else -> send (ME, n, RESUME)
      fi }
  :: d_step { next[n] == RESUME && !waits[n] ->
      lose_link (STANDALONE); thaw (n); suspended[n] = false; ahead[n] = ahead[n] || disk[n] != DISKLESS; next[n] = IDLE }
  :: d_step { is_idle && primary[n] && writer != n -> step_down () }

  /* A promotion beside a secondary: DRBD first, then the record */
  :: d_step { is_idle && promotions < PROMOTIONS && joined[n] && !primary[n] && (current & ME) && disk[n] == UPTODATE &&
              wire && !primary[o] ->
      promotions++; primary[n] = true; sees_primary[o] = true; ahead[n] = ahead[n] || pdsk[n] == DISKLESS; next[n] = CLAIM }
  :: d_step { next[n] == CLAIM ->
      if
      :: (current & ME) && disk[n] == UPTODATE -> send ((in_sync && peer_is_live -> current : ME), n, MOUNT)
      :: else -> step_down ()
      fi }
  /* Any other promotion: the record first */
  :: d_step { is_idle && promotions < PROMOTIONS && joined[n] && !primary[n] && is_promotable ->
      promotions++; lose_link (STANDALONE); send (ME, n, FORCE) }
  :: d_step { next[n] == FORCE && !waits[n] ->
      if
      :: disk[n] != DISKLESS -> primary[n] = true; disk[n] = UPTODATE; ahead[n] = true; next[n] = MOUNT
      :: else -> next[n] = IDLE
      fi }
  :: d_step { next[n] == MOUNT && !waits[n] -> assert (complete[n] || writer != n); serving[n] = true; next[n] = IDLE }

  /* A demotion, a termination, and a clean stop, which outdates the secondary of a primary */
  :: d_step { is_idle && serving[n] && !suspended[n] && !frozen[n] ->
      serving[n] = false; primary[n] = false; sees_primary[o] = sees_primary[o] && !wire }
  :: d_step { faults < FAULTS -> faults++; step_down () }
  :: d_step { is_idle && faults < FAULTS && wire && primary[o] && in_sync ->
      faults++; disk[n] = OUTDATED; pdsk[o] = OUTDATED; step_down () }
  od
}

init
{
  atomic {
    primary[0] = true; serving[0] = true; sees_primary[1] = true;
    run majority (0); run majority (1); run kernel (0); run kernel (1); run keeper (0); run keeper (1)
  }
}
