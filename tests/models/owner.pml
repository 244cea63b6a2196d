/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A discrete-time model of leases and watchdog self-fencing.
 *
 * Node A runs a group. At some tick ("est") the majority elects a leader without A. That leader waits for as long as A has promised in
 * the log, and then lets B start the group. The model checks that A and B never run the group together.
 *
 * A's service and its watchdog helper may stop and continue at any tick, and a resource may refuse to stop. A lease confirmation may
 * arrive late. Its age counts from when A answered the heartbeat, which is never after "est". The length of new leases may change
 * between L_FAST and L_NORMAL at any tick, and A's new promise may be committed, and learned by A, at any later tick or never.
 *
 * The helper stops feeding the device LEAD ticks before the deadline. LEAD=0 is the helper of version 0.1.
 *
 * Deliberate faults:
 *   RECEIPT    a lease counts from the receipt of its confirmation
 *   SHORT      the helper feeds until the deadline, but the others count on LEAD
 *   NOWD       there is no watchdog device
 *   PETALIVE   the helper feeds for as long as it lives
 *   CLOSEFEEDS the death of the helper feeds the device once more
 *   EAGER      the deadline follows a longer promise before that is committed
 *   TARDY      the deadline follows a shorter promise only after that is committed
 *   LATESTART  a resource may start within LEAD ticks of the deadline
 */
#define L_FAST 2
#define L_NORMAL 4
#define T_TERM 2
#define T_WD 2
#ifndef LEAD
#define LEAD 2
#endif
#define OLD (L_NORMAL+T_TERM+T_WD) /* counters stop here */

bit running=1; bit brun; bit est; bit daemon=1; bit helper=1; bit off;
byte age;                 /* ticks since the start of A's lease */
byte length=L_NORMAL;     /* of that lease */
byte wanted=L_NORMAL;     /* length of the next one */
byte logged=L_NORMAL;     /* the length that A's promise in the log assumes */
byte proposed;            /* the same for a promise that is under way; 0: none */
byte kept=L_NORMAL;       /* the length that A's deadline assumes */
byte wait; byte hw; byte a;

#define LEASE (age<length)
#define DEADLINE (kept+T_TERM)
#define IS_EARLY (age+LEAD<=DEADLINE)

inline renew() {
  select(a : 0 .. L_NORMAL);
  if
  :: (!est || a>=wait) && a<=age && wanted+age>length+a ->
#ifdef RECEIPT
     age=0;
#else
     age=a;
#endif
     length=wanted
  :: else -> skip
  fi;
  a=0
}

inline promise() {
  if
  :: daemon && LEASE && !proposed && logged!=length ->
     proposed=length;
#if defined(EAGER)
     kept=length
#elif !defined(TARDY)
     kept=(length<kept -> length : kept)
#endif
  :: proposed && !brun -> logged=proposed
  :: daemon && proposed==logged -> kept=logged; proposed=0
  :: true -> skip
  fi
}

inline feed() {
  if
#if defined(PETALIVE)
  :: helper -> hw=0
#else
#ifdef SHORT
  :: helper && (!running || age<DEADLINE) -> hw=0
#else
  :: helper && (!running || IS_EARLY) -> hw=0
#endif
  :: helper && running && age>=DEADLINE -> if :: off=1; running=0 :: true -> skip fi /* the immediate reset may fail */
#endif
  :: else -> skip
  fi
}

active proctype clock() {
end:
  do
  :: atomic {
     if :: !off -> daemon=!daemon :: true -> skip fi;
     if
     :: !off ->
        helper=!helper;
#ifdef CLOSEFEEDS
        hw=(helper -> hw : 0)
#endif
     :: true -> skip
     fi;
     if :: !est -> est=1 :: true -> skip fi;
     if :: wanted=L_FAST :: wanted=L_NORMAL fi;
     if :: daemon -> renew() :: true -> skip fi;
     promise();
     feed();
     if
     :: daemon && running -> running=0
#ifdef LATESTART
     :: daemon && !running && LEASE && age<DEADLINE -> running=1
#else
     :: daemon && !running && LEASE && IS_EARLY -> running=1
#endif
     :: true -> skip
     fi;
     if :: est && wait>=logged+T_TERM+T_WD-LEAD -> brun=1 :: else -> skip fi;
     assert(!(running && brun));
     /* time passes */
     if :: age<OLD -> age++ :: else -> skip fi;
     if :: est && wait<OLD -> wait++ :: else -> skip fi;
#ifndef NOWD
     hw++;
     if :: hw>=T_WD -> off=1; running=0; hw=0 :: else -> skip fi;
#endif
     if :: off -> daemon=0; helper=0; hw=0 :: else -> skip fi
     }
  od
}
