/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint.h"
#include "cs-commit.h"
#include "cs-problem-watch.h"
#include "team-problems.h"

/* When the nodes sync a definition, and what waits for it. The tests save the state in place of a module. */

#define HELD_BY_N1 "{'generation': <@t 1>, 'node': <'n1'>}"
#define CONFLICT                                                                                                       \
  "{'generation': <@t 1>, 'node': <'n1'>, 'troubles': <{'n2': ('edited', true, ['use-saved', 'use-local'])}>}"

static void
saved_cb (CsEngine *engine, const char *subject, const GError *error)
{
  ck_assert_ptr_null (error);
}

static void
save (const char *state)
{
  CsEngine *engine = team->nodes[1].engine;
  CsTransaction *change = cs_engine_new_change (engine, NULL);
  g_autofree char *key = cs_checkpoint_build_key (team_resource (team, 2, "guest")->id, "state");

  cs_transaction_set (change, key, g_variant_new_parsed (state));
  cs_engine_commit_own (engine, change, saved_cb, "");
  team_flush (&team->nodes[1]);
  team_run (team, 500);
}

/* The offline group "vm" is on n1, and so is its definition. */
static void
begin (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team_start_all (team);
  team_add_fencing ();
  team_add_type (
    team, "{'CanProbe': <true>, 'Name': <'defined'>, 'Module': <'/d.so'>, 'Traits': <{'HasDefinition': 'true'}>}");
  for (guint i = 0; i < 3; i++)
    cs_problem_watch_start (team->nodes[i].engine);
  team_make (team, "vm", 0);
  ck_assert_fine (team_do (team, 1, "group:vm", "CreateResource",
                           g_variant_new_parsed ("('guest', 'defined', @a{sv} {}, @a{sv} {})"), NULL));
  ck_assert_fine (team_do (team, 1, "group:vm", "Move", team_path (team, "n1"), NULL));
  team_run (team, 1000);
  save (HELD_BY_N1);
  team_run (team, 15000);
}

static void
call (const char *object, const char *method, GVariant *arguments)
{
  ck_assert_fine (team_do (team, 1, object, method, arguments, NULL));
  team_run (team, 1000);
}

START_TEST (every_node_syncs_an_offline_resource_after_a_save_and_regularly)
{
  guint before;

  begin ();
  team_set ("node:n3", "{'CanHost': <false>}");
  team_run (team, 3000);
  before = team->nodes[2].n_reviews;
  save ("{'generation': <@t 2>, 'node': <'n1'>}");
  ck_assert_uint_gt (team->nodes[2].n_reviews, before);
  before = team->nodes[2].n_reviews;
  team_run (team, 120000);
  ck_assert_uint_ge (team->nodes[2].n_reviews - before, 3);
  ck_assert_uint_le (team->nodes[2].n_reviews - before, 4);
}
END_TEST

/* The module answers after 3 s, or hangs. */
static void
check_last_sync (guint variant)
{
  begin ();
  team->nodes[0].probe_ms = variant == 0 ? 3000 : 60000;
  call ("group:vm", "Move", team_path (team, "n2"));
  team_run (team, 1500);
  ck_assert_str_eq (team_owner (team, "vm"), "n1");
  team_run (team, variant == 0 ? 1000 : 3000);
  ck_assert_str_eq (team_owner (team, "vm"), "n2");
}

START_TEST (a_group_leaves_after_its_last_sync)
{
  for (guint i = 0; i < 2; i++)
    check_last_sync (i);
}
END_TEST

/* A move and a drain, when the definition follows and when it does not. */
static void
check_job (guint variant)
{
  begin ();
  team_set ("node:n3", "{'CanHost': <false>}");
  if (variant / 2 == 0)
    call ("group:vm", "Move", team_path (team, "n2"));
  else
    ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 1000);
  ck_assert_str_eq (team_owner (team, "vm"), "n2");
  save ("{'generation': <@t 2>, 'node': <'n2'>, 'former': <'n1'>}");
  ck_assert_int_eq (team_job (team)->state, CS_JOB_RUNNING);
  if (variant % 2 == 0)
    save ("{'generation': <@t 2>, 'node': <'n2'>}");
  else
    team_run (team, 10000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
}

START_TEST (a_job_ends_when_the_definition_has_left)
{
  for (guint i = 0; i < 4; i++)
    check_job (i);
}
END_TEST

START_TEST (a_conflict_forbids_a_start_until_it_ends)
{
  g_autofree char *problems = NULL;

  begin ();
  call ("group:vm", "Online", NULL);
  save (CONFLICT);
  ck_assert_state ("guest", "online");
  problems = team_list_problems (3);
  ck_assert_msg (strstr (problems, "definition-conflict:guest:n2") != NULL, "%s", problems);
  ck_assert_int_eq (team_do (team, 1, "group:vm", "Move", team_path (team, "n3"), NULL),
                    CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  call ("group:vm", "Offline", NULL);
  call ("group:vm", "Online", NULL);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  ck_assert_ptr_nonnull (strstr (team_job (team)->message, "has a conflict"));
  ck_assert_int_eq (team_group (team, 1, "vm")->state, CS_GROUP_BLOCKED);
  save (HELD_BY_N1);
  team_run (team, 1000);
  ck_assert_state ("guest", "online");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    every_node_syncs_an_offline_resource_after_a_save_and_regularly,
    a_group_leaves_after_its_last_sync,
    a_job_ends_when_the_definition_has_left,
    a_conflict_forbids_a_start_until_it_ends,
  };

  return team_check_run ("engine-definitions", tests, G_N_ELEMENTS (tests));
}
