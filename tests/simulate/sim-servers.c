/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-object-keys.h"
#include "sim-servers.h"

/* The stories of --health: two sites with default settings, and what goes wrong with their servers. */

/* All checks have passed by then, also those from outside. */
#define FIRST_US (40 * SIM_S)
#define LAST_US (140 * SIM_S)
#define CALM_US (220 * SIM_S)
#define LOOK_US (250 * SIM_MS)
/* A flaky server pauses after so many errors. Otherwise nobody could tell it from a broken one. */
#define STREAK_MAX 6
#define RESTART_THRESHOLD 3

/* The number of a fault is the sum of an ailment, these flags and random higher bits. SIM_WELL is an operator's move.
 */
enum
{
  AILMENT_MASK = 15,
  OF_PROXY = 16,
  ON_HOLDER = 32,
  EVERYWHERE = 64,
  RANDOM_SHIFT = 7,
};

const SimSiteSpec sim_site_specs[SIM_N_SITES] = {
  [SIM_WEB] = { "web", "httpd", "web", "webip", "192.0.2.80", 80, 2000 },
  [SIM_PROXY] = { "proxy", "haproxy", "front", "frontip", "192.0.2.81", 81, 1000 },
};

static void
add_fault (SimStory *story, SimRandom *random, gint64 at, SimFaultKind kind, guint32 node, guint what)
{
  story->faults[story->n_faults++] = (SimFault){ at, kind, node, sim_random_next (random) << RANDOM_SHIFT | what };
}

static void
draw_ailment (SimStory *story, SimRandom *random, gint64 at, guint32 node)
{
  static const guint scopes[] = { ON_HOLDER, ON_HOLDER, ON_HOLDER, 0, EVERYWHERE, EVERYWHERE };
  guint ailment = sim_random_draw (random, SIM_N_AILMENTS);
  guint where = scopes[sim_random_draw (random, G_N_ELEMENTS (scopes))];

  where |= sim_random_hits (random, 500) ? OF_PROXY : 0;
  add_fault (story, random, at, SIM_FAULT_SERVER, node, ailment | where);
  if (ailment >= SIM_NO_START)
    add_fault (story, random, at + SIM_S, SIM_FAULT_SERVER, node,
               (ailment == SIM_NO_START ? SIM_DEAD : SIM_HUNG) | where);
}

/* The network and the disks are good, so that the rules can demand much. */
void
sim_servers_draw (SimStory *story)
{
  static const guint sizes[] = { 2, 3, 3, 3, 4 };
  static const SimFaultKind losses[] = { SIM_FAULT_POWER, SIM_FAULT_POWER, SIM_FAULT_ISOLATE, SIM_FAULT_KILL };
  SimRandom random = { story->seed };
  gint64 first = FIRST_US;

  story->n_nodes = story->n_voters = sizes[sim_random_draw (&random, G_N_ELEMENTS (sizes))];
  story->delay_us = sim_random_spread (&random, 200, 5 * SIM_MS);
  story->disk_low_us = 500;
  story->disk_high_us = sim_random_spread (&random, SIM_MS, 20 * SIM_MS);
  story->call_us = 20 * SIM_S;
  story->fence_levels = 1;
  story->calm_at = CALM_US;
  story->end_at = CALM_US + 10 * SIM_S;
  /* A move to n2 fails, and the operator brings the group back. */
  if (sim_random_hits (&random, 250))
    {
      add_fault (story, &random, first, SIM_FAULT_SERVER, 2, SIM_NO_START);
      add_fault (story, &random, first + SIM_MS, SIM_FAULT_SERVER, 2, SIM_WELL);
      add_fault (story, &random, first + 15 * SIM_S, SIM_FAULT_SERVER, 1, SIM_WELL);
      first += 35 * SIM_S;
    }
  for (gint64 left = sim_random_spread (&random, 2, 12); left > 0; left--)
    {
      gint64 at = first + (gint64) sim_random_draw (&random, LAST_US - first);
      guint32 node = 1 + sim_random_draw (&random, story->n_nodes);
      SimFaultKind loss = losses[sim_random_draw (&random, G_N_ELEMENTS (losses))];

      if (sim_random_hits (&random, 850))
        {
          draw_ailment (story, &random, at, node);
          continue;
        }
      add_fault (story, &random, at, loss, node, 0);
      if (loss == SIM_FAULT_ISOLATE)
        add_fault (story, &random, at + sim_random_spread (&random, 5 * SIM_S, 75 * SIM_S), SIM_FAULT_JOIN, node, 0);
    }
}

