/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* A commit rule: every acknowledged commit is on the primary and on at least `copies` of `nodes`. */
typedef struct
{
  char **nodes; /* sorted; NULL if the rule is unknown */
  guint copies;
} ReplicaRule;

/* The cluster-wide facts about one replicated database. Only the holder of the primary role writes them. */
typedef struct
{
  char *database;     /* a random ID, chosen at the first promotion */
  guint64 generation; /* increases with each promotion */
  guint64 base;       /* the generation of the first promotion, or of the last forced one */
  char *primary;      /* the node that this generation promoted */
  char *history;      /* what a server reports if its log is a prefix of the primary's; empty until promotion ends */
  guint64 start;      /* the log position at which this generation branched off the previous one */
  guint64 end;        /* the last position of a primary that was demoted cleanly, or 0 */
  ReplicaRule rule;
} ReplicaRecord;

/* Stored in a node's data directory: the generation whose primary this data last followed. */
typedef struct
{
  char database[40]; /* empty if the directory has no marker */
  guint64 generation;
} ReplicaMarker;

/* Copies and sorts @nodes, which may repeat a name or belong to @rule. */
void replica_rule_set (ReplicaRule *rule, const char *const *nodes, guint copies);
void replica_rule_clear (ReplicaRule *rule);
gboolean replica_rule_equal (const ReplicaRule *a, const ReplicaRule *b);
gboolean replica_rule_contains (const ReplicaRule *rule, const char *node);

/* The record with which @node begins its promotion. @previous may be NULL. */
ReplicaRecord *
replica_record_new_next (const ReplicaRecord *previous, const char *database, const char *node, gboolean is_forced);
/* Returns NULL if @text is not a record. Unknown fields are ignored. */
ReplicaRecord *replica_record_parse (const char *text);
char *replica_record_format (const ReplicaRecord *record);
gboolean replica_record_is_open (const ReplicaRecord *record);
void replica_record_free (ReplicaRecord *record);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ReplicaRule, replica_rule_clear)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ReplicaRecord, replica_record_free)
