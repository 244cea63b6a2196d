/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "team-hypervisor.h"

#define STUCK_MS 1000
#define HANG_MS 5000
#define FAILING_MS 5

/* Resource monitors that do as they are told, and the rule that no resource runs on two nodes. */

void
team_monitor_free (gpointer data)
{
  TeamMonitor *monitor = data;

  team_guest_forget_orders (monitor);
  g_free (monitor->id);
  g_free (monitor);
}

TeamMonitor *
team_monitor_of (TeamNode   *node,
                 const char *id)
{
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, id);

  if (monitor != NULL)
    return monitor;
  monitor = g_new0 (TeamMonitor, 1);
  monitor->id = g_strdup (id);
  g_hash_table_insert (node->monitors, monitor->id, monitor);
  return monitor;
}

TeamMonitor *
team_monitor (Team       *self,
              guint       number,
              const char *name)
{
  TeamNode *node = &self->nodes[number - 1];

  return team_monitor_of (node, cs_resource_get_part_on (team_resource (self, number, name), node->id)->id);
}

/* Takes over @report. */
void
team_report (TeamNode *node,
             CsReport *report)
{
  if (node->engine != NULL)
    cs_engine_report (node->engine, report, &node->team->now);
  cs_report_free (report);
}

static void
report (TeamNode        *node,
        CsReportKind     kind,
        TeamMonitor     *monitor,
        CsResourceState  state,
        const char      *message)
{
  g_autoptr(CsReport) one = cs_report_new (kind, monitor->id, monitor->run);
  CsResource *resource;

  if (node->engine == NULL)
    return;
  resource = cs_model_get_resource (node->model, monitor->id);
  one->state = state;
  one->process = 4711;
  one->is_old_monitor = node->has_old_monitors;
  one->role = state == CS_RESOURCE_ONLINE || kind == CS_REPORT_FAILED ? monitor->role : CS_ROLE_NONE;
  one->wants_notify = *monitor->name != '\0';
  one->message = g_strdup (message);
  if (kind == CS_REPORT_STATE && state == CS_RESOURCE_FAILED)
    one->verdict = monitor->verdict;
  if (state == CS_RESOURCE_FAILED && resource != NULL && g_hash_table_contains (node->refused, cs_resource_get_name (resource)))
    one->verdict = CS_VERDICT_NOT_ON_THIS_NODE;
  if (kind == CS_REPORT_STATE && state == CS_RESOURCE_OFFLINE_PENDING)
    one->verdict = CS_VERDICT_REMAINS;
  cs_engine_report (node->engine, one, &node->team->now);
}

static gboolean
cannot_start (TeamNode    *node,
              TeamMonitor *monitor)
{
  CsResource *resource = node->model != NULL ? cs_model_get_resource (node->model, monitor->id) : NULL;
  const char *name = resource != NULL ? cs_resource_get_name (resource) : "";

  return g_hash_table_contains (node->broken, name) || g_hash_table_contains (node->refused, name);
}

static gboolean
cannot_stop (TeamNode    *node,
             TeamMonitor *monitor)
{
  CsResource *resource = node->model != NULL ? cs_model_get_resource (node->model, monitor->id) : NULL;

  return resource != NULL && g_hash_table_contains (node->stuck, cs_resource_get_name (resource));
}

typedef struct
{
  char *id;
  guint generation;
} Turn;

static void
turn_free (gpointer data)
{
  Turn *turn = data;

  g_free (turn->id);
  g_free (turn);
}

static void begin_turn (TeamNode *node, TeamMonitor *monitor, MonitorState state, guint ms);

/* Whether one of the faults that @count holds is left, which this uses up. */
static gboolean
take_fault (guint *count)
{
  if (*count == 0)
    return FALSE;
  (*count)--;
  return TRUE;
}

