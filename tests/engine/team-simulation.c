/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-problem-watch.h"
#include "team-simulation.h"

/*
 * A random cluster of three to five nodes, or of two that can cut each other off; random calls on any of them, machines that die and come back, services that restart, nodes that
 * are cut off, hang or fall behind, watchdogs that end them, resources that fail, cannot be stopped or are started by hand; operators who say that a node is off only when it is. Then a quiet time in which
 * everything is mended, and everything must come to its end. Each step draws from its own random numbers.
 */

#define N_GROUPS 4
#define N_RESOURCES 3
#define N_PROBE_MOVES 3 /* the last ones of moves[] */

typedef struct
{
  Team *team;
  const Story *story;
  guint64 state;
} Simulation;

static guint
draw (Simulation *self,
      guint       below)
{
  guint64 z = (self->state += G_GUINT64_CONSTANT (0x9e3779b97f4a7c15));

  z = (z ^ (z >> 30)) * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9);
  z = (z ^ (z >> 27)) * G_GUINT64_CONSTANT (0x94d049bb133111eb);
  return (z ^ (z >> 31)) % below;
}

static TeamNode *
some_node (Simulation *self)
{
  return &self->team->nodes[draw (self, self->team->n_nodes)];
}

/* A number of a node that can be asked, or 0. */
static guint
somebody (Simulation *self)
{
  TeamNode *node = some_node (self);

  return node->engine != NULL && !node->is_frozen ? node->number : 0;
}

static char *
some_group (Simulation *self)
{
  return g_strdup_printf ("group:g%u", draw (self, N_GROUPS));
}

static void
call (Simulation *self,
      const char *object,
      const char *method,
      GVariant   *arguments,
      const char *options)
{
  g_autoptr(GVariant) owned = arguments != NULL ? g_variant_ref_sink (arguments) : NULL;
  g_auto(GStrv) parts = g_strsplit (object, ":", 2);
  guint number = somebody (self);
  g_autofree char *id = NULL;
  CsObjectKind kind;

  if (number == 0 || !cs_path_kind_from_string (parts[0], &kind))
    return;
  id = parts[1] != NULL ? cs_model_find (self->team->nodes[number - 1].model, kind, parts[1]) : g_strdup ("");
  if (id != NULL)
    team_call (self->team, number, object, method, owned, options);
}

static void
call_group (Simulation *self)
{
  static const char *const methods[] = { "Online", "Online", "Online", "Offline", "Hold", "Release", "CancelOperation" };
  g_autofree char *object = some_group (self);

  call (self, object, methods[draw (self, G_N_ELEMENTS (methods))], NULL, NULL);
}

static void
move_group (Simulation *self)
{
  g_autofree char *object = some_group (self);

  call (self, object, draw (self, 4) == 0 ? "TestFailover" : "Move", team_path (self->team, draw (self, 3) == 0 ? "" : some_node (self)->name), NULL);
}

static void
call_resource (Simulation *self)
{
  static const char *const methods[] = { "Online", "Offline", "Restart", "Fail", "ResetFailures" };
  g_autofree char *object = g_strdup_printf ("resource:g%u-%u", draw (self, N_GROUPS), draw (self, N_RESOURCES));

  call (self, object, methods[draw (self, G_N_ELEMENTS (methods))], NULL, NULL);
}

static void
call_node (Simulation *self)
{
  static const char *const methods[] = { "Pause", "Pause", "Resume", "Resume", "Stop", "Start", "Start" };
  static const char *const failbacks[] = { "{'failback': <'none'>}", "{'failback': <'immediately'>}", "{'failback': <'policy'>}" };
  g_autofree char *object = g_strdup_printf ("node:%s", some_node (self)->name);
  const char *method = methods[draw (self, G_N_ELEMENTS (methods))];
  const char *options = g_str_equal (method, "Pause") ? (draw (self, 2) == 0 ? "{'drain': <true>}" : NULL) : g_str_equal (method, "Resume") ? failbacks[draw (self, 3)] : NULL;

  call (self, object, method, NULL, options);
}

