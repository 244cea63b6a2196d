/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-observation.h"
#include "isolation-fixture.h"

#define ANSWER_MS 200

IsolationNet net;

static gboolean
holds (guint number, const char *resource)
{
  TeamNode *node = &team->nodes[number - 1];
  const TeamMonitor *monitor = g_hash_table_lookup (node->monitors, team_resource (team, number, resource)->id);

  return node->is_on && monitor != NULL && monitor->state == MONITOR_UP;
}

/* The node with the lower number is senior. */
static void
answer_cb (Team *self, TeamNode *node, gpointer ticket)
{
  guint segment = net.segments[node->number], other = 0;
  g_autoptr (GVariant) output = NULL;

  for (guint number = self->n_nodes; number > 0; number--)
    if (number != node->number && net.segments[number] == segment && holds (number, "vip"))
      other = number;
  output = g_variant_ref_sink (g_variant_new_parsed ("{'taken': <%b>, 'senior': <%b>, 'gateway-level': <%u>}",
                                                     other != 0, other < node->number,
                                                     segment == 0 ? CS_GATEWAY_ANSWERS : CS_GATEWAY_SILENT));
  if (node->engine != NULL)
    cs_engine_observed (node->engine, *(guint64 *) ticket, net.is_blind ? NULL : output, &self->now);
}

static void
observe_cb (CsAction *action, gpointer node)
{
  const char *verb;

  g_variant_get (action->status, "(&s&s@a{sv})", NULL, &verb, NULL);
  if (g_str_equal (verb, CS_OBSERVE_HOLDER))
    team_later (team, ANSWER_MS, node, answer_cb, g_memdup2 (&action->ticket, sizeof action->ticket), g_free);
}

/* Begins a cluster with OnLeaseLost=auto. @watchdog (nullable) is the kind that all nodes have. */
void
isolation_begin (guint n_nodes, const char *watchdog)
{
  g_clear_pointer (&team, team_free);
  team = team_new (n_nodes);
  net = (IsolationNet){ *team_get_loop (&team->nodes[0]).host };
  net.host.observe = observe_cb;
  team->host = &net.host;
  team->has_probes = team->has_checks = team->hears_machines = TRUE;
  if (g_getenv ("TEAM_TRACE") != NULL)
    team->trace = g_string_new (NULL);
  if (watchdog != NULL)
    {
      team->watchdog = watchdog;
      team->watchdog_ms = 5000;
    }
  team_add_type (
    team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>, 'Traits': <{'SafeWithoutFencing': 'true'}>, "
          "'Properties': <[('Address', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'Address')]>}");
  for (guint i = 0; i < n_nodes; i++)
    {
      g_strfreev (team->nodes[i].types);
      team->nodes[i].types = g_strsplit ("app vip", " ", -1);
    }
  team_start_all (team);
  team_set ("cluster", "{'OnLeaseLost': <'auto'>}");
}

/* Adds the clone "lb", and the group "front" with the address "vip" on n2. */
void
isolation_add_balancer (gboolean opts_in)
{
  team->is_taken_over = TRUE;
  team_clone ("lb", 0, 0);
  team_set ("resource:lb-0", "{'SafeWithoutFencing': <'yes'>}");
  team_make (team, "front", 0);
  ck_assert_fine (team_do (team, 1, "group:front", "CreateResource",
                           g_variant_new_parsed ("('vip', 'vip', @a{sv} {}, {'Address': <'192.0.2.1'>})"), NULL));
  ck_assert_fine (team_depend ("front", "lb", SAME_NODE));
  if (opts_in)
    team_set ("group:front", "{'FailoverWithoutQuorum': <true>}");
  ck_assert_fine (team_ask ("lb", "Online"));
  team_run (team, 5000);
  ck_assert_fine (team_ask ("front", "Online"));
  team_run (team, 5000);
  ck_assert_fine (team_move ("front", "n2"));
  team_run (team, 5000);
  ck_assert_holders ("vip", "2");
}

/* Returns the numbers of the nodes on which @resource runs, such as "13". */
const char *
isolation_list_holders (const char *resource)
{
  g_autoptr (GString) numbers = g_string_new (NULL);

  for (guint number = 1; number <= team->n_nodes; number++)
    if (holds (number, resource))
      g_string_append_printf (numbers, "%u", number);
  return g_intern_string (numbers->str);
}

guint
isolation_count_stops (void)
{
  guint count = 0;

  for (guint i = 0; i < team->n_nodes; i++)
    count += team->nodes[i].orders[CS_ORDER_OFFLINE] + team->nodes[i].orders[CS_ORDER_TERMINATE];
  return count;
}
