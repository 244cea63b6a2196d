/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-driver-facts.h"
#include "cs-view.h"

G_BEGIN_DECLS

/**
 * CsCorosyncEvent:
 * @view: (nullable): a view
 * @frame: (nullable): a message
 * @node: who sent it
 * @facts: (nullable): facts
 * @is_problem: @problem says what is wrong now
 * @problem: (nullable): text
 * @explains_silence: the problem is a known reason why nothing is delivered
 *
 * Something the thread tells; exactly one of the four.
 */
typedef struct
{
  CsView *view;
  GBytes *frame;
  guint32 node;
  CsDriverFacts *facts;
  gboolean is_problem;
  char *problem;
  gboolean explains_silence;
} CsCorosyncEvent;

CsCorosyncEvent *cs_corosync_event_new_view    (CsView *view);
CsCorosyncEvent *cs_corosync_event_new_message (guint32 node, GBytes *frame);
CsCorosyncEvent *cs_corosync_event_new_facts   (CsDriverFacts *facts);
CsCorosyncEvent *cs_corosync_event_new_problem (char *problem);
void             cs_corosync_event_free        (CsCorosyncEvent *event);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCorosyncEvent, cs_corosync_event_free)

G_END_DECLS
