/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Until when one server may run on this node. Its monitor freezes it from then on. */
typedef struct
{
  guint64 token;   /* of the primary role that it serves; 0: it has lost the role, and never runs again */
  gint64 until_us; /* steady time; 0: this node is isolated */
} CsFreezeDeadline;

/* The state of local/cs-freeze.c. All times are steady times. */
typedef struct _CsFreeze
{
  GHashTable *deadlines; /* resource id -> CsFreezeDeadline */
  GHashTable *old;       /* set of ids of the resources in monitors of release 0.5, which know no deadline */
  GPtrArray *clones;     /* (nullable): ids of the safe clones that have servers; NULL: the configuration has changed */
  GPtrArray *in_doubt;   /* GVariant: promises that were submitted, and may still be committed */
  gint64 renewed_us;     /* the start of the last lease that has confirmed this node's roles; 0: there was none */
  gint64 isolated_us;    /* when this node last saw itself in a minority */
  gboolean is_sent;      /* the answer to a promise is awaited */
  gboolean is_refused;   /* the last promise has failed, and is not yet tried again */
  gboolean is_leaving;   /* the service exits */
  gboolean is_changed;   /* the monitors do not have the deadlines yet */
} CsFreeze;

CsFreeze *cs_freeze_new (void);
void cs_freeze_free (CsFreeze *self);
gboolean cs_freeze_is_frozen (CsEngine *self, const CsResource *resource);
gboolean cs_freeze_is_ordered (CsEngine *self, const CsResource *resource);

G_END_DECLS
