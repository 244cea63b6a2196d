/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-problem-set.h"

G_BEGIN_DECLS

typedef struct _CsProblemWatch CsProblemWatch;

/* Parts of the service whose errors the engine cannot see by itself. */
typedef enum
{
  CS_OUTSIDE_COROSYNC,
  CS_OUTSIDE_WITNESS,
  CS_OUTSIDE_QUORUM, /* why this node cannot get quorum */
  CS_N_OUTSIDE
} CsOutside;

CsProblemWatch *cs_problem_watch_new (CsEngine *engine);
void cs_problem_watch_free (CsProblemWatch *self);
void cs_problem_watch_start (CsEngine *engine);
void cs_problem_watch_slow_down (CsEngine *engine, guint extra_pauses);
gboolean cs_problem_watch_set_error (CsEngine *engine, CsOutside part, const char *error);
void cs_problem_watch_note_group (CsEngine *engine, const CsGroup *group);
void cs_problem_watch_note_key (CsEngine *engine, const char *key);
void cs_problem_watch_look (CsEngine *engine);
GVariant *cs_problem_watch_take_list (CsEngine *engine);
CsProblemSet *cs_problem_watch_find (CsEngine *engine, const GPtrArray *groups);
const CsProblemSet *cs_problem_watch_refresh (CsEngine *engine);
guint64 cs_problem_watch_count_examined (CsEngine *engine);

G_END_DECLS
