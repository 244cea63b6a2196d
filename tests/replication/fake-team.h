/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "fake-disk.h"
#include "fake-witness.h"

G_BEGIN_DECLS

#define FAKE_NODES_MAX 5

/* How a caller was answered. */
typedef struct
{
  guint64 token;
  CsAnswerKind kind;
  guint64 index;
  guint32 node;
} FakeAnswer;

/**
 * FakeNode:
 * @is_up: the service runs on it
 * @is_mute: nothing it says arrives, nothing arrives at it, and nobody is told
 * @is_slow: its disk does not answer
 * @is_full: its disk is full
 * @is_blind: it cannot reach the witness
 *
 * A node of a #FakeTeam.
 */
typedef struct
{
  FakeDisk *disk;
  CsTree *tree;
  CsReplica *replica; /* (nullable) */
  GQueue operations;  /* CsOperation: given to the disk */
  gboolean is_up;
  gboolean is_mute;
  gboolean is_slow;
  gboolean is_full;
  gboolean is_blind;
  gboolean is_unplugged; /* for its views */
  gboolean serves_less;
  FakeWitness *copy;     /* (nullable): used in place of the team's witness */
  CsWitnessOrder *order; /* (nullable): for the witness */
  gboolean is_written;   /* and its first half is done */
  gint64 answered_at;    /* when the second half is due */
  guint group;
  guint installed;
} FakeNode;

/**
 * FakeTeam:
 *
 * Some replicas, their disks, and a network that brings messages to all in one order, except those that @drops says are lost.
 */
typedef struct
{
  FakeNode nodes[FAKE_NODES_MAX + 1]; /* by number, from 1 */
  guint count;
  CsReplicaTime now;
  GQueue messages; /* CsMessage */
  guint64 ring;
  guint64 tokens;
  GArray *answers; /* FakeAnswer */
  FakeWitness *witness; /* (nullable) */
  gint64 witness_us;    /* its round-trip time */
  guint written;        /* on it */
  gboolean (*drops) (const CsMessage *message, guint32 to);
  guint counts[CS_MESSAGE_FORK + 1]; /* messages sent, by type */
} FakeTeam;

FakeTeam *fake_team_new      (guint count, guint voters);
void         fake_team_free     (FakeTeam *self);
void         fake_team_start    (FakeTeam *self, guint32 node);
void         fake_team_stop     (FakeTeam *self, guint32 node);
void         fake_team_divide   (FakeTeam *self, const char *groups);
void         fake_team_run      (FakeTeam *self, gint64 us);
guint64      fake_team_request  (FakeTeam *self, guint32 node, const char *id, const char *key, guint value);
guint64      fake_team_raise    (FakeTeam *self, guint32 node, guint level);
guint64      fake_team_read     (FakeTeam *self, guint32 node);
FakeAnswer  *fake_team_answer   (FakeTeam *self, guint64 token);
guint32      fake_team_leader   (FakeTeam *self);
gboolean     fake_team_disk     (FakeTeam *self, guint32 node);
void         fake_team_settle   (FakeTeam *self, guint32 node);
void         fake_team_check    (FakeTeam *self);

G_END_DECLS
