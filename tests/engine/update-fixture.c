/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "cs-task.h"
#include "update-fixture.h"

#define POLL_MS 500
#define LIMIT_MS (2 * 60 * 60 * 1000)
#define BOOT_MS 20000

UpdateMachines machines;
CsSequence *update;

static CsTree *
get_tree (void)
{
  return cs_model_get_tree (team->nodes[team->leader - 1].model);
}

static void
report (TeamNode *node, CsTaskState state)
{
  CsAction action = { .transaction = cs_transaction_new () };
  CsTask task;

  ck_assert (cs_task_read (get_tree (), &task));
  task.state = state;
  task.message = state == CS_TASK_FAILED ? "exit status 1" : NULL;
  task.reboot_reason = machines.is_current ? NULL : "new kernel";
  task.is_unchanged = task.kind == CS_TASK_DOWNLOAD ? machines.has_nothing == node->number : machines.changes_nothing;
  task.kept_back = machines.kept_back;
  cs_task_order (action.transaction, &task);
  team_commit (node, &action);
  team_run (team, POLL_MS);
}

static void
reboot (TeamNode *node)
{
  cs_engine_shut_down (node->engine, TRUE, &team->now);
  team_flush (node);
  team_run (team, 3000);
  ck_assert_ptr_null (node->engine);
  team_power_off (team, node->number);
  team_run (team, BOOT_MS);
  if (machines.stays_off == node->number)
    return;
  team_power_on (team, node->number);
  if (machines.watches_problems)
    cs_problem_watch_start (node->engine);
  team_run (team, 3000);
  report (node, CS_TASK_DONE);
}

static void
serve_task (void)
{
  TeamNode *node;
  CsTask task;

  if (team->leader == 0 || !cs_task_read (get_tree (), &task))
    return;
  node = &team->nodes[task.node[0] - '1'];
  if (task.state == CS_TASK_ORDERED && task.kind == CS_TASK_DOWNLOAD)
    report (node, machines.lacks_mirror == node->number ? CS_TASK_FAILED : CS_TASK_DONE);
  else if (task.state == CS_TASK_ORDERED)
    {
      g_strlcat (machines.log, task.kind == CS_TASK_REBOOT ? " r" : " c", sizeof machines.log);
      g_strlcat (machines.log, node->id, sizeof machines.log);
      report (node, CS_TASK_RUNNING);
      if (task.kind == CS_TASK_REBOOT)
        reboot (node);
    }
  else if (task.state == CS_TASK_RUNNING && task.kind != CS_TASK_REBOOT && !machines.is_slow)
    report (node, machines.fails == node->number ? CS_TASK_FAILED : CS_TASK_DONE);
}

void
update_crash (const char *resource)
{
  const char *node = team_runs_on (team, resource);

  if (*node != '\0')
    team_fail (team, node[1] - '0', resource);
}

/* Runs until that step has begun or, if @action is NULL, until the update has ended. */
void
update_run_until (const char *action, const char *node)
{
  for (guint ms = 0; ms < LIMIT_MS; ms += POLL_MS)
    {
      team_run (team, POLL_MS);
      serve_task ();
      if (machines.crashes != NULL)
        update_crash (machines.crashes);
      if (team->leader == 0)
        continue;
      g_clear_pointer (&update, cs_sequence_free);
      update = cs_sequence_read (get_tree (), CS_SEQUENCE_UPDATE_KEY);
      if (action != NULL ? cs_sequence_find (update, action, node)->state != CS_STEP_PENDING : update->finished_us != 0)
        return;
    }
  ck_abort_msg ("the update does not end");
}

static void
count_move_cb (TeamNode *author, GVariant *event)
{
  g_autofree char *text = g_variant_print (event, FALSE);

  machines.n_moves += strstr (text, "'move'") != NULL;
}

int
update_start (const char *options)
{
  memset (&machines, 0, sizeof machines);
  team->on_event = count_move_cb;
  return team_do (team, team->leader, "cluster", "Update", NULL, options);
}

/* @tasks lists the commands and reboots, and @paused the nodes that stay paused. */
void
update_expect_end (const char *state, const char *tasks, const char *paused)
{
  update_run_until (NULL, NULL);
  ck_assert_msg (g_str_equal (cs_sequence_get_state (update), state), "%s: %s", cs_sequence_get_state (update),
                 update->failure);
  ck_assert_str_eq (g_strchug (machines.log), tasks);
  for (guint i = 0; i < team->n_nodes; i++)
    {
      const CsNode *node = cs_model_get_node (team->nodes[team->leader - 1].model, team->nodes[i].id);

      ck_assert_int_eq (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED),
                        strstr (paused, node->id) != NULL);
    }
}

/* With three nodes, the order is n3, n1, n2. */
void
update_begin (guint n_nodes)
{
  g_clear_pointer (&team, team_free);
  team_room_begin (n_nodes);
  team_room_add ("web", "app", 1, 1);
  team_room_add ("vm", "guest", MIN (n_nodes, 2), 1);
}

void
update_expect_home (void)
{
  ck_assert_runs_on ("web", "n1");
  ck_assert_runs_on ("vm", "n2");
  ck_assert_uint_eq (team->guest_boots, 1);
}

void
update_begin_until_command_on_n1 (void)
{
  update_begin (3);
  ck_assert_fine (update_start (NULL));
  update_run_until ("command", "1");
}
