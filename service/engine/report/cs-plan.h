/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-detection.h"
#include "cs-run.h"
#include "cs-placement.h"
#include "cs-trial.h"

G_BEGIN_DECLS

/* What a plan has found out about a resource. */
typedef struct
{
  guint is_retried : 1;    /* it no longer counts as given up */
  guint fails : 1;         /* its failure is simulated */
  guint is_gone : 1;       /* it cannot be stopped, and is confirmed to be offline */
  guint begins_afresh : 1; /* it is stopped first, whatever its desired state */
  guint goes_down : 1;
  guint is_missed : 1; /* it should be online, and is down or goes down */
  guint is_due : 1;    /* with is_missed: only its node could still keep it from starting */
  guint comes_up : 1;
  guint ready_ms; /* when it is done, counted from the first stop or the first start */
} CsOutlook;

/* What a plan knows about a group. */
typedef struct
{
  gboolean existed;      /* the change does not create it */
  CsNode *origin;        /* nullable: its owner before the change */
  CsNode *destination;   /* nullable: the node that it was already moving to */
  gboolean is_touched;   /* the change concerns it, one of its resources or its owner */
  gboolean is_asked;     /* the change asks for an action on it or on one of its resources */
  gboolean has_moved;    /* it gets a new owner */
  CsResource *guest;       /* nullable: the resource that migrates live */
  gboolean is_adopted;   /* it was given to the node on which it already runs */
  gboolean has_given_up; /* one of its resources waits for a retry */
  char **candidates;     /* with that: the nodes that could run it before the change */
  gboolean is_interrupted; /* a provider or a rival makes it stop */
  gboolean lacks_provider; /* a mandatory provider will not be online */
  gboolean awaits_provider; /* none of its resources can start, although running ones may continue */
  gboolean is_displaced;   /* enforced anti-affinity or lack of room keeps it down */
  gboolean keeps_serving;  /* its dependents can run throughout */
  gboolean will_serve;     /* its dependents can run in the end */
  guint stopped_ms;        /* when its last resource has stopped, counted from the first stop */
  guint started_ms;        /* likewise for starts */
} CsGroupOutlook;

/**
 * CsPlan:
 *
 * The effects of a change, while they are worked out (cs-plan.c) and reported (cs-plan-answer.c).
 */
typedef struct
{
  CsEngine *engine;
  CsTrial *trial;
  GPtrArray *scope;      /* CsGroup: the groups that the change can affect, in the order of their ids */
  GHashTable *groups;    /* CsGroup -> CsGroupOutlook */
  GHashTable *resources; /* CsResource -> CsOutlook */
  GPtrArray *notes;      /* what else is to be said */
  GPtrArray *stops;      /* CsResource, in the order they stop */
  GPtrArray *starts;
  GPtrArray *blocked;    /* CsResource: asked for or stopped, and cannot come online */
  gboolean is_shutdown;
} CsPlan;

/* cs-plan-resources.c */
CsOutlook      *cs_plan_get_outlook       (CsPlan *plan, CsResource *resource);
CsGroupOutlook *cs_plan_get_group_outlook (CsPlan *plan, CsGroup *group);
gboolean        cs_plan_is_supported      (CsPlan *plan, CsResource *resource);
gboolean        cs_plan_is_left_alone     (CsPlan *plan, CsResource *resource);
gboolean        cs_plan_concerns          (CsPlan *plan, CsGroup *group);
CsResource     *cs_plan_find_barred       (CsPlan *plan, CsGroup *group);
void            cs_plan_links             (CsPlan *plan);
void            cs_plan_resources         (CsPlan *plan);

/* cs-plan-links.c */
GPtrArray *cs_plan_order_groups (CsPlan *plan);
void cs_plan_follow_providers (CsPlan *plan, CsGroup *group);
void cs_plan_follow_rivals (CsPlan *plan, CsPlacement *placement, CsGroup *group);
guint cs_plan_when_group_begins (CsPlan *plan, CsGroup *group, gboolean online);

/* cs-plan-clones.c */
void cs_plan_note_clones (CsPlan *plan);

/* cs-plan-copies.c */
CsNode *cs_plan_find_adopter (CsPlan *plan, CsGroup *group);
void cs_plan_copies (CsPlan *plan, const CsTransaction *change);

/* cs-plan-detection.c */
void cs_plan_detection (CsPlan *plan, CsDetection before);

/* cs-plan-protection.c */
GPtrArray *cs_plan_list_safe (CsPlan *plan);
void cs_plan_protection (CsPlan *plan, const GPtrArray *safe, const CsTransaction *change);

/* cs-plan-moves.c */
void      cs_plan_moves        (CsPlan *plan, CsTransaction *change);

/* cs-plan-votes.c */
void      cs_plan_votes        (CsPlan *plan, CsRequest *request);

/* cs-plan-answer.c */
GVariant *cs_plan_answer       (CsPlan *plan, CsRequest *request, CsTransaction *change);

typedef void (*CsPlanFunc) (CsPlan *plan, gpointer user_data);

void cs_plan_inspect (CsEngine *self, CsTransaction *change, CsPlanFunc inspect, gpointer user_data);
GVariant *cs_plan_make (CsEngine *self, CsTransaction *change, CsRequest *request, GPtrArray *afresh);

G_END_DECLS
