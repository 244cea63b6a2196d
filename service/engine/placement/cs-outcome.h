/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

/* How the loss first affects a group. */
typedef enum
{
  CS_IMPACT_LOST,        /* its node is lost */
  CS_IMPACT_DISPLACED,   /* another group takes its node or its room */
  CS_IMPACT_PULLED,      /* it moves to rejoin a provider or a dependent */
  CS_IMPACT_INTERRUPTED, /* it stops because a provider stops */
  CS_IMPACT_NONE,        /* it is down already, but the loss may let it start */
} CsImpact;

typedef enum
{
  CS_OBSTACLE_NONE,
  CS_OBSTACLE_HOLD, /* from here to QUORUM, the failover waits for an operator */
  CS_OBSTACLE_FENCING,
  CS_OBSTACLE_PROBE,
  CS_OBSTACLE_QUORUM,
  CS_OBSTACLE_NO_NODE,
  CS_OBSTACLE_NO_ROOM,
  CS_OBSTACLE_PRIORITY,
  CS_OBSTACLE_RIVAL,
  CS_OBSTACLE_PROVIDER,
} CsObstacleKind;

/* Why a group does not run after the loss. */
typedef struct
{
  CsObstacleKind kind;
  CsGroup *culprit; /* (nullable): the rival, or the provider */
  char *reason;     /* a clause without a period */
  char *remedy;     /* (nullable): a complete command */
} CsObstacle;

/* What becomes of a plain group, or of a part of a clone. */
typedef struct
{
  CsGroup *group;
  CsImpact impact;
  CsGroup *cause;      /* (nullable): the group that displaces or interrupts it */
  gboolean is_running; /* or starting, before the loss */
  CsNode *from;        /* (nullable): its present owner */
  CsPlace place;       /* its owner afterwards, even if it cannot start there */
  CsObstacle obstacle;
  char *doubt; /* (nullable): a sentence that says why the start on the new node may fail */

  /* Used while the forecast is made. */
  CsObstacleKind wait;    /* what an operator must clear before it gets another node */
  gboolean is_unfenced;   /* its node is not known to be down, so its dependents keep running */
  gboolean is_stranded;   /* no node can run it, whatever the other groups do */
  gboolean has_room;      /* its owner has granted it room */
  gboolean awaits_room;   /* as the property AwaitsRoom */
  gboolean is_given_away; /* the coordinator has taken it from its lost node */
} CsOutcome;

/* The cluster as a forecast supposes it to be. Groups without an outcome are as in the model. */
typedef struct
{
  CsEngine *engine;
  GHashTable *lost;           /* set of node ids */
  gboolean is_attended;       /* see CS_FORECAST_ATTENDED */
  gboolean is_brief;          /* see CS_FORECAST_BRIEF */
  GPtrArray *groups;          /* the runnable groups that are examined */
  GPtrArray *list;            /* CsOutcome */
  GHashTable *by_group;       /* CsGroup -> CsOutcome */
  GHashTable *owners;         /* see CsPlacement.owners */
  GHashTable *ready;          /* see CsPlacement.ready */
  CsPlacement *placement;     /* (nullable): sees the last commit, and what was assigned since */
  gboolean is_room_contested; /* an owner may have to make room, so each commit renews the ledger */
  CsLedger *ledger;           /* (nullable): replaces the model's */
} CsOutcomes;

gboolean cs_obstacle_needs_operator (CsObstacleKind kind);

gboolean cs_outcomes_are_coupled (CsModel *model);
void cs_outcomes_init (CsOutcomes *self, CsEngine *engine, GHashTable *lost);
void cs_outcomes_clear (CsOutcomes *self);
CsOutcome *cs_outcomes_find (const CsOutcomes *self, const CsGroup *group);
CsOutcome *cs_outcomes_add (CsOutcomes *self, CsGroup *group, CsImpact impact, CsGroup *cause);
void cs_outcomes_interrupt_dependents (CsOutcomes *self, CsGroup *provider);
void cs_outcomes_commit (CsOutcomes *self);
CsPlacement *cs_outcomes_new_placement (const CsOutcomes *self);
CsPlacement *cs_outcomes_get_placement (CsOutcomes *self);
gboolean cs_outcomes_is_wanted (const CsOutcomes *self, CsGroup *group);
CsNode *cs_outcomes_get_node (const CsOutcomes *self, CsGroup *group);

G_END_DECLS
