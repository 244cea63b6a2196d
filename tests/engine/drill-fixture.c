/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "drill-fixture.h"

#define LIMIT_US G_TIME_SPAN_HOUR

/* Reads the record on the running node that knows most. */
CsSequence *
drill_read (void)
{
  const TeamNode *best = NULL;

  for (guint i = 0; i < team->n_nodes; i++)
    if (team->nodes[i].engine != NULL && (best == NULL || team->nodes[i].applied > best->applied))
      best = &team->nodes[i];
  g_assert (best != NULL);
  return cs_sequence_read (cs_model_get_tree (best->model), CS_SEQUENCE_DRILL_KEY);
}

/* Runs until the step with @index has begun, or else until the drill has ended. */
CsSequence *
drill_run_until (guint index)
{
  for (gint64 until_us = team->now.steady_us + LIMIT_US; team->now.steady_us < until_us;
       team_run (team, index == G_MAXUINT ? 500 : 5))
    {
      g_autoptr (CsSequence) drill = drill_read ();

      if (drill->finished_us != 0
          || (index < drill->steps->len && ((CsStep *) drill->steps->pdata[index])->state != CS_STEP_PENDING))
        return g_steal_pointer (&drill);
    }
  g_error ("the drill does not end");
}

void
drill_reach (guint index)
{
  g_autoptr (CsSequence) drill = drill_run_until (index);

  ck_assert_str_eq (cs_sequence_get_state (drill), "running");
}

/* @steps has the first letter of each step's state. */
void
drill_assert_end (const char *state, const char *steps, const char *failure)
{
  g_autoptr (CsSequence) drill = drill_run_until (G_MAXUINT);
  g_autoptr (GString) found = g_string_new (NULL);

  for (guint i = 0; i < drill->steps->len; i++)
    g_string_append_c (found, "prdfs"[((CsStep *) drill->steps->pdata[i])->state]);
  ck_assert_msg (g_str_equal (found->str, steps), "expected %s, found %s: %s", steps, found->str, drill->failure);
  ck_assert_str_eq (cs_sequence_get_state (drill), state);
  ck_assert_contains (drill->failure, failure);
  team_run (team, 100);
}

int
drill_start (const char *group, const char *options)
{
  return team_do (team, 1, "cluster", "Drill", g_variant_new_parsed ("([%o],)", team_group (team, 1, group)->path),
                  options);
}

void
drill_set_up (guint n_nodes)
{
  team_clones_begin (n_nodes);
  team->hears_machines = TRUE;
  team->fence_ms = 2000;
  team->fence_boot_ms = 20000;
  team_add_fencing ();
  team_online ("web", 2);
}

void
drill_begin (void)
{
  drill_set_up (3);
  ck_assert_fine (drill_start ("web", NULL));
}

void
drill_begin_fence (guint n_nodes, const char *node)
{
  g_autofree char *object = g_strconcat ("node:", node, NULL);

  drill_set_up (n_nodes);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", team_path (team, node), NULL));
  team_run (team, 2000);
  ck_assert_fine (team_do (team, 1, object, "DrillFence", NULL, NULL));
}

const char *
drill_get_node_state (const char *id)
{
  return cs_node_get_state (cs_model_get_node (team->nodes[team->leader - 1].model, id));
}
