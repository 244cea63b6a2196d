/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib-object.h>

#include "cs-driver-facts.h"
#include "cs-view.h"

G_BEGIN_DECLS

/* The largest frame that can be sent; larger ones are a fault of the caller. */
#define CS_DRIVER_FRAME_MAX (24 * 1024 * 1024)

/**
 * CsDriverVote:
 * @CS_DRIVER_VOTE_NONE: there is no witness that votes
 * @CS_DRIVER_VOTE_AGAINST: this node does not reach it, or it is with others
 * @CS_DRIVER_VOTE_FOR: it is with this node and those it is together with
 *
 * How the witness votes, for networks that count votes.
 */
typedef enum
{
  CS_DRIVER_VOTE_NONE,
  CS_DRIVER_VOTE_AGAINST,
  CS_DRIVER_VOTE_FOR,
} CsDriverVote;

/**
 * CsDriver:
 *
 * The Cluster Network Driver: who is together (views), and messages that all of them get in one and the same order, the sender
 * included. It promises no more than that: a message that came here may not have come anywhere else, and a message sent
 * just before a change of the view may come after it, or not at all.
 *
 * All functions are called, and all signals come, on the main context that was the thread's default in cs_driver_open().
 * None waits for the network, but cs_driver_close() (2 s at most). After cs_driver_close() no signal comes.
 *
 * Signals:
 * `view` (CsView *view): who is together from here on. Between two views come messages of the first's nodes only. A view without
 *   nodes: the network itself is not there, and what was sent and has not come back is lost.
 *   The same nodes may come again: one of them was away in between, or was_evicted says something.
 * `message` (guint node, GBytes *frame): in the order that all nodes have, each sender's own order included.
 * `links` (): what cs_driver_get_facts() and the like answer has changed.
 * `problem` (const char *text): what an operator must know, a line for each; %NULL: nothing any more. Translated; not for programs.
 * `wedged` (): the network runs but delivers nothing, and it is this node's turn to restart it.
 */
#define CS_TYPE_DRIVER (cs_driver_get_type ())
G_DECLARE_DERIVABLE_TYPE (CsDriver, cs_driver, CS, DRIVER, GObject)

/**
 * CsDriverClass:
 * @open: begins; views come later
 * @send: (transfer none): queues a frame
 * @vote: (nullable): is told how the witness votes
 * @close: ends; called once, and only after @open
 *
 * What a driver implements.
 */
struct _CsDriverClass
{
  GObjectClass parent_class;

  gboolean (*open)  (CsDriver *self, GError **error);
  void     (*send)  (CsDriver *self, GBytes *frame);
  void     (*vote)  (CsDriver *self, CsDriverVote vote);
  void     (*close) (CsDriver *self);
};

gboolean              cs_driver_open         (CsDriver *self, GError **error);
void                  cs_driver_send         (CsDriver *self, GBytes *frame);
void                  cs_driver_send_all     (CsDriver *self, GQueue *frames);
void                  cs_driver_vote         (CsDriver *self, CsDriverVote vote);
void                  cs_driver_close        (CsDriver *self);

guint32               cs_driver_get_node     (CsDriver *self);
CsDriverFacts        *cs_driver_get_facts    (CsDriver *self);
const CsDriverTiming *cs_driver_get_timing   (CsDriver *self);
const CsDriverQuorum *cs_driver_get_quorum   (CsDriver *self);
GPtrArray            *cs_driver_get_links    (CsDriver *self);
const char           *cs_driver_get_problem  (CsDriver *self);
gboolean              cs_driver_was_wedged   (CsDriver *self);

/* For drivers. */
void                  cs_driver_tell_view    (CsDriver *self, const CsView *view);
void                  cs_driver_tell_message (CsDriver *self, guint32 node, GBytes *frame);
void                  cs_driver_tell_facts   (CsDriver *self, CsDriverFacts *facts);
void                  cs_driver_tell_problem (CsDriver *self, const char *text);
void                  cs_driver_tell_wedged  (CsDriver *self, gboolean was_wedged, gboolean needs_restart);

G_END_DECLS
