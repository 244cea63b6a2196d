/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <time.h>

#include "team-check.h"
#include "team-single.h"

#define N_RESOURCES 1000

/* Sanitizers make everything slower: then the figures mean nothing. */
#if defined (__SANITIZE_ADDRESS__)
#define SLOWNESS 50
#define N_MANY 2000
#else
#define SLOWNESS 1
#define N_MANY 10000
#endif

static gint64
get_cpu_us (void)
{
  struct timespec time;

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

/* Makes a group of @count resources straight in the database; @chain: each depends on the one before. */
static void
furnish (guint    count,
         gboolean chain)
{
  CsTree *tree = cs_model_get_tree (team->nodes->model);

  cs_tree_set (tree, "/groups/00000000000000aa/Name", g_variant_new_string ("g"), 1);
  cs_tree_set (tree, "/groups/00000000000000aa/Owner", g_variant_new_string ("1"), 1);
  for (guint i = 0; i < count; i++)
    {
      g_autofree char *prefix = g_strdup_printf ("/resources/%016x", count - i), *name = g_strconcat (prefix, "/Name", NULL);
      g_autofree char *group = g_strconcat (prefix, "/Group", NULL), *type = g_strconcat (prefix, "/Type", NULL);
      g_autofree char *expression = g_strconcat (prefix, "/DependencyExpression", NULL);

      cs_tree_set (tree, name, g_variant_new_take_string (g_strdup_printf ("r%u", i)), 1);
      cs_tree_set (tree, group, g_variant_new_string ("00000000000000aa"), 1);
      cs_tree_set (tree, type, g_variant_new_string ("app"), 1);
      if (chain && i > 0)
        cs_tree_set (tree, expression, g_variant_new_take_string (g_strdup_printf ("%016x", count - i + 1)), 1);
    }
  team_single_restart (team);
  team_single_settle (team);
}

/* Seconds of processor time until the group is online. */
static double
go_online (void)
{
  gint64 begin_us = get_cpu_us ();

  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  while (team_group (team, 1, "g")->state != CS_GROUP_ONLINE && team_step (team, team->now.steady_us + 600 * G_USEC_PER_SEC))
    ;
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
  return (get_cpu_us () - begin_us) / 1e6;
}

/* Milliseconds of processor time that the engine needs for one call, the best of several. */
static double
time_call (const char *object,
           const char *method,
           const char *options)
{
  double best_ms = G_MAXDOUBLE;

  for (guint i = 0; i < 7; i++)
    {
      gint64 begin_us = get_cpu_us ();

      ck_assert_fine (team_do (team, 1, object, method, NULL, options));
      best_ms = MIN (best_ms, (get_cpu_us () - begin_us) / 1e3);
    }
  printf ("%s of %s: %.2f ms\n", method, object, best_ms);
  return best_ms;
}

/* Likewise for a plan, which is to have so many steps. */
static double
time_plan (const char *object,
           const char *method,
           guint       n_steps)
{
  double ms = time_call (object, method, "{'plan': <true>}");
  g_autoptr(GVariant) result = g_variant_get_child_value (team->result, 1);
  g_autoptr(GVariant) plan = g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", NULL);

  ck_assert_uint_eq (g_variant_n_children (steps), n_steps);
  return ms;
}

START_TEST (a_thousand_side_by_side)
{
  double seconds;

  furnish (N_RESOURCES, FALSE);
  ck_assert_double_lt (time_plan ("group:g", "Online", N_RESOURCES + 1), 10 * SLOWNESS);
  seconds = go_online ();
  printf ("%d resources side by side online: %.3f s of the engine\n", N_RESOURCES, seconds);
  ck_assert_double_lt (seconds, 1 * SLOWNESS);
  ck_assert_double_lt (time_plan ("group:g", "Offline", N_RESOURCES + 1), 10 * SLOWNESS);
  ck_assert_double_lt (time_call ("group:g", "Explain", NULL), 100 * SLOWNESS);
  ck_assert_double_lt (time_call ("cluster", "Explain", NULL), 100 * SLOWNESS);
  ck_assert_double_lt (time_call ("cluster", "Validate", NULL), 200 * SLOWNESS);
}
END_TEST

START_TEST (a_thousand_in_a_chain)
{
  double seconds;

  team->online_ms = 1;
  furnish (N_RESOURCES, TRUE);
  ck_assert_double_lt (time_plan ("group:g", "Online", N_RESOURCES + 1), 30 * SLOWNESS);
  ck_assert_double_lt (time_call ("resource:r999", "Online", "{'plan': <true>}"), 200 * SLOWNESS);
  seconds = go_online ();
  printf ("%d resources in a chain online: %.3f s of the engine\n", N_RESOURCES, seconds);
  ck_assert_double_lt (seconds, 5 * SLOWNESS);
  ck_assert_double_lt (time_call ("resource:r0", "Offline", "{'plan': <true>}"), 500 * SLOWNESS);
  ck_assert_double_lt (time_call ("resource:r999", "Explain", NULL), 100 * SLOWNESS);
}
END_TEST

START_TEST (a_long_chain_is_checked)
{
  gint64 begin_us;
  double seconds;
  g_autoptr(GError) error = NULL;

  furnish (N_MANY, TRUE);
  begin_us = get_cpu_us ();
  ck_assert (cs_engine_check_tree (team->nodes->engine, cs_model_get_tree (team->nodes->model), NULL, &error));
  seconds = (get_cpu_us () - begin_us) / 1e6;
  printf ("a chain of %d checked: %.3f s\n", N_MANY, seconds);
  ck_assert_double_lt (seconds, 10 * SLOWNESS);
  begin_us = get_cpu_us ();
  ck_assert_refused (team_do (team, 1, "resource:r0", "SetDependencyExpression", g_variant_new ("(s)", "r1999"), NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_int_lt (get_cpu_us () - begin_us, 5 * SLOWNESS * G_USEC_PER_SEC);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { a_thousand_side_by_side, a_thousand_in_a_chain, a_long_chain_is_checked };

  return team_check_run_single ("engine-scale", tests, G_N_ELEMENTS (tests));
}
