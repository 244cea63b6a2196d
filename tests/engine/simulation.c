/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "simulation.h"

/*
 * A random cluster of one node, random calls, random faults of monitors and storage, restarts of the service and jumps of the clock; then a
 * quiet time in which everybody behaves and everything must come to its end. Each step draws from its own random numbers, so that leaving one
 * out changes none of the others.
 */

#define N_GROUPS 2
#define N_RESOURCES 10

typedef struct
{
  Fixture *fixture;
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
commit_cb (Fixture *fixture,
           Commit  *commit)
{
  Simulation *self = fixture->user_data;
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
mutate (Simulation *self,
        CsOrder    *order)
{
  CsOrder *second;

  if (self->story->mutation == SIMULATION_STOPS_TURN_INTO_STARTS && order->kind == CS_ORDER_OFFLINE)
    order->kind = CS_ORDER_ONLINE;
  if (self->story->mutation == SIMULATION_STOPS_ANY && order->kind == CS_ORDER_ONLINE && ++self->starts % 3 == 0)
    {
      g_autoptr(GPtrArray) resources = cs_model_list (self->fixture->model, CS_OBJECT_RESOURCE);
      CsResource *victim = resources->pdata[self->starts % resources->len];

      second = cs_order_new (CS_ORDER_OFFLINE, victim->id, 0, NULL);
      order_rules_check (self->fixture, fixture_fake_of (self->fixture, victim->id), second);
      cs_order_free (second);
    }
}

static void
order_cb (Fixture      *fixture,
          FakeResource *resource,
          CsOrder      *order)
{
  Simulation *self = fixture->user_data;

  if (self->is_quiet || order->kind > CS_ORDER_TERMINATE)
    return;
  resource->online_ms = next_random (&self->fault_state) % (chance (self, 10) ? 5000 : 200);
  resource->offline_ms = next_random (&self->fault_state) % (chance (self, 10) ? 5000 : 200);
  resource->terminate_ms = next_random (&self->fault_state) % 50;
  resource->fail_online = chance (self, 12) ? 1 : 0;
  resource->hang_online = chance (self, 4) ? 1 : 0;
  resource->lie_offline = chance (self, 4) ? 1 : 0;
  resource->fail_offline = chance (self, 8) ? 1 : 0;
  resource->verdict = chance (self, 5) ? CS_VERDICT_NOT_ON_ANY_NODE : CS_VERDICT_NONE;
}

/* A wrong order: what the mutations are seen through. */
static void
mutate_cb (Fixture      *fixture,
           FakeResource *resource,
           CsOrder      *order)
{
  Simulation *self = fixture->user_data;

  order_cb (fixture, resource, order);
  mutate (self, order);
  if (self->story->mutation == SIMULATION_STARTS_TWICE && order->kind == CS_ORDER_ONLINE)
    fake_resource_order (fixture, resource, order);
  if (self->story->mutation == SIMULATION_STARTS_TWICE || self->story->mutation == SIMULATION_STOPS_TURN_INTO_STARTS)
    order_rules_check (fixture, resource, order);
  if (self->story->mutation == SIMULATION_FORGETS_STARTS && order->kind == CS_ORDER_ONLINE && ++self->starts % 7 == 0)
    order->kind = CS_ORDER_CANCEL;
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
    return g_strdup_printf ("{'until': <uint64 %" G_GINT64_FORMAT ">}", self->fixture->now.wall_us + (gint64) draw (self, 20000) * 1000);
  return NULL;
}

static void
call_group (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Online", "Offline", "Hold", "Release", "CancelOperation" };
  g_autofree char *object = some_group (self), *options = NULL;
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  options = some_options (self, g_str_equal (method, "Offline") || g_str_equal (method, "Hold"));
  fixture_note (self->fixture, "%s %s %s", object, method, options != NULL ? options : "");
  fixture_call (self->fixture, object, method, NULL, options);
}

static void
call_resource (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Offline", "Restart", "Fail", "ResetFailures", "Delete" };
  g_autofree char *object = some_resource (self), *options = NULL;
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  options = some_options (self, g_str_equal (method, "Offline"));
  fixture_note (self->fixture, "%s %s %s", object, method, options != NULL ? options : "");
  fixture_call (self->fixture, object, method, NULL, options);
}

static void
create (Simulation *self)
{
  g_autofree char *object = some_group (self), *name = g_strdup_printf ("r%u", draw (self, N_RESOURCES));
  g_autofree char *options = some_options (self, FALSE);

  fixture_note (self->fixture, "%s CreateResource %s", object, name);
  fixture_call (self->fixture, object, "CreateResource", g_variant_new_parsed ("(%s, 'app', {'RestartDelayMs': <uint32 300>}, @a{sv} {})", name), options);
}

static void
depend (Simulation *self)
{
  g_autofree char *object = some_resource (self), *text = NULL, *options = some_options (self, FALSE);
  guint one = draw (self, N_RESOURCES), other = draw (self, N_RESOURCES);

  text = draw (self, 4) == 0 ? g_strdup ("") : draw (self, 2) == 0 ? g_strdup_printf ("r%u & r%u", one, other) : g_strdup_printf ("(r%u | r%u)", one, other);
  fixture_note (self->fixture, "%s depends on %s", object, text);
  fixture_call (self->fixture, object, "SetDependencyExpression", g_variant_new ("(s)", text), options);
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

  fixture_note (self->fixture, "%s %s", object, values);
  fixture_call (self->fixture, object, "SetProperties", g_variant_new_parsed (values), NULL);
}

static void
configure_group (Simulation *self)
{
  static const char *const properties[] = { "({'ColdStart': <'never'>},)", "({'ColdStart': <'always'>},)", "({'StartDelayMs': <uint32 500>},)", "({'Priority': <uint32 0>},)" };
  g_autofree char *object = some_group (self);
  const char *values = properties[draw (self, G_N_ELEMENTS (properties))];

  fixture_note (self->fixture, "%s %s", object, values);
  fixture_call (self->fixture, object, "SetProperties", g_variant_new_parsed (values), NULL);
}

static void
maintain (Simulation *self)
{
  g_autofree char *object = some_resource (self), *options = some_options (self, TRUE);
  gboolean on = draw (self, 2) == 0;

  fixture_note (self->fixture, "%s maintenance %d", object, on);
  fixture_call (self->fixture, object, "SetMaintenance", g_variant_new ("(b)", on), options);
}

static void
move (Simulation *self)
{
  g_autofree char *object = some_resource (self), *name = g_strdup_printf ("g%u", draw (self, N_GROUPS)), *path = NULL;

  path = fixture_path (self->fixture, CS_OBJECT_GROUP, name);
  fixture_note (self->fixture, "%s MoveToGroup %s", object, name);
  fixture_call (self->fixture, object, "MoveToGroup", g_variant_new ("(o)", path), NULL);
}

static void
call_node (Simulation *self)
{
  static const char *const methods[] = { "Pause", "Resume", "Resume", "Stop", "Start", "Start" };
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];

  fixture_note (self->fixture, "node %s", method);
  fixture_call (self->fixture, "node:n1", method, NULL, NULL);
}

static FakeResource *
some_fake (Simulation *self)
{
  g_autofree char *name = g_strdup_printf ("r%u", draw (self, N_RESOURCES));

  return fixture_resource (self->fixture, name) != NULL ? fixture_fake (self->fixture, name) : NULL;
}

static void
break_something (Simulation *self)
{
  FakeResource *fake = some_fake (self);

  if (fake == NULL)
    return;
  fixture_note (self->fixture, "%s breaks", fake->id);
  if (draw (self, 3) > 0)
    fake_resource_fail (self->fixture, fake, "died");
  else if (fake->state != FAKE_DOWN)
    fake_resource_lose (self->fixture, fake, draw (self, 2) == 0);
}

/* Reports of runs long gone, twice the same, of nobody. */
static void
lie (Simulation *self)
{
  FakeResource *fake = some_fake (self);
  CsReport *report;

  if (fake == NULL || fake->run == 0)
    return;
  report = cs_report_new (draw (self, 5) == 0 ? CS_REPORT_CHECKPOINT : CS_REPORT_STATE, draw (self, 8) == 0 ? "0000000000000bad" : fake->id,
                          fake->run - 1 + (fake->told == FAKE_UP ? draw (self, 2) : 0));
  report->state = report->run == fake->run ? CS_RESOURCE_ONLINE : draw (self, CS_RESOURCE_UNKNOWN + 1);
  fixture_report (self->fixture, report, 0, FALSE);
}

static void
restart_service (Simulation *self)
{
  fixture_restart (self->fixture);
  fixture_report (self->fixture, cs_report_new (CS_REPORT_SETTLED, NULL, 0), (gint64) draw (self, 300) * 1000, TRUE);
}

static void
set_clock (Simulation *self)
{
  self->fixture->now.wall_us += ((gint64) draw (self, 7200) - 3600) * G_USEC_PER_SEC;
  fixture_note (self->fixture, "the clock is set");
}

static void (*const moves[]) (Simulation *self) = {
  call_group, call_group, call_group, call_group, call_group, call_resource, call_resource, call_resource, call_resource, create, create, depend, depend,
  depend, configure, configure_group, maintain, move, call_node, break_something, break_something, break_something, break_something, lie, lie, restart_service, set_clock,
};

/* What must hold whenever nothing is being done. */
static void
check_calls (Simulation *self,
             gboolean    at_the_end)
{
  for (guint i = 0; i < self->fixture->calls->len; i++)
    {
      Call *call = self->fixture->calls->pdata[i];

      if (call->answers > 1)
        fixture_violate (self->fixture, "call %u is answered %u times", i, call->answers);
      else if (at_the_end && call->answers == 0)
        fixture_violate (self->fixture, "call %u is never answered", i);
    }
}

/* After the quiet time: the configuration makes sense; what is wanted is online unless what it needs is not wanted; what is not wanted is down. */
static void
check_end (Simulation *self)
{
  g_autoptr(GPtrArray) resources = cs_model_list (self->fixture->model, CS_OBJECT_RESOURCE), jobs = cs_model_list (self->fixture->model, CS_OBJECT_JOB);
  g_autoptr(GError) error = NULL;

  check_calls (self, TRUE);
  if (!cs_engine_check_tree (self->fixture->engine, cs_model_get_tree (self->fixture->model), NULL, &error))
    fixture_violate (self->fixture, "the configuration is not one that could be imported: %s", error->message);
  for (guint i = 0; i < jobs->len; i++)
    if (((CsJob *) jobs->pdata[i])->state == CS_JOB_RUNNING)
      fixture_violate (self->fixture, "job %s never ends", ((CsJob *) jobs->pdata[i])->id);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      FakeResource *fake = fixture_fake_of (self->fixture, resource->id);
      gboolean runs = order_rules_wants (self->fixture, resource->id) && order_rules_holds (self->fixture, resource->id, NULL);

      if ((resource->state == CS_RESOURCE_ONLINE) != (fake->state == FAKE_UP))
        fixture_violate (self->fixture, "%s is thought to be %s", resource->id, cs_resource_state_to_string (resource->state));
      else if (runs != (fake->state == FAKE_UP))
        fixture_violate (self->fixture, "%s is %s for ever: %s", resource->id, cs_resource_state_to_string (resource->state),
                         resource->reason != NULL ? resource->reason : "nobody says why");
      else if (!runs && fake->state != FAKE_DOWN)
        fixture_violate (self->fixture, "%s never comes to rest", resource->id);
    }
}

