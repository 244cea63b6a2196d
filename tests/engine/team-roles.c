/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* Monitors that promote, demote and notify, and the rule that a clone never has more primaries than it may. */

#define ROLE_MS 30
#define NOTIFY_MS 10

typedef struct
{
  CsReport *answer;
  CsOrderKind kind;
  guint generation;
} RoleTurn;

static void
role_turn_free (gpointer data)
{
  cs_report_free (((RoleTurn *) data)->answer);
  g_free (data);
}

static void
carry_out (const TeamNode *node, TeamMonitor *monitor, RoleTurn *turn)
{
  gboolean *succeeded = &turn->answer->succeeded;

  if (turn->kind == CS_ORDER_NOTIFY)
    *succeeded = node->notify_ms == 0;
  else if (turn->kind == CS_ORDER_DEMOTE)
    {
      *succeeded = !node->cannot_demote;
      monitor->role = *succeeded ? CS_ROLE_REPLICA : CS_ROLE_UNKNOWN;
    }
  else
    {
      g_autofree char *key = g_strconcat ("promote ", monitor->name, NULL);
      TeamPromotion promotion = g_hash_table_contains (node->broken, key) ? PROMOTION_IS_REFUSED : node->promotion;

      *succeeded = promotion == PROMOTION_WORKS;
      monitor->role = *succeeded                          ? CS_ROLE_PRIMARY
                      : promotion == PROMOTION_IS_REFUSED ? CS_ROLE_REPLICA
                                                          : CS_ROLE_UNKNOWN;
    }
  turn->answer->role = monitor->role;
}

static void
role_turn_ends (Team *self, TeamNode *node, gpointer data)
{
  RoleTurn *turn = data;
  TeamMonitor *monitor = g_hash_table_lookup (node->monitors, turn->answer->resource_id);
  gboolean is_online = monitor != NULL && monitor->generation == turn->generation && monitor->state == MONITOR_UP;

  turn->answer->role = CS_ROLE_UNKNOWN;
  if (is_online)
    carry_out (node, monitor, turn);
  turn->answer->message = turn->answer->succeeded ? NULL : g_strdup ("the agent failed");
  if (node->engine != NULL && monitor != NULL)
    cs_engine_report (node->engine, turn->answer, &self->now);
  if (is_online && turn->kind != CS_ORDER_NOTIFY && monitor->role == CS_ROLE_UNKNOWN)
    team_monitor_fail (node, monitor);
}

static void
queue_role_order (TeamNode *node, TeamMonitor *monitor, const CsOrder *order)
{
  Team *self = node->team;
  RoleTurn *turn = g_new0 (RoleTurn, 1);
  guint ms = order->kind != CS_ORDER_NOTIFY ? team_draw (self, ROLE_MS)
             : node->notify_ms != 0         ? node->notify_ms
                                            : team_draw (self, NOTIFY_MS);

  turn->answer = cs_report_new (CS_REPORT_ANSWERED, monitor->id, order->run);
  turn->kind = order->kind;
  turn->generation = monitor->generation;
  if (order->kind != CS_ORDER_NOTIFY)
    {
      monitor->role = CS_ROLE_UNKNOWN;
      monitor->hand_role = CS_ROLE_NONE;
    }
  monitor->busy_until_us = MAX (monitor->busy_until_us, self->now.steady_us) + ms * G_TIME_SPAN_MILLISECOND;
  team_later (self, (guint) ((monitor->busy_until_us - self->now.steady_us + 999) / 1000), node, role_turn_ends, turn,
              role_turn_free);
}

/* Adds a line such as "n2 pre-promote Active=n1,n2 Primaries=n1 Promoting=n2". */
static void
note_step (const TeamNode *node, const CsOrder *order, GVariant *clone)
{
  static const char *const words[CS_ORDER_N_KINDS] = { [CS_ORDER_ONLINE] = "start",
                                                       [CS_ORDER_OFFLINE] = "stop",
                                                       [CS_ORDER_PROMOTE] = "promote",
                                                       [CS_ORDER_DEMOTE] = "demote" };
  static const char *const lists[] = { "Active", "Primaries", "Starting", "Stopping", "Promoting", "Demoting" };
  const char *phase = NULL, *action = words[order->kind];
  GString *steps = node->team->steps;

  g_variant_lookup (order->config, "Phase", "&s", &phase);
  g_variant_lookup (order->config, "Action", "&s", &action);
  if (steps == NULL || action == NULL)
    return;
  g_string_append_printf (steps, "%s %s%s%s", node->name, phase != NULL ? phase : "", phase != NULL ? "-" : "", action);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto (GStrv) names = NULL;
      g_autofree char *joined = g_variant_lookup (clone, lists[i], "^as", &names) ? g_strjoinv (",", names) : NULL;

      if (joined != NULL && *joined != '\0')
        g_string_append_printf (steps, " %s=%s", lists[i], joined);
    }
  g_string_append_c (steps, '\n');
}

