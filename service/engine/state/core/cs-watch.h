/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* This node's watchdog, and its promise to reset itself when it has lost its lease. */
typedef struct _CsWatch
{
  /* Written by cs-self-fencing.c */
  char *watchdog;        /* what enforces the promise, see CsSelfFencing; NULL: not known yet */
  guint timeout_ms;      /* from the last keepalive to the reset; 0: no reset */
  gboolean is_under_way; /* a promise is being committed */
  guint least_ms;        /* the shortest promise that may be in the log unknown to this node; G_MAXUINT: none */
  gboolean is_withdrawn; /* the service is exiting and leaves its resources running, so it promises nothing */
  /* Written by cs-last-resort.c */
  gboolean has_ended; /* the reset or the restart of the service has been ordered */
  /* Written by cs-activity.c */
  gboolean is_idle;     /* no resource of the database can be running here */
  gboolean has_stopped; /* a resource has stopped since `is_idle` was computed */
  char *busy_id;        /* (nullable): the id of the resource that last showed this node to be busy */
  GHashTable
    *strangers; /* (nullable): ids of resources that ran here without being in the database, and may still run */
  GPtrArray *unknown_leftovers; /* (nullable): ids of strangers that no monitor runs */
} CsWatch;

G_END_DECLS
