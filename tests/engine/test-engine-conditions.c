/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-conditions.h"
#include "cs-engine.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "team-check.h"

/* The verdicts of the conditions to run a group, and the parts of their reasons on other nodes. */

#define LOOKS_LIKE_ADVICE "it is busy; run: cluster status"

/* Checks that the verdict on web-0 includes @expected, whether or not the reason is asked for. */
static void
assert_verdict (CsRunQuestion question, CsRunVerdict expected, const char *cause, const char *remedy)
{
  CsEngine *engine = team->nodes[0].engine;
  CsResource *resource = team_resource (team, 1, "web-0");
  g_autoptr (CsWhy) why = NULL;

  ck_assert_int_eq (cs_conditions_check (engine, resource, question, CS_TOPICS_ALL, NULL), expected);
  ck_assert_int_eq (cs_conditions_check (engine, resource, question, CS_TOPICS_ALL, &why), expected);
  ck_assert_pstr_eq (why != NULL ? why->cause : NULL, cause);
  ck_assert_pstr_eq (why != NULL ? why->remedy : NULL, remedy);
}

START_TEST (a_paused_node_blocks_a_start_and_stops_nothing)
{
  team_begin (3);
  team_online ("web", 1);
  assert_verdict (CS_QUESTION_BLOCKED, CS_RUN_ALLOWED, NULL, NULL);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, NULL));
  assert_verdict (CS_QUESTION_START, CS_RUN_BLOCKED, "node “n1” is paused", "run: cluster node resume n1");
  assert_verdict (CS_QUESTION_BLOCKED, CS_RUN_BLOCKED, "node “n1” is paused", "run: cluster node resume n1");
  assert_verdict (CS_QUESTION_STAY, CS_RUN_ALLOWED, NULL, NULL);
}
END_TEST

START_TEST (a_lost_lease_stops_a_group_and_blocks_no_operation)
{
  const char *cause = "this node has lost quorum and cannot run resources";

  team_begin (3);
  team_online ("web", 1);
  team_disconnect (team, 1);
  team_run (team, 2 * TEAM_LEASE_MS);
  assert_verdict (CS_QUESTION_START, CS_RUN_WAITS, cause, NULL);
  assert_verdict (CS_QUESTION_STAY, CS_RUN_MUST_STOP, cause, NULL);
  assert_verdict (CS_QUESTION_BLOCKED, CS_RUN_ALLOWED, NULL, NULL);
  ck_assert_int_eq (team_group (team, 1, "web")->state, CS_GROUP_BLOCKED);
}
END_TEST

START_TEST (other_nodes_get_the_remedy_and_the_failed_stop)
{
  const char *remedy = "if you are sure that it has stopped, run: cluster resource confirm-offline web-0";

  team_begin (3);
  team_online ("web", 1);
  g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
  team_fail (team, 1, "web-0");
  team_run (team, 3000);
  for (guint i = 1; i <= 3; i++)
    {
      ck_assert (team_resource (team, i, "web-0")->cannot_stop);
      ck_assert_pstr_eq (team_resource (team, i, "web-0")->why->remedy, remedy);
      ck_assert_pstr_eq (team_group (team, i, "web")->why->remedy, remedy);
    }
  g_hash_table_remove_all (team->nodes[0].stuck);
  team_run (team, 15000);
  for (guint i = 1; i <= 3; i++)
    ck_assert (!team_resource (team, i, "web-0")->cannot_stop);
}
END_TEST

/* Has n3 hear from n1 that web-0 is stopping, for a reason that has no parts. */
static CsResource *
hear_plain_reason (void)
{
  CsResource *resource = team_resource (team, 3, "web-0");
  CsEngine *engine = team->nodes[2].engine;
  GVariant *no_parts = g_variant_new_parsed ("@a{s" CS_GOSSIP_PARTS_TYPE "} {}");
  g_autoptr (GVariant) status = g_variant_ref_sink (g_variant_new_parsed (
    "{'incarnation': <%t>, 'number': <@t 9999>, 'complete': <false>, 'groups': <@" CS_GOSSIP_GROUPS_TYPE " []>,"
    " 'resources': <[(%s, %t, %y, @x 0, '', %s, @u 0, @ax [], @t 0, @x 0, false)]>, %s: %v}",
    team->nodes[0].incarnation, resource->id, cs_ownership_get_token (engine, resource->group),
    CS_RESOURCE_OFFLINE_PENDING, LOOKS_LIKE_ADVICE, CS_GOSSIP_RESOURCE_PARTS, no_parts));

  cs_engine_hear (engine, team->nodes[0].id, status, &team->now);
  team_flush (&team->nodes[2]);
  ck_assert_pstr_eq (resource->reason, LOOKS_LIKE_ADVICE);
  return resource;
}

START_TEST (the_text_of_a_reason_is_not_parsed)
{
  CsResource *resource;

  team_begin (3);
  team_online ("web", 1);
  resource = hear_plain_reason ();
  ck_assert (!resource->cannot_stop);
  ck_assert_ptr_null (resource->why->remedy);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_paused_node_blocks_a_start_and_stops_nothing,
    a_lost_lease_stops_a_group_and_blocks_no_operation,
    other_nodes_get_the_remedy_and_the_failed_stop,
    the_text_of_a_reason_is_not_parsed,
  };

  return team_check_run ("engine-conditions", tests, G_N_ELEMENTS (tests));
}
