/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

/* In the data of a check step: its node's answer (s), which is empty if every resource is healthy. */
#define CS_DRILL_CHECK_RESULT "result"

typedef struct
{
  gboolean ok;
  char *devices;
  char *message;
} CsFenceAnswer;

/* Gathers the evidence about the group or the fence device that a drill is trying. */
typedef struct _CsDrillCheck CsDrillCheck;

CsDrillCheck *cs_drill_check_new (void);
void cs_drill_check_free (CsDrillCheck *self);
void cs_drill_check_follow (CsEngine *engine, const CsSequence *active);
void cs_drill_check_look (CsEngine *engine);
gboolean cs_drill_check_take_report (CsEngine *engine, const CsReport *report);
void cs_drill_check_note_event (CsEngine *engine, GVariant *event);
const char *cs_drill_check_get_failure (CsEngine *engine);
void cs_drill_check_note_fence_answer (CsEngine *engine,
                                       const char *id,
                                       gboolean ok,
                                       const char *devices,
                                       const char *message);
const CsFenceAnswer *cs_drill_check_get_fence_answer (CsEngine *engine);

G_END_DECLS
