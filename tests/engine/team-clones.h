/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team-check.h"

G_BEGIN_DECLS

/* What the tests of clones share. A clone NAME has the resource NAME-0, and with primaries also NAME-ip, which is
 * PrimaryOnly. */

void team_clones_begin (guint n_nodes);
void team_clone (const char *name, guint instances, guint primaries);
void team_score (const char *node, const char *resource, const char *score);
void team_refuse_promotion (guint number, const char *resource);
void team_database (void);
CsJob *team_finish (guint number, const char *object, const char *method, GVariant *arguments);
void team_assert_nodes (char *found, const char *expected, int line);
void team_assert_steps (const char *const *steps, int line);
char *team_explain (guint number, const char *object);

#define ck_assert_primaries(resource, nodes) team_assert_nodes (team_list_primaries (team, resource), nodes, __LINE__)
#define ck_assert_instances(resource, nodes) team_assert_nodes (team_list_instances (team, resource), nodes, __LINE__)
/* The orders that begin with these texts were given in this order. */
#define ck_assert_steps(...) team_assert_steps ((const char *const[]) { __VA_ARGS__, NULL }, __LINE__)
#define ck_assert_done(job) ck_assert_int_eq ((job)->state, CS_JOB_DONE)
#define ck_assert_contains(text, part)                                                                                 \
  ck_assert_msg ((text) != NULL && strstr (text, part) != NULL, "“%s” is not in “%s”", part,                           \
                 (text) != NULL ? (text) : "")

void team_poll (TeamNode *node, const char *name);
void team_apply_at_once (TeamNode *node);

G_END_DECLS
