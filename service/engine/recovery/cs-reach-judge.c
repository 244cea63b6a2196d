/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-observation.h"
#include "cs-ownership.h"
#include "cs-reach-judge.h"
#include "cs-reach-targets.h"
#include "cs-recovery-policy.h"

/* Derives the verdict about a group from the sightings and the interfaces. A node is blamed only if another one does
 * better, so a fault of the whole network moves nothing. */

/* After a switch has rebooted, its ports forward again at different times. Classic spanning tree takes 30 seconds. */
#define CALM_US (40 * G_TIME_SPAN_SECOND)
#define BLACKOUT_POLL_US (2 * G_TIME_SPAN_SECOND)
#define ALERT_US (10 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsEngine *engine;
  CsReachGroup *entry;
  CsGroup *group;
  const char *owner;
  const GPtrArray *nodes;
  CsReachVerdict *verdict;
  GPtrArray *passing;
  GHashTable *proven; /* set of the ids of the resources that have passed at any address */
  gint64 next_us;
  /* of the address that is being judged */
  const CsReachAddress *address;
  GPtrArray *ring;
} Judge;

static void
fault_free (gpointer data)
{
  g_free (((CsReachFault *) data)->why);
  g_free (data);
}

static CsReachKind
get_kind (const Judge *self, const char *node)
{
  const CsReachFault *fault = self->verdict->nodes != NULL ? g_hash_table_lookup (self->verdict->nodes, node) : NULL;

  return fault != NULL ? fault->kind : CS_REACH_FINE;
}

/* Takes @why. A node keeps its worst fault. */
static void
blame (Judge *self, const char *node, CsReachKind kind, gboolean is_sure, char *why)
{
  if (get_kind (self, node) >= kind)
    {
      g_free (why);
      return;
    }
  if (self->verdict->nodes == NULL)
    self->verdict->nodes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, fault_free);
  g_hash_table_insert (self->verdict->nodes, g_strdup (node),
                       g_memdup2 (&(CsReachFault){ kind, why, is_sure }, sizeof (CsReachFault)));
}

static const CsSighting *
get_sighting (Judge *self, const CsNode *node, const char *key)
{
  const CsSighting *sighting = cs_reach_get_sighting (self->engine, node->id, key);

  if (sighting->sight == CS_SIGHT_MISSED)
    self->entry->alert_us = self->engine->now.steady_us + ALERT_US;
  return sighting;
}

/* Notes when @sighting began to miss. One that is lost may have a cause of its own, such as the observer's firewall. */
static void
note_miss (Judge *self, const CsSighting *sighting, guint64 took_ms)
{
  gint64 began_us = MAX (1, sighting->since_us - (gint64) MIN (took_ms, G_MAXUINT32) * G_TIME_SPAN_MILLISECOND);

  if (sighting->sight == CS_SIGHT_MISSED && (self->verdict->missed_us == 0 || began_us < self->verdict->missed_us))
    self->verdict->missed_us = began_us;
}

static void
judge_gateways (Judge *self)
{
  const CsSighting *lost = NULL;
  gboolean is_missed = FALSE;
  guint best = 0;

  for (guint i = 0; i < self->ring->len; i++)
    {
      const CsSighting *path = get_sighting (self, self->ring->pdata[i], self->address->path_key);

      best = path->sight == CS_SIGHT_GOOD ? MAX (best, path->level) : best;
      is_missed |= path->sight == CS_SIGHT_MISSED;
      if (path->sight == CS_SIGHT_LOST && (lost == NULL || path->level > lost->level))
        lost = path;
    }
  if (best == 0 && lost != NULL)
    self->entry->gateway_calm_us = self->engine->now.steady_us + CALM_US;
  /* A gateway that has only stopped answering pings may still route. */
  if (best == 0 && lost != NULL && !is_missed && lost->level < CS_GATEWAY_ON_LINK && self->verdict->no_gateway == NULL)
    self->verdict->no_gateway = g_strdup (lost->message);
  for (guint i = 0; i < self->ring->len; i++)
    {
      const CsNode *node = self->ring->pdata[i];
      const CsSighting *path = get_sighting (self, node, self->address->path_key);

      if (best == 0 || g_str_equal (node->id, self->owner))
        note_miss (self, path, 0);
      if ((path->sight == CS_SIGHT_LOST || path->sight == CS_SIGHT_NEVER) && path->level < best)
        blame (self, node->id, CS_REACH_GATEWAY, TRUE, g_strdup (path->message));
    }
}

