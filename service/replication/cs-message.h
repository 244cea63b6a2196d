/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* The level of the protocol this version speaks. */
#define CS_MESSAGE_LEVEL 7

#define CS_MESSAGE_HEADER_SIZE 56
#define CS_MESSAGE_PAYLOAD_MAX (20 * 1024 * 1024)

/**
 * CsMessageType:
 * @CS_MESSAGE_STATE: where a node stands, said at a new view and when a leader is looked for
 * @CS_MESSAGE_PROPOSE: a candidate asks for the promise of its epoch
 * @CS_MESSAGE_PROMISE: given, and on the disk
 * @CS_MESSAGE_REJECT: not given, and why
 * @CS_MESSAGE_APPEND: entries of a leader, and how far they are committed
 * @CS_MESSAGE_ACK: entries up to here are on the sender's disk
 * @CS_MESSAGE_NACK: the entries do not fit behind what the sender has
 * @CS_MESSAGE_HEARTBEAT: of a leader
 * @CS_MESSAGE_HEARTBEAT_ACK: its answer
 * @CS_MESSAGE_REQUEST: a request for the log, to the leader
 * @CS_MESSAGE_REPLY: it was refused before it came into the log
 * @CS_MESSAGE_PROBE: does the network work, when the leader is silent
 * @CS_MESSAGE_READ: how far must one be to have read all that is done
 * @CS_MESSAGE_READ_INDEX: so far
 * @CS_MESSAGE_SUSPECT: the network works, the leader is silent
 * @CS_MESSAGE_RESIGN: a leader leads no more
 * @CS_MESSAGE_SNAPSHOT_BEGIN: a snapshot follows
 * @CS_MESSAGE_SNAPSHOT_CHUNK: a piece of it
 * @CS_MESSAGE_SNAPSHOT_ACK: pieces up to here arrived
 * @CS_MESSAGE_SNAPSHOT_END: that was all
 * @CS_MESSAGE_BEAT: the leader has written this beat on the witness, or a follower has seen it there
 * @CS_MESSAGE_FORK: the sender and the receiver have committed different entries
 * @CS_MESSAGE_STATUS: what a node's resources are doing
 * @CS_MESSAGE_CALL: a request that another node is to carry out
 * @CS_MESSAGE_ANSWER: its outcome
 * @CS_MESSAGE_FENCE_RUN: a node is to fence another
 * @CS_MESSAGE_FENCE_RESULT: what became of it
 * @CS_MESSAGE_MEMBER: what a node says of itself
 * @CS_MESSAGE_COPY: the machine of that boot is not the node that it says it is: its disk is a copy
 */
typedef enum
{
  CS_MESSAGE_STATE = 1,
  CS_MESSAGE_PROPOSE,
  CS_MESSAGE_PROMISE,
  CS_MESSAGE_REJECT,
  CS_MESSAGE_APPEND,
  CS_MESSAGE_ACK,
  CS_MESSAGE_NACK,
  CS_MESSAGE_HEARTBEAT,
  CS_MESSAGE_HEARTBEAT_ACK,
  CS_MESSAGE_REQUEST,
  CS_MESSAGE_REPLY,
  CS_MESSAGE_PROBE,
  CS_MESSAGE_READ,
  CS_MESSAGE_READ_INDEX,
  CS_MESSAGE_SUSPECT,
  CS_MESSAGE_RESIGN,
  CS_MESSAGE_SNAPSHOT_BEGIN,
  CS_MESSAGE_SNAPSHOT_CHUNK,
  CS_MESSAGE_SNAPSHOT_ACK,
  CS_MESSAGE_SNAPSHOT_END,
  CS_MESSAGE_BEAT,
  CS_MESSAGE_FORK,
  CS_MESSAGE_STATUS = 64,
  CS_MESSAGE_CALL,
  CS_MESSAGE_ANSWER,
  CS_MESSAGE_FENCE_RUN,
  CS_MESSAGE_FENCE_RESULT,
  CS_MESSAGE_MEMBER,
  CS_MESSAGE_COPY,
} CsMessageType;

/**
 * CsMessage:
 * @type: a #CsMessageType
 * @level: of the protocol, as the sender speaks it
 * @is_exclusive: releases before 0.6 must not hear it
 * @from: the sender
 * @to: for whom; 0: for all
 * @incarnation: of the sender: rises with every start of its service
 * @epoch: what it is about
 * @sequence: rises with each message of an incarnation
 * @payload: (owned): of the type that goes with @type, see cs_message_type_get_payload()
 *
 * What one node says to others. Immutable once sent, and reference counted, so that any thread may hold it.
 *
 * Each may come late, twice, out of order or never.
 */
typedef struct
{
  CsMessageType type;
  guint8 level;
  gboolean is_exclusive;
  guint32 from;
  guint32 to;
  guint64 incarnation;
  guint64 epoch;
  guint64 sequence;
  GVariant *payload;

  /*< private >*/
  gatomicrefcount references;
} CsMessage;

CsMessage  *cs_message_new              (CsMessageType type, guint32 from, guint32 to, GVariant *payload);
CsMessage  *cs_message_ref              (CsMessage *self);
void        cs_message_unref            (CsMessage *self);
GBytes     *cs_message_to_frame         (const CsMessage *self, guint64 cluster_tag);
CsMessage  *cs_message_from_frame       (GBytes *frame, guint64 cluster_tag, guint32 from, GError **error);
gboolean    cs_message_check_sender (const CsMessage *self, GError **error);
gboolean    cs_message_frame_passes_by  (GBytes *frame, guint32 node);
const char *cs_message_type_to_string   (CsMessageType type);
const char *cs_message_type_get_payload (CsMessageType type);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsMessage, cs_message_unref)

G_END_DECLS
