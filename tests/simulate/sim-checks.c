/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-private.h"
#include "cs-checker.h"
#include "cs-observation.h"
#include "cs-process-sockets.h"
#include "cs-storage-watch.h"
#include "sim-servers.h"

/* Runs the product's checker and diagnosis against the simulated servers, in the place of cs-hosted-checks.c. It
 * answers their requests and their questions about processes, and the checks from outside. A server's process ID is its
 * port. */

#define ANSWER_MS 2
#define POLL_MS 250
#define HANDSHAKE_MS 1500
#define REPEAT_MS 250
#define START_LIMIT_US (180 * SIM_S)

SIM_WRAPS (cs_health_request_start);
SIM_WRAPS (cs_health_request_poke);
SIM_WRAPS (cs_health_request_cancel);
SIM_WRAPS (cs_health_spec_has_lost_address);
SIM_WRAPS (g_random_double_range);
SIM_WRAPS (team_health_start);

struct _SimCheck
{
  GVariant *config;
  CsChecker *checker; /* NULL until the process has started */
  ClusterResource resource;
  CsHealthResult told;
  gint64 alarm_us, progress_us;
};

/* A GRcBox that the team's queue owns. */
struct CsHealthRequest
{
  CsHealthFunc done; /* NULL once it is canceled */
  gpointer user_data;
  SimServer *server;
  gboolean is_invalid, is_secure;
  gint64 deadline_us;
};

typedef struct
{
  guint64 life, ticket;
  GVariant *output;
} Observation;

static SimServer *
find_server (guint port)
{
  return sim_server_get (sim_here->node, port == sim_site_specs[SIM_WEB].port ? SIM_WEB : SIM_PROXY);
}

static gboolean
is_unsteady (const CsHealthResult *result)
{
  return result->is_flaky || result->evidence == CS_EVIDENCE_FLAKY;
}

static void
tell (SimServer *server)
{
  SimCheck *self = server->check;
  SimSite *site = &server->node->sim->sites->sites[server->kind];
  const CsChecker *checker = self->checker;
  CsHealthResult result = { .state = cs_checker_get_state (checker),
                            .acts = checker->has_passed || checker->spec->is_trusted,
                            .message = self->told.message,
                            .passed = checker->has_passed ? checker->spec->id : NULL };
  g_autoptr (GVariant) wire = NULL;
  CsReport *report;

  cs_checker_fill_result (checker, &result);
  if (result.state != self->told.state || result.evidence != self->told.evidence)
    result.message = checker->message;
  wire = g_variant_ref_sink (cs_health_result_to_wire (&result));
  if (is_unsteady (&self->told) && !is_unsteady (&result) && site->holder == server->node->number)
    site->steadied_at = server->node->sim->now;
  if (!cs_health_result_set (&self->told, wire))
    return;
  sim_note (server->node->sim, "check of %s on %u: %s, evidence %u%s", sim_site_specs[server->kind].server,
            server->node->number, cs_health_state_to_string (result.state), result.evidence,
            result.is_flaky ? ", flaky" : "");
  report = cs_report_new (CS_REPORT_CHECK, server->id, sim_server_get_monitor (server)->run);
  report->health = g_steal_pointer (&wire);
  team_report (sim_here->host, report);
}

static void
continue_start (SimServer *server, TeamMonitor *monitor)
{
  SimCheck *self = server->check;
  gint64 now_us = g_get_monotonic_time ();
  gboolean works = sim_server_get_ailment (server) == SIM_SATURATED && now_us >= self->progress_us + SIM_S;

  if (!self->checker->is_starting)
    team_monitor_come_up (sim_here->host, monitor);
  else if (self->checker->misses > 0 && (self->progress_us == 0 || works))
    {
      self->progress_us = now_us;
      team_report (sim_here->host, cs_report_new (CS_REPORT_CHECKPOINT, server->id, monitor->run));
    }
  else if (self->progress_us != 0 && now_us > self->progress_us + START_LIMIT_US)
    sim_violate (server->node->sim, "kill: the start of %s runs into PendingTimeoutMs", server->id);
}

static void set_alarm (SimServer *server, gint64 at_us);