void
sim_servers_open (Sim *sim)
{
  sim->sites = g_new0 (SimSites, 1);
  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    for (guint32 i = 0; i <= sim->n_nodes; i++)
      sim->sites->sites[kind].servers[i] = (SimServer){ &sim->nodes[i], kind };
  sim_queue_push (&sim->queue, LOOK_US, SIM_SERVER_LOOK, 0, 0);
}

/* After all machines have been freed. */
void
sim_servers_close (Sim *sim)
{
  for (SimSiteKind kind = 0; kind < SIM_N_SITES && sim->sites != NULL; kind++)
    for (guint32 i = 1; i <= sim->n_nodes; i++)
      g_free (sim_server_get (&sim->nodes[i], kind)->id);
  g_clear_pointer (&sim->sites, g_free);
}

static void
add_resource (CsTransaction *transaction, const char *id, const char *type, const char *group)
{
  cs_engine_set (transaction, CS_OBJECT_GROUP, group, "Name", g_variant_new_string (group));
  cs_engine_set (transaction, CS_OBJECT_GROUP, group, "PersistentState", g_variant_new_boolean (TRUE));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Name", g_variant_new_string (id));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Type", g_variant_new_string (type));
  cs_engine_set (transaction, CS_OBJECT_RESOURCE, id, "Group", g_variant_new_string (group));
}

void
sim_servers_add (const SimStory *story, CsTransaction *transaction)
{
  cs_transaction_set (transaction, "/cluster/Name", g_variant_new_string ("test"));
  cs_transaction_set (transaction, "/cluster/OnStopFailure", g_variant_new_string ("fence"));
  for (const SimSiteSpec *spec = sim_site_specs; spec < sim_site_specs + SIM_N_SITES; spec++)
    {
      add_resource (transaction, spec->server, "app", spec->group);
      add_resource (transaction, spec->address, "vip", spec->address_group);
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, spec->address, "private/Address",
                     g_variant_new_string (spec->ip));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, spec->server, "HealthCheck",
                     g_variant_new_printf ("http://:%u/", spec->port));
      cs_engine_set (transaction, CS_OBJECT_RESOURCE, spec->server, "HealthCheckIntervalMs",
                     g_variant_new_uint32 (spec->interval_ms));
    }
  cs_transaction_set (transaction, "/resources/httpd/DependencyExpression", g_variant_new_string ("webip"));
  cs_transaction_set (transaction, "/groups/proxy/Clone", g_variant_new_boolean (TRUE));
  cs_transaction_set (transaction, "/groups/front/DependsOn", g_variant_new_parsed ("{'proxy': 'same-node'}"));
  if (story->seed % 2 == 0)
    cs_transaction_set (transaction, "/groups/web/PreferredOwners", g_variant_new_parsed ("['1', '2']"));
}

static void
set_member (GHashTable *set, const char *name, gboolean is_member)
{
  if (is_member)
    g_hash_table_add (set, g_strdup (name));
  else
    g_hash_table_remove (set, name);
}

static void
tell_monitor (SimServer *self)
{
  TeamNode *host = self->node->machine->host;

  set_member (host->broken, sim_site_specs[self->kind].server, sim_server_has (self, SIM_NO_START));
  set_member (host->stuck, sim_site_specs[self->kind].server, sim_server_has (self, SIM_NO_STOP));
}

static void
order_cb (TeamNode *host, const CsOrder *order)
{
  SimNode *node = ((SimMachine *) host->team->user_data)->node;
  CsResource *resource = cs_model_get_resource (host->model, order->resource_id);

  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    {
      SimServer *server = sim_server_get (node, kind);

      if (g_str_equal (order->resource_id, sim_site_specs[kind].address))
        sim_harm_check_address_order (server, order);
      if (order->kind == CS_ORDER_PROBE || !g_str_equal (cs_resource_get_name (resource), sim_site_specs[kind].server))
        continue;
      if (server->id == NULL)
        server->id = g_strdup (order->resource_id);
      sim_harm_check_server_order (server, order);
      server->starts += order->kind == CS_ORDER_ONLINE;
      if (order->kind == CS_ORDER_ONLINE)
        server->until[SIM_HUNG] = server->until[SIM_DEAF] = 0;
      sim_server_get_monitor (server)->offline_ms = node->sim->story->seed % 5 == 0 ? 3000 : 0;
      tell_monitor (server);
      sim_checks_order (server, order);
    }
}