/* A firewall may admit the port only at the virtual IP address. Then it looks closed on every node. */
static void
judge_ports (Judge *self, const CsReachRequest *request)
{
  gboolean is_any_open = FALSE;

  for (guint i = 0; i < self->ring->len; i++)
    is_any_open |= get_sighting (self, self->ring->pdata[i], request->port_key)->sight == CS_SIGHT_GOOD;
  for (guint i = 0; i < self->ring->len; i++)
    {
      const CsSighting *port = get_sighting (self, self->ring->pdata[i], request->port_key);

      if (port->sight == CS_SIGHT_LOST || (port->sight == CS_SIGHT_NEVER && is_any_open))
        blame (self, port->subject, CS_REACH_PORT, is_any_open,
               g_strdup_printf (_ ("the clients' port is closed (%s)"), port->message));
    }
}

/* Returns the sighting that decides about @request, or NULL. One pass outweighs every miss. @is_complete is cleared if
 * an observer has yet to answer. */
static const CsSighting *
weigh (Judge *self, const CsReachRequest *request, const CsNode **observer, gboolean *is_complete)
{
  static const guint ranks[] = { [CS_SIGHT_LOST] = 1, [CS_SIGHT_MISSED] = 3, [CS_SIGHT_GOOD] = 4 };
  const CsSighting *best = NULL;
  guint best_rank = 0;

  for (int i = 1; i <= CS_REACH_OBSERVERS; i++)
    {
      const CsNode *node = cs_reach_get_neighbor (self->ring, self->owner, i);
      const CsSighting *one = node != NULL ? get_sighting (self, node, request->key) : NULL;
      guint rank;

      if (one == NULL || get_kind (self, node->id) >= CS_REACH_GATEWAY)
        continue;
      *is_complete &= one->token == self->verdict->token;
      if (one->token != self->verdict->token || one->sight > CS_SIGHT_LOST)
        continue;
      rank = ranks[one->sight] + (one->sight == CS_SIGHT_LOST && one->is_sure);
      if (rank <= best_rank)
        continue;
      best = one;
      best_rank = rank;
      *observer = node;
    }
  return best;
}

static gboolean
allows_move (Judge *self, const CsReachRequest *request)
{
  CsResource *address = cs_model_get_resource (self->engine->model, self->address->resource);
  CsResource *served = request != NULL ? cs_model_get_resource (self->engine->model, request->resource) : NULL;

  /* An instance never moves, so its RestartAction says nothing about the addresses that follow it. */
  if (served != NULL && served->group == self->group && !cs_recovery_has_action (served, "failover"))
    return FALSE;
  return cs_recovery_has_action (address, "failover")
         && (served == NULL
             || !g_str_equal (cs_properties_get_string (&served->properties, CS_RESOURCE_HEALTH_CHECK_ACTION),
                              "report"));
}

/* Takes the reason in @outage. One that allows a move wins, and then the more severe one. */
static void
note_outage (Judge *self, CsReachFault outage, const CsReachRequest *request)
{
  CsReachVerdict *verdict = self->verdict;
  gboolean may_move = outage.is_sure && allows_move (self, request);

  if (may_move != verdict->may_move ? !may_move : outage.kind <= verdict->outage.kind)
    {
      g_free (outage.why);
      return;
    }
  g_free (verdict->outage.why);
  g_free (verdict->culprit);
  verdict->outage = outage;
  g_ptr_array_find (self->entry->addresses, self->address, &verdict->address);
  verdict->may_move = may_move;
  verdict->culprit = request != NULL ? g_strdup (request->resource) : NULL;
}

