/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-duration.h"
#include "cs-task.h"
#include "scenario-events.h"
#include "scenario-transcript.h"

/* The time that passes after each event */
#define PAUSE_MS 1000

static const struct
{
  const char *verb;
  const char *method;
  const char *arguments;
  const char *options;
} calls[] = {
  { "online", "Online" },
  { "offline", "Offline" },
  { "hold", "Hold" },
  { "release", "Release" },
  { "probe", "Probe" },
  { "drain", "Pause", NULL, "{'drain': <true>}" },
  { "drain-cold", "Pause", NULL, "{'drain': <true>, 'cold': <true>}" },
  { "stop", "Stop" },
  { "drill-fence", "DrillFence" },
  { "update", "Update" },
  { "resume", "Resume", NULL, "{'failback': <'immediately'>}" },
  { "begin-maintenance", "SetMaintenance", "(true,)" },
  { "end-maintenance", "SetMaintenance", "(false,)" },
  { "confirm-down", "ConfirmDown", NULL, "{'confirm': <'test'>}" },
  { "confirm-offline", "ConfirmOffline", NULL, "{'confirm': <'test'>}" },
};

static void
shut_down (Team *team, guint number)
{
  cs_engine_shut_down (team->nodes[number - 1].engine, TRUE, &team->now);
  team_flush (&team->nodes[number - 1]);
}

static const struct
{
  const char *verb;
  void (*happen) (Team *team, guint number);
} node_events[] = {
  { "power-off", team_power_off }, { "power-on", team_power_on },          { "isolate", team_disconnect },
  { "reconnect", team_reconnect }, { "kill-clusterd", team_kill_service }, { "start-clusterd", team_start_service },
  { "shut-down", shut_down },
};

static TeamNode *
find_node (Team *team, const char *name)
{
  for (guint i = 0; i < team->n_nodes; i++)
    if (g_str_equal (team->nodes[i].name, name))
      return &team->nodes[i];
  return NULL;
}

/* The operator works on the first node that is reachable. */
static TeamNode *
find_console (Team *team)
{
  for (guint i = 0; i < team->n_nodes; i++)
    if (team_is_there (&team->nodes[i]))
      return &team->nodes[i];
  return NULL;
}

static gboolean
call (Team *team, const char *object, const char *method, GVariant *arguments, const char *options)
{
  const TeamNode *console = find_console (team);

  if (console != NULL && team_do (team, console->number, object, method, arguments, options) >= 0)
    scenario_transcript_add_refusal (team, team_last_error (team));
  return console != NULL;
}

static gboolean
play_on_resource (Team *team, const char *verb, const char *resource, TeamNode *node)
{
  if (node == NULL || team_resource (team, node->number, resource) == NULL)
    return FALSE;
  if (g_str_equal (verb, "crash"))
    team_fail (team, node->number, resource);
  else if (g_str_equal (verb, "kill-monitor"))
    team_lose (team, node->number, resource, FALSE);
  else if (g_str_equal (verb, "start-by-hand"))
    team_by_hand (node, resource, TRUE, CS_ROLE_NONE);
  else if (g_str_equal (verb, "break-start"))
    g_hash_table_add (node->broken, g_strdup (resource));
  else if (g_str_equal (verb, "break-check"))
    g_hash_table_add (node->sick, g_strdup (resource));
  else if (g_str_equal (verb, "hang"))
    team_monitor (team, node->number, resource)->is_hung = TRUE;
  else if (g_str_equal (verb, "break-stop"))
    g_hash_table_add (node->stuck, g_strdup (resource));
  else
    return g_str_equal (verb, "repair")
           && g_hash_table_remove (node->broken, resource) + g_hash_table_remove (node->stuck, resource)
                  + g_hash_table_remove (node->sick, resource)
                > 0;
  return TRUE;
}

/* The resource fails for good where it is primary, or else on the first node that runs it. */
static gboolean
break_running (Team *team, const char *resource)
{
  g_autofree char *primaries = team_list_primaries (team, resource), *nodes = scenario_list_nodes (team, resource);
  TeamNode *node = find_node (team, g_strdelimit (*primaries != '\0' ? primaries : nodes, " ", '\0'));

  return play_on_resource (team, "break-start", resource, node) && play_on_resource (team, "crash", resource, node);
}

static gboolean
play_with_argument (Team *team, const char *verb, const char *argument)
{
  const TeamNode *node = find_node (team, argument);
  gint64 wait_us;

  if ((g_str_equal (verb, "drill") || g_str_equal (verb, "drill-cold")) && team_group (team, 1, argument) != NULL)
    return call (team, "cluster", "Drill", g_variant_new_parsed ("([%o],)", team_group (team, 1, argument)->path),
                 g_str_equal (verb, "drill") ? NULL : "{'cold': <true>}");
  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    if (g_str_equal (verb, calls[i].verb))
      return call (team, argument, calls[i].method,
                   calls[i].arguments != NULL ? g_variant_new_parsed (calls[i].arguments) : NULL, calls[i].options);
  for (guint i = 0; i < G_N_ELEMENTS (node_events) && node != NULL; i++)
    if (g_str_equal (verb, node_events[i].verb))
      {
        node_events[i].happen (team, node->number);
        return TRUE;
      }
  if (g_str_equal (verb, "break"))
    return break_running (team, argument);
  if (!g_str_equal (verb, "wait") || !cluster_duration_parse (argument, G_TIME_SPAN_SECOND, &wait_us, NULL))
    return FALSE;
  team_run (team, (guint) (wait_us / 1000));
  return TRUE;
}

