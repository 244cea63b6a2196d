/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "simulation.h"
#include "team-simulation.h"

/*
 * A random cluster of one node, random calls, random faults of monitors and storage, restarts of the service and jumps of the clock; then a
 * quiet time in which everybody behaves and everything must come to its end. Each step draws from its own random numbers, so that leaving one
 * out changes none of the others.
 */

#define N_GROUPS 2
#define N_RESOURCES 10

typedef struct
{
  Team *team;
  const Story *story;
  guint64 state;       /* of the random numbers of the step */
  guint64 fault_state; /* of those that faults draw while things happen */
  gboolean is_quiet;
  guint starts;
} Simulation;

static guint64
next_random (guint64 *state)
{
  guint64 z = (*state += G_GUINT64_CONSTANT (0x9e3779b97f4a7c15));

  z = (z ^ (z >> 30)) * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9);
  z = (z ^ (z >> 27)) * G_GUINT64_CONSTANT (0x94d049bb133111eb);
  return z ^ (z >> 31);
}

static guint
draw (Simulation *self,
      guint       below)
{
  return next_random (&self->state) % below;
}

static gboolean
chance (Simulation *self,
        guint       percent)
{
  return next_random (&self->fault_state) % 100 < percent;
}

static void
commit_cb (Team       *team,
           TeamCommit *commit)
{
  Simulation *self = team->user_data;
  static const int codes[] = { CLUSTER_ERROR_BUSY, CLUSTER_ERROR_STORAGE_FULL, CLUSTER_ERROR_NO_QUORUM };

  commit->delay_ms = self->is_quiet ? 2 : next_random (&self->fault_state) % 40;
  if (self->is_quiet || !chance (self, 12))
    return;
  commit->fate = COMMIT_REFUSED + next_random (&self->fault_state) % 3;
  commit->code = codes[next_random (&self->fault_state) % G_N_ELEMENTS (codes)];
  if (commit->fate != COMMIT_REFUSED && commit->timeout_ms == 0)
    commit->fate = COMMIT_REFUSED; /* only who sets a limit is left in doubt */
}

static void
order_cb (TeamNode      *node,
          const CsOrder *order)
{
  Simulation *self = node->team->user_data;
  TeamMonitor *monitor = team_monitor_of (node, order->resource_id);

  if (self->is_quiet || order->kind > CS_ORDER_TERMINATE)
    return;
  monitor->online_ms = 1 + next_random (&self->fault_state) % (chance (self, 10) ? 5000 : 200);
  monitor->offline_ms = 1 + next_random (&self->fault_state) % (chance (self, 10) ? 5000 : 200);
  monitor->terminate_ms = 1 + next_random (&self->fault_state) % 50;
  monitor->fail_online = chance (self, 12) ? 1 : 0;
  monitor->hang_online = chance (self, 4) ? 1 : 0;
  monitor->lie_offline = chance (self, 4) ? 1 : 0;
  monitor->fail_offline = chance (self, 8) ? 1 : 0;
  monitor->verdict = chance (self, 5) ? CS_VERDICT_NOT_ON_ANY_NODE : CS_VERDICT_NONE;
}

/* Falsifies an order before the rules and the monitor see it. */
static void
mutate_cb (TeamNode      *node,
           const CsOrder *given)
{
  Simulation *self = node->team->user_data;
  CsOrder *order = (CsOrder *) given;

  order_cb (node, order);
  if (self->story->mutation == SIMULATION_STOPS_TURN_INTO_STARTS && order->kind == CS_ORDER_OFFLINE)
    order->kind = CS_ORDER_ONLINE;
  else if (order->kind != CS_ORDER_ONLINE)
    return;
  if (self->story->mutation == SIMULATION_STARTS_TWICE)
    team_monitor_of (node, order->resource_id)->state = MONITOR_STARTING;
  else if (self->story->mutation == SIMULATION_FORGETS_STARTS && ++self->starts % 7 == 0)
    order->kind = CS_ORDER_CANCEL;
  else if (self->story->mutation == SIMULATION_STOPS_ANY && ++self->starts % 3 == 0)
    {
      g_autoptr(GPtrArray) resources = cs_model_list (node->model, CS_OBJECT_RESOURCE);
      CsResource *victim = resources->pdata[self->starts % resources->len];

      order_rules_check (node, team_monitor_of (node, victim->id), &(CsOrder) { .kind = CS_ORDER_OFFLINE });
    }
}

