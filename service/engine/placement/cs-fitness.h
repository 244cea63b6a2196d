/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

/* Why a group would go to a node. The values can be combined. */
typedef enum
{
  CS_TO_START = 1 << CS_PLACE_START | 1 << CS_PLACE_NODE_LOSS, /* it runs nowhere */
  CS_TO_FAIL_OVER = 1 << CS_PLACE_FAILURE,                     /* a resource has failed on its owner */
  CS_TO_MOVE = 1 << CS_PLACE_BEST,                             /* it must leave, and the cluster chooses the node */
  CS_TO_OBEY = 1 << 4,                                         /* an operator has named the node */
  CS_TO_IMPROVE = 1 << 5,                                      /* it could stay: failback, rebalancing, preferences */
  CS_TO_MIGRATE = 1 << 6,                                      /* its guests must keep running */
  CS_TO_FOLLOW = 1 << 7,                                       /* a dependent takes it along */
  CS_TO_DISPLACE = 1 << 8,                                     /* another group would have to stop */
  CS_TO_BE_REACHED = 1 << 9,                                   /* only the clients' network matters */
  CS_TO_ESCAPE = 1 << 10,                                      /* clients cannot reach it on its owner */
  CS_TO_RETRY = 1 << 11,                                       /* it is kept running, and waits for a node to recover */
  CS_TO_RECONNECT = 1 << 12,                                   /* a module has lost a connection on its owner */
  CS_TO_MAINTAIN = 1 << 13,                                    /* a drill or an update, which can wait for a repair */
  CS_TO_SWITCH = 1 << 14,                                      /* the instance that it needs is sick, but runs */
} CsOccasion;

typedef enum
{
  CS_FIT,
  CS_LAST_RESORT,
  CS_BARRED,
} CsGrade;

typedef struct
{
  CsGrade grade;
  guint penalty;   /* orders the last resorts; 0: fit */
  char *why;       /* NULL: fit */
  const char *end; /* "until ...", untranslated; NULL: it ends after @rest_us */
  gint64 rest_us;
} CsFitness;

CsFitness cs_fitness_judge (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion);
void cs_fitness_clear (CsFitness *self);
char *cs_fitness_why_barred (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion);
gint64 cs_fitness_rate (CsPlacement *placement, CsGroup *group, CsNode *node);
gint64 cs_fitness_rate_reach (CsPlacement *placement, CsGroup *group, CsNode *node);
gint64 cs_fitness_get_wait (const CsPlacement *placement, CsGroup *group, CsNode *node, CsOccasion occasion);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsFitness, cs_fitness_clear)

G_END_DECLS
