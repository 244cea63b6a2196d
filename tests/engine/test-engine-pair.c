/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-problems.h"

/* What one of two nodes can do while it has no quorum. */

static void
begin_pair (void)
{
  team_begin (2);
  team_online ("web", 2);
}

static void
lose_other (void)
{
  team_disconnect (team, 2);
  team_run (team, 3 * TEAM_LEASE_MS);
}

static guint
count_starts (void)
{
  return team->nodes[0].orders[CS_ORDER_ONLINE];
}

START_TEST (a_failed_resource_is_restarted)
{
  begin_pair ();
  lose_other ();
  team_fail (team, 1, "web-0");
  team_run (team, 2000);
  ck_assert_state ("web-0", "online");
  ck_assert_state ("web-1", "online");
  ck_assert_uint_gt (count_starts (), 2);
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n1");
  ck_assert (team_has_event (team, "restart", "web-0"));
}
END_TEST

START_TEST (a_resource_that_was_given_up_is_retried)
{
  begin_pair ();
  team_set ("resource:web-0", "{'RestartThreshold': <@u 0>, 'RetryPeriodOnFailureMs': <@u 60000>}");
  lose_other ();
  team_fail (team, 1, "web-0");
  team_run (team, 1000);
  ck_assert_state ("web-0", "failed");
  team_run (team, 120000);
  ck_assert_state ("web-0", "online");
}
END_TEST

START_TEST (a_resource_that_never_ran_here_is_not_started)
{
  guint starts;

  team_begin (2);
  team_make (team, "web", 1);
  team_set ("resource:web-0", "{'RestartAction': <'restart'>, 'RetryPeriodOnFailureMs': <@u 60000>}");
  team_break (1, "web-0");
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 3000);
  lose_other ();
  starts = count_starts ();
  team_run (team, 300000);
  ck_assert_uint_eq (count_starts (), starts);
}
END_TEST

START_TEST (a_new_service_restarts_nothing)
{
  guint starts;

  begin_pair ();
  lose_other ();
  starts = count_starts ();
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 60000);
  ck_assert_uint_eq (count_starts (), starts);
}
END_TEST

START_TEST (a_failed_disk_is_not_reserved_again)
{
  team_begin (2);
  team_online ("web", 1);
  for (guint i = 0; i < 2; i++)
    {
      CsResourceType *type = team_resource (team, i + 1, "web-0")->type;

      g_free (type->class_name);
      type->class_name = g_strdup ("storage");
    }
  lose_other ();
  team_fail (team, 1, "web-0");
  team_run (team, 60000);
  ck_assert_uint_eq (count_starts (), 1);
}
END_TEST

static TeamCall *
correct (const char *values)
{
  return team_call (team, 1, "fence-device:switch", "SetProperties", g_variant_new_parsed (values), NULL);
}

static const char *
get_plug (void)
{
  CsModel *model = team->nodes[0].model;
  g_autofree char *id = cs_model_find (model, CS_OBJECT_FENCE_DEVICE, "switch");

  return cs_fence_device_get_plug (cs_model_get_fence_device (model, id), "n2");
}

static gboolean
has_switched (const char *plug)
{
  g_autofree char *text = g_strdup_printf ("switches plug '%s'", plug);

  return strstr (team->trace->str, text) != NULL;
}

static void
fail_to_fence (void)
{
  begin_pair ();
  team_add_fencing ();
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, "n2"), NULL));
  team_run (team, 1000);
  team->fence = FENCE_FAILS;
  team_power_off (team, 2);
  team_run (team, 400000);
  team->fences = 0;
  if (team->trace == NULL)
    team->trace = g_string_new (NULL);
}

START_TEST (a_corrected_device_fences_in_the_next_turn_and_is_saved)
{
  TeamCall *call;

  fail_to_fence ();
  team->fence = FENCE_WORKS;
  call = correct ("({'Plugs': <{'n1': '1', 'n2': '7'}>},)");
  ck_assert_str_ne (get_plug (), "7");
  team_run (team, 35000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert (has_switched ("7"));
  ck_assert_uint_eq (call->answers, 1);
  ck_assert_ptr_null (call->error);
  ck_assert_str_eq (get_plug (), "7");
  ck_assert (team_has_event (team, "node-fenced", "n2"));
  ck_assert_runs_on ("web-0", "n1");
}
END_TEST

START_TEST (a_correction_that_fails_changes_nothing)
{
  TeamCall *call;

  fail_to_fence ();
  call = correct ("({'Plugs': <{'n1': '1', 'n2': '7'}>},)");
  team_run (team, 35000);
  ck_assert (g_error_matches (call->error, CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM));
  ck_assert_ptr_nonnull (strstr (call->error->message, "it does not answer"));
  ck_assert (has_switched ("7"));
  g_string_truncate (team->trace, 0);
  team->fence = FENCE_WORKS;
  team_run (team, 400000);
  ck_assert (has_switched ("n2"));
  ck_assert (!has_switched ("7"));
  ck_assert_str_ne (get_plug (), "7");
}
END_TEST

START_TEST (a_correction_keeps_the_turns_and_the_targets_apart)
{
  fail_to_fence ();
  team->fence = FENCE_WORKS;
  ck_assert_refused (
    team_do (team, 1, "fence-device:switch", "SetProperties", g_variant_new_parsed ("({'DelayMs': <@u 9000>},)"), NULL),
    CLUSTER_ERROR_NO_QUORUM);
  correct ("({'Plugs': <{'n1': '7', 'n2': '7'}>},)");
  team_run (team, 35000);
  ck_assert (!has_switched ("7"));
}
END_TEST

START_TEST (a_correction_is_saved_when_the_other_node_returns)
{
  TeamCall *call;

  fail_to_fence ();
  team->fence = FENCE_IS_MUTE;
  call = correct ("({'Plugs': <{'n1': '1', 'n2': '7'}>},)");
  team_power_on (team, 2);
  team_run (team, 5000);
  ck_assert_uint_eq (call->answers, 1);
  ck_assert_str_eq (get_plug (), "7");
}
END_TEST

START_TEST (confirming_the_node_down_replaces_a_correction)
{
  TeamCall *call;

  fail_to_fence ();
  call = correct ("({'Plugs': <{'n1': '1', 'n2': '7'}>},)");
  ck_assert_fine (team_do (team, 1, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  ck_assert (g_error_matches (call->error, CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM));
}
END_TEST

START_TEST (fence_devices_do_not_hide_a_missing_witness)
{
  g_autofree char *problems = NULL;

  begin_pair ();
  team_add_fencing ();
  team->has_witness = TRUE;
  team->lacks_witness = 2;
  team_run (team, 1000);
  problems = team_list_problems (1);
  ck_assert_str_eq (problems, "witness-failed:n2 >quorum-at-risk");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_failed_resource_is_restarted,
    a_resource_that_was_given_up_is_retried,
    a_resource_that_never_ran_here_is_not_started,
    a_new_service_restarts_nothing,
    a_failed_disk_is_not_reserved_again,
    a_corrected_device_fences_in_the_next_turn_and_is_saved,
    a_correction_that_fails_changes_nothing,
    a_correction_keeps_the_turns_and_the_targets_apart,
    a_correction_is_saved_when_the_other_node_returns,
    confirming_the_node_down_replaces_a_correction,
    fence_devices_do_not_hide_a_missing_witness,
  };

  return team_check_run ("pair", tests, G_N_ELEMENTS (tests));
}