static void
configure (Simulation *self)
{
  static const char *const values[] = {
    "({'AutoFailback': <true>},)", "({'AutoFailback': <false>},)", "({'AntiAffinity': <['a']>},)", "({'AntiAffinity': <@as []>},)", "({'FailoverThreshold': <uint32 2>},)",
    "({'FailoverPeriodMs': <uint64 20000>},)", "({'Priority': <uint32 3000>},)", "({'ColdStart': <'never'>},)", "({'ColdStart': <'always'>},)",
  };
  g_autofree char *object = some_group (self);

  call (self, object, "SetProperties", g_variant_new_parsed (values[draw (self, G_N_ELEMENTS (values))]), NULL);
}

static void
prefer (Simulation *self)
{
  g_autofree char *object = some_group (self);
  guint count = draw (self, 3), first = draw (self, self->team->n_nodes);
  GVariantBuilder paths;

  g_variant_builder_init (&paths, G_VARIANT_TYPE ("ao"));
  for (guint i = 0; i < count; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", (first + i) % self->team->n_nodes + 1);

      g_variant_builder_add (&paths, "o", path);
    }
  call (self, object, "SetPreferredOwners", g_variant_new ("(ao)", &paths), NULL);
}

static gboolean
is_well (TeamNode *node)
{
  return team_is_there (node);
}

/* One that is not, or NULL. */
static TeamNode *
some_broken_node (Simulation *self)
{
  guint first = draw (self, self->team->n_nodes);

  for (guint i = 0; i < self->team->n_nodes; i++)
    {
      TeamNode *node = &self->team->nodes[(first + i) % self->team->n_nodes];

      if (!is_well (node))
        return node;
    }
  return NULL;
}

/* Every fourth cluster has two nodes and a fence device. */
static gboolean
has_two (const Story *story)
{
  return story->seed % 4 == 1;
}

/* Whether nothing of any group runs there, nor will before its next service was admitted. */
static gboolean
has_really_stopped (Simulation *self,
                    TeamNode   *node)
{
  GHashTableIter iter;
  gpointer value;

  if (self->story->mutation == TEAM_LYING_OPERATOR)
    return TRUE;
  if (has_two (self->story)) /* its vote counts, too, and it could have this one cut off */
    return !node->is_on;
  if (node->is_on && (node->engine == NULL || self->team->now.steady_us < node->lease_us + G_USEC_PER_SEC || node->is_connected))
    return FALSE;
  g_hash_table_iter_init (&iter, node->monitors);
  while (g_hash_table_iter_next (&iter, NULL, &value))
    if (((TeamMonitor *) value)->state != MONITOR_DOWN && self->story->mutation != TEAM_ENDLESS_LEASES)
      return FALSE;
  return TRUE;
}

static void
confirm_down (Simulation *self)
{
  TeamNode *node = some_broken_node (self);
  g_autofree char *object = node != NULL ? g_strdup_printf ("node:%s", node->name) : NULL;

  if (node != NULL && has_really_stopped (self, node))
    call (self, object, "ConfirmDown", NULL, "{'confirm': <'test'>}");
}

static void
mend (Simulation *self)
{
  TeamNode *node = some_broken_node (self);

  if (node == NULL)
    return;
  if (node->is_frozen)
    team_thaw (self->team, node->number);
  if (!node->is_connected)
    team_reconnect (self->team, node->number);
  if (!node->is_on)
    team_power_on (self->team, node->number);
  else if (node->engine == NULL)
    team_start_service (self->team, node->number);
}

/* Something happens to a machine; mostly the others keep the majority. */
static void
hurt (Simulation *self)
{
  TeamNode *node = some_node (self);
  guint well = 0;

  for (guint i = 0; i < self->team->n_nodes; i++)
    well += is_well (&self->team->nodes[i]) ? 1 : 0;
  if (!is_well (node) || (well <= self->team->n_nodes / 2 + 1 && draw (self, 5) > 0))
    {
      mend (self);
      return;
    }
  switch (draw (self, 10))
    {
    case 0:
    case 1:
    case 2:
      team_power_off (self->team, node->number);
      break;
    case 3:
    case 4:
      team_kill_service (self->team, node->number);
      break;
    case 5:
      cs_engine_shut_down (node->engine, TRUE, &self->team->now);
      break;
    case 6:
    case 7:
      team_freeze (self->team, node->number, draw (self, 2) == 0);
      break;
    default:
      team_disconnect (self->team, node->number);
    }
}

static void
stall (Simulation *self)
{
  some_node (self)->stall_until_us = self->team->now.steady_us + (gint64) draw (self, 3000) * 1000;
}

