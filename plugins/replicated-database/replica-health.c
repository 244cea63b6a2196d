/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "replica-control.h"
#include "replica-health.h"
#include "replica-reach.h"
#include "replica-reserve.h"

/* A switchover interrupts replication for less than this. */
#define GRACE (3 * G_TIME_SPAN_SECOND)

#define NO_REPLICA "no-replica"
#define NOT_REPLICATING "not-replicating"
#define NOT_PROMOTABLE "not-promotable"
#define LAGGING "lagging"
#define OUTAGE "outage"

/* These conditions exclude each other. A NULL @key ends them all. */
static void
set_condition (ReplicaInstance *self, const char *key, const char *message, const char *control)
{
  static const char *const keys[] = { NO_REPLICA, NOT_REPLICATING, NOT_PROMOTABLE, LAGGING, OUTAGE };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    cluster_resource_set_degraded (self->server->resource, keys[i], g_strcmp0 (key, keys[i]) == 0 ? message : NULL,
                                   control);
}

static void
set_lasting_condition (ReplicaInstance *self, const char *key, const char *message, const char *control)
{
  gint64 now = g_get_monotonic_time ();

  if (key == NULL)
    self->degraded_since = 0;
  else if (self->degraded_since == 0)
    self->degraded_since = now;
  set_condition (self, now - self->degraded_since >= GRACE ? key : NULL, message, control);
}

/* Returns @verb if the status ends with the advice to run it, or else NULL. */
static const char *
find_advice (ReplicaInstance *self, const char *verb)
{
  g_autofree char *command = replica_instance_format_command (self, verb);

  return self->status != NULL && g_str_has_suffix (self->status, command) ? verb : NULL;
}

static gboolean
has_position (const ReplicaReading *reading)
{
  return reading->has_position && (reading->position > 0 || reading->is_primary || reading->is_streaming);
}

static void
add_position (ReplicaInstance *self, GVariantDict *figures)
{
  guint64 position = self->sample.own.position;
  g_autofree char *text = self->server->driver->has_log
                            ? g_strdup_printf ("%X/%X", (guint) (position >> 32), (guint) position)
                            : g_strdup_printf ("%" G_GUINT64_FORMAT, position);

  g_variant_dict_insert (figures, "position", "s", text);
  g_variant_dict_insert (figures, "position-bytes", "t", position);
}

/* A server without a log acknowledges a write before any replica has it, whatever the rule says. */
static void
add_standing (ReplicaInstance *self, GVariantDict *figures, gboolean is_in_rule)
{
  g_variant_dict_insert (figures, "synchronous", "b", is_in_rule && self->server->driver->has_log);
  if (!self->server->driver->has_log)
    g_variant_dict_insert (figures, "guarded", "b", is_in_rule);
}

static void
assess_primary (ReplicaInstance *self, GVariantDict *figures)
{
  const ReplicaSample *sample = &self->sample;
  gboolean is_alone = sample->replicas == 0 && cluster_resource_get_max_instances (self->server->resource) > 1;
  gint64 silent_us = self->silent_since != 0 ? g_get_monotonic_time () - self->silent_since : 0;
  gint64 stalled_us = MAX (sample->stalled_us, silent_us);

  if (self->server->outage != NULL || silent_us >= GRACE)
    set_condition (self, OUTAGE, self->server->outage != NULL ? self->server->outage : self->status, NULL);
  if (stalled_us >= GRACE)
    g_variant_dict_insert (figures, "stalled-seconds", "u", (guint) (stalled_us / G_USEC_PER_SEC));
  if (!sample->has_replica_count)
    return;
  g_variant_dict_insert (figures, "replicas", "u", sample->replicas);
  add_standing (self, figures, sample->replicas > 0 && self->record->rule.copies > 0);
  if (sample->replicas == 0 && self->is_strict)
    set_lasting_condition (self, OUTAGE, _ ("Writes have stopped, because strict replication needs a replica"), NULL);
  else
    set_lasting_condition (self, is_alone ? NO_REPLICA : NULL,
                           _ ("No replica is up to date, so the database cannot fail over"), NULL);
}

static void
add_lag (ReplicaInstance *self, GVariantDict *figures)
{
  guint64 primary = self->sample.primary_position, replayed = self->sample.own.replayed;
  gint64 lag_ms = self->sample.lag / G_TIME_SPAN_MILLISECOND;

  if (!self->sample.has_lag || !has_position (&self->sample.own))
    return;
  g_variant_dict_insert (figures, "lag-bytes", "t", primary - MIN (primary, replayed));
  g_variant_dict_insert (figures, "lag-seconds", "d", (double) lag_ms / 1000);
}

