/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-single.h"

static void
start_service (Team *self)
{
  TeamNode *node = self->nodes;

  node->lease_us = G_MAXINT64;
  team_start_service (self, 1);
  cs_engine_set_lease (node->engine, self->now.steady_us, G_MAXINT64, TRUE, &self->now);
  team_find_monitors (node);
  team_run (self, 0);
}

/* Returns a team whose node is admitted and settled. Its commits take no time. */
Team *
team_single_new (gboolean with_trace)
{
  Team *self = team_new (1);

  self->trace = with_trace ? g_string_new (NULL) : NULL;
  self->commit_ms = self->apply_ms = 0;
  self->terminate_ms = 10;
  self->checks_order = TRUE;
  self->nodes->is_on = self->nodes->attaches_late = TRUE;
  start_service (self);
  team_single_settle (self);
  return self;
}

/* The service restarts and finds its monitors. It starts nothing before team_single_settle(). */
void
team_single_restart (Team *self)
{
  team_kill_service (self, 1);
  start_service (self);
}

/* Like team_single_restart(), but the machine has lost power. */
void
team_single_reboot (Team *self)
{
  team_power_off (self, 1);
  self->nodes->is_on = TRUE;
  self->nodes->boots++;
  start_service (self);
}

void
team_single_settle (Team *self)
{
  team_settle (self->nodes);
  team_run (self, 0);
}

static void
call (Team *self, const char *kind, const char *name, const char *method, GVariant *arguments)
{
  g_autofree char *object = g_strjoin (":", kind, name, NULL);

  g_assert_cmpint (team_do (self, 1, object, method, arguments, NULL), ==, -1);
}

/* Creates @group unless it exists, and in it the resource @name unless that is NULL. */
void
team_single_make (Team *self, const char *group, const char *name, const char *depends_on)
{
  if (team_group (self, 1, group) == NULL)
    call (self, "cluster", NULL, "CreateGroup", g_variant_new_parsed ("(%s, @a{sv} {})", group));
  if (name != NULL)
    call (self, "group", group, "CreateResource", g_variant_new_parsed ("(%s, 'app', @a{sv} {}, @a{sv} {})", name));
  if (depends_on != NULL)
    call (self, "resource", name, "SetDependencyExpression", g_variant_new ("(s)", depends_on));
}

/* A check of a running resource fails. In maintenance, the monitor only reports that. */
void
team_single_fail (Team *self, TeamMonitor *monitor)
{
  if (monitor->state == MONITOR_UP && monitor->is_maintained)
    team_report (self->nodes, cs_report_new (CS_REPORT_FAILED, monitor->id, monitor->run));
  else if (monitor->state == MONITOR_UP)
    team_monitor_fail (self->nodes, monitor);
}

char *
team_single_path (Team *self, CsObjectKind kind, const char *name)
{
  g_autofree char *id = cs_model_find (self->nodes->model, kind, name);

  return cs_path_build (kind, id);
}