static char *
some_resource (Simulation *self)
{
  return g_strdup_printf ("resource:r%u", draw (self, N_RESOURCES));
}

static char *
some_group (Simulation *self)
{
  return g_strdup_printf ("group:g%u", draw (self, N_GROUPS));
}

/* Options of a call: now and then a limit of time, a plan, an end. */
static char *
some_options (Simulation *self,
              gboolean    may_end)
{
  guint kind = draw (self, 20);

  if (kind == 0)
    return g_strdup ("{'plan': <true>}");
  if (kind < 3)
    return g_strdup_printf ("{'timeout-ms': <uint32 %u>}", 1 + draw (self, 50));
  if (kind < 6 && may_end)
    return g_strdup_printf ("{'until': <uint64 %" G_GINT64_FORMAT ">}", self->team->now.wall_us + (gint64) draw (self, 20000) * 1000);
  return NULL;
}

static void
call_group (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Online", "Offline", "Hold", "Release", "CancelOperation" };
  g_autofree char *object = some_group (self), *options = NULL;
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  options = some_options (self, g_str_equal (method, "Offline") || g_str_equal (method, "Hold"));
  team_note (self->team, "%s %s %s", object, method, options != NULL ? options : "");
  team_call (self->team, 1, object, method, NULL, options);
}

static void
call_resource (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Offline", "Restart", "Fail", "ResetFailures", "Delete" };
  g_autofree char *object = some_resource (self), *options = NULL;
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  options = some_options (self, g_str_equal (method, "Offline"));
  team_note (self->team, "%s %s %s", object, method, options != NULL ? options : "");
  team_call (self->team, 1, object, method, NULL, options);
}

static void
create (Simulation *self)
{
  g_autofree char *object = some_group (self), *name = g_strdup_printf ("r%u", draw (self, N_RESOURCES));
  g_autofree char *options = some_options (self, FALSE);

  team_note (self->team, "%s CreateResource %s", object, name);
  team_call (self->team, 1, object, "CreateResource", g_variant_new_parsed ("(%s, 'app', {'RestartDelayMs': <uint32 300>}, @a{sv} {})", name), options);
}

static void
depend (Simulation *self)
{
  g_autofree char *object = some_resource (self), *text = NULL, *options = some_options (self, FALSE);
  guint one = draw (self, N_RESOURCES), other = draw (self, N_RESOURCES);

  text = draw (self, 4) == 0 ? g_strdup ("") : draw (self, 2) == 0 ? g_strdup_printf ("r%u & r%u", one, other) : g_strdup_printf ("(r%u | r%u)", one, other);
  team_note (self->team, "%s depends on %s", object, text);
  team_call (self->team, 1, object, "SetDependencyExpression", g_variant_new ("(s)", text), options);
}

static void
configure (Simulation *self)
{
  static const char *const properties[] = {
    "({'RestartAction': <'none'>},)", "({'RestartAction': <'restart'>, 'RestartThreshold': <uint32 1>},)", "({'RestartAction': <'failover'>},)",
    "({'RestartDelayMs': <uint32 0>, 'RetryPeriodOnFailureMs': <uint32 20000>},)", "({'RestartPeriodMs': <uint32 1000>},)",
  };
  g_autofree char *object = some_resource (self);
  const char *values = properties[draw (self, G_N_ELEMENTS (properties))];

  team_note (self->team, "%s %s", object, values);
  team_call (self->team, 1, object, "SetProperties", g_variant_new_parsed (values), NULL);
}

static void
configure_group (Simulation *self)
{
  static const char *const properties[] = { "({'ColdStart': <'never'>},)", "({'ColdStart': <'always'>},)", "({'StartDelayMs': <uint32 500>},)", "({'Priority': <uint32 0>},)" };
  g_autofree char *object = some_group (self);
  const char *values = properties[draw (self, G_N_ELEMENTS (properties))];

  team_note (self->team, "%s %s", object, values);
  team_call (self->team, 1, object, "SetProperties", g_variant_new_parsed (values), NULL);
}