static void
assess_replica (ReplicaInstance *self, GVariantDict *figures)
{
  const ReplicaSample *sample = &self->sample;
  g_auto (GStrv) primaries = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_PRIMARY);
  gboolean is_streaming =
    sample->own.is_streaming
    && (sample->has_primary || g_error_matches (sample->unreachable, CLUSTER_ERROR, CLUSTER_ERROR_BUSY));
  const char *lagging =
    _ ("The replica is too far behind the primary to serve readers. Check its network, disk and long queries");
  const char *state = "waiting", *key, *control = NULL;

  if (is_streaming)
    {
      state = "streaming";
      key = self->score == REPLICA_SCORE_NONE ? NOT_PROMOTABLE : self->is_fresh ? NULL : LAGGING;
      control = find_advice (self, REPLICA_VERB_ACCEPT);
    }
  else if (sample->has_primary || primaries[0] != NULL)
    {
      state = sample->own.is_copying ? "copying" : "disconnected";
      key = NOT_REPLICATING;
      control = find_advice (self, REPLICA_VERB_REBUILD);
    }
  else
    {
      control = find_advice (self, REPLICA_VERB_FORCE);
      if (control == NULL)
        control = find_advice (self, REPLICA_VERB_ACCEPT);
      key = control != NULL || sample->is_deferring ? NOT_PROMOTABLE : NULL;
    }
  g_variant_dict_insert (figures, "replication", "s", state);
  add_standing (self, figures,
                is_streaming && self->record->rule.copies > 0
                  && replica_rule_contains (&self->record->rule, self->node));
  if (sample->own.is_copying && sample->own.copy_progress >= 0)
    g_variant_dict_insert (figures, "copy-progress", "d", sample->own.copy_progress);
  if (replica_instance_lacks_data (self))
    g_variant_dict_insert (figures, "has-data", "b", FALSE);
  if (sample->unreachable != NULL)
    g_variant_dict_insert (figures, "connection-error", "s", sample->unreachable->message);
  add_lag (self, figures);
  set_lasting_condition (self, key, g_strcmp0 (key, LAGGING) == 0 ? lagging : self->status, control);
}

/* A lost node keeps its last state until it is known to be down. */
static gboolean
is_no_peer (gpointer node, gpointer state, gpointer user_data)
{
  ReplicaInstance *self = user_data;
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ACTIVE);

  return g_str_equal (node, self->node) || !replica_state_is_streaming (state)
         || !g_strv_contains ((const char *const *) active, node);
}

/* Replicas connect to each other only in an election, so a firewall between them would first show in a failover. */
static char *
describe_blocked_peers (ReplicaInstance *self)
{
  gboolean has_peers = !self->is_primary && cluster_resource_get_max_instances (self->server->resource) > 2;
  g_autoptr (GHashTable) peers = has_peers ? replica_instance_list_states (self, NULL) : NULL;
  g_autofree const char **blocked = NULL;
  g_autofree char *names = NULL;

  if (peers == NULL)
    return NULL;
  g_hash_table_foreach_remove (peers, is_no_peer, self);
  blocked = replica_reach_list_blocked (self->reach, self->server, peers);
  if (blocked[0] == NULL)
    return NULL;
  names = g_strjoinv (", ", (char **) blocked);
  return g_strdup_printf (_ ("Cannot connect to port %u of %s, so the replicas may be unable to elect a primary. "
                             "Open this port between all nodes"),
                          self->server->port, names);
}

static void
assess_election (ReplicaInstance *self)
{
  ClusterResource *resource = self->server->resource;
  const char *manual = _ ("Replication is asynchronous, so a failover needs confirmation");
  gboolean is_manual = self->is_primary && replica_server_has_mode (self->server, "asynchronous")
                       && cluster_resource_get_max_instances (resource) > 1;
  g_autofree char *blocked = describe_blocked_peers (self);

  cluster_resource_set_degraded (resource, "peer-unreachable", blocked, NULL);
  cluster_resource_set_degraded (resource, "asynchronous", is_manual ? manual : NULL, NULL);
}

/* Before the confirmation, the condition NOT_PROMOTABLE says it. */
static void
assess_collation (ReplicaInstance *self)
{
  g_autofree char *message = NULL;

  if (self->server->other_collation != NULL && !replica_control_awaits_acceptance (self))
    message = g_strdup_printf (_ ("%s. It serves no clients until it is promoted"), self->server->other_collation);
  cluster_resource_set_degraded (self->server->resource, "other-collation", message, NULL);
}

void
replica_health_publish (ReplicaInstance *self)
{
  GVariantDict figures;

  assess_election (self);
  assess_collation (self);
  g_variant_dict_init (&figures, NULL);
  g_variant_dict_insert (&figures, "role", "s", self->is_primary ? "primary" : "replica");
  if (replica_reserve_report (self))
    g_variant_dict_insert (&figures, "unlogged-tables", "b", TRUE);
  if (has_position (&self->sample.own))
    add_position (self, &figures);
  if (self->is_primary)
    assess_primary (self, &figures);
  else
    assess_replica (self, &figures);
  cluster_resource_set_figures (self->server->resource, g_variant_dict_end (&figures));
}

void
replica_health_begin_copy (ReplicaInstance *self)
{
  self->sample.own = (ReplicaReading){ 0 };
  replica_server_show_copy (self->server, -1);
  if (self->is_ready)
    set_condition (self, NOT_REPLICATING, self->status, NULL);
}
