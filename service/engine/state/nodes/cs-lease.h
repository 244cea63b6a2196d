/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* This node's permission to run the groups that it owns. All times are steady times. */
typedef struct _CsLease
{
  gint64 until_us;      /* G_MAXINT64: it never ends */
  gint64 from_us;       /* every later leader was elected after this; 0: this service has had no lease of its own */
  gint64 terminated_us; /* when its end had all resources terminated; 0: it did not */
  gboolean may_start;   /* this node has applied everything that the lease was granted for */
  gboolean is_start_awaited; /* a start waits for may_start */
  gboolean is_over;          /* it has ended, and the running resources have been dealt with */
  gboolean runs_on;          /* they were left running, because no other node can take them over */
  gboolean is_promising;     /* a change of LeasePromise has been submitted, and its outcome is not known */
  gboolean is_promise_sent;  /* its answer is awaited */
  struct _CsFreeze *freeze;  /* the deadlines that it gives to the servers of primaries */
} CsLease;

[[nodiscard]] gboolean cs_lease_is_held (CsEngine *self);
gboolean cs_lease_is_connected (CsEngine *self);
gboolean cs_lease_always_keeps (CsEngine *self);
gboolean cs_lease_may_run_on (CsEngine *self);
gboolean cs_lease_runs_on (CsEngine *self);
gboolean cs_lease_is_selective (CsEngine *self);
gboolean cs_lease_is_irrelevant (CsEngine *self, CsGroup *group);
gboolean cs_lease_must_end (CsEngine *self, CsGroup *group);
gboolean cs_lease_is_stop_promised (const CsNode *node, const CsGroup *group);
gboolean cs_lease_keeps (CsEngine *self, CsGroup *group);
gboolean cs_lease_may_restart (CsEngine *self, CsResource *resource);

G_END_DECLS
