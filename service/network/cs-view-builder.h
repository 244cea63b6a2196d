/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-process-group.h"

G_BEGIN_DECLS

/* So long two sources may differ over which ring it is; then what is known is told. */
#define CS_VIEW_SETTLE_US (200 * G_TIME_SPAN_MILLISECOND)

/**
 * CsViewBuilder:
 *
 * Makes views of what Corosync's libraries tell, in whatever order they tell it: the processes of the group, the ring, and the quorum
 * (each of a ring). Pure: the time comes from outside, microseconds of a clock that goes on while the machine sleeps.
 */
typedef struct _CsViewBuilder CsViewBuilder;

CsViewBuilder  *cs_view_builder_new           (guint32 node, gboolean was_away, gint64 detection_us);
void            cs_view_builder_free          (CsViewBuilder *self);

void            cs_view_builder_set_group     (CsViewBuilder *self, gint64 now, const CsGroupProcess *members, gsize n_members,
                                               const CsGroupProcess *left, gsize n_left, const CsGroupProcess *joined, gsize n_joined);
void            cs_view_builder_set_ring      (CsViewBuilder *self, gint64 now, guint32 ring_node, guint64 ring_sequence,
                                               const guint32 *nodes, gsize n_nodes);
void            cs_view_builder_set_quorum    (CsViewBuilder *self, gint64 now, guint32 ring_node, guint64 ring_sequence,
                                               gboolean is_quorate);
void            cs_view_builder_set_detection (CsViewBuilder *self, gint64 detection_us);
void            cs_view_builder_note_delivery (CsViewBuilder *self, gint64 now);
void            cs_view_builder_pause         (CsViewBuilder *self, gint64 now);

CsView         *cs_view_builder_take          (CsViewBuilder *self, gint64 now);
gint64          cs_view_builder_get_deadline  (CsViewBuilder *self);
gboolean        cs_view_builder_is_settling   (CsViewBuilder *self);
CsProcessGroup *cs_view_builder_get_group     (CsViewBuilder *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsViewBuilder, cs_view_builder_free)

G_END_DECLS
