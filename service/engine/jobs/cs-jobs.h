/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* What a job waits for. */
typedef enum
{
  CS_WAITS_UP,       /* what is meant to be online is */
  CS_WAITS_DOWN,     /* everything is offline */
  CS_WAITS_MOVE,     /* the group is with another owner, and there up */
  CS_WAITS_EMPTY,    /* the node owns nothing, or nothing that could go elsewhere */
  CS_WAITS_FENCED,   /* the node is no longer to be cut off */
  CS_WAITS_PROBED,   /* all nodes have probed the resource, and stray copies are dealt with */
  CS_WAITS_BALANCE,  /* the moves of a rebalance have ended */
} CsJobWaits;

/* How a resource was when its restart was asked for; the service that counts may be another one meanwhile. */
typedef struct
{
  guint64 times_online;
  gint64 since_us;
} CsJobCount;

/* A job while it runs. */
typedef struct
{
  char id[24];
  CsObjectKind kind;
  char target_id[64];
  CsJobWaits waits;
  GHashTable *counts;      /* restart: resource id -> CsJobCount */
  GHashTable *moves;       /* rebalance: group id -> id of its target */
  char node_id[24];        /* move: where to */
  char part_id[96];    /* move of a clone: the primary role that moves */
  char *why_restarted; /* (nullable) live move: what it means if the group is online on the target now */
  gboolean is_live;    /* move: it began as a live migration */
  gboolean is_recall;  /* move: its destination is the owner, so it cancels another move */
  char *failure;       /* (nullable) move: the first failure on the target node */
  guint64 revision;    /* when it began */
  gint64 primary_us;   /* steady time until which it waits for a promotion score; 0: it has not waited */
  gint64 sick_us;      /* steady time from which a failed health check ends it; 0: it has seen none */
  guint n_at_first;        /* empty: groups that were there */
  guint64 incarnation;     /* fenced: of the service that is to be cut off */
  gint64 look_us;          /* steady time before which it is not looked at again */
  gint64 timer_us;         /* the @look_us for which a timer was set */
  char group_id[96];       /* the group whose changes wake it; empty: it is always awake */
  gboolean is_awake;
} CsJobRun;

typedef struct _CsJobs
{
  GPtrArray *running;      /* CsJobRun */
  GPtrArray *awake;        /* those to examine in this turn */
  GHashTable *by_group;    /* CsJobRun.group_id -> GPtrArray of CsJobRun */
  gint64 sweep_us;         /* steady time from which the next turn examines all jobs */
  guint64 n_examined;      /* how often a job has been examined */
  guint64 last_id;
} CsJobs;

/* cs-jobs.c */
void     cs_jobs_finish   (CsEngine *engine, CsJobRun *run, CsJobState state, int code, const char *message);
void     cs_jobs_progress (CsEngine *engine, CsJobRun *run, double progress, const char *phase);
CsGroup   *cs_jobs_get_moved (CsEngine *engine, CsJobRun *run);
GPtrArray *cs_jobs_scope  (CsEngine *engine, CsJobRun *run);

/* cs-jobs-watch.c: whether it has come to its end */
gboolean cs_jobs_has_arrived (CsEngine *engine, CsJobRun *run, CsResource *resource);
gboolean cs_jobs_is_there (CsEngine *engine, CsJobRun *run);
void     cs_jobs_watch    (CsEngine *engine, CsJobRun *run, GHashTable *known);
guint    cs_jobs_count_groups (CsEngine *engine, CsJobRun *run);
void     cs_jobs_note_event (CsEngine *engine, GVariant *event);

CsJobs *cs_jobs_new (void);
void cs_jobs_free (CsJobs *self);
void cs_jobs_note_group (CsEngine *self, const CsGroup *group);
void cs_jobs_look (CsEngine *self);
GHashTable *cs_jobs_note_counts (CsEngine *self, const char *resource_id);
CsJob *cs_jobs_begin (CsEngine *self, const char *kind, CsObjectKind target_kind, const char *target_id, GHashTable *counts);
void cs_jobs_cancel (CsEngine *self, CsObjectKind kind, const char *target_id, const char *why);
gboolean cs_jobs_stop (CsEngine *self, const char *id, const char *why);
void cs_jobs_expired (CsEngine *self, const char *id);

G_END_DECLS
