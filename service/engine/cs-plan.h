/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-private.h"

G_BEGIN_DECLS

/**
 * CsPlan:
 *
 * What a change would do, while it is being found out (cs-plan.c) and told (cs-plan-answer.c).
 */
typedef struct
{
  CsEngine *engine;
  GHashTable *overlay;   /* key -> GVariant, or NULL: deleted */
  GHashTable *touched;   /* set of ids of objects with keys in it; of resources, the outlook knows too */
  GHashTable *prospects; /* CsGroup -> what is known of it already, bits of cs-plan.c */
  GHashTable *woken;     /* set of CsGroup: held back since the start of the cluster, and no longer then */
  GHashTable *targets;   /* CsGroup -> CsNode: groups that go to another node */
  GPtrArray *notes;      /* what else is to be said */
  GPtrArray *stops;      /* CsResource, in the order they stop */
  GPtrArray *starts;
  gboolean has_job;      /* something is to come online or go offline, not only to be configured */
  gboolean is_shutdown;
} CsPlan;

/* cs-plan.c */
CsOutlook *cs_plan_get_outlook (CsPlan *plan, CsResource *resource);
gboolean  cs_plan_is_supported (CsPlan *plan, CsResource *resource);

/* cs-plan-moves.c */
void      cs_plan_moves        (CsPlan *plan);
CsNode   *cs_plan_get_place    (CsPlan *plan, CsGroup *group);

/* cs-plan-votes.c */
void      cs_plan_votes        (CsPlan *plan, CsRequest *request);

/* cs-plan-answer.c */
GVariant *cs_plan_answer       (CsPlan *plan, CsRequest *request, CsTransaction *change);

G_END_DECLS