static void
tick_cb (Team *team, TeamNode *host, gpointer data)
{
  SimServer *server = data;
  TeamMonitor *monitor = sim_server_get_monitor (server);
  gint64 now_us = team->now.steady_us, due_us;
  CsChecker *checker;

  if (!sim_checks_is_running (server) || now_us < server->check->alarm_us)
    return;
  checker = server->check->checker;
  if (checker->is_starting && !monitor->awaits_check)
    {
      checker->is_starting = FALSE;
      checker->misses = checker->misses > 0 ? checker->spec->misses : 0;
    }
  tell (server);
  if (monitor->state == MONITOR_STARTING)
    continue_start (server, monitor);
  due_us = cs_checker_tick (checker, now_us);
  set_alarm (server, checker->is_starting ? MIN (due_us, now_us + SIM_S) : due_us);
}

static void
set_alarm (SimServer *server, gint64 at_us)
{
  server->check->alarm_us = at_us;
  if (at_us != G_MAXINT64)
    team_later (sim_here->team, (guint) ((at_us - g_get_monotonic_time () + SIM_MS - 1) / SIM_MS), sim_here->host,
                tick_cb, server, NULL);
}

static void
wake_cb (CsHosted *server)
{
  set_alarm ((SimServer *) server, g_get_monotonic_time ());
}

gboolean
__wrap_team_health_start (TeamNode *host, TeamMonitor *monitor)
{
  static const CsCheckerOwner owner = { wake_cb };

  for (SimSiteKind kind = 0; kind < SIM_N_SITES && sim_here->node->sim->sites != NULL; kind++)
    {
      SimServer *server = sim_server_get (sim_here->node, kind);
      SimCheck *self = server->check;

      if (sim_server_get_monitor (server) != monitor)
        continue;
      self->resource.main_pid = (int) sim_site_specs[kind].port;
      self->checker =
        cs_checker_new (&owner, (CsHosted *) server, &self->resource, cs_health_spec_new (NULL, self->config));
      self->checker->is_starting = self->checker->spec->is_trusted;
      server->failed_start_at = 0;
      wake_cb ((CsHosted *) server);
      return FALSE;
    }
  return __real_team_health_start (host, monitor);
}

void
sim_checks_order (SimServer *server, const CsOrder *order)
{
  if (order->kind == CS_ORDER_ONLINE || order->kind == CS_ORDER_OFFLINE || order->kind == CS_ORDER_TERMINATE)
    sim_checks_end (server);
  if (order->kind == CS_ORDER_ONLINE)
    {
      server->check = g_new0 (SimCheck, 1);
      server->check->config = g_variant_ref (order->config);
    }
  else if (sim_checks_is_running (server))
    wake_cb ((CsHosted *) server);
}

gboolean
sim_checks_is_running (const SimServer *server)
{
  return server->check != NULL && server->check->checker != NULL;
}

gboolean
sim_checks_is_unsteady (const SimServer *server)
{
  return sim_checks_is_running (server) && is_unsteady (&server->check->told);
}

/* The process has ended or is stopping. */
void
sim_checks_end (SimServer *server)
{
  g_autofree SimCheck *self = g_steal_pointer (&server->check);

  if (self == NULL)
    return;
  g_clear_pointer (&self->checker, cs_checker_free);
  cs_health_result_set (&self->told, NULL);
  g_variant_unref (self->config);
}

/* A new clusterd is told the results again. */
void
sim_checks_repeat (SimNode *node)
{
  for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
    if (sim_checks_is_running (sim_server_get (node, kind)))
      {
        cs_health_result_set (&sim_server_get (node, kind)->check->told, NULL);
        set_alarm (sim_server_get (node, kind), g_get_monotonic_time () + REPEAT_MS * SIM_MS);
      }
}

