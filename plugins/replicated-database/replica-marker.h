/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The marker is a file in the data directory that says what this copy is. A duplicate outside that directory reveals a
 * restore, which takes the marker back in time together with the data. These functions are pure. */

#include "replica-record.h"

#define REPLICA_MARKER_FILE "cluster-server.marker"

typedef enum
{
  REPLICA_COPY_INTACT,    /* only the cluster has changed it */
  REPLICA_COPY_RESTORED,  /* it may have lost commits that it had confirmed */
  REPLICA_COPY_EXTENDED,  /* the primary's copy, which then took commits outside the cluster */
  REPLICA_COPY_DIVERGED,  /* it has left the common history */
  REPLICA_COPY_PROMOTING, /* it has won an election, and its promotion has begun */
} ReplicaCopyState;

typedef struct
{
  char database[40];  /* empty if the directory has no marker */
  guint64 generation; /* whose primary this data last followed */
  ReplicaCopyState state;
  guint64 copy;         /* a random ID of this node's copy */
  guint64 stamp;        /* the time of writing in microseconds; it always increases */
  guint64 extent;       /* how much log the copy had, in the driver's unit */
  guint64 seal;         /* lets the driver recognize a continuation of that log */
  guint64 acknowledged; /* as the primary: a position up to which clients may have got their answers */
  guint64 elected;      /* while promoting: the position with which it won */
  gboolean is_sole;     /* while promoting: it was extended, so no other copy may take its place */
  gboolean is_closed;   /* the server had stopped */
  char owner[256];      /* the name of the resource */
} ReplicaMarker;

/* What the server's own files show. */
typedef struct
{
  gboolean is_usable;       /* the server can start with them */
  gboolean is_restored;     /* they come from a backup, or some are missing */
  gboolean is_bare;         /* there are none, and the server would start empty */
  gboolean is_mixed;        /* some were replaced and others were not */
  gboolean wants_recovery;  /* a point-in-time recovery is set up */
  gboolean was_writable;    /* the server last ran as a primary */
  gboolean was_opened;      /* by a server that the cluster did not start, so nothing is proven unacknowledged */
  gboolean was_run_outside; /* that server was writable when it last ran */
  gboolean can_extend;      /* it has continued the log that the marker describes */
  guint64 system;           /* these two are 0 if unknown */
  guint64 timeline;
} ReplicaFindings;

/* Text that is not a marker gives an empty one. */
void replica_marker_parse (ReplicaMarker *marker, const char *text);
char *replica_marker_format (const ReplicaMarker *marker);
/* Corrects the @marker of @node for what happened while the cluster did not control the data. */
void replica_marker_assess (ReplicaMarker *marker,
                            const ReplicaMarker *duplicate,
                            const ReplicaFindings *findings,
                            const ReplicaRecord *record,
                            const char *node);
/* Whether a file of this @time was written after the cluster's own server had ended. */
gboolean replica_marker_predates (const ReplicaMarker *marker, guint64 time);
/* Whether the copy still has everything that it has confirmed, in the history of its generation. */
gboolean replica_marker_may_vote (const ReplicaMarker *marker);
/* Whether the copy may hold what the operator wants, although the record does not know it. */
gboolean replica_marker_contests (const ReplicaMarker *marker, const ReplicaRecord *record);
