/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-servers.h"

/* The rules of --health: the more an action destroys, the more evidence it needs. They judge the orders to the monitors
 * by the simulated truth, and never by the result of a check. Each violation begins with the name of its rule. */

/* The cluster may act on a fault for this long after its end, and may not know of it for this long after its start. */
#define LAG_US (8 * SIM_S)
/* Likewise for what other nodes observe, and for a lost node. */
#define OUTSIDE_LAG_US (20 * SIM_S)
/* These count from the last change of any fault. */
#define REPORT_US (45 * SIM_S)
#define RECOVERY_US (60 * SIM_S)

static SimSite *
get_site (const SimServer *server)
{
  return &server->node->sim->sites->sites[server->kind];
}

static gboolean
is_recent (const Sim *sim, gint64 at, gint64 lag_us)
{
  return at != 0 && sim->now - at <= lag_us;
}

static gboolean
had (const SimServer *server, SimAilment ailment)
{
  return is_recent (server->node->sim, server->seen_at[ailment], ailment == SIM_FIREWALL ? OUTSIDE_LAG_US : LAG_US);
}

static gboolean
answers (const SimServer *server)
{
  return sim_server_get_ailment (server) == SIM_WELL || sim_server_get_ailment (server) == SIM_FLAKY;
}

static gboolean
has_lease (const SimNode *node)
{
  return node->machine != NULL && node->machine->lease_us > node->sim->now + node->offset_us;
}

static gboolean
was_lost (const SimNode *node)
{
  return !has_lease (node) || is_recent (node->sim, node->sim->sites->lost_at[node->number], OUTSIDE_LAG_US);
}

static gboolean
is_stuck (const SimServer *server)
{
  const TeamMonitor *monitor = sim_server_get_monitor (server);

  return monitor != NULL && monitor->state == MONITOR_STOPPING && had (server, SIM_NO_STOP);
}

/* Whether an operator, a lost node or the evacuation before a fencing explains a clean stop. */
static gboolean
must_leave (const SimServer *server)
{
  return is_recent (server->node->sim, get_site (server)->asked_at, OUTSIDE_LAG_US) || was_lost (server->node)
         || is_stuck (sim_server_get (server->node, SIM_WEB)) || is_stuck (sim_server_get (server->node, SIM_PROXY));
}

static void
violate (const SimServer *server, const char *what)
{
  sim_violate (server->node->sim, "%s: %s on %u %s", what, sim_site_specs[server->kind].server, server->node->number,
               sim_ailment_to_string (sim_server_get_ailment (server)));
}

/* The node of @server can learn of an admission before the returning node does, and before the next look. */
static gboolean
sees_node_return (const SimServer *server)
{
  const Sim *sim = server->node->sim;

  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      const SimNode *node = &sim->nodes[i];
      CsNode *seen = node->replica != NULL && node->part == 0 && sim->sites->is_lost[i]
                       ? cs_model_get_node (server->node->machine->host->model, node->machine->host->id)
                       : NULL;

      if (seen != NULL && cs_node_is_admitted (seen) && seen->incarnation != sim->sites->incarnations[i])
        return TRUE;
    }
  return FALSE;
}

/* An action that has not helped is not repeated while nothing changes. Errors and a closed port are different faults,
 * and each gets its own try elsewhere. */
static void
count_interruption (SimServer *server, SimCount count)
{
  SimSite *site = get_site (server);
  guint *times = count == SIM_COUNT_PORT_LEFT ? &site->escapes : &site->interruptions;

  server->node->sim->counts[count]++;
  if (++*times > 1 && !sees_node_return (server))
    violate (server, "damping: clients are interrupted again although nothing has changed");
}

/* A server that begins to answer with errors gets one try elsewhere. If the errors begin only on a new node, the server
 * may still work on another, so each node can be tried once. */
static void
count_stop_for_errors (SimServer *server)
{
  SimSite *site = get_site (server);
  gint64 now = server->node->sim->now;

  if (server->well_at >= site->arrived_at)
    site->broken_at = now;
  else if (site->broken_at < site->served_at && server->tried_at < site->changed_at)
    site->interruptions = 0;
  server->tried_at = now;
  count_interruption (server, SIM_COUNT_ERRORS_LEFT);
}

void
sim_harm_note_change (Sim *sim, SimSiteKind kind)
{
  sim->sites->sites[kind].changed_at = sim->now;
  sim->sites->sites[kind].interruptions = 0;
  sim->sites->sites[kind].escapes = 0;
}

