/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-probe-state.h"
#include "team-links.h"

/* The engine's part in starting important groups first. tests/monitor/test-start-order.c has the queues below it. */

static guint n_probes, provider_probed_at, provider_priority;

static void
order_cb (TeamNode *node, const CsOrder *order)
{
  gboolean is_provider = g_str_equal (order->resource_id, team_resource (team, 1, "provider-0")->id);

  if (node->number != 1)
    return;
  n_probes += order->kind == CS_ORDER_PROBE;
  if (is_provider && order->kind == CS_ORDER_PROBE)
    provider_probed_at = n_probes;
  if (is_provider && order->kind == CS_ORDER_ONLINE)
    ck_assert (g_variant_lookup (order->config, "Priority", "u", &provider_priority));
}

static void
make_groups (guint n_others)
{
  for (guint i = 0; i < n_others; i++)
    {
      g_autofree char *name = g_strdup_printf ("g%u", i);

      team_make (team, name, 1);
    }
  team_make (team, "important", 1);
  ck_assert_fine (team_do (team, 1, "group:important", "SetProperties",
                           g_variant_new_parsed ("({'Priority': <uint32 3000>},)"), NULL));
  team_run (team, 2000);
}

static void
ask_online (guint n_others)
{
  for (guint i = 0; i < n_others; i++)
    {
      g_autofree char *object = g_strdup_printf ("group:g%u", i);

      team_call (team, 1, object, "Online", NULL, NULL);
    }
  team_call (team, 1, "group:important", "Online", NULL, NULL);
}

START_TEST (the_provider_of_an_important_group_is_probed_and_started_first)
{
  const guint n_others = 2 * CS_PROBES_IN_FLIGHT_MAX;

  team = team_new (1);
  team->has_probes = TRUE;
  team_start_all (team);
  make_groups (n_others);
  team_make (team, "provider", 1);
  ck_assert_fine (team_depend ("important", "provider", NULL));
  team->nodes[0].probe_ms = 1000;
  team->on_order = order_cb;
  ask_online (n_others);
  team_call (team, 1, "group:provider", "Online", NULL, NULL);
  team_run (team, 5000);
  ck_assert_group ("important", "online");
  ck_assert_uint_ge (n_probes, n_others + 2);
  ck_assert_uint_le (provider_probed_at, CS_PROBES_IN_FLIGHT_MAX + 3);
  ck_assert_uint_eq (provider_priority, 3000);
}
END_TEST

/* Gossip about many starts is gathered for a second. */
START_TEST (other_nodes_soon_show_an_important_group_online)
{
  team_begin (2);
  make_groups (20);
  team->online_ms = 5000;
  team_monitor (team, 1, "important-0")->online_ms = 200;
  ask_online (20);
  team_run (team, 450);
  ck_assert_int_eq (team_group (team, 2, "g0")->state, CS_GROUP_PENDING);
  ck_assert_int_eq (team_group (team, 2, "important")->state, CS_GROUP_ONLINE);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_provider_of_an_important_group_is_probed_and_started_first,
    other_nodes_soon_show_an_important_group_online,
  };

  return team_check_run ("engine-priority", tests, G_N_ELEMENTS (tests));
}