static void
maintain (Simulation *self)
{
  g_autofree char *object = some_resource (self), *options = some_options (self, TRUE);
  gboolean on = draw (self, 2) == 0;

  team_note (self->team, "%s maintenance %d", object, on);
  team_call (self->team, 1, object, "SetMaintenance", g_variant_new ("(b)", on), options);
}

static void
move (Simulation *self)
{
  g_autofree char *object = some_resource (self), *name = g_strdup_printf ("g%u", draw (self, N_GROUPS)), *path = NULL;

  path = team_single_path (self->team, CS_OBJECT_GROUP, name);
  team_note (self->team, "%s MoveToGroup %s", object, name);
  team_call (self->team, 1, object, "MoveToGroup", g_variant_new ("(o)", path), NULL);
}

static void
call_node (Simulation *self)
{
  static const char *const methods[] = { "Pause", "Resume", "Resume", "Stop", "Start", "Start" };
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  team_note (self->team, "node %s", method);
  team_call (self->team, 1, "node:n1", method, NULL, NULL);
}

static TeamMonitor *
some_fake (Simulation *self)
{
  g_autofree char *name = g_strdup_printf ("r%u", draw (self, N_RESOURCES));

  return team_resource (self->team, 1, name) != NULL ? team_monitor (self->team, 1, name) : NULL;
}

static void
break_something (Simulation *self)
{
  TeamMonitor *fake = some_fake (self);

  if (fake == NULL)
    return;
  team_note (self->team, "%s breaks", fake->id);
  if (draw (self, 3) > 0)
    team_single_fail (self->team, fake);
  else if (fake->state != MONITOR_DOWN)
    team_monitor_vanish (self->team->nodes, fake, draw (self, 2) == 0);
}

/* Reports of runs long gone, twice the same, of nobody. */
static void
lie (Simulation *self)
{
  TeamMonitor *fake = some_fake (self);
  CsReport *report;

  if (fake == NULL || fake->run == 0)
    return;
  report = cs_report_new (draw (self, 5) == 0 ? CS_REPORT_CHECKPOINT : CS_REPORT_STATE, draw (self, 8) == 0 ? "0000000000000bad" : fake->id,
                          fake->run - 1 + (fake->state == MONITOR_UP ? draw (self, 2) : 0));
  report->state = report->run == fake->run ? CS_RESOURCE_ONLINE : draw (self, CS_RESOURCE_UNKNOWN + 1);
  team_report (self->team->nodes, report);
}

static void
settle_cb (Team     *team,
           TeamNode *node,
           gpointer  data)
{
  team_settle (node);
}

static void
restart_service (Simulation *self)
{
  team_single_restart (self->team);
  team_later (self->team, draw (self, 300), self->team->nodes, settle_cb, NULL, NULL);
}

static void
set_clock (Simulation *self)
{
  self->team->now.wall_us += ((gint64) draw (self, 7200) - 3600) * G_USEC_PER_SEC;
  team_note (self->team, "the clock is set");
}

static void (*const moves[]) (Simulation *self) = {
  call_group, call_group, call_group, call_group, call_group, call_resource, call_resource, call_resource, call_resource, create, create, depend, depend,
  depend, configure, configure_group, maintain, move, call_node, break_something, break_something, break_something, break_something, lie, lie, restart_service, set_clock,
};

/* After the quiet time: the configuration makes sense; what is wanted is online unless what it needs is not wanted; what is not wanted is down. */
static void
check_end (Simulation *self)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->team->nodes->model, CS_OBJECT_RESOURCE), jobs = cs_model_list (self->team->nodes->model, CS_OBJECT_JOB);
  g_autoptr(GError) error = NULL;

  team_check_calls (self->team, TRUE);
  if (!cs_engine_check_tree (self->team->nodes->engine, cs_model_get_tree (self->team->nodes->model), NULL, &error))
    team_violate (self->team, "the configuration is not one that could be imported: %s", error->message);
  for (guint i = 0; i < jobs->len; i++)
    if (((CsJob *) jobs->pdata[i])->state == CS_JOB_RUNNING)
      team_violate (self->team, "job %s never ends", ((CsJob *) jobs->pdata[i])->id);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      TeamMonitor *fake = team_monitor_of (self->team->nodes, resource->id);
      gboolean runs = order_rules_wants (self->team->nodes, resource->id) && order_rules_holds (self->team->nodes, resource->id, NULL);

      if ((resource->state == CS_RESOURCE_ONLINE) != (fake->state == MONITOR_UP))
        team_violate (self->team, "%s is thought to be %s", resource->id, cs_resource_state_to_string (resource->state));
      else if (runs != (fake->state == MONITOR_UP))
        team_violate (self->team, "%s is %s for ever: %s", resource->id, cs_resource_state_to_string (resource->state),
                         resource->reason != NULL ? resource->reason : "nobody says why");
      else if (!runs && fake->state != MONITOR_DOWN)
        team_violate (self->team, "%s never comes to rest", resource->id);
    }
}

