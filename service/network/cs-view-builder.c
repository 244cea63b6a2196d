/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-absence.h"
#include "cs-view-builder.h"

typedef struct
{
  guint32 node;
  guint64 sequence;
} Ring;

struct _CsViewBuilder
{
  /* what was heard */
  gboolean has_group, has_ring, has_quorum;
  CsProcessGroup *group;
  Ring ring;
  Ring quorum_ring;
  gboolean is_quorate;

  /* what of it was not told yet */
  gboolean is_dirty;
  gboolean is_group_dirty;  /* by the group's own road: messages that come now belong to the next view */
  gboolean is_ring_awaited; /* nodes came or went, and the ring that says so has not come */
  gint64 since;

  gint64 detection_us;
  gint64 delivered_at;      /* the last message or ring; 0: not known */
  gint64 resumed_at;        /* the end of the last standstill of this ring; 0: none */
  gboolean follows_timeout;

  CsAbsence *absence;
  gboolean was_quorate;     /* in the view told last */
  gboolean has_told;
};

/**
 * cs_view_builder_new:
 * @node: this node
 * @was_away: it was in a view before, and lost its Corosync since
 * @detection_us: so long it takes the others to notice that a node is gone
 *
 * Returns: (transfer full): a builder that has heard nothing
 */
CsViewBuilder *
cs_view_builder_new (guint32  node,
                     gboolean was_away,
                     gint64   detection_us)
{
  CsViewBuilder *self = g_new0 (CsViewBuilder, 1);

  self->absence = cs_absence_new (node, was_away, detection_us);
  self->detection_us = detection_us;
  self->group = cs_process_group_new ();
  return self;
}

/**
 * cs_view_builder_free:
 * @self: (transfer full) (nullable): a builder
 */
void
cs_view_builder_free (CsViewBuilder *self)
{
  if (self == NULL)
    return;
  cs_process_group_free (self->group);
  cs_absence_free (self->absence);
  g_free (self);
}

static gboolean
is_one_ring (CsViewBuilder *self)
{
  return self->ring.node == self->quorum_ring.node && self->ring.sequence == self->quorum_ring.sequence;
}

/* As long as a Corosync lives the sequences of its rings rise. */
static gboolean
is_quorum_ahead (CsViewBuilder *self)
{
  return self->has_quorum && self->quorum_ring.sequence > self->ring.sequence;
}

static void
touch_group (CsViewBuilder *self,
             gint64         now)
{
  if (!self->is_group_dirty || !self->has_told)
    self->since = now;
  self->is_dirty = self->is_group_dirty = TRUE;
}

/**
 * cs_view_builder_set_group:
 * @self: a builder
 * @now: microseconds
 * @members: all processes of the group now
 * @n_members: how many
 * @left: those that went
 * @n_left: how many
 * @joined: those that came
 * @n_joined: how many
 *
 * The group changed (a "confchg" of libcpg). When nodes came or went there may be several in a row, and the ring comes last, or
 * with some versions first.
 */
void
cs_view_builder_set_group (CsViewBuilder        *self,
                           gint64                now,
                           const CsGroupProcess *members,
                           gsize                 n_members,
                           const CsGroupProcess *left,
                           gsize                 n_left,
                           const CsGroupProcess *joined,
                           gsize                 n_joined)
{
  self->has_group = TRUE;
  cs_process_group_set_members (self->group, members, n_members);
  for (gsize i = 0; i < n_left; i++)
    {
      cs_absence_left (self->absence, left[i].node, left[i].is_node_change);
      if (left[i].is_node_change && cs_process_group_has_in_ring (self->group, left[i].node))
        self->is_ring_awaited = TRUE;
    }
  for (gsize i = 0; i < n_joined; i++)
    if (joined[i].is_node_change && !cs_process_group_has_in_ring (self->group, joined[i].node))
      self->is_ring_awaited = TRUE;
  touch_group (self, now);
}

/* Call it for every message. When a node fails, nothing is delivered for the detection time. Corosync then recovers the
 * messages that only some nodes had received, even those of the failed node, and delivers them just before the new ring. */
void
cs_view_builder_note_delivery (CsViewBuilder *self,
                               gint64         now)
{
  if (self->delivered_at != 0 && now - self->delivered_at >= self->detection_us * 9 / 10)
    self->resumed_at = now;
  self->delivered_at = now;
}

/**
 * cs_view_builder_set_ring:
 * @self: a builder
 * @now: microseconds
 * @ring_node: id of the ring
 * @ring_sequence: id of the ring
 * @nodes: its nodes, whether our group is there or not
 * @n_nodes: how many
 *
 * There is a new ring (a "totem_confchg" of libcpg).
 */
