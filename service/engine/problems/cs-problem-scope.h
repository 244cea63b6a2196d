/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-problem-set.h"

G_BEGIN_DECLS

/* The groups that may have a problem. The rules examine no others. */
typedef struct
{
  GHashTable *ids;
  gboolean has_all;
} CsProblemScope;

void cs_problem_scope_init (CsProblemScope *self);
void cs_problem_scope_clear (CsProblemScope *self);
void cs_problem_scope_add (CsProblemScope *self, const CsGroup *group);
void cs_problem_scope_add_key (CsProblemScope *self, const char *key);
GPtrArray *cs_problem_scope_take (CsProblemScope *self, CsEngine *engine);
void cs_problem_scope_keep (CsProblemScope *self, const GPtrArray *examined, const CsProblemSet *found);

G_END_DECLS
