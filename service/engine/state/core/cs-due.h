/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Which of the passes over all groups must run again. Any layer may ask for one; its topic clears the flag. */
typedef struct _CsDue
{
  gboolean coordinator;
  gint64 coordinator_us; /* steady time of the coordinator's next pass; G_MAXINT64: none */
  gboolean drain;
  gboolean failback;
  gboolean promise;       /* this node's self-fencing promise may have to change */
  gboolean lease_promise; /* likewise its LeasePromise */
} CsDue;

void cs_due_coordinate_at (CsEngine *self, gint64 when_us);
void cs_due_mark_all (CsEngine *self);

G_END_DECLS