void
sim_servers_equip (SimMachine *machine)
{
  machine->team->on_order = order_cb;
  team_add_type (machine->team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>, 'Properties': "
                                "<[('Address', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'Address')]>}");
  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    sim_server_get (machine->node, kind)->until[SIM_NO_STOP] = 0;
}

static void
afflict (SimServer *self, SimAilment ailment, gint64 until, guint error_rate)
{
  Sim *sim = self->node->sim;
  TeamMonitor *monitor = sim_server_get_monitor (self);
  gboolean is_of_process = ailment >= SIM_HUNG && ailment <= SIM_DEAD;

  if (is_of_process && (monitor == NULL || monitor->state != MONITOR_UP || self->node->replica == NULL))
    return;
  sim_note (sim, "truth: %s on %u %s, until %.1f", sim_site_specs[self->kind].server, self->node->number,
            sim_ailment_to_string (ailment), is_of_process ? 0 : (double) until / SIM_S);
  for (SimAilment other = SIM_SLOW; other <= SIM_FLAKY && ailment <= SIM_FLAKY; other++)
    self->until[other] = 0;
  self->has_suffered = TRUE;
  self->seen_at[ailment] = sim->now;
  self->error_rate = ailment == SIM_FLAKY ? error_rate : self->error_rate;
  if (ailment != SIM_DEAD)
    {
      self->until[ailment] = is_of_process ? G_MAXINT64 : until;
      return;
    }
  sim_machine_enter (self->node->machine);
  sim_checks_end (self);
  team_monitor_fail (self->node->machine->host, monitor);
}

void
sim_servers_strike (Sim *sim, const SimFault *fault)
{
  SimRandom random = { fault->number };
  SimAilment ailment = fault->number & AILMENT_MASK;
  SimSiteKind kind = fault->number & OF_PROXY ? SIM_PROXY : SIM_WEB;
  SimSite *site = &sim->sites->sites[kind];
  SimNode *node = &sim->nodes[fault->node];
  gint64 until = sim->now + sim_random_spread (&random, 4 * SIM_S, 400 * SIM_S);
  guint error_rate = 100 + sim_random_draw (&random, 400);
  g_autofree char *group = g_strconcat ("group:", sim_site_specs[kind].address_group, NULL);

  sim_harm_look (sim); /* a server may have been well only since the last look */
  sim_harm_note_change (sim, kind);
  for (guint32 i = 1; i <= sim->n_nodes && ailment != SIM_WELL; i++)
    if ((fault->number & EVERYWHERE) || i == (fault->number & ON_HOLDER ? site->holder : fault->node))
      afflict (&site->servers[i], ailment, MIN (until, sim->story->calm_at), error_rate);
  if (ailment != SIM_WELL || !sim_operator_reaches (node))
    return;
  site->asked_at = sim->now;
  sim_operator_call (node, group, "Move", team_path (node->machine->team, node->machine->host->name), NULL);
}

/* The cluster restarts no process beyond RestartThreshold, and none if all instances have its fault. Such a process
 * recovers by itself when everything is mended. Any other one stays as it is until the cluster restarts it. */
static void
mend_processes (Sim *sim, SimSiteKind kind)
{
  SimServer *servers = sim->sites->sites[kind].servers;
  gboolean is_shared = kind == SIM_PROXY;

  for (guint32 i = 1; i <= sim->n_nodes; i++)
    is_shared &= sim_server_has (&servers[i], SIM_HUNG) || sim_server_has (&servers[i], SIM_DEAF);
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    for (SimAilment ailment = SIM_HUNG; ailment <= SIM_DEAF && (is_shared || servers[i].starts > RESTART_THRESHOLD);
         ailment++)
      servers[i].until[ailment] = MIN (servers[i].until[ailment], sim->now);
}