/* From now on monitors and storage behave, and whoever paused, held or cancelled something takes it back. */
static void
come_to_rest (Simulation *self)
{
  GHashTableIter iter;
  gpointer value;

  fixture_note (self->fixture, "quiet");
  self->is_quiet = TRUE;
  g_hash_table_iter_init (&iter, self->fixture->resources);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    {
      FakeResource *fake = value;

      fake->fail_online = fake->hang_online = fake->fail_offline = fake->lie_offline = 0;
      fake->online_ms = fake->offline_ms = fake->terminate_ms = 50;
    }
  fixture_run (self->fixture, 60000);
  fixture_do (self->fixture, "node:n1", "Resume", NULL, NULL);
  fixture_do (self->fixture, "node:n1", "Start", NULL, NULL);
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *object = g_strdup_printf ("group:g%u", i);

      fixture_do (self->fixture, object, "Release", NULL, NULL);
      fixture_do (self->fixture, object, next_random (&self->fault_state) % 2 == 0 ? "Online" : "Offline", NULL, NULL);
    }
  for (guint i = 0; i < N_RESOURCES; i++)
    {
      g_autofree char *object = g_strdup_printf ("resource:r%u", i);

      if (fixture_resource (self->fixture, object + strlen ("resource:")) != NULL)
        {
          fixture_do (self->fixture, object, "SetMaintenance", g_variant_new ("(b)", FALSE), NULL);
          fixture_do (self->fixture, object, "ResetFailures", NULL, NULL);
        }
    }
  fixture_run (self->fixture, 1000 * 1000);
}

