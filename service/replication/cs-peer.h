/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A snapshot for that node. */
typedef enum
{
  CS_PEER_SNAPSHOT_NONE,
  CS_PEER_SNAPSHOT_WANTED,
  CS_PEER_SNAPSHOT_SENDING,
} CsPeerSnapshot;

/* Whether that node has another history. See cs-replica-fork.c. */
typedef struct
{
  guint64 doubt_epoch; /* it is ahead of this node, which leads that epoch */
  gint64 doubted_at;
  gboolean is_proven;
  guint64 generation; /* of both nodes at the time of the proof */
  gint64 told_at;
  guint64 verdict; /* its history has won, and was committed up to this index; or 0 */
} CsPeerFork;

/**
 * CsPeer:
 * @node: a node
 * @incarnation: the highest heard of
 * @is_present: it is in the view
 * @database: (nullable): identity of its database file, as it said itself
 * @has_state: it said where it stands
 * @ring_node, @ring_sequence: in that view
 * @promised, @last_epoch, @last_index, @commit, @generation, @lineage, @flags: what it said
 * @vote_epoch: it promised this node that epoch
 * @match_epoch, @match: entries up to @match are on its disk, identical with those of the leader of @match_epoch
 * @next: it is brought up on its own: the entry to send next; 0: it follows what goes to all
 * @sent_at: when it was last sent something on its own
 * @moved_at: when it last got further
 * @snapshot, @chunks_sent: it gets a snapshot
 * @heartbeat: the last heartbeat it answered
 * @slow_until: it has answered a heartbeat late, so its answers are waited for until then
 * @heard_at: when
 * @suspect_epoch, @suspect_at: it found the leader of that epoch silent
 * @check_index, @checks: it had that digest at that index: equal to this node's
 * @request_sequence: of its last request
 *
 * What a replica knows of another node. All of it is forgotten with the process.
 */
typedef struct
{
  guint32 node;
  guint64 incarnation;
  gboolean is_present;
  char *database;

  gboolean has_state;
  guint32 ring_node;
  guint64 ring_sequence;
  guint64 promised;
  guint64 last_epoch;
  guint64 last_index;
  guint64 commit;
  guint64 generation;
  char *lineage;
  guint32 flags;

  guint64 vote_epoch;
  guint64 match_epoch;
  guint64 match;
  guint64 next;
  gint64 sent_at;
  gint64 moved_at;
  CsPeerSnapshot snapshot;
  guint32 chunks_sent;

  guint64 heartbeat;
  gint64 slow_until;
  gint64 left_at; /* when it last dropped out of the view */
  gint64 heard_at;
  guint64 suspect_epoch;
  gint64 suspect_at;
  guint64 check_index;
  gboolean checks;
  guint64 request_sequence;
  CsPeerFork fork;
} CsPeer;

CsPeer *cs_peer_new          (guint32 node);
void    cs_peer_free         (CsPeer *self);
void    cs_peer_forget       (CsPeer *self);
void    cs_peer_set_database (CsPeer *self, const char *database);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsPeer, cs_peer_free)

G_END_DECLS
