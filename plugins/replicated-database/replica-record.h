/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* A commit rule: every acknowledged commit is on the primary and on at least `copies` of `nodes`. */
typedef struct
{
  char **nodes; /* sorted; NULL if the rule is unknown */
  guint copies;
} ReplicaRule;

/* What a promotion knew about log entries beyond its starting position. */
typedef enum
{
  REPLICA_TAIL_UNKNOWN,
  REPLICA_TAIL_UNACKNOWLEDGED, /* they may exist, but no client was told that they had committed */
  REPLICA_TAIL_NONE,           /* the new primary had the old one's whole log */
} ReplicaTail;

/* The position at which the history left an earlier generation. */
typedef struct
{
  guint64 generation;
  guint64 position;
  ReplicaTail tail;
} ReplicaBranch;

/* The record must fit into an attribute. */
#define REPLICA_BRANCHES_MAX 10

/* The cluster-wide facts about one replicated database. The holder of the primary role writes them. */
typedef struct
{
  char *database;     /* a random ID, chosen at the first promotion */
  guint64 generation; /* increases with each promotion */
  guint64 base;       /* the generation of the first promotion, or of the last forced one */
  char *primary;      /* the node that this generation promoted */
  char *history;      /* what a server reports if its log is a prefix of the primary's */
  guint64 start;      /* the log position at which this generation branched off the previous one */
  guint64 end;        /* the last position of a primary that was demoted cleanly, or 0 */
  ReplicaRule rule;
  gboolean is_sealed; /* an election has begun; see replica-seal.h */
  char *replaces;     /* the text that the cluster held when this was last read or stored, or NULL */

  /* These are 0 if they are unknown. */
  guint64 system;   /* the server's own identifier of the database */
  guint64 timeline; /* of the primary */
  guint64 stamp;    /* of the primary's marker when it was demoted */
  guint64 epoch;    /* the last forced quorum that the primary knew of */

  /* First the ends of the earlier timelines, newest first, and then the generations whose timeline was continued.
   * Unused entries have generation 0. */
  ReplicaBranch branches[REPLICA_BRANCHES_MAX];
} ReplicaRecord;

/* Copies and sorts @nodes, which may repeat a name or belong to @rule. */
void replica_rule_set (ReplicaRule *rule, const char *const *nodes, guint copies);
void replica_rule_clear (ReplicaRule *rule);
gboolean replica_rule_equal (const ReplicaRule *a, const ReplicaRule *b);
gboolean replica_rule_contains (const ReplicaRule *rule, const char *node);

/* The record with which @node begins its promotion. @previous may be NULL. No earlier copy can join it yet. */
ReplicaRecord *
replica_record_new_next (const ReplicaRecord *previous, const char *database, const char *node, guint64 epoch);
/* Declares that @record continues the history of @previous from @position. */
void replica_record_continue (ReplicaRecord *record, const ReplicaRecord *previous, guint64 position, ReplicaTail tail);
/* The same, for a primary that stays on the timeline of @previous. */
void replica_record_resume (ReplicaRecord *record, const ReplicaRecord *previous, guint64 position, ReplicaTail tail);
/* Returns NULL if the history is not known to pass through @generation. */
const ReplicaBranch *replica_record_find_branch (const ReplicaRecord *record, guint64 generation);
/* Returns NULL if @text is not a record. Unknown fields are ignored. */
ReplicaRecord *replica_record_parse (const char *text);
char *replica_record_format (const ReplicaRecord *record);
/* Whether the history is known. Until then, no copy can join the generation or vouch for it. */
gboolean replica_record_is_open (const ReplicaRecord *record);
void replica_record_free (ReplicaRecord *record);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ReplicaRule, replica_rule_clear)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ReplicaRecord, replica_record_free)
