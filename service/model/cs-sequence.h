/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* A drill or an update: a stored list of steps. The database keeps the last of each, and at most one is active. */

#define CS_SEQUENCE_FOLDER "/sequences/"
#define CS_SEQUENCE_DRILL_KEY CS_SEQUENCE_FOLDER "drill"
#define CS_SEQUENCE_UPDATE_KEY CS_SEQUENCE_FOLDER "update"

/* As the PauseReason of a node. An operator who pauses the node replaces it. */
#define CS_PAUSED_BY_DRILL "cluster drill --fence"
#define CS_PAUSED_BY_UPDATE "cluster update"

typedef enum
{
  CS_SEQUENCE_DRILL,
  CS_SEQUENCE_FENCE_DRILL,
  CS_SEQUENCE_UPDATE,
} CsSequenceKind;

typedef enum
{
  CS_STEP_PENDING,
  CS_STEP_RUNNING,
  CS_STEP_DONE,
  CS_STEP_FAILED,
  CS_STEP_SKIPPED,
} CsStepState;

/* No string is NULL. */
typedef struct
{
  char *action;
  char *node;  /* an id, or empty */
  char *group; /* an id, possibly of a primary role, or empty */
  CsStepState state;
  char *message;
  guint timeout_ms;
  GVariantDict *data; /* the step's own memory; clients see only outage-ms (u) and live (b) */
} CsStep;

typedef struct
{
  char *id;
  CsSequenceKind kind;
  char *user;
  guint64 started_us;
  guint64 finished_us; /* 0 while it is active */
  gboolean is_cancelled;
  char *failure;      /* the first failure, or empty */
  GVariantDict *data; /* memory that the steps share; clients do not see it */
  GPtrArray *steps;   /* CsStep */
} CsSequence;

gboolean cs_sequence_is_pause_reason (const char *reason);

CsSequence *cs_sequence_new (CsSequenceKind kind);
void cs_sequence_free (CsSequence *self);
CsStep *cs_sequence_add (CsSequence *self, const char *action, CsNode *node, CsGroup *group, guint timeout_ms);
CsStep *cs_sequence_find (const CsSequence *self, const char *action, const char *node);
CsStep *cs_sequence_get_current (const CsSequence *self);
gboolean cs_sequence_is_stopping (const CsSequence *self);
const char *cs_sequence_get_state (const CsSequence *self);
const char *cs_sequence_get_key (const CsSequence *self);
CsSequence *cs_sequence_read (CsTree *tree, const char *key);
CsSequence *cs_sequence_read_active (CsTree *tree);
GVariant *cs_sequence_serialize (CsSequence *self);
void cs_sequence_write (CsSequence *self, CsModel *model, CsTransaction *change);
GVariant *cs_sequence_show (const CsSequence *self, CsModel *model);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsSequence, cs_sequence_free)

G_END_DECLS
