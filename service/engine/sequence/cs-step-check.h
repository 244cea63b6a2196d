/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

typedef struct
{
  gboolean ok;
  char *devices;
  char *message;
} CsFenceAnswer;

/* Gathers the evidence about the groups or the fence device that a sequence is trying. */
typedef struct _CsStepCheck CsStepCheck;

CsStepCheck *cs_step_check_new (void);
void cs_step_check_free (CsStepCheck *self);
void cs_step_check_follow (CsEngine *engine, const CsSequence *active);
void cs_step_check_watch (CsStepRun *run, CsGroup *group, const char *node);
gboolean cs_step_check_is_watching (const CsStepRun *run, const CsGroup *group);
CsStepState cs_step_check_run (CsStepRun *run);
void cs_step_check_look (CsEngine *engine);
gboolean cs_step_check_take_report (CsEngine *engine, const CsReport *report);
void cs_step_check_note_event (CsEngine *engine, GVariant *event);
const char *cs_step_check_get_failure (CsEngine *engine);
void cs_step_check_note_fence_answer (CsEngine *engine,
                                      const char *id,
                                      gboolean ok,
                                      const char *devices,
                                      const char *message);
const CsFenceAnswer *cs_step_check_get_fence_answer (CsEngine *engine);

G_END_DECLS
