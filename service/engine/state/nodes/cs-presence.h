/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* When only a node's service is gone, it gets this long to restart before the node counts as lost. */
#define CS_PRESENCE_AWAY_US (30 * G_TIME_SPAN_SECOND)

/* After a power cut of the whole cluster, similar machines boot within this time of each other. */
#define CS_PRESENCE_BOOT_US (30 * G_TIME_SPAN_SECOND)

/* This node's view of the membership. */
typedef struct _CsPresence
{
  CsMembership *membership; /* empty until the service sets it */
  GHashTable *absent_since; /* node id -> gint64: steady time at which it was noticed to be gone */
  GHashTable *expected;     /* set of ids of the absent nodes that this node reported as expected to rejoin */
  gint64 joined_us;         /* steady time at which the last new service joined */
  gint64 cold_us;           /* steady time at which a cold start of the cluster was last seen; 0: never */
  gint64 minority_us;       /* steady time since which the reachable machines are no majority; 0: they are */
  gint64 reunion_us;        /* steady time at which they last became one again; 0: never */
} CsPresence;

CsPresence *cs_presence_new (void);
void cs_presence_free (CsPresence *self);
gboolean cs_presence_leads (CsEngine *self);
gboolean cs_presence_is_member (CsEngine *self, const char *node);
gboolean cs_presence_is_away (CsEngine *self, const char *node);
int cs_presence_get_margin (CsEngine *self);
gint64 cs_presence_get_awaited (CsEngine *self, const char *node);
gboolean cs_presence_has_type (CsEngine *self, const char *node, const char *type_name);
gboolean cs_presence_goes_on (CsNode *node, const CsMember *member, gboolean owns);
CsNode *cs_presence_get_local_node (CsEngine *self);
CsNode *cs_presence_get_only_node (CsEngine *self);

G_END_DECLS