/* A silent server answers its waiting requests when its ailment ends. */
static void
answer_cb (Team *team, TeamNode *host, gpointer data)
{
  static const char *const messages[] = {
    [CS_ANSWER_PASSED] = "status 200", [CS_ANSWER_MISSED] = "status 500",   [CS_ANSWER_CLOSED] = "status 503",
    [CS_ANSWER_REFUSED] = "refused",   [CS_ANSWER_TIMED_OUT] = "no answer",
  };
  const CsHealthRequest *request = data;
  gint64 rest_ms = (request->deadline_us - team->now.steady_us) / SIM_MS;
  CsHealthAnswer answer;

  if (request->done == NULL)
    return;
  answer = request->is_secure ? CS_ANSWER_MISSED : sim_server_answer (request->server, request->is_invalid);
  if (answer == CS_ANSWER_TIMED_OUT && rest_ms > 0)
    team_later (team, (guint) MIN (rest_ms, POLL_MS), host, answer_cb, g_rc_box_acquire (data), g_rc_box_release);
  else
    request->done (answer, messages[answer], request->user_data);
}

static CsHealthRequest *
ask (CsHealthUrl *url, gboolean is_invalid, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  CsHealthRequest *request = g_rc_box_new (CsHealthRequest);

  *request = (CsHealthRequest){ done, user_data, find_server (url->port), is_invalid };
  request->is_secure = !g_str_equal (url->scheme->name, "http");
  request->deadline_us = g_get_monotonic_time () + (gint64) timeout_ms * SIM_MS;
  team_later (sim_here->team, ANSWER_MS, sim_here->host, answer_cb, request, g_rc_box_release);
  return request;
}

CsHealthRequest *
__wrap_cs_health_request_start (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  return ask (url, FALSE, timeout_ms, done, user_data);
}

CsHealthRequest *
__wrap_cs_health_request_poke (CsHealthUrl *url, guint timeout_ms, CsHealthFunc done, gpointer user_data)
{
  return ask (url, TRUE, timeout_ms, done, user_data);
}

void
__wrap_cs_health_request_cancel (CsHealthRequest *self)
{
  self->done = NULL;
}

gboolean
__wrap_cs_health_spec_has_lost_address (const CsHealthSpec *self)
{
  const SimServer *server = find_server (self->url->port);

  return server->kind == SIM_WEB && sim_server_get_address_state (server) == MONITOR_DOWN;
}

gdouble
__wrap_g_random_double_range (gdouble begin, gdouble end)
{
  return begin + (end - begin) * (double) sim_random_draw (&sim_here->node->sim->random, 1000) / 1000;
}

gboolean
cs_storage_watch_ask_module (CsChecker *checker, gint64 now)
{
  return FALSE;
}

/* The file server is slow, and every node reaches it. */
void
cs_storage_watch_look (CsChecker *checker, gint64 now)
{
}

void
cs_storage_watch_end (CsChecker *checker)
{
}

gboolean
cs_storage_watch_is_lost (const CsChecker *checker)
{
  return FALSE;
}

/* No check is a command. */
void
cs_call_touch (CsCall *self)
{
  g_assert_not_reached ();
}

GArray *
cs_process_list_tree (int pid)
{
  return g_array_append_vals (g_array_new (FALSE, FALSE, sizeof pid), &pid, pid > 0);
}

/* The work of a process goes on until it has answered the requests that waited for it. */
static gboolean
is_held_up (int pid, SimAilment ailment)
{
  const SimServer *server = find_server (pid);
  SimAilment present = sim_server_get_ailment (server);

  return present == ailment
         || (present < SIM_HUNG && server->seen_at[ailment] != 0
             && server->node->sim->now < server->seen_at[ailment] + SIM_S);
}

CsProcessWait
cs_process_find_wait (const GArray *pids)
{
  return pids->len > 0 && is_held_up (g_array_index (pids, int, 0), SIM_STORAGE) ? CS_WAIT_FILE_SERVER : CS_WAIT_EVENT;
}

CsLoad
cs_process_work_measure (CsProcessWork *self, int pid, gint64 now)
{
  gboolean is_first = self->time == 0;

  self->time = now;
  return !is_first && is_held_up (pid, SIM_SATURATED) ? CS_LOAD_DISK : CS_LOAD_IDLE;
}

/* The servers have no waiting clients and no other ports. */
GHashTable *
cs_process_list_sockets (const GArray *pids)
{
  return g_hash_table_new (NULL, NULL);
}

