/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"
#include "team-links.h"
#include "team-problems.h"
#include "team-room.h"

static const char *const mixed[] = { "a", "b", "c", "d", "e", "f", "g" };

/* The cluster may refuse the call. */
static void
disturb (GRand *random)
{
  static const char *const settings[] = { "{'Priority': <@u 1000>}",
                                          "{'Priority': <@u 3000>}",
                                          "{'Priority': <@u 4000>}",
                                          "{'AntiAffinity': <['x']>}",
                                          "{'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>}",
                                          "{'AutoFailback': <true>}" };
  const char *name = mixed[g_rand_int (random) % G_N_ELEMENTS (mixed)],
             *other = mixed[g_rand_int (random) % G_N_ELEMENTS (mixed)];
  g_autofree char *group = g_strconcat ("group:", name, NULL),
                  *values = g_strdup_printf ("(%s,)", settings[g_rand_int (random) % G_N_ELEMENTS (settings)]);
  const TeamNode *node = &team->nodes[g_rand_int (random) % 3];
  guint what = g_rand_int (random) % 12;

  if (what < 4)
    team_do (team, 1, group, "SetProperties", g_variant_new_parsed (values), NULL);
  else if (what < 6)
    team_depend (name, other, what == 4 ? SAME_NODE : NULL);
  else if (what < 9)
    team_ask (name, what == 6 ? "Offline" : "Online");
  else if (what == 9)
    team_move (name, node->name);
  else if (what == 10)
    team_prefer (name, cs_model_get_node (team->nodes[0].model, node->id)->path, NULL);
  else if (team->nodes[2].is_on)
    team_lose_node (3);
  else
    team_power_on (team, 3);
}

static void
print_trace (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (mixed); i++)
    {
      CsGroup *group = team_group (team, 1, mixed[i]);

      team_note (team, "%s is %s on %s: %s", mixed[i], cs_group_state_to_string (group->state),
                 team_owner (team, mixed[i]), group->reason != NULL ? group->reason : "");
    }
  g_printerr ("%s", team->trace->str);
  g_string_truncate (team->trace, 0);
}

static void
play_crowded_cluster (guint seed)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);

  g_clear_pointer (&team, team_free);
  team_room_begin (3);
  for (guint i = 0; i < G_N_ELEMENTS (mixed); i++)
    team_room_add (mixed[i], i % 2 == 0 ? "app" : "guest", i % 3 + 1, g_rand_int_range (random, 1, 6));
  for (guint step = 0; step < 25; step++)
    {
      guint length;

      disturb (random);
      team_run (team, 20000);
      length = team->log->len;
      team_run (team, 5000);
      if (team->trace != NULL)
        print_trace ();
      ck_assert_msg (team->log->len == length, "seed %u does not come to rest", seed);
      for (guint i = 0; i < 3; i++)
        ck_assert_msg (*team_room_get_details (CS_PROBLEM_OVER_CAPACITY, team->nodes[i].name) == '\0',
                       "seed %u exceeds a capacity", seed);
      for (guint i = 0; i < G_N_ELEMENTS (mixed); i++)
        ck_assert_msg (team_group (team, 1, mixed[i])->state != CS_GROUP_PENDING, "seed %u leaves %s pending: %s", seed,
                       mixed[i], team_group (team, 1, mixed[i])->reason);
    }
  ck_assert_pstr_eq (team->violation, NULL);
}

/* Capacity, dependencies, anti-affinity and failback must not undo each other's moves. */
START_TEST (crowded_cluster_comes_to_rest)
{
  const char *seeds = g_getenv ("CLUSTER_SIMULATION_SEEDS");

  play_crowded_cluster (242); /* a group that is blocked by its provider has an enforced rival */
  play_crowded_cluster (487); /* a displaced group fits on another node, but its tie does not */
  for (guint seed = seeds != NULL ? g_ascii_strtoull (seeds, NULL, 10) : 3; seed > 0; seed--)
    play_crowded_cluster (seed);
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { crowded_cluster_comes_to_rest };

  return team_check_run ("crowded", tests, G_N_ELEMENTS (tests));
}