void
sim_servers_look (Sim *sim)
{
  for (SimSiteKind kind = 0; kind < SIM_N_SITES && sim->is_healed; kind++)
    mend_processes (sim, kind);
  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    for (guint32 i = 1; i <= sim->n_nodes; i++)
      {
        SimServer *server = sim_server_get (&sim->nodes[i], kind);

        for (SimAilment ailment = SIM_SLOW; ailment < SIM_N_AILMENTS; ailment++)
          if (server->until[ailment] != 0 && server->until[ailment] <= sim->now)
            {
              server->until[ailment] = 0;
              sim_harm_note_change (sim, kind);
            }
        if (server->node->machine != NULL)
          tell_monitor (server);
      }
  sim_harm_look (sim);
  sim_queue_push (&sim->queue, sim->now + LOOK_US, SIM_SERVER_LOOK, 0, 0);
}

/* In the end, both sites serve and every instance is healthy. Returns what is not so, or NULL. */
char *
sim_servers_find_unrest (SimNode *node)
{
  SimAilment ailment = sim_server_get_ailment (sim_server_get (node, SIM_PROXY));

  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    {
      const CsGroup *group = cs_model_get_group (node->machine->host->model, sim_site_specs[kind].address_group);

      if (node->sim->sites->sites[kind].served_at < node->sim->now - LOOK_US || group->state != CS_GROUP_ONLINE)
        return g_strdup_printf ("%s does not serve in the end", group->id);
    }
  return ailment != SIM_WELL
           ? g_strdup_printf ("the proxy on %u %s in the end", node->number, sim_ailment_to_string (ailment))
           : NULL;
}

SimServer *
sim_server_get (SimNode *node, SimSiteKind kind)
{
  return &node->sim->sites->sites[kind].servers[node->number];
}

/* Returns NULL if the server has had no order since the machine booted. */
TeamMonitor *
sim_server_get_monitor (const SimServer *self)
{
  return self->node->machine != NULL && self->id != NULL
           ? g_hash_table_lookup (self->node->machine->host->monitors, self->id)
           : NULL;
}

MonitorState
sim_server_get_address_state (const SimServer *self)
{
  const SimMachine *machine = self->node->machine;
  const TeamMonitor *monitor =
    machine != NULL ? g_hash_table_lookup (machine->host->monitors, sim_site_specs[self->kind].address) : NULL;

  return monitor != NULL ? monitor->state : MONITOR_DOWN;
}

gboolean
sim_server_has (const SimServer *self, SimAilment ailment)
{
  return self->until[ailment] != 0 && (ailment < SIM_HUNG || ailment > SIM_DEAD || sim_checks_is_running (self));
}

/* Returns the ailment that decides how the server answers on its own node. */
SimAilment
sim_server_get_ailment (const SimServer *self)
{
  SimAilment ailment = SIM_DEAF;

  if (!sim_checks_is_running (self))
    return SIM_DEAD;
  while (ailment > SIM_WELL && !sim_server_has (self, ailment))
    ailment--;
  return ailment;
}

/* Any answer to an invalid request passes. */
CsHealthAnswer
sim_server_answer (SimServer *self, gboolean is_invalid)
{
  SimAilment ailment = sim_server_get_ailment (self);

  if (ailment == SIM_DEAD || ailment == SIM_DEAF)
    return CS_ANSWER_REFUSED;
  if (ailment == SIM_HUNG || ailment == SIM_SATURATED || ailment == SIM_STORAGE)
    return CS_ANSWER_TIMED_OUT;
  if (ailment == SIM_WELL || is_invalid)
    return CS_ANSWER_PASSED;
  if (ailment != SIM_FLAKY)
    return ailment == SIM_SLOW ? CS_ANSWER_TIMED_OUT : ailment == SIM_CLOSED ? CS_ANSWER_CLOSED : CS_ANSWER_MISSED;
  self->error_streak = self->error_streak < STREAK_MAX && sim_random_hits (&self->node->sim->random, self->error_rate)
                         ? self->error_streak + 1
                         : 0;
  return self->error_streak > 0 ? CS_ANSWER_MISSED : CS_ANSWER_PASSED;
}

const char *
sim_ailment_to_string (SimAilment ailment)
{
  static const char *const texts[SIM_N_AILMENTS] = {
    "is healthy", "is slow",         "is saturated", "waits for storage", "answers 503",  "answers errors", "is flaky",
    "hangs",      "does not listen", "does not run", "has a closed port", "cannot start", "cannot stop",
  };

  return texts[ailment];
}
