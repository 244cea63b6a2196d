/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsView:
 * @ring_node: with @ring_sequence the id of the ring; pairs what two sources say of it, and is never an epoch: it may repeat
 * @ring_sequence: see @ring_node
 * @is_quorate: whether the votes present are enough. A gate and a hint; it never counts who has what on the disk
 * @follows_timeout: the previous ring ended in a timeout, so the machines that are now missing did not leave cleanly
 * @was_evicted: since the last quorate view every other node left: this one may have been gone for them without noticing. Nothing is
 *   started until a lease is renewed in this view or a later one
 * @is_unplugged: this node is alone, and none of its cluster adapters has a link
 * @serves_less: this node is alone, and another voter had more running groups, by priority
 * @nodes: (element-type guint32): ascending: the nodes that hear each other, each with exactly one process of the service; empty: none,
 *   not even this one
 * @machines: (element-type guint32): ascending: the machines that hear each other, whether the service runs there or not
 *
 * Which nodes are together, as the network says.
 */
typedef struct
{
  guint32 ring_node;
  guint64 ring_sequence;
  gboolean is_quorate;
  gboolean follows_timeout;
  gboolean was_evicted;
  gboolean is_unplugged;
  gboolean serves_less;
  GArray *nodes;
  GArray *machines;
} CsView;

CsView  *cs_view_new         (void);
CsView  *cs_view_copy        (const CsView *self);
void     cs_view_free        (CsView *self);
void     cs_view_add         (CsView *self, guint32 node);
void     cs_view_add_machine (CsView *self, guint32 node);
gboolean cs_view_contains    (const CsView *self, guint32 node);
gboolean cs_view_has_machine (const CsView *self, guint32 node);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsView, cs_view_free)

G_END_DECLS
