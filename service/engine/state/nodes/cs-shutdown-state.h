/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Whether the primaries of a node that shuts down wait for a replica. */
typedef enum
{
  CS_SUCCESSOR_UNKNOWN,
  CS_SUCCESSOR_AWAITED,
  CS_SUCCESSOR_SETTLED,
} CsSuccessor;

/* A clean shutdown of this node's service. */
typedef struct _CsShutdown
{
  gboolean is_begun;
  gboolean is_cluster_wide; /* all nodes shut down, so groups are not moved */
  gboolean with_machine;    /* which also ends what was started by hand */
  gint64 since_us;          /* steady time */
  gboolean has_left;        /* the log says that this node is down */
  gint64 events_until_us;   /* when events that may never be committed are given up; 0: they are not waited for */
  gint64 vote_until_us;     /* when the release of the vote is given up; 0: it has not been asked for */
  gboolean is_releasing;    /* that request is in flight */
  gboolean has_ended;       /* CS_ACTION_EXIT has been returned */
  CsSuccessor successor;
} CsShutdown;

void cs_shutdown_begin (CsEngine *self, const char *reason, gboolean with_all);
void cs_shutdown_begin_with_all (CsEngine *self);
gboolean cs_shutdown_is_unattended (CsEngine *self, CsNode *node);

G_END_DECLS