GArray *
cs_process_describe_sockets (GHashTable *inodes)
{
  return g_array_new (FALSE, FALSE, sizeof (CsTcpSocket));
}

/* Returns the node that answers @from at @address, or NULL. */
static SimNode *
find_peer (SimNode *from, const char *address)
{
  for (guint32 i = 1; i <= from->sim->n_nodes; i++)
    {
      SimNode *node = &from->sim->nodes[i];
      g_autofree char *own = g_strdup_printf ("192.0.2.%u", i);
      gboolean has_it = g_str_equal (address, own);

      for (SimSiteKind kind = 0; kind < SIM_N_SITES; kind++)
        has_it |= g_str_equal (address, sim_site_specs[kind].ip)
                  && sim_server_get_address_state (sim_server_get (node, kind)) == MONITOR_UP;
      if (has_it && node->has_power && node->part == from->part)
        return node;
    }
  return NULL;
}

/* As cs_outside_request_run(). */
static CsRequestResult
observe_request (SimNode *from, GVariant *input)
{
  const char *address = "", *text = "";
  gboolean is_port_only = FALSE;
  g_autoptr (CsHealthUrl) url = NULL;
  CsHealthAnswer answer;
  SimServer *server;
  SimNode *peer;

  g_variant_lookup (input, "address", "&s", &address);
  g_variant_lookup (input, "url", "&s", &text);
  g_variant_lookup (input, "port-only", "b", &is_port_only);
  url = cs_health_url_parse_at (text, address, NULL);
  peer = find_peer (from, address);
  server = peer != NULL ? sim_server_get (peer, find_server (url->port)->kind) : NULL;
  if (server == NULL || sim_server_has (server, SIM_FIREWALL))
    return CS_REQUEST_BLOCKED;
  answer = sim_server_answer (server, is_port_only);
  if (answer == CS_ANSWER_REFUSED)
    return CS_REQUEST_RESET;
  if (answer == CS_ANSWER_PASSED || is_port_only)
    return CS_REQUEST_PASSED;
  return answer == CS_ANSWER_MISSED ? CS_REQUEST_ERROR : CS_REQUEST_SLOW;
}

static void
observation_free (gpointer data)
{
  g_variant_unref (((Observation *) data)->output);
  g_free (data);
}

static void
observed_cb (Team *team, TeamNode *host, gpointer data)
{
  const Observation *observation = data;

  if (host->engine != NULL && sim_here->node->life == observation->life)
    cs_engine_observed (host->engine, observation->ticket, observation->output, &team->now);
}

/* An isolated node also loses its gateway. */
void
sim_checks_observe_cb (CsAction *action, gpointer user_data)
{
  TeamNode *host = user_data;
  SimNode *node = ((SimMachine *) host->team->user_data)->node;
  g_autofree char *own = g_strdup_printf ("192.0.2.%u", node->number);
  Observation observation = { node->life, action->ticket };
  CsRequestResult result = CS_REQUEST_PASSED;
  g_autoptr (GVariant) input = NULL;
  const char *verb, *peer = "";

  g_variant_get (action->status, "(&s&s@a{sv})", NULL, &verb, &input);
  g_variant_lookup (input, "peer", "&s", &peer);
  if (g_str_equal (verb, CS_OBSERVE_PATH))
    observation.output = g_variant_new_parsed (
      "{'own-address': <%s>, 'gateway': <'192.0.2.254'>, 'gateway-level': <%u>, 'peer-answers': <%b>}", own,
      node->part == 0 ? CS_GATEWAY_ANSWERS : CS_GATEWAY_SILENT, find_peer (node, peer) != NULL);
  else
    {
      result = observe_request (node, input);
      observation.output = g_variant_new_parsed ("{'result': <%u>, 'message': <%s>}", result,
                                                 result == CS_REQUEST_BLOCKED ? "blocked" : "no good answer");
    }
  g_variant_ref_sink (observation.output);
  team_later (host->team, result == CS_REQUEST_BLOCKED ? HANDSHAKE_MS : ANSWER_MS, host, observed_cb,
              g_memdup2 (&observation, sizeof observation), observation_free);
}