/* From now on monitors and storage behave, and whoever paused, held or cancelled something takes it back. */
static void
come_to_rest (Simulation *self)
{
  GHashTableIter iter;
  gpointer value;

  team_note (self->team, "quiet");
  self->is_quiet = TRUE;
  g_hash_table_iter_init (&iter, self->team->nodes->monitors);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      TeamMonitor *fake = value;

      fake->fail_online = fake->hang_online = fake->fail_offline = fake->lie_offline = 0;
      fake->online_ms = fake->offline_ms = fake->terminate_ms = 50;
    }
  team_run (self->team, 60000);
  team_do (self->team, 1, "node:n1", "Resume", NULL, NULL);
  team_do (self->team, 1, "node:n1", "Start", NULL, NULL);
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *object = g_strdup_printf ("group:g%u", i);

      team_do (self->team, 1, object, "Release", NULL, NULL);
      team_do (self->team, 1, object, next_random (&self->fault_state) % 2 == 0 ? "Online" : "Offline", NULL, NULL);
    }
  for (guint i = 0; i < N_RESOURCES; i++)
    {
      g_autofree char *object = g_strdup_printf ("resource:r%u", i);

      if (team_resource (self->team, 1, object + strlen ("resource:")) != NULL)
        {
          team_do (self->team, 1, object, "SetMaintenance", g_variant_new ("(b)", FALSE), NULL);
          team_do (self->team, 1, object, "ResetFailures", NULL, NULL);
        }
    }
  team_run (self->team, 1000 * 1000);
}

static void
begin (Simulation *self)
{
  Team *team = self->team;

  team->user_data = self;
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *name = g_strdup_printf ("g%u", i);

      team_single_make (team, name, NULL, NULL);
    }
  self->state = self->story->seed;
  for (guint i = 0; i < N_RESOURCES; i++)
    {
      g_autofree char *group = g_strdup_printf ("g%u", draw (self, N_GROUPS)), *name = g_strdup_printf ("r%u", i), *object = g_strconcat ("resource:", name, NULL);
      g_autofree char *provider = g_strdup_printf ("r%u", draw (self, N_RESOURCES));

      team_single_make (team, group, name, NULL);
      team_call (team, 1, object, "SetDependencyExpression", g_variant_new ("(s)", provider), NULL);
      team_run (team, 0);
    }
  team->on_commit = commit_cb;
  team->on_order = self->story->mutation == SIMULATION_HONEST ? order_cb : mutate_cb;
}

/* Runs a story. Returns what rule was broken, or NULL; @hash: (out) (optional): of all that happened; @trace: (out) (optional): the same in words. */
char *
simulation_run (const Story *story,
                guint64               *hash,
                char                 **trace)
{
  g_autoptr(Team) team = team_single_new (trace != NULL);
  Simulation self = { team, story };

  begin (&self);
  for (guint i = 0; i < story->steps && team->violation == NULL; i++)
    {
      if (story->skips != NULL && g_hash_table_contains (story->skips, GUINT_TO_POINTER (i)))
        continue;
      self.state = story->seed * 1000003 + i;
      self.fault_state = ~self.state;
      moves[draw (&self, G_N_ELEMENTS (moves))](&self);
      team_run (team, draw (&self, 4) == 0 ? draw (&self, 3000) : draw (&self, 60));
      team_check_calls (team, FALSE);
    }
  if (team->violation == NULL)
    come_to_rest (&self);
  if (team->violation == NULL)
    check_end (&self);
  if (hash != NULL)
    *hash = team->hash;
  if (trace != NULL)
    *trace = g_strdup (team->trace->str);
  return g_steal_pointer (&team->violation);
}