static void
begin (Simulation *self)
{
  Fixture *fixture = self->fixture;

  fixture->user_data = self;
  fixture_start (fixture);
  fixture_settle (fixture);
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *name = g_strdup_printf ("g%u", i);

      fixture_make (fixture, name, NULL, NULL);
    }
  self->state = self->story->seed;
  for (guint i = 0; i < N_RESOURCES; i++)
    {
      g_autofree char *group = g_strdup_printf ("g%u", draw (self, N_GROUPS)), *name = g_strdup_printf ("r%u", i), *object = g_strconcat ("resource:", name, NULL);
      g_autofree char *provider = g_strdup_printf ("r%u", draw (self, N_RESOURCES));

      fixture_make (fixture, group, name, NULL);
      fixture_call (fixture, object, "SetDependencyExpression", g_variant_new ("(s)", provider), NULL);
      fixture_run (fixture, 0);
    }
  fixture->on_commit = commit_cb;
  fixture->on_order = self->story->mutation == SIMULATION_HONEST ? order_cb : mutate_cb;
}

/* Runs a story. Returns what rule was broken, or NULL; @hash: (out) (optional): of all that happened; @trace: (out) (optional): the same in words. */
char *
simulation_run (const Story *story,
                guint64               *hash,
                char                 **trace)
{
  g_autoptr(Fixture) fixture = fixture_new ();
  Simulation self = { fixture, story };

  if (trace != NULL)
    fixture->trace = g_string_new (NULL);
  begin (&self);
  for (guint i = 0; i < story->steps && fixture->violation == NULL; i++)
    {
      if (story->skips != NULL && g_hash_table_contains (story->skips, GUINT_TO_POINTER (i)))
        continue;
      self.state = story->seed * 1000003 + i;
      self.fault_state = ~self.state;
      moves[draw (&self, G_N_ELEMENTS (moves))](&self);
      fixture_run (fixture, draw (&self, 4) == 0 ? draw (&self, 3000) : draw (&self, 60));
      check_calls (&self, FALSE);
    }
  if (fixture->violation == NULL)
    come_to_rest (&self);
  if (fixture->violation == NULL)
    check_end (&self);
  if (hash != NULL)
    *hash = fixture->hash;
  if (trace != NULL)
    *trace = g_strdup (fixture->trace->str);
  return g_steal_pointer (&fixture->violation);
}