static void
start_ends (TeamNode    *node,
            TeamMonitor *monitor)
{
  if (take_fault (&monitor->hang_online))
    team_monitor_vanish (node, monitor, TRUE);
  else if (take_fault (&monitor->fail_online) || cannot_start (node, monitor) || !team_guest_start (node, monitor))
    {
      team_hypervisor_destroy (monitor);
      monitor->state = MONITOR_DOWN;
      report (node, CS_REPORT_STATE, monitor, CS_RESOURCE_FAILED, "cannot start");
    }
  else if (team_health_start (node, monitor))
    team_monitor_come_up (node, monitor);
}

void
team_monitor_come_up (TeamNode    *node,
                      TeamMonitor *monitor)
{
  monitor->state = take_fault (&monitor->lie_offline) ? MONITOR_DOWN : MONITOR_UP;
  report (node, CS_REPORT_STATE, monitor, monitor->state == MONITOR_UP ? CS_RESOURCE_ONLINE : CS_RESOURCE_OFFLINE, NULL);
}

static void
turn_ends (Team     *self,
           TeamNode *node,
           gpointer  data)
{
  Turn *turn = data;
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, turn->id);

  if (monitor == NULL || monitor->generation != turn->generation)
    return;
  if (monitor->state == MONITOR_STARTING)
    start_ends (node, monitor);
  else if (monitor->state == MONITOR_STOPPING && !monitor->is_failing && take_fault (&monitor->fail_offline))
    report (node, CS_REPORT_STATE, monitor, CS_RESOURCE_FAILED, "does not stop");
  else if (monitor->state == MONITOR_STOPPING && cannot_stop (node, monitor) && !monitor->is_confirmed)
    {
      begin_turn (node, monitor, MONITOR_STOPPING, STUCK_MS);
      report (node, CS_REPORT_STATE, monitor, CS_RESOURCE_OFFLINE_PENDING, "it is busy");
    }
  else if (monitor->state == MONITOR_STOPPING)
    {
      team_hypervisor_destroy (monitor);
      monitor->state = MONITOR_DOWN;
      report (node, CS_REPORT_STATE, monitor, monitor->is_failing ? CS_RESOURCE_FAILED : CS_RESOURCE_OFFLINE, monitor->is_failing ? "died" : NULL);
      monitor->is_failing = FALSE;
    }
}

static void
begin_turn (TeamNode     *node,
            TeamMonitor  *monitor,
            MonitorState  state,
            guint         ms)
{
  Turn *turn = g_new0 (Turn, 1);

  monitor->state = state;
  turn->id = g_strdup (monitor->id);
  turn->generation = ++monitor->generation;
  team_later (node->team, ms, node, turn_ends, turn, turn_free);
}

/* How long the monitor takes for an order to start, stop or terminate. */
static guint
draw_duration (Team              *self,
               const TeamMonitor *monitor,
               CsOrderKind        kind)
{
  if (kind == CS_ORDER_TERMINATE)
    return monitor->terminate_ms != 0 ? monitor->terminate_ms : self->terminate_ms;
  if (kind == CS_ORDER_OFFLINE)
    return team_draw (self, monitor->offline_ms != 0 ? monitor->offline_ms : self->offline_ms);
  return monitor->hang_online > 0 ? HANG_MS : team_draw (self, monitor->online_ms != 0 ? monitor->online_ms : self->online_ms);
}