static void
note_misses (Judge *self, const CsReachRequest *request)
{
  self->verdict->is_missed = TRUE;
  for (int i = 1; i <= CS_REACH_OBSERVERS; i++)
    {
      const CsNode *node = cs_reach_get_neighbor (self->ring, self->owner, i);
      const CsSighting *one = node != NULL ? get_sighting (self, node, request->key) : NULL;

      if (one != NULL && one->token == self->verdict->token)
        note_miss (self, one, g_ascii_strtoull (one->subject, NULL, 10));
    }
}

/* Returns whether the request passes. */
static gboolean
judge_request (Judge *self, const CsReachRequest *request)
{
  gboolean has_passed = cs_reach_has_passed (self->engine, self->group, request), is_complete = TRUE;
  const CsNode *observer = NULL;
  const CsSighting *sighting = weigh (self, request, &observer, &is_complete);
  CsSight sight = sighting != NULL ? sighting->sight : CS_SIGHT_UNKNOWN;
  g_autofree char *why = NULL;

  if (sight == CS_SIGHT_GOOD)
    g_ptr_array_add (self->passing, request->key);
  if (sight == CS_SIGHT_GOOD || !cs_reach_is_served (self->engine, self->address, request))
    return sight == CS_SIGHT_GOOD;
  if (sight != CS_SIGHT_LOST || !is_complete)
    {
      self->verdict->is_awaited |= has_passed && (sight == CS_SIGHT_MISSED || !is_complete);
      if (has_passed && sight != CS_SIGHT_UNKNOWN)
        note_misses (self, request);
      return FALSE;
    }
  why = g_strdup_printf (_ ("the request from node “%s” fails (%s)"), cs_node_get_name ((CsNode *) observer),
                         sighting->message);
  /* The server is well, and has stopped listening at that port. Someone has changed it, and a move would undo that. */
  if (has_passed && request->is_separate && sighting->level != 0 && self->entry->passed_token == self->verdict->token)
    {
      char *hint = g_strdup_printf (_ ("%s; if the server has a new port, update OutsideCheck"), why);

      note_outage (self, (CsReachFault){ CS_REACH_PORT, hint, FALSE }, request);
    }
  else if (has_passed)
    note_outage (self, (CsReachFault){ CS_REACH_PORT, g_steal_pointer (&why), sighting->is_sure }, request);
  /* An observer without an address of its own on that interface cannot send the request there. */
  else if (!request->is_guess && g_strcmp0 (get_sighting (self, observer, self->address->path_key)->subject, "") != 0
           && !g_hash_table_contains (self->proven, request->resource) && self->verdict->unproven == NULL)
    {
      self->verdict->unproven = g_steal_pointer (&why);
      self->verdict->unproven_resource = g_strdup (request->resource);
    }
  return FALSE;
}

/* Judges the interface of the owner, or those of the other nodes. */
static void
judge_interfaces (Judge *self, gboolean of_owner)
{
  gint64 now_us = self->engine->now.steady_us;

  for (guint i = 0; i < self->nodes->len; i++)
    {
      const CsNode *node = self->nodes->pdata[i];
      CsNetworkInterface *interface = cs_reach_get_interface (self->engine, self->address, node);
      gint64 failed_us = interface != NULL ? cs_reach_get_failure_time (self->engine, interface) : G_MAXINT64;

      if (failed_us == G_MAXINT64 || g_str_equal (node->id, self->owner) != of_owner)
        continue;
      if (failed_us > now_us)
        self->next_us = MIN (self->next_us, failed_us);
      else
        blame (self, node->id, CS_REACH_INTERFACE, TRUE,
               g_strdup_printf (_ ("network interface “%s” has failed"), cs_network_interface_get_name (interface)));
    }
}

/* Whether the network of the address has failed on every node. */
static gboolean
is_blackout (Judge *self)
{
  gboolean has_loss = self->verdict->outage.kind != CS_REACH_FINE;

  for (guint i = 0; i < self->ring->len; i++)
    {
      const CsNode *node = self->ring->pdata[i];
      const CsNetworkInterface *interface = cs_reach_get_interface (self->engine, self->address, node);

      if (cs_reach_is_connected (self->engine, self->address, node))
        return FALSE;
      has_loss |= interface != NULL && !g_str_equal (interface->state, "up")
                  && cs_reach_get_settling (self->engine, interface) == 0;
    }
  return has_loss;
}