static void
break_resource (Simulation *self)
{
  TeamNode *node = some_node (self);
  g_autofree char *name = g_strdup_printf ("g%u-%u", draw (self, N_GROUPS), draw (self, N_RESOURCES));

  if (draw (self, 2) == 0)
    g_hash_table_remove_all (draw (self, 2) == 0 ? node->broken : node->refused);
  else
    g_hash_table_add (draw (self, 3) == 0 ? node->refused : node->broken, g_strdup (name));
}

static void
jam_resource (Simulation *self)
{
  TeamNode *node = some_node (self);

  if (draw (self, 2) == 0)
    g_hash_table_remove_all (node->stuck);
  else if (self->team->watchdog_ms != 0)
    g_hash_table_add (node->stuck, g_strdup_printf ("g%u-%u", draw (self, N_GROUPS), draw (self, N_RESOURCES)));
}

static void
fail_resource (Simulation *self)
{
  g_autofree char *name = g_strdup_printf ("g%u-%u", draw (self, N_GROUPS), draw (self, N_RESOURCES));
  const char *where = team_runs_on (self->team, name);
  guint number = *where != '\0' ? where[1] - '0' : 0;

  if (number != 0 && self->team->nodes[number - 1].engine != NULL && !self->team->nodes[number - 1].is_frozen && team_resource (self->team, number, name) != NULL)
    team_fail (self->team, number, name);
}

/* Somebody starts a resource by hand; sometimes an operator then asks for a probe. */
static void
start_stray (Simulation *self)
{
  TeamNode *node = some_node (self);
  g_autofree char *name = g_strdup_printf ("g%u-%u", draw (self, N_GROUPS), draw (self, N_RESOURCES)), *object = g_strconcat ("resource:", name, NULL);

  if (!node->is_on || team_resource (self->team, node->number, name) == NULL)
    return;
  team_stray (self->team, node->number, name, draw (self, 4) == 0 ? CS_PROBE_PARTIAL : CS_PROBE_RUNNING);
  if (draw (self, 2) == 0)
    call (self, object, "Probe", NULL, NULL);
}

static void
hang_probes (Simulation *self)
{
  some_node (self)->is_mute = draw (self, 3) == 0;
}

static void (*const moves[]) (Simulation *self) = {
  call_group, call_group, call_group, move_group, move_group, move_group, call_resource, call_resource, call_node, call_node, configure, configure, prefer, prefer, confirm_down,
  confirm_down, confirm_down, hurt, hurt, hurt, mend, mend, mend, stall, break_resource, fail_resource, fail_resource, jam_resource, start_stray, start_stray, hang_probes,
};

/* All machines run, all nets are whole, nothing is broken. */
static void
mend_all (Simulation *self)
{
  Team *team = self->team;

  team_note (team, "quiet");
  for (guint i = 0; i < team->n_nodes; i++)
    {
      TeamNode *node = &team->nodes[i];

      g_hash_table_remove_all (node->stuck);
      team_thaw (team, i + 1);
      if (!node->is_connected)
        team_reconnect (team, i + 1);

      g_hash_table_remove_all (node->broken);
      g_hash_table_remove_all (node->refused);
      node->stall_until_us = 0;
      node->is_mute = FALSE;
      if (!node->is_on)
        team_power_on (team, i + 1);
      else if (node->engine == NULL)
        team_start_service (team, i + 1);
    }
  team_run (team, 30000);
  /* A node that returned while it was being fenced is fenced once more. That must end before it is switched on. */
  if (has_two (self->story) && !(team->nodes[0].is_on && team->nodes[1].is_on))
    team_run (team, 60000);
  for (guint i = 0; i < team->n_nodes; i++) /* one that was being cut off at the end */
    if (!team->nodes[i].is_on)
      team_power_on (team, i + 1);
  for (guint i = 0; i < team->n_nodes; i++) /* who was counted as stopped comes in with its next service */
    if (team->nodes[i].engine == NULL || g_str_equal (cs_node_get_state (cs_model_get_node (team->nodes[i].model, team->nodes[i].id)), "joining"))
      {
        if (team->nodes[i].engine != NULL)
          team_kill_service (team, i + 1);
        team_start_service (team, i + 1);
      }
  team_run (team, 30000);
}

