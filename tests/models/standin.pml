/* SPDX-License-Identifier: GPL-2.0-or-later */
/* standin.pml - nodes without quorum hold an address (docs/decisions/0034-without-quorum.md)
 *
 * Nodes 0 and 1 have no quorum, and the lower number is senior. Node 2 stands for a majority, which may start the
 * address and never gives way. Nodes lose power and links at any time. A check and the action that follows it are
 * separate steps. A client sends to the machine that announced the address last.
 *
 * Checked: a node does not take an address that has answered it all along, or without having reached its gateway. When
 * nothing more happens, exactly one connected node has the address, and the client knows it.
 *
 * Deliberate faults, each of which must break that:
 *  NOGATEWAY  a node does not check its gateway
 *  NOCHECK    it does not ask whether the address answers
 *  STUBBORN   it gives way only to a senior holder
 *  SILENT     the remaining holder does not announce the address again
 */
bit linked[3] = 1; bit holds[3]; bit may_take[2]; bit must_drop[2];
byte client; byte faults;

#define SERVES(n) (holds[n] && linked[n])
#define HEARS(n) (linked[n] && (SERVES (1 - (n)) || SERVES (2)))
#if defined(NOGATEWAY)
#define IS_FREE(n) (!HEARS (n))
#elif defined(NOCHECK)
#define IS_FREE(n) linked[n]
#else
#define IS_FREE(n) (linked[n] && !HEARS (n))
#endif
#ifdef STUBBORN
#define GIVES_WAY(n) (n == 1 && linked[n] && SERVES (0))
#else
#define GIVES_WAY(n) HEARS (n)
#endif

inline announce (n) { client = (SERVES (n) -> n : client) }
inline defend () { announce (0); announce (1); announce (2) }
#ifdef SILENT
#define AFTER_DROP skip
#else
#define AFTER_DROP defend ()
#endif

/* A holder also announces the address when a conflict ends because the other machine has vanished. */
#define NODE(n) \
  :: d_step { !holds[n] && !may_take[n] && IS_FREE (n) -> assert (linked[n] && !HEARS (n)); may_take[n] = 1 } \
  :: d_step { may_take[n] -> may_take[n] = 0; holds[n] = 1; announce (n) } \
  :: d_step { holds[n] && !must_drop[n] && GIVES_WAY (n) -> must_drop[n] = 1 } \
  :: d_step { must_drop[n] -> must_drop[n] = 0; holds[n] = 0; AFTER_DROP } \
  :: d_step { faults < 5 -> faults++; holds[n] = 0; may_take[n] = 0; must_drop[n] = 0; defend () } \
  :: d_step { faults < 5 -> faults++; linked[n] = !linked[n]; defend () }

active proctype system () {
  holds[0] = 1;
  do
  NODE (0)
  NODE (1)
  :: d_step { faults < 5 -> faults++; holds[2] = !holds[2]; defend () }
  :: timeout -> break
  od;
  assert ((!linked[0] && !linked[1]) || (SERVES (0) + SERVES (1) + SERVES (2) == 1 && SERVES (client)))
}