void
cs_view_builder_set_ring (CsViewBuilder *self,
                          gint64         now,
                          guint32        ring_node,
                          guint64        ring_sequence,
                          const guint32 *nodes,
                          gsize          n_nodes)
{
  cs_view_builder_note_delivery (self, now);
  self->follows_timeout = self->resumed_at != 0 && now - self->resumed_at < self->detection_us / 4;
  self->resumed_at = 0;
  self->has_ring = TRUE;
  self->ring = (Ring) { ring_node, ring_sequence };
  cs_process_group_set_ring (self->group, nodes, n_nodes);
  self->is_ring_awaited = FALSE;
  touch_group (self, now);
}

/**
 * cs_view_builder_set_quorum:
 * @self: a builder
 * @now: microseconds
 * @ring_node: id of the ring it speaks of
 * @ring_sequence: id of the ring
 * @is_quorate: whether the votes in it are enough
 *
 * What libquorum says.
 */
void
cs_view_builder_set_quorum (CsViewBuilder *self,
                            gint64         now,
                            guint32        ring_node,
                            guint64        ring_sequence,
                            gboolean       is_quorate)
{
  self->has_quorum = TRUE;
  self->quorum_ring = (Ring) { ring_node, ring_sequence };
  self->is_quorate = is_quorate;
  if (!self->is_dirty)
    self->since = now;
  self->is_dirty = TRUE;
}

/**
 * cs_view_builder_set_detection:
 * @self: a builder
 * @detection_us: so long it takes the others to notice that a node is gone
 */
void
cs_view_builder_set_detection (CsViewBuilder *self,
                               gint64         detection_us)
{
  self->detection_us = detection_us;
  cs_absence_set_detection (self->absence, detection_us);
}

/**
 * cs_view_builder_pause:
 * @self: a builder
 * @now: microseconds
 *
 * This process did not run for so long that the others may have given it up.
 */
void
cs_view_builder_pause (CsViewBuilder *self,
                       gint64         now)
{
  self->delivered_at = 0; /* the ring may have kept running */
  if (cs_process_group_get_size (self->group) < 2)
    return;
  cs_absence_pause (self->absence);
  if (!self->is_dirty)
    self->since = now;
  self->is_dirty = TRUE;
}

static gboolean
is_known (CsViewBuilder *self)
{
  return self->is_dirty && self->has_group && self->has_ring;
}

static gboolean
is_settled (CsViewBuilder *self)
{
  return self->has_quorum && is_one_ring (self) && !self->is_ring_awaited;
}

/* The quorum is ahead, and says nothing that must be told before the group has followed, which it may do late when much is to be read. */
static gboolean
is_patient (CsViewBuilder *self)
{
  return is_quorum_ahead (self) && !self->is_group_dirty && !cs_absence_is_noted (self->absence) && (self->is_quorate || !self->was_quorate);
}

/* The rings differ: never more than what both say. */
static gboolean
judge_quorum (CsViewBuilder *self)
{
  if (!self->has_quorum || !self->is_quorate)
    return FALSE;
  if (is_one_ring (self))
    return TRUE;
  return is_quorum_ahead (self) && self->was_quorate;
}

/**
 * cs_view_builder_take:
 * @self: a builder
 * @now: microseconds
 *
 * To be called after each change, and at the deadline; before any message that comes after the change is passed on.
 *
 * Returns: (transfer full) (nullable): the view to tell; %NULL: nothing new, or not yet
 */
CsView *
cs_view_builder_take (CsViewBuilder *self,
                      gint64         now)
{
  CsView *view;

  if (!is_known (self) || (!is_settled (self) && (is_patient (self) || now < self->since + CS_VIEW_SETTLE_US)))
    return NULL;
  view = cs_view_new ();
  view->ring_node = self->ring.node;
  view->ring_sequence = self->ring.sequence;
  cs_process_group_fill (self->group, view);
  view->is_quorate = judge_quorum (self);
  view->follows_timeout = self->follows_timeout;
  view->was_evicted = cs_absence_judge (self->absence, view, now);
  self->was_quorate = view->is_quorate;
  self->is_dirty = self->is_group_dirty = FALSE;
  self->has_told = TRUE;
  return view;
}

/**
 * cs_view_builder_get_deadline:
 * @self: a builder
 *
 * Returns: when cs_view_builder_take() has something to give at the latest; %G_MAXINT64: not before something is heard
 */
gint64
cs_view_builder_get_deadline (CsViewBuilder *self)
{
  if (!is_known (self) || (!is_settled (self) && is_patient (self)))
    return G_MAXINT64;
  return is_settled (self) ? self->since : self->since + CS_VIEW_SETTLE_US;
}

/**
 * cs_view_builder_is_settling:
 * @self: a builder
 *
 * Returns: whether messages that come now belong to a view that was not told yet, and have to wait for it
 */
gboolean
cs_view_builder_is_settling (CsViewBuilder *self)
{
  return self->is_group_dirty || !self->has_group || !self->has_ring;
}

/**
 * cs_view_builder_get_group:
 * @self: a builder
 *
 * Returns: (transfer none): the processes and the ring, as heard last
 */
CsProcessGroup *
cs_view_builder_get_group (CsViewBuilder *self)
{
  return self->group;
}