static void
come_to_rest (Simulation *self)
{
  Team *team = self->team;

  mend_all (self);
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *object = g_strdup_printf ("node:n%u", i + 1);

      team_do (team, 1, object, "Resume", NULL, NULL);
      team_do (team, 1, object, "Start", NULL, NULL);
    }
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *object = g_strdup_printf ("group:g%u", i);

      team_do (team, 1, object, "Release", NULL, NULL);
      team_run (team, 100);
      team_do (team, 1, object, "Online", NULL, NULL);
    }
  team_run (team, 600 * 1000);
}

static void
protect (Simulation *self)
{
  Team *team = self->team;

  team->fence_ms = 100 + draw (self, 4000);
  if (team->fence_ms % 4 == 0) /* longer than a lease */
    team->fence_ms *= 6;
  team->fence_boot_ms = draw (self, 2) * (1000 + draw (self, 5000));
  team_do (team, 1, "cluster", "CreateFenceDevice", g_variant_new_parsed ("('switch', 'fence_apc', @a{sv} {})"), NULL);
  for (guint i = 0; i < team->n_nodes; i++)
    {
      g_autofree char *node = g_strdup_printf ("node:n%u", i + 1);

      team_do (team, 1, node, "SetFenceLevels", g_variant_new_parsed ("([['switch']],)"), NULL);
    }
}

static void
begin (Simulation *self)
{
  Team *team = self->team;

  team->chaos = self->story->seed;
  team->gossip_ms = 1 + draw (self, 20);
  team->apply_ms = 1 + draw (self, 20);
  team->has_leases = self->story->mutation != TEAM_ENDLESS_LEASES;
  team->watchdog_ms = (draw (self, 4) > 0 || self->story->mutation == TEAM_LATE_WATCHDOGS) && team->has_leases ? 5000 : 0;
  team->late_ms = self->story->mutation == TEAM_LATE_WATCHDOGS ? 60000 : 0;
  team->has_probes = self->story->seed >= 1000 && self->story->seed % 3 != 0; /* the seeds that once showed a fault keep their stories */
  team->has_reviews = team->has_probes && self->story->seed % 2 == 0;
  team_start_all (team);
  if (has_two (self->story))
    protect (self);
  for (guint i = 0; i < N_GROUPS; i++)
    {
      g_autofree char *group = g_strdup_printf ("g%u", i), *object = g_strconcat ("group:", group, NULL);

      team_make (team, group, N_RESOURCES);
      team_do (team, 1, object, "Move", team_path (team, team->nodes[i % team->n_nodes].name), NULL);
      team_run (team, 200);
      team_do (team, 1, object, "Online", NULL, NULL);
    }
  team_run (team, 3000);
}

/* A test build aborts if the list for the changed groups differs from the list for all of them. */
static void
list_problems (TeamNode *node)
{
  if (node->engine != NULL && !node->is_frozen)
    cs_problem_watch_refresh (node->engine);
}

/* Runs a story. Returns what rule was broken, or NULL; @hash: (out) (optional): of all that happened; @trace: (out) (optional): the same in words. */
char *
team_simulation_run (const Story *story,
                     guint64         *hash,
                     char           **trace)
{
  Simulation self = { NULL, story, story->seed };
  guint n_nodes = 3 + draw (&self, 3);
  g_autoptr(Team) team = team_new (has_two (story) ? 2 : n_nodes);

  self.team = team;
  if (trace != NULL)
    team->trace = g_string_new (NULL);
  begin (&self);
  for (guint i = 0; i < story->steps && team->violation == NULL; i++)
    {
      if (story->skips != NULL && g_hash_table_contains (story->skips, GUINT_TO_POINTER (i)))
        continue;
      self.state = story->seed * 1000003 + i;
      team->chaos = ~self.state;
      moves[draw (&self, G_N_ELEMENTS (moves) - (team->has_probes ? 0 : N_PROBE_MOVES))](&self);
      team_run (team, draw (&self, 4) == 0 ? draw (&self, 12000) : draw (&self, 300));
      team_check_calls (team, FALSE);
      list_problems (&team->nodes[story->seed % team->n_nodes]);
    }
  if (team->violation == NULL)
    come_to_rest (&self);
  if (team->violation == NULL)
    team_check_end (team);
  if (hash != NULL)
    *hash = team->hash;
  if (trace != NULL)
    *trace = g_strdup (team->trace->str);
  return g_steal_pointer (&team->violation);
}
