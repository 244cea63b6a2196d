/* SPDX-License-Identifier: GPL-2.0-or-later */
/* isolation.pml - a node that keeps a group running without a lease (docs/decisions/0034-without-quorum.md)
 *
 * One node owns one group. An operator changes at any time whether the group may be taken over without proof. The node
 * applies the log late, and its own entries may be committed after it was cut off. owner.pml covers the timing, so here
 * a takeover simply follows the end of the lease.
 *
 * Checked: the group is never taken over while it runs.
 *
 * Deliberate faults, each of which must break that:
 *  NORECORD   the majority goes by its configuration, and not by the node's promise
 *  NODOUBT    the node ignores a promise whose outcome it does not know
 *  OWNVIEW    the node goes by its configuration, and not by its promise
 *  NOCOMPARE  a takeover is committed although the promise has changed since it was decided
 */
bit waived; bit promised = 1;           /* in the log */
bit sees_waived; bit sees_promised = 1; /* as far as the node has applied it */
bit is_sent; bit sent_value; bit in_doubt;
bit is_cut; bit is_over; bit runs = 1; bit is_decided;

#ifdef NORECORD
#define PROMISED true
#else
#define PROMISED promised
#endif
#ifdef NOCOMPARE
#define STILL_PROMISED true
#else
#define STILL_PROMISED PROMISED
#endif
#if defined(NODOUBT)
#define KEEPS (!sees_waived && !sees_promised)
#elif defined(OWNVIEW)
#define KEEPS (!sees_waived && !in_doubt)
#else
#define KEEPS (!sees_waived && !sees_promised && !in_doubt)
#endif

active proctype system () {
end:
  do
  :: d_step { waived = !waived }
  :: d_step { !is_cut -> sees_waived = waived; sees_promised = promised; in_doubt = is_sent }
  :: d_step { !is_over && !in_doubt && sees_waived != sees_promised -> is_sent = 1; in_doubt = 1; sent_value = sees_waived }
  :: d_step { is_sent -> promised = sent_value; is_sent = 0 }
  :: d_step { is_cut = 1 }
  :: d_step { is_cut && !is_over -> is_over = 1; runs = KEEPS }
  :: d_step { waived && PROMISED -> is_decided = 1 }
  :: d_step { is_decided && is_over && STILL_PROMISED -> assert (!runs) }
  od
}
