/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <time.h>

#include "team-check.h"
#include "team-single.h"

/* "./dev bench engine" reads the printed figures and compares them with their targets. */

#define N_RESOURCES 1000

/* Sanitizers make everything slower: then the figures mean nothing. */
#if defined (__SANITIZE_ADDRESS__)
#define N_MANY 2000
#else
#define N_MANY 10000
#endif

static gint64
get_cpu_us (void)
{
  struct timespec time;

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

static void
print_figure (const char *name,
              double      ms)
{
  printf ("%s: %.2f ms\n", name, ms);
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
  furnish (N_RESOURCES, FALSE);
  print_figure ("independent, plan the start", time_plan ("group:g", "Online", N_RESOURCES + 1));
  print_figure ("independent, start", go_online () * 1000);
  print_figure ("independent, plan the stop", time_plan ("group:g", "Offline", N_RESOURCES + 1));
  print_figure ("independent, explain the group", time_call ("group:g", "Explain", NULL));
  print_figure ("independent, explain the cluster", time_call ("cluster", "Explain", NULL));
  print_figure ("independent, validate", time_call ("cluster", "Validate", NULL));
}
END_TEST

START_TEST (a_thousand_in_a_chain)
{
  team->online_ms = 1;
  furnish (N_RESOURCES, TRUE);
  print_figure ("chain, plan the start", time_plan ("group:g", "Online", N_RESOURCES + 1));
  print_figure ("chain, plan the start of the last resource", time_call ("resource:r999", "Online", "{'plan': <true>}"));
  print_figure ("chain, start", go_online () * 1000);
  print_figure ("chain, plan the stop of the first resource", time_call ("resource:r0", "Offline", "{'plan': <true>}"));
  print_figure ("chain, explain the last resource", time_call ("resource:r999", "Explain", NULL));
}
END_TEST

START_TEST (a_long_chain_is_checked)
{
  gint64 begin_us;
  g_autoptr(GError) error = NULL;

  furnish (N_MANY, TRUE);
  begin_us = get_cpu_us ();
  ck_assert (cs_engine_check_tree (team->nodes->engine, cs_model_get_tree (team->nodes->model), NULL, &error));
  print_figure ("long chain, check the configuration", (get_cpu_us () - begin_us) / 1e3);
  begin_us = get_cpu_us ();
  ck_assert_refused (team_do (team, 1, "resource:r0", "SetDependencyExpression", g_variant_new ("(s)", "r1999"), NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  print_figure ("long chain, refuse a cycle", (get_cpu_us () - begin_us) / 1e3);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { a_thousand_side_by_side, a_thousand_in_a_chain, a_long_chain_is_checked };

  return team_check_run_single ("engine-scale", tests, G_N_ELEMENTS (tests));
}