void
sim_harm_check_server_order (SimServer *server, const CsOrder *order)
{
  Sim *sim = server->node->sim;
  const TeamMonitor *monitor = sim_server_get_monitor (server);

  if (order->kind == CS_ORDER_ONLINE)
    server->failed_start_at = sim_server_has (server, SIM_NO_START) ? sim->now : 0;
  if (!has_lease (server->node) || (order->kind != CS_ORDER_OFFLINE && order->kind != CS_ORDER_TERMINATE))
    return;
  if (order->kind == CS_ORDER_TERMINATE && monitor->state == MONITOR_STOPPING && !monitor->is_failing
      && !is_stuck (server) && !was_lost (server->node))
    violate (server, "kill: a clean stop is cut short");
  if (!sim_checks_is_running (server))
    return;
  if (sim_server_has (server, SIM_HUNG) || is_recent (sim, server->seen_at[SIM_HUNG], SIM_S))
    sim->counts[SIM_COUNT_HUNG_KILLED]++;
  else if (order->kind == CS_ORDER_TERMINATE && !was_lost (server->node))
    violate (server, "kill: the server does not hang");
  else if (must_leave (server) || sim_server_has (server, SIM_DEAF))
    return;
  else if (server->kind == SIM_WEB && had (server, SIM_ERRORS))
    count_stop_for_errors (server);
  else if (server->kind == SIM_WEB && had (server, SIM_FIREWALL))
    count_interruption (server, SIM_COUNT_PORT_LEFT);
  else
    violate (server, "stop: no start could cure the server");
}

/* The address leaves the instance @server. */
static void
check_departure (SimServer *server)
{
  Sim *sim = server->node->sim;
  CsGroup *group = cs_model_get_group (server->node->machine->host->model, sim_site_specs[server->kind].address_group);
  guint64 to = g_ascii_strtoull (cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO), NULL, 10);
  const SimServer *target = &get_site (server)->servers[to];

  if (must_leave (server) || had (server, SIM_DEAD) || had (server, SIM_HUNG) || had (server, SIM_DEAF))
    return;
  if (!is_recent (sim, server->unwell_at, LAG_US) && !had (server, SIM_FIREWALL))
    violate (server, "move: the address leaves an instance without a cause");
  else if (to == 0)
    violate (server, "move: the address is removed, and goes nowhere");
  else if (!is_recent (sim, target->well_at, LAG_US) && !answers (target))
    violate (target, "move: the address goes to an instance that does no better");
  else
    count_interruption (server, SIM_COUNT_ADDRESS_MOVED);
}

/* The group of @server arrives from another node. */
static void
check_standby (SimServer *server)
{
  Sim *sim = server->node->sim;
  const SimSite *site = get_site (server);

  for (guint32 i = 1; i <= sim->n_nodes && !is_recent (sim, site->asked_at, OUTSIDE_LAG_US); i++)
    {
      const SimServer *other = &site->servers[i];

      if (other == server || i == site->holder || was_lost (other->node))
        continue;
      sim->counts[SIM_COUNT_STANDBY_AVOIDED] += other->failed_start_at != 0;
      if (server->failed_start_at != 0 && !other->has_suffered)
        violate (server, "standby: the group goes where its last start failed, while a healthy node is free");
    }
}

void
sim_harm_check_address_order (SimServer *server, const CsOrder *order)
{
  Sim *sim = server->node->sim;
  SimSite *site = get_site (server);
  const SimServer *last = &site->servers[site->holder];
  const TeamMonitor *monitor = server->kind == SIM_WEB ? sim_server_get_monitor (last) : NULL;

  if ((order->kind == CS_ORDER_OFFLINE || order->kind == CS_ORDER_TERMINATE) && server->kind == SIM_PROXY
      && sim_server_get_address_state (server) == MONITOR_UP)
    check_departure (server);
  if (order->kind != CS_ORDER_ONLINE || last == server)
    return;
  if (sim_server_get_address_state (last) != MONITOR_DOWN || (monitor != NULL && monitor->state != MONITOR_DOWN))
    violate (last, "the group runs twice");
  if (server->kind == SIM_WEB)
    check_standby (server);
  site->holder = server->node->number;
  site->arrived_at = sim->now;
}

/* A node that is cut off cannot know which side has failed. */
void
sim_harm_check_fencing (SimNode *target)
{
  Sim *sim = target->sim;
  gboolean is_needed = was_lost (target) || sim_here->node->part != 0;

  for (SimSiteKind kind = 0; kind < SIM_N_SITES && !is_needed; kind++)
    {
      const SimSite *site = &sim->sites->sites[kind];
      gboolean has_left = site->holder != target->number && !is_recent (sim, site->arrived_at, LAG_US)
                          && sim_server_get_address_state (&site->servers[site->holder]) == MONITOR_UP;

      is_needed = had (&site->servers[target->number], SIM_NO_STOP) && !has_left;
      sim->counts[SIM_COUNT_STUCK_FENCED] += is_needed;
    }
  if (!is_needed)
    sim_violate (sim, "fence: %u is not lost, and nothing waits for a failed stop there", target->number);
}

static void
follow_node (SimNode *node)
{
  SimSites *sites = node->sim->sites;
  CsNode *here = node->replica != NULL ? cs_model_get_node (node->machine->host->model, node->machine->host->id) : NULL;
  gboolean is_lost = here == NULL || !cs_node_is_admitted (here) || node->part != 0 || !has_lease (node);
  gboolean has_changed =
    is_lost != sites->is_lost[node->number] || (!is_lost && here->incarnation != sites->incarnations[node->number]);

  for (SimSiteKind kind = 0; kind < SIM_N_SITES && has_changed; kind++)
    sim_harm_note_change (node->sim, kind);
  sites->is_lost[node->number] = is_lost;
  if (is_lost)
    sites->lost_at[node->number] = node->sim->now;
  else
    sites->incarnations[node->number] = here->incarnation;
}