/* The group is unreachable, and must not move to a node that may be no better. */
static void
doubt_nodes (Judge *self)
{
  for (guint i = 0; i < self->nodes->len; i++)
    {
      const CsNode *node = self->nodes->pdata[i], *next = cs_reach_get_neighbor (self->ring, node->id, 1);
      CsSight gateway = get_sighting (self, node, self->address->path_key)->sight;
      gboolean is_sound = cs_reach_is_connected (self->engine, self->address, node) && gateway != CS_SIGHT_MISSED
                          && (gateway == CS_SIGHT_GOOD || self->verdict->outage.kind != CS_REACH_GATEWAY);

      for (guint j = 0; j < self->address->requests->len && next != NULL; j++)
        is_sound &= get_sighting (self, next, ((CsReachRequest *) self->address->requests->pdata[j])->port_key)->sight
                    != CS_SIGHT_MISSED;
      if (!is_sound)
        blame (self, node->id, CS_REACH_DOUBT, FALSE, g_strdup (_ ("its network may have failed too")));
    }
}

static void
judge_address (Judge *self)
{
  const CsReachFault *fault;
  gboolean is_reached = FALSE;

  judge_interfaces (self, FALSE);
  judge_gateways (self);
  for (guint i = 0; i < self->address->requests->len; i++)
    {
      judge_ports (self, self->address->requests->pdata[i]);
      is_reached |= judge_request (self, self->address->requests->pdata[i]);
    }
  /* If a request passes, only the cluster's own traffic is blocked. */
  if (!is_reached)
    judge_interfaces (self, TRUE);
  fault =
    get_kind (self, self->owner) >= CS_REACH_GATEWAY ? g_hash_table_lookup (self->verdict->nodes, self->owner) : NULL;
  if (fault != NULL && cs_reach_is_served (self->engine, self->address, NULL))
    note_outage (self, (CsReachFault){ fault->kind, g_strdup (fault->why), TRUE }, NULL);
  if (is_blackout (self))
    {
      self->entry->calm_us = self->engine->now.steady_us + CALM_US;
      self->next_us = MIN (self->next_us, self->engine->now.steady_us + BLACKOUT_POLL_US);
    }
  if (self->verdict->outage.kind != CS_REACH_FINE)
    doubt_nodes (self);
}

/* Fills the empty @verdict, and adds the keys of the requests that pass now to @passing. @nodes are those that are up.
 * Returns the steady time at which the verdict may change without news. */
gint64
cs_reach_judge (CsEngine *engine,
                CsReachGroup *entry,
                const GPtrArray *nodes,
                CsReachVerdict *verdict,
                GPtrArray *passing)
{
  CsGroup *group = cs_model_get_group (engine->model, entry->id);
  g_autoptr (GHashTable) proven = g_hash_table_new (g_str_hash, g_str_equal);
  Judge self = { engine, entry, group, cs_group_get_owner (group), nodes, verdict, passing, proven, G_MAXINT64 };

  verdict->token = cs_ownership_get_token (engine, group);
  for (guint i = 0; i < entry->addresses->len; i++)
    {
      const GPtrArray *requests = ((CsReachAddress *) entry->addresses->pdata[i])->requests;

      for (guint j = 0; j < requests->len; j++)
        if (cs_reach_has_passed (engine, group, requests->pdata[j]))
          g_hash_table_add (proven, ((CsReachRequest *) requests->pdata[j])->resource);
    }
  for (guint i = 0; i < entry->addresses->len; i++)
    {
      g_autoptr (GPtrArray) ring = cs_reach_list_ring (engine, entry->addresses->pdata[i], nodes);

      self.address = entry->addresses->pdata[i];
      self.ring = ring;
      judge_address (&self);
    }
  if (passing->len > 0)
    entry->passed_token = verdict->token;
  return self.next_us;
}
