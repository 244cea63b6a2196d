/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-why.h"

/* Flags, so that a condition can both block a group and stop it. Each one prevents a start. */
typedef enum
{
  CS_RUN_ALLOWED = 0,
  CS_RUN_WAITS = 1 << 0,     /* the obstacle may end by itself */
  CS_RUN_BLOCKED = 1 << 1,   /* it lasts until something is fixed */
  CS_RUN_MUST_STOP = 1 << 2, /* running resources must stop too */
} CsRunVerdict;

/* What a caller asks. A condition may skip the work for verdicts that the question does not need. */
typedef enum
{
  CS_QUESTION_START = 1 << 0,   /* May it start now? A lasting obstacle may be reported as a wait. */
  CS_QUESTION_BLOCKED = 1 << 1, /* Is it blocked? Also asked on nodes that do not own the group. */
  CS_QUESTION_STAY = 1 << 2,    /* Must it stop? Asked for every running resource, so the answer must be cheap. */
  CS_QUESTION_ARRIVE = 1 << 3,  /* May it migrate live to this node, which does not own it yet? */
} CsRunQuestion;

/* The argument of a condition's function. */
typedef struct
{
  CsEngine *engine;
  CsGroup *group;
  CsResource *resource; /* NULL if the question is about the whole group; see CS_TOPICS_OF_GROUP */
  CsRunQuestion question;
  CsWhy **why; /* NULL if the caller needs only the verdict */
} CsRunCheck;

/* The result of a condition that is not met. @reason, a new CsWhy, is evaluated only if the caller wants it. */
#define CS_RUN_REFUSE(check, verdict, reason) (CS_WHY_SET ((check)->why, reason), (CsRunVerdict) (verdict))
