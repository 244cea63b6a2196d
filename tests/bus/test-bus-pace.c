/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "bus-check.h"
#include "cs-bus-pace.h"
#include "signal-log.h"

#define BEGIN_US G_TIME_SPAN_HOUR
#define MANY (CS_BUS_RUSH_RESOURCES + 1)

static void
change (CsBusPace *pace,
        guint      count,
        gint64     now_us)
{
  for (guint i = 0; i < count; i++)
    cs_bus_pace_note_resource (pace, FALSE, now_us);
  cs_bus_pace_note (pace, CS_BUS_STEP, now_us);
}

START_TEST (few_steps_wait_only_for_their_orders)
{
  CsBusPace pace = { 0 };

  ck_assert_int_eq (cs_bus_pace_get_due (&pace), G_MAXINT64);
  cs_bus_pace_note (&pace, CS_BUS_GATHERED, BEGIN_US);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US + CS_BUS_GATHER_US);
  change (&pace, CS_BUS_RUSH_RESOURCES, BEGIN_US);
  cs_bus_pace_note_resource (&pace, TRUE, BEGIN_US);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US + CS_BUS_STEP_US);
  cs_bus_pace_note (&pace, CS_BUS_STEP, BEGIN_US + CS_BUS_STEP_US / 2);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US + CS_BUS_STEP_US);
}
END_TEST

START_TEST (a_step_is_signaled_before_the_next_one)
{
  static const CsResourceState steps[] = { CS_RESOURCE_ONLINE_PENDING, CS_RESOURCE_ONLINE, CS_RESOURCE_FAILED };
  g_autoptr(GString) states = g_string_new (NULL);

  signal_log_begin (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      cs_bus_tell_step (fixture->bus);
      cs_model_get_resource (fixture->model, RESOURCE_ID)->state = steps[i];
      cs_model_touch (fixture->model, CS_OBJECT_RESOURCE, RESOURCE_ID);
    }
  bus_fixture_settle (fixture);
  for (guint i = 0; i < signal_log_get ()->len; i++)
    {
      LoggedSignal *signal = signal_log_get ()->pdata[i];
      g_autoptr(GVariant) changed = g_variant_get_child_value (signal->arguments, 1);
      const char *state;

      if (g_str_equal (signal->path, RESOURCE_PATH) && g_variant_lookup (changed, "State", "&s", &state))
        g_string_append_printf (states, "%s ", state);
    }
  ck_assert_str_eq (states->str, "online-pending online failed ");
}
END_TEST

START_TEST (a_rush_ends_with_a_lull)
{
  CsBusPace pace = { 0 };
  gint64 lull_us = BEGIN_US + CS_BUS_LULL_US;

  change (&pace, MANY, BEGIN_US);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), lull_us);
  ck_assert (!cs_bus_pace_has_step (&pace));
  cs_bus_pace_told (&pace);
  change (&pace, 1, lull_us);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), lull_us + CS_BUS_STEP_US);
}
END_TEST

START_TEST (a_long_rush_leaves_time_for_its_health_checks)
{
  CsBusPace pace = { 0 };

  for (gint64 ms = 0; ms <= 600; ms += 50)
    change (&pace, MANY, BEGIN_US + ms * G_TIME_SPAN_MILLISECOND);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US + 800 * G_TIME_SPAN_MILLISECOND);
}
END_TEST

START_TEST (an_endless_rush_is_told_all_the_same)
{
  CsBusPace pace = { 0 };

  for (gint64 us = 0; us < 2 * CS_BUS_RUSH_US; us += CS_BUS_LULL_US / 2)
    change (&pace, MANY, BEGIN_US + us);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US + CS_BUS_RUSH_US);
}
END_TEST

START_TEST (an_answer_waits_for_no_rush)
{
  CsBusPace pace = { 0 };

  cs_bus_pace_note (&pace, CS_BUS_AWAITED, BEGIN_US);
  change (&pace, MANY, BEGIN_US);
  ck_assert_int_eq (cs_bus_pace_get_due (&pace), BEGIN_US);
}
END_TEST

static void
begin_rush (void)
{
  signal_log_begin (fixture);
  for (guint i = 0; i < MANY; i++)
    {
      g_autofree char *key = g_strdup_printf ("/resources/%016x/Name", 0x1000 + i);

      bus_fixture_set (fixture, key, g_variant_new_printf ("resource %u", i));
    }
}

START_TEST (a_lost_quorum_is_told_ahead_of_a_rush)
{
  guint count;

  begin_rush ();
  cs_bus_set_fact (fixture->bus, "org.cluster.Quorum", "Quorate", g_variant_new_boolean (FALSE));
  bus_fixture_settle (fixture);
  signal_log_find ("/org/cluster", "InterfacesAdded", &count);
  ck_assert_uint_eq (count, MANY);
  ck_assert_str_eq (((LoggedSignal *) signal_log_get ()->pdata[0])->path, CLUSTER_PATH);
}
END_TEST

/* Returns: whether the group's signal comes before those of the resources that changed earlier */
static gboolean
is_online_told_first (guint priority)
{
  guint count, group_at, rush_at;

  bus_fixture_set (fixture, "/groups/" GROUP_ID "/Priority", g_variant_new_uint32 (priority));
  begin_rush ();
  cs_model_get_group (fixture->model, GROUP_ID)->state = CS_GROUP_ONLINE;
  cs_model_touch (fixture->model, CS_OBJECT_GROUP, GROUP_ID);
  bus_fixture_settle (fixture);
  ck_assert (g_ptr_array_find (signal_log_get (), signal_log_find (GROUP_PATH, "PropertiesChanged", &count), &group_at));
  ck_assert (g_ptr_array_find (signal_log_get (), signal_log_find ("/org/cluster", "InterfacesAdded", &count), &rush_at));
  return group_at < rush_at;
}

START_TEST (an_important_group_is_told_ahead_of_a_rush)
{
  ck_assert (is_online_told_first (3000));
}
END_TEST

START_TEST (an_ordinary_group_waits_for_its_turn)
{
  ck_assert (!is_online_told_first (2000));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    few_steps_wait_only_for_their_orders,
    a_step_is_signaled_before_the_next_one,
    a_rush_ends_with_a_lull,
    a_long_rush_leaves_time_for_its_health_checks,
    an_endless_rush_is_told_all_the_same,
    an_answer_waits_for_no_rush,
    a_lost_quorum_is_told_ahead_of_a_rush,
    an_important_group_is_told_ahead_of_a_rush,
    an_ordinary_group_waits_for_its_turn,
  };

  return bus_check_run ("bus-pace", tests, G_N_ELEMENTS (tests), 30);
}