/* Sees every order but probes, and carries out the role orders. */
void
team_roles_order (TeamNode *node, TeamMonitor *monitor, const CsOrder *order)
{
  g_autoptr (GVariant) clone =
    order->config != NULL ? g_variant_lookup_value (order->config, "Clone", G_VARIANT_TYPE_VARDICT) : NULL;
  const char *name;

  if (clone == NULL)
    return;
  note_step (node, order, clone);
  g_variant_lookup (clone, "MaxPrimaries", "u", &monitor->max_primaries);
  if (g_variant_lookup (order->config, "Name", "&s", &name))
    g_strlcpy (monitor->name, name, sizeof monitor->name);
  if (order->kind == CS_ORDER_ONLINE && monitor->max_primaries == 0)
    monitor->role = CS_ROLE_NONE;
  else if (order->kind == CS_ORDER_ONLINE && monitor->state == MONITOR_DOWN)
    monitor->role = node->strays_are_primaries && g_hash_table_contains (node->strays, monitor->id) ? CS_ROLE_PRIMARY
                                                                                                    : CS_ROLE_REPLICA;
  else if (cs_order_kind_is_role (order->kind))
    queue_role_order (node, monitor, order);
}

static gboolean
may_be_primary (const TeamMonitor *monitor)
{
  return monitor->state != MONITOR_DOWN && !monitor->is_stray && !monitor->is_gone
         && monitor->hand_role != CS_ROLE_REPLICA
         && (monitor->role == CS_ROLE_PRIMARY || monitor->role == CS_ROLE_UNKNOWN);
}

/* Returns the monitor of the instance of the resource on @node, or NULL if it is down. */
TeamMonitor *
team_find_instance (TeamNode *node, const char *name)
{
  GHashTableIter iter;
  gpointer monitor;

  g_hash_table_iter_init (&iter, node->monitors);
  while (g_hash_table_iter_next (&iter, NULL, &monitor))
    if (g_str_equal (((TeamMonitor *) monitor)->name, name) && ((TeamMonitor *) monitor)->state != MONITOR_DOWN)
      return monitor;
  return NULL;
}

/* Returns 1 if the resource may be a primary on @node, including during a promotion or demotion, and else 0. */
guint
team_roles_count (TeamNode *node, const char *name)
{
  const TeamMonitor *monitor = team_find_instance (node, name);

  return monitor != NULL && may_be_primary (monitor) ? 1 : 0;
}

/* Primaries that were started by hand do not count against the cluster. */
void
team_roles_check (Team *self)
{
  for (guint i = 0; i < self->n_nodes && self->steps != NULL && !self->is_taken_over; i++)
    {
      GHashTableIter iter;
      gpointer value;

      g_hash_table_iter_init (&iter, self->nodes[i].monitors);
      while (g_hash_table_iter_next (&iter, NULL, &value))
        {
          const TeamMonitor *monitor = value;
          guint count = 0;

          for (guint j = 0; j < self->n_nodes && may_be_primary (monitor) && !self->nodes[i].strays_are_primaries; j++)
            count += team_roles_count (&self->nodes[j], monitor->name);
          if (count > monitor->max_primaries)
            team_violate (self, "%s has %u primaries", monitor->name, count);
        }
    }
}

static char *
list_nodes (Team *self, const char *name, gboolean only_primaries)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      const TeamMonitor *monitor = team_find_instance (&self->nodes[i], name);

      if (monitor != NULL && monitor->state == MONITOR_UP && (!only_primaries || monitor->role == CS_ROLE_PRIMARY))
        g_string_append_printf (names, "%s%s", names->len > 0 ? " " : "", self->nodes[i].name);
    }
  return g_string_free (names, FALSE);
}

/* Returns the names of the nodes on which the resource is a primary, separated by blanks. */
char *
team_list_primaries (Team *self, const char *name)
{
  return list_nodes (self, name, TRUE);
}

char *
team_list_instances (Team *self, const char *name)
{
  return list_nodes (self, name, FALSE);
}