static void
follow_server (SimServer *server)
{
  Sim *sim = server->node->sim;
  SimAilment ailment = sim_server_get_ailment (server);

  for (SimAilment each = SIM_SLOW; each < SIM_N_AILMENTS; each++)
    if (each == ailment || sim_server_has (server, each))
      server->seen_at[each] = sim->now;
  server->well_at = answers (server) ? sim->now : server->well_at;
  server->unwell_at = ailment != SIM_WELL ? sim->now : server->unwell_at;
  /* The record of a failed start is lost with its node. */
  if (sim->sites->is_lost[server->node->number] && is_recent (sim, server->failed_start_at, OUTSIDE_LAG_US))
    server->failed_start_at = 0;
  if (answers (server) && !sim_server_has (server, SIM_FIREWALL) && server->node->part == 0
      && sim_server_get_address_state (server) == MONITOR_UP)
    get_site (server)->served_at = sim->now;
}

static void
check_report (SimServer *server, SimNode *asked)
{
  const SimSiteSpec *spec = &sim_site_specs[server->kind];
  const TeamCall *call = sim_operator_call (asked, "cluster", "GetProblems", NULL, NULL);
  g_autoptr (GVariant) problems = g_variant_get_child_value (call->result, 0);

  get_site (server)->reported_at = asked->sim->now;
  asked->sim->counts[SIM_COUNT_OUTAGE_REPORTED]++;
  for (gsize i = 0; i < g_variant_n_children (problems); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (problems, i);
      const char *id = "";

      g_variant_lookup (problem, "id", "&s", &id);
      if (strstr (id, "standby") == NULL
          && (strstr (id, spec->group) != NULL || strstr (id, spec->address_group) != NULL
              || strstr (id, spec->server) != NULL))
        return;
    }
  violate (server, "report: no problem shows a lasting outage");
}

/* Whether nothing has been wrong with the node of @server since @from. */
static gboolean
is_clean_since (const SimServer *server, gint64 from)
{
  for (SimAilment ailment = SIM_SLOW; ailment < SIM_N_AILMENTS; ailment++)
    if (server->seen_at[ailment] >= from && (ailment != SIM_DEAD || server->kind == SIM_PROXY))
      return FALSE;
  return server->node->sim->sites->lost_at[server->node->number] < from;
}

/* Whether the cluster should leave the outage of the holder @server alone, or has made its one try elsewhere. */
static gboolean
may_stay_down (const SimServer *server)
{
  const SimSite *site = get_site (server);
  SimAilment ailment = sim_server_get_ailment (server);
  gboolean has_tried = site->arrived_at + OUTSIDE_LAG_US > site->served_at;

  if (ailment == SIM_WELL || ailment == SIM_FLAKY)
    return sim_server_has (server, SIM_FIREWALL) && has_tried;
  return server->kind == SIM_WEB && (ailment <= SIM_CLOSED || (ailment == SIM_ERRORS && has_tried));
}

static void
check_outage (Sim *sim, SimSite *site)
{
  SimServer *holder = &site->servers[site->holder];
  gint64 since = MAX (site->served_at, site->changed_at);
  /* The problem of a flaky check ends just as the checks from outside resume. */
  gint64 report_at = MAX (since + REPORT_US, site->steadied_at + OUTSIDE_LAG_US);
  /* Errors that follow other misses count as flaky for a minute, which begins only when the check sees them. */
  gint64 recover_at = MAX (since, site->steadied_at) + RECOVERY_US + (sim_checks_is_unsteady (holder) ? LAG_US : 0);
  guint n_present = 0;

  for (guint32 i = 1; i <= sim->n_nodes; i++)
    n_present += !sim->sites->is_lost[i];
  for (guint32 i = 1; i <= sim->n_nodes && site->holder != 0 && 2 * n_present > sim->n_nodes; i++)
    {
      if (sim->now > report_at && site->reported_at < since && !sim->sites->is_lost[i])
        check_report (holder, &sim->nodes[i]);
      /* Outside checks do not stop a healthy server for a node on which it has just failed to start. */
      if (sim_server_get_ailment (holder) == SIM_WELL && site->servers[i].failed_start_at != 0)
        continue;
      if (sim->now > recover_at && !may_stay_down (holder)
          && is_clean_since (&site->servers[i], site->served_at - OUTSIDE_LAG_US)
          && !(holder->node->replica != NULL && sees_node_return (holder)))
        violate (holder, "recovery: the site stays down while a healthy node is free");
    }
}

void
sim_harm_look (Sim *sim)
{
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      follow_node (&sim->nodes[i]);
      for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
        follow_server (sim_server_get (&sim->nodes[i], kind));
    }
  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    check_outage (sim, &sim->sites->sites[kind]);
}