void
team_order (TeamNode *node,
            CsOrder  *order)
{
  static const char *const words[] = { "ONLINE", "OFFLINE", "TERMINATE", "CANCEL", "UPDATE", "CLOSE", "PROBE", "PROMOTE", "DEMOTE", "NOTIFY",
                                       "PREPARE", "MIGRATE", "SETTLE" };
  Team *self = node->team;
  TeamMonitor *monitor = team_monitor_of (node, order->resource_id);

  team_note (self, "%s %s %s run %" G_GUINT64_FORMAT, node->name, words[order->kind], order->resource_id, order->run);
  node->orders[order->kind]++;
  if (self->on_order != NULL)
    self->on_order (node, order);
  if (self->checks_order)
    order_rules_check (node, monitor, order);
  monitor->updates += order->kind == CS_ORDER_UPDATE ? 1 : 0;
  team_guest_order (node, monitor, order);
  team_health_order (monitor, order);
  if (cs_order_kind_is_migration (order->kind))
    return;
  if (order->kind == CS_ORDER_PROBE)
    {
      team_probe (node, order);
      return;
    }
  team_roles_order (node, monitor, order);
  if (cs_order_kind_is_role (order->kind))
    return;
  team_probe_take (node, monitor, order);
  monitor->is_confirmed = order->config != NULL && g_variant_lookup (order->config, "Confirmed", "b", NULL);
  switch (order->kind)
    {
    case CS_ORDER_ONLINE:
      if (monitor->state != MONITOR_DOWN && monitor->state != MONITOR_LOST && !monitor->guest.is_resuming)
        team_violate (self, "%s starts %s a second time", node->name, order->resource_id);
      monitor->is_blind = FALSE;
      monitor->was_recent = order->config != NULL && g_variant_lookup (order->config, "RecentlyOnline", "b", NULL);
      monitor->run = order->run;
      begin_turn (node, monitor, MONITOR_STARTING, draw_duration (self, monitor, order->kind));
      break;
    case CS_ORDER_OFFLINE:
    case CS_ORDER_TERMINATE:
      if (monitor->state == MONITOR_LOST && order->config == NULL)
        team_violate (self, "%s does not tell a new monitor what %s is", node->name, order->resource_id);
      monitor->run = order->run;
      monitor->is_failing = FALSE;
      monitor->fail_offline = order->kind == CS_ORDER_OFFLINE ? monitor->fail_offline : 0;
      begin_turn (node, monitor, MONITOR_STOPPING, draw_duration (self, monitor, order->kind));
      break;
    case CS_ORDER_CLOSE:
      monitor->state = MONITOR_DOWN;
      monitor->generation++;
      break;
    default:
      break;
    }
}

/* Tells a service that has started what its monitors hold. */
void
team_find_monitors (TeamNode *node)
{
  static const CsResourceState states[] = { CS_RESOURCE_OFFLINE, CS_RESOURCE_ONLINE_PENDING, CS_RESOURCE_ONLINE, CS_RESOURCE_OFFLINE_PENDING, CS_RESOURCE_FAILED };
  g_autoptr(GList) ids = g_list_sort (g_hash_table_get_keys (node->monitors), (GCompareFunc) (void (*) (void)) g_strcmp0);

  for (GList *at = ids; at != NULL; at = at->next)
    {
      TeamMonitor *monitor = g_hash_table_lookup (node->monitors, at->data);

      team_guest_forget_orders (monitor);
      if (monitor->state != MONITOR_DOWN)
        report (node, monitor->state == MONITOR_LOST ? CS_REPORT_LEFT : CS_REPORT_ATTACHED, monitor, states[monitor->state], NULL);
      else if (monitor->guest.is_prepared)
        report (node, CS_REPORT_LEFT, monitor, CS_RESOURCE_OFFLINE, NULL);
    }
}

/* Tells the service that no other monitor is left to be found. */
void
team_settle (TeamNode *node)
{
  node->is_settled = TRUE;
  team_report (node, cs_report_new (CS_REPORT_SETTLED, NULL, 0));
}

void
team_attach (TeamNode *node)
{
  team_find_monitors (node);
  team_settle (node);
}

void
team_monitor_fail (TeamNode    *node,
                   TeamMonitor *monitor)
{
  if (monitor->guest.is_used && !team_guest_crash (node, monitor))
    return;
  g_assert_cmpint (monitor->state, ==, MONITOR_UP);
  monitor->is_failing = TRUE;
  report (node, CS_REPORT_FAILED, monitor, CS_RESOURCE_FAILED, "died");
  begin_turn (node, monitor, MONITOR_STOPPING, monitor->terminate_ms != 0 ? monitor->terminate_ms : FAILING_MS);
}

