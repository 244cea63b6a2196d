/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-run.h"
#include "team-links.h"

/* A rolling restart of a clone whose instances have a health check. */

#define MINUTE_MS 60000

static TeamMonitor *
proxy (guint number)
{
  return team_monitor (team, number, "proxy-0");
}

static guint
count_starts (guint number)
{
  CsResource *resource = team_resource (team, number, "proxy-0");
  CsModel *model = team->nodes[number - 1].model;
  CsGroup *instance = cs_clone_get_instance (resource->group, cs_model_get_local_node_id (model));

  return cs_engine_resource_run (cs_resource_get_part (resource, instance))->times_online;
}

/* "vip" runs on n1, beside "proxy". The instance on node @number does not pass its check after its restart. */
static void
begin_halted (guint number)
{
  team_clones_begin (3);
  team->has_checks = TRUE;
  team_clone ("proxy", 0, 0);
  ck_assert_fine (team_ask ("proxy", "Online"));
  team_online ("vip", 1);
  ck_assert_fine (team_depend ("vip", "proxy", "{'same-node': <true>}"));
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("vip-0", "n1");

  ck_assert_fine (team_do (team, 2, "resource:proxy-0", "Restart", NULL, NULL));
  while (proxy (number)->state != MONITOR_STARTING)
    team_run (team, 1);
  g_hash_table_add (team->nodes[number - 1].sick, g_strdup ("proxy-0"));
}

START_TEST (a_dependent_leaves_an_instance_that_does_not_come_back)
{
  begin_halted (1);
  team_run (team, 10000);
  ck_assert_runs_on ("vip-0", "n2");
}
END_TEST

START_TEST (the_other_instances_wait_until_it_is_healthy)
{
  begin_halted (1);
  team_run (team, 45000);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (count_starts (2) + count_starts (3), 2);

  g_hash_table_remove_all (team->nodes[0].sick);
  team_run (team, MINUTE_MS);
  ck_assert_uint_eq (count_starts (2) + count_starts (3), 4);
}
END_TEST

START_TEST (a_new_request_restarts_it_again)
{
  guint before;

  begin_halted (2);
  team_run (team, 2 * MINUTE_MS);
  before = count_starts (2);
  ck_assert_int_eq (team_finish (2, "resource:proxy-0", "Restart", NULL)->state, CS_JOB_FAILED);
  ck_assert_uint_gt (count_starts (2), before);
  ck_assert_uint_eq (count_starts (1), 2);
  ck_assert_uint_eq (count_starts (3), 1);

  g_hash_table_remove_all (team->nodes[1].sick);
  ck_assert_done (team_finish (2, "resource:proxy-0", "Restart", NULL));
  ck_assert_uint_eq (count_starts (1), 3);
  ck_assert_uint_eq (count_starts (3), 2);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_dependent_leaves_an_instance_that_does_not_come_back,
    the_other_instances_wait_until_it_is_healthy,
    a_new_request_restarts_it_again,
  };

  return team_check_run ("engine-rolling-restart", tests, G_N_ELEMENTS (tests));
}
