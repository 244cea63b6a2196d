/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-problem.h"

G_BEGIN_DECLS

/* The problems at one moment. */
typedef struct
{
  CsEngine *engine;
  GPtrArray *problems; /* CsProblem; sorted by cs_problem_set_finish() */
  GHashTable *by_id;
  gint64 expires_us; /* steady time at which it may change without any event */
} CsProblemSet;

CsProblemSet *cs_problem_set_new (CsEngine *engine);
void cs_problem_set_free (CsProblemSet *self);
CsProblem *cs_problem_set_take (CsProblemSet *self, CsProblem *problem);
CsProblem *
cs_problem_set_add (CsProblemSet *self, CsProblemKind kind, const char *path, const char *name, CsNode *node);
CsProblem *cs_problem_set_add_for_cluster (CsProblemSet *self, CsProblemKind kind);
CsProblem *cs_problem_set_add_for_node (CsProblemSet *self, CsProblemKind kind, CsNode *node);
CsProblem *cs_problem_set_add_for_group (CsProblemSet *self, CsProblemKind kind, CsGroup *group);
CsProblem *cs_problem_set_find (const CsProblemSet *self, CsProblemKind kind, const char *name, CsNode *node);
CsProblem *cs_problem_set_find_absence (const CsProblemSet *self, CsNode *node);
CsProblem *cs_problem_set_find_outage (const CsProblemSet *self, CsGroup *group);
void cs_problem_set_expire_in (CsProblemSet *self, gint64 span_us);
void cs_problem_set_finish (CsProblemSet *self);
void cs_problem_set_merge_nodes (CsProblemSet *self);
const CsProblem *cs_problem_set_find_difference (const CsProblemSet *self, const CsProblemSet *other);
GVariant *cs_problem_set_to_variant (const CsProblemSet *self, guint limit);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsProblemSet, cs_problem_set_free)

G_END_DECLS
