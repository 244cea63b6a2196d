/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "sickness-fixture.h"

guint n_moves, n_stops;

static void
event_cb (TeamNode *author, GVariant *event)
{
  const char *kind = "";

  g_variant_lookup (event, "kind", "&s", &kind);
  n_moves += g_str_equal (kind, "group-moved");
  n_stops += g_str_equal (kind, "resource-failing");
}

void
begin (guint n_nodes)
{
  team_clones_begin (n_nodes);
  team->has_checks = TRUE;
  team->on_event = event_cb;
  team_add_fencing ();
  for (guint i = 0; i < n_nodes; i++)
    cs_problem_watch_start (team->nodes[i].engine);
}

void
settle (void)
{
  team_run (team, MINUTE_MS);
  n_moves = n_stops = 0;
}

/* "web" runs on n1. */
void
begin_web (guint n_nodes)
{
  begin (n_nodes);
  team_online ("web", 1);
  settle ();
}

/* "vip" runs on n1, beside an instance of "proxy". */
void
begin_proxy (void)
{
  begin (3);
  team_clone ("proxy", 0, 0);
  ck_assert_fine (team_ask ("proxy", "Online"));
  team_online ("vip", 1);
  ck_assert_fine (team_depend ("vip", "proxy", SAME_NODE));
  settle ();
  ck_assert_runs_on ("vip-0", "n1");
}

void
sicken (guint number, const char *resource)
{
  g_hash_table_add (team->nodes[number - 1].sick, g_strdup (resource));
}

void
sicken_all (const char *resource)
{
  for (guint i = 1; i <= team->n_nodes; i++)
    sicken (i, resource);
}

void
cure (guint number)
{
  g_hash_table_remove_all (team->nodes[number - 1].sick);
}

gboolean
has_outage (guint number)
{
  g_autofree char *problems = team_list_problems (number);

  return strchr (problems, '!') != NULL;
}

gboolean
serves (guint number, const char *resource)
{
  const TeamMonitor *monitor = team_monitor (team, number, resource);

  return monitor->state == MONITOR_UP && monitor->check == CS_HEALTH_PASSING;
}

/* Chooses how the sick resources of all nodes fail their check. */
void
set_evidence (CsEvidence evidence)
{
  for (guint i = 0; i < team->n_nodes; i++)
    team->nodes[i].evidence = evidence;
}