/* A check finds the resource failed. */
void
team_fail (Team       *self,
           guint       number,
           const char *name)
{
  TeamNode *node = &self->nodes[number - 1];

  team_monitor_fail (node, team_monitor (self, number, name));
}

/* The monitor dies, and its resource with it. */
void
team_monitor_vanish (TeamNode    *node,
                     TeamMonitor *monitor,
                     gboolean     is_culprit)
{
  CsReport *lost = cs_report_new (CS_REPORT_LOST, monitor->id, monitor->run);

  monitor->state = MONITOR_DOWN;
  monitor->is_failing = FALSE;
  monitor->generation++;
  lost->culprit = is_culprit;
  team_report (node, lost);
}

/* Its monitor dies and leaves something behind. */
void
team_lose (Team       *self,
           guint       number,
           const char *name,
           gboolean    is_culprit)
{
  TeamNode *node = &self->nodes[number - 1];
  TeamMonitor *monitor = team_monitor (self, number, name);
  g_autoptr(CsReport) lost = cs_report_new (CS_REPORT_LOST, monitor->id, monitor->run);

  team_note (self, "the monitor of %s on %s dies", name, node->name);
  team_guest_drop_orders (node, monitor);
  if (monitor->guest.is_used && monitor->state == MONITOR_DOWN)
    return;
  monitor->state = MONITOR_LOST;
  monitor->generation++;
  lost->state = CS_RESOURCE_FAILED;
  lost->culprit = is_culprit;
  if (node->engine != NULL)
    cs_engine_report (node->engine, lost, &self->now);
}

/* The rule above all. */
void
team_check (Team *self)
{
  g_autoptr(GHashTable) running = g_hash_table_new (g_str_hash, g_str_equal);

  team_roles_check (self);
  for (guint i = 0, count = 0; i < self->n_nodes && self->single_server != NULL; i++)
    if ((count += team_count_serving (&self->nodes[i], self->single_server)) > 1)
      team_violate (self, "%s serves beside its successor", self->single_server);
  for (guint i = 0; i < self->n_nodes && self->n_nodes > 1 && !self->is_taken_over; i++)
    {
      GHashTableIter iter;
      gpointer value;

      g_hash_table_iter_init (&iter, self->nodes[i].monitors);
      while (g_hash_table_iter_next (&iter, NULL, &value))
        {
          TeamMonitor *monitor = value;
          TeamNode *other = g_hash_table_lookup (running, monitor->id);

          if (monitor->state == MONITOR_DOWN || monitor->is_stray || monitor->guest.is_used)
            continue;
          if (other != NULL)
            team_violate (self, "%s runs on %s and on %s", monitor->id, other->name, self->nodes[i].name);
          g_hash_table_insert (running, monitor->id, &self->nodes[i]);
        }
    }
}

/* Name of the node where the resource is up, "" for none. */
const char *
team_runs_on (Team       *self,
              const char *name)
{
  g_autofree char *id = NULL;

  for (guint i = 0; i < self->n_nodes && id == NULL; i++)
    if (self->nodes[i].model != NULL)
      {
        CsResource *resource = team_resource (self, i + 1, name);

        if (resource != NULL)
          id = g_strdup (resource->parts->len > 0 ? ((CsResource *) resource->parts->pdata[0])->id : resource->id);
      }
  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamMonitor *monitor = id != NULL ? g_hash_table_lookup (self->nodes[i].monitors, id) : NULL;

      if (monitor != NULL && (monitor->guest.is_used ? monitor->guest.copy == CS_COPY_RUNNING : monitor->state == MONITOR_UP))
        return self->nodes[i].name;
    }
  return "";
}
