/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "replica-control.h"
#include "replica-follower.h"
#include "replica-health.h"
#include "replica-leader.h"
#include "replica-reach.h"
#include "replica-round.h"
#include "replica-storage.h"
#include "replica-takeover.h"
#include "replica-upgrade.h"

#define STAMP_INTERVAL (3 * G_TIME_SPAN_SECOND)

/* This also proves that the disk takes writes. */
static void
stamp (ReplicaInstance *self)
{
  gint64 now = g_get_monotonic_time ();

  if (self->server->process == NULL)
    g_atomic_int_set (&self->stamping_since_s, 0);
  if (self->server->process == NULL || now - self->stamped_at < STAMP_INTERVAL)
    return;
  self->stamped_at = now;
  g_atomic_int_compare_and_exchange (&self->stamping_since_s, 0, (int) (now / G_TIME_SPAN_SECOND));
  if (replica_custody_stamp (self->custody, FALSE, NULL) && replica_storage_is_writable (self->server))
    g_atomic_int_set (&self->stamping_since_s, 0);
}

static void
note_vacancy (ReplicaInstance *self)
{
  g_auto (GStrv) primaries = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_PRIMARY);

  if (self->is_primary || self->sample.has_primary || primaries[0] != NULL)
    self->vacant_since = 0;
  else if (self->vacant_since == 0)
    self->vacant_since = g_get_monotonic_time ();
}

static gboolean
publish_contest (ReplicaInstance *self, const ReplicaMarker *marker, GError **error)
{
  gboolean contests = replica_marker_contests (marker, self->record);

  if (!replica_control_set_flag (self, REPLICA_FLAG_CONTEST, contests, error))
    return FALSE;
  self->is_contesting = contests;
  return TRUE;
}

/* A write that fails may have been committed. */
static void
publish_shut_out (ReplicaInstance *self)
{
  gboolean is_set = self->sample.is_shut_out;

  if (is_set ? replica_control_has_flag (self, REPLICA_FLAG_SHUT_OUT) : !self->may_be_flagged)
    return;
  self->may_be_flagged = !replica_control_set_flag (self, REPLICA_FLAG_SHUT_OUT, is_set, NULL) || is_set;
}

static gboolean
look_at_data (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;
  gboolean is_upgraded;

  if (!replica_upgrade_locate (self, &is_upgraded, error)
      || (server->driver->open_network != NULL && !server->driver->open_network (server, self->record == NULL, error))
      || !replica_custody_reserve (self->custody, self->record, error) || !replica_takeover_check_vacant (self, error)
      || !publish_contest (self, &server->marker, error) || !replica_custody_take (self->custody, error))
    return FALSE;
  /* A first promotion that was interrupted has acknowledged nothing, so the installation may still be empty. */
  self->has_data =
    *server->marker.database != '\0'
    && (server->marker.state != REPLICA_COPY_PROMOTING || replica_instance_classify (self) != REPLICA_DATA_FOREIGN);
  if (self->has_data)
    return TRUE;
  /* Upgraded data is a new database, which the operator has already chosen. */
  return server->driver->inspect (server, &self->has_data, error)
         && (!is_upgraded || replica_control_set_flag (self, REPLICA_VERB_FORCE, TRUE, error));
}

gboolean
replica_round_begin (ReplicaInstance *self, GError **error)
{
  gboolean is_done, has_stray;

  replica_instance_set_score (self, REPLICA_SCORE_NONE);
  replica_instance_set_state (self, "");
  is_done = replica_instance_load_record (self, error) && look_at_data (self, error);
  has_stray = !is_done && replica_custody_has_stray (self->custody);
  replica_control_publish_stray (self, has_stray);
  if (has_stray && self->record != NULL)
    replica_control_set_flag (self, REPLICA_FLAG_CONTEST, TRUE, NULL);
  /* Elections wait for this, but not for a node that cannot start. */
  if (self->record != NULL)
    replica_instance_set_state (self, REPLICA_STATE_JOINING);
  self->advanced_at = g_get_monotonic_time ();
  self->may_be_flagged = TRUE;
  return is_done;
}

gboolean
replica_round_run (ReplicaInstance *self, GError **error)
{
  g_autoptr (GError) problem = NULL;

  note_vacancy (self);
  self->is_settled = FALSE;
  g_clear_error (&self->sample.unreachable);
  self->sample = (ReplicaSample){ 0 };
  replica_reach_choose_routes (self->routes, self->server);
  if (replica_instance_check_running (self, &problem))
    {
      stamp (self);
      (self->is_primary ? replica_leader_step : replica_follower_step) (self, &problem);
    }
  if (problem != NULL && self->has_failed)
    {
      g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_REBUILD);

      if (self->server->driver->forward_log != NULL)
        self->server->driver->forward_log (self->server);
      if (self->is_ready || self->server->process == NULL)
        g_propagate_error (error, g_steal_pointer (&problem));
      else
        g_set_error (error, problem->domain, problem->code, _ ("%s (if the data is damaged, copy it again with “%s”)"),
                     problem->message, command);
      return FALSE;
    }
  if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY) && !self->has_served)
    replica_instance_set_status (self, "%s", _ ("The server is reading its log"));
  else if (problem != NULL && !g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    replica_instance_set_status (self, "%s", problem->message);
  replica_instance_show_set_aside (self);
  if (!g_cancellable_is_cancelled (self->server->hurry))
    {
      replica_health_publish (self);
      publish_shut_out (self);
    }
  if (self->is_ready || !replica_instance_is_overdue (self, self->advanced_at))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("Replication has not started. %s"),
               self->status != NULL ? self->status : "");
  return FALSE;
}

void
replica_round_observe (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;
  ReplicaMarker marker;

  if (!replica_server_check_running (server, NULL))
    {
      g_clear_pointer (&server->process, cluster_process_free);
      replica_custody_stamp (self->custody, TRUE, NULL);
    }
  /* Nothing measures them any more. A primary that hangs keeps its stall, which counts as an outage. */
  if (server->process == NULL || !self->is_primary)
    cluster_resource_set_figures (server->resource, NULL);
  stamp (self);
  if (replica_custody_assess (self->custody, self->record, &marker, NULL)
      && replica_marker_contests (&marker, self->record) != self->is_contesting)
    publish_contest (self, &marker, NULL);
}

gboolean
replica_round_check_writes (ReplicaInstance *self, GError **error)
{
  if (!replica_instance_is_overdue (self, g_atomic_int_get (&self->stamping_since_s) * G_TIME_SPAN_SECOND))
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ (
      "The data directory %s takes no writes. Check whether it was replaced, or its file system is full, read-only or hung"),
    self->server->directory);
  return FALSE;
}

/* An instance examines and stops a stray server when it starts. On a node without one, nothing would. */
ClusterProbeResult
replica_round_probe (ReplicaInstance *self, GError **error)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_ALL);
  gboolean has_stray = replica_server_recall (self->server) && replica_custody_has_stray (self->custody);

  replica_control_publish_stray (self, has_stray);
  if (!has_stray)
    return CLUSTER_PROBE_STOPPED;
  if (g_strv_contains ((const char *const *) nodes, self->node))
    return CLUSTER_PROBE_SHARED;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
               _ ("a server runs in %s, although this node has no instance. Stop it, or resume the node"),
               self->server->directory);
  return CLUSTER_PROBE_UNKNOWN;
}
