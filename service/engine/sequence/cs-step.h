/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-sequence.h"

G_BEGIN_DECLS

/*
 * The coordinator calls the function of the current step after changes, and at least once a second. The function looks
 * at the cluster and returns the step's new state. What it adds to `change` is committed together with what it changes
 * in `sequence` and `step`, or not at all. A step that still runs after its timeout fails with its last message.
 */
typedef struct
{
  CsEngine *engine;
  CsSequence *sequence;
  CsStep *step;
  CsNode *node;   /* NULL only if the step names none */
  CsGroup *group; /* likewise */
  CsTransaction *change;
  gint64 elapsed_ms;       /* since this coordinator first saw the step, or since its last progress */
  gboolean is_progressing; /* set it to restart the timeout */
} CsStepRun;

typedef CsStepState (*CsStepFunc) (CsStepRun *run);

typedef struct
{
  const char *action;
  CsStepFunc func;
} CsStepType;

/* What differs between the kinds of sequence. */
typedef struct
{
  const CsStepType *steps; /* ends with an empty row */
  /* After a failure or a cancellation: whether the pending @step still runs. A running step always decides for itself.
   */
  gboolean (*is_cleanup) (const CsSequence *sequence, const CsStep *step);
  /* (nullable): adds to the transaction that ends the sequence, and may add advice to its failure. */
  void (*finish) (CsEngine *self, CsSequence *sequence, CsTransaction *change);
} CsSequenceType;

/* Sets the step's message, and returns @state. Each new message is a commit. */
CsStepState cs_step_report (CsStepRun *run, CsStepState state, const char *format, ...) G_GNUC_PRINTF (3, 4);
/* Clears the step's message, and returns CS_STEP_DONE or CS_STEP_SKIPPED. */
CsStepState cs_step_done (CsStepRun *run);
CsStepState cs_step_skip (CsStepRun *run);
/* Takes @list. Ends the step if it is empty, and otherwise waits with its first line as the message. */
CsStepState cs_step_await_none (CsStepRun *run, char **list);
/* Returns TRUE the first time only. What the caller then adds to the transaction happens exactly once. */
gboolean cs_step_once (CsStepRun *run);
/* Whether cs_step_once() was called for @step. */
gboolean cs_step_is_ordered (const CsStep *step);

G_END_DECLS