static gboolean
set_hypervisor (TeamNode *node, const char *behavior)
{
  static const char *const faults[] = { "works", "breaks", "is-endless", "loses-reply", "leaves-paused" };

  if (node == NULL)
    return FALSE;
  node->is_hypervisor_down = g_str_equal (behavior, "is-down");
  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    if (g_str_equal (behavior, faults[i]))
      {
        node->transfer_fault = i;
        return TRUE;
      }
  return node->is_hypervisor_down;
}

/* Writes the text of an answer to the transcript. */
static gboolean
query (Team *team, const char *object, const char *method, GVariant *arguments)
{
  const TeamNode *console = find_console (team);
  g_autoptr (GVariant) answer = NULL;

  if (console == NULL || team_do (team, console->number, object, method, arguments, NULL) >= 0)
    return FALSE;
  answer = g_variant_get_child_value (team->result, 0);
  if (g_variant_is_of_type (answer, G_VARIANT_TYPE_VARDICT))
    scenario_transcript_add_answer (team, answer);
  else
    scenario_transcript_add_problems (team, answer);
  return TRUE;
}

static gboolean
ask_what_if (Team *team, char **names)
{
  g_auto (GVariantBuilder) paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_OBJECT_PATH_ARRAY);

  for (; *names != NULL; names++)
    {
      const TeamNode *node = find_node (team, *names);

      if (node == NULL || find_console (team) == NULL)
        return FALSE;
      g_variant_builder_add (&paths, "o", cs_model_get_node (find_console (team)->model, node->id)->path);
    }
  return query (team, "quorum", "WhatIfDown", g_variant_new ("(ao)", &paths));
}

/* The node of an update's task reports its @progress. */
static gboolean
report_task (Team *team, const char *progress)
{
  static const char *const states[] = { [CS_TASK_RUNNING] = "begins", "succeeds", "fails" };
  CsAction action = { 0 };
  CsTask task;

  if (find_console (team) == NULL || !cs_task_read (cs_model_get_tree (find_console (team)->model), &task))
    return FALSE;
  for (task.state = CS_TASK_RUNNING; !g_str_equal (progress, states[task.state]); task.state++)
    if (task.state == CS_TASK_FAILED)
      return FALSE;
  task.message = task.state == CS_TASK_FAILED ? "exit status 1" : NULL;
  task.reboot_reason = "new kernel";
  action.transaction = cs_transaction_new ();
  cs_task_order (action.transaction, &task);
  team_commit (&team->nodes[g_ascii_strtoull (task.node, NULL, 10) - 1], &action);
  return TRUE;
}

static gboolean
set_witness (Team *team, const char *verb, const TeamNode *node)
{
  if (node == NULL)
    return FALSE;
  team->lacks_witness = g_str_equal (verb, "lose-witness") ? node->number : 0;
  team_view (team);
  return TRUE;
}

static gboolean
play (Team *team, char **words)
{
  guint count = g_strv_length (words);

  if (count == 1 && g_str_equal (words[0], "status") && find_console (team) != NULL)
    {
      scenario_transcript_add_status (team, find_console (team));
      return TRUE;
    }
  if (count == 1 && g_str_equal (words[0], "running") && find_console (team) != NULL)
    {
      scenario_transcript_add_running (team, find_console (team));
      return TRUE;
    }
  if (count == 1 && g_str_equal (words[0], "problems"))
    return query (team, "cluster", "GetProblems", NULL);
  if (count == 2 && g_str_equal (words[0], "explain"))
    return query (team, words[1], "Explain", NULL);
  if (count >= 2 && g_str_equal (words[0], "what-if"))
    return ask_what_if (team, words + 1);
  if (count == 2 && g_str_equal (words[0], "task"))
    return report_task (team, words[1]);
  if (count == 2 && (g_str_equal (words[0], "lose-witness") || g_str_equal (words[0], "regain-witness")))
    return set_witness (team, words[0], find_node (team, words[1]));
  if (count == 4 && (g_str_equal (words[0], "capacity") || g_str_equal (words[0], "demands")))
    return call (
      team, words[1], "SetProperties",
      g_variant_new_parsed ("({%s: <{%s: %s}>},)", *words[0] == 'c' ? "Capacity" : "Demands", words[2], words[3]),
      NULL);
  if (count == 4 && g_str_equal (words[0], "attribute"))
    return call (team, "cluster", "SetAttribute", g_variant_new ("(sss)", words[1], words[2], words[3]), NULL);
  if (count == 3 && g_str_equal (words[0], "move"))
    return call (team, words[1], "Move", team_path (team, words[2]), NULL);
  if (count == 3 && g_str_equal (words[0], "move-cold"))
    return call (team, words[1], "Move", team_path (team, words[2]), "{'cold': <true>}");
  if (count == 3 && g_str_equal (words[0], "hypervisor"))
    return set_hypervisor (find_node (team, words[1]), words[2]);
  if (count == 3)
    return play_on_resource (team, words[0], words[1], find_node (team, words[2]));
  return count == 2 && play_with_argument (team, words[0], words[1]);
}

gboolean
scenario_events_play (Team *team, const char *line)
{
  g_auto (GStrv) words = g_strsplit (line, " ", -1);
  gint64 until_us = team->now.steady_us + PAUSE_MS * G_TIME_SPAN_MILLISECOND;

  scenario_transcript_add_heading (team, line);
  if (!play (team, words))
    return FALSE;
  team_run (team, (guint) (MAX (until_us - team->now.steady_us, 0) / 1000));
  return TRUE;
}
