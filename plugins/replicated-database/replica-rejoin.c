/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "replica-control.h"
#include "replica-health.h"
#include "replica-rejoin.h"
#include "replica-storage.h"

#define BACK_OFF_MAX (5 * G_TIME_SPAN_MINUTE)
#define ROOM_CHECK_INTERVAL (10 * G_TIME_SPAN_SECOND)

static gboolean
enter_generation (ReplicaInstance *self, ReplicaCopyState state, GError **error)
{
  ReplicaMarker marker = { .generation = self->record->generation, .state = state };

  self->advanced_at = g_get_monotonic_time ();
  self->owed = 0;
  return replica_custody_set_marker (self->custody, self->record->database, &marker, error);
}

/* A server can be further than its marker says: it was still attached during the promotion, or it has replayed an
 * archive. The first branches of the record are the ends of the earlier timelines. */
static gboolean
has_followed (ReplicaInstance *self, const ReplicaReading *own)
{
  const ReplicaRecord *record = self->record;
  guint64 missed = record->timeline - self->server->findings.timeline;

  if (record->timeline == 0 || missed > REPLICA_BRANCHES_MAX)
    return FALSE;
  return missed == 0
         || (record->branches[missed - 1].generation > self->server->marker.generation
             && own->position <= record->branches[missed - 1].position);
}

static ReplicaJoin
plan (ReplicaInstance *self, const ReplicaReading *own)
{
  ReplicaServer *server = self->server;
  ReplicaJoin join = replica_election_plan_join (self->record, &server->marker, own->position);

  if (join == REPLICA_JOIN_FOLLOW || replica_instance_classify (self) != REPLICA_DATA_EARLIER)
    return join;
  /* Pings advance the position of Redis too, so being ahead proves nothing. */
  if (!server->driver->has_log)
    return replica_election_plan_join (self->record, &server->marker, 0);
  replica_server_examine (server);
  return has_followed (self, own) ? REPLICA_JOIN_FOLLOW : join;
}

/* Each attempt loads the primary. Another primary or a decision of the operator ends the wait. */
static gboolean
is_due (ReplicaInstance *self, ReplicaDisposal disposal)
{
  guint64 reason = self->record->generation * 4 + (disposal == REPLICA_DISPOSAL_DISCARD ? 2 : 0)
                   + replica_control_has_flag (self, REPLICA_VERB_REBUILD);

  replica_instance_withdraw (self);
  if (reason != self->retry_reason)
    self->retry_at = self->failed_copies = 0;
  self->retry_reason = reason;
  return g_get_monotonic_time () >= self->retry_at;
}

static gboolean
finish (ReplicaInstance *self, const GError *problem, GError **error)
{
  g_autofree char *command = replica_instance_format_command (self, REPLICA_VERB_REBUILD);

  replica_custody_accept_changes (self->custody);
  if (problem == NULL)
    {
      self->failed_copies = 0;
      if (!enter_generation (self, REPLICA_COPY_INTACT, error))
        return FALSE;
      self->has_data = TRUE;
      return TRUE;
    }
  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_NO_SPACE))
    {
      self->retry_at = g_get_monotonic_time () + ROOM_CHECK_INTERVAL;
      self->is_ready = TRUE;
      g_set_error (
        error, problem->domain, problem->code,
        _ (
          "%s, so %s does not replicate. Free some space. To delete its present data instead of keeping it, run: %s old-data=delete"),
        problem->message, self->node, command);
      return FALSE;
    }
  if (!g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    {
      self->failed_copies = MIN (self->failed_copies + 1, 16);
      self->retry_at = g_get_monotonic_time () + MIN (G_TIME_SPAN_SECOND << self->failed_copies, BACK_OFF_MAX);
    }
  g_propagate_error (error, g_error_copy (problem));
  return FALSE;
}

/* The server must not connect to a new primary before its log is known to be a prefix of the primary's. Otherwise it
 * could confirm positions that hold different commits, or be overwritten. */
gboolean
replica_rejoin_try (ReplicaInstance *self, ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;

  if (!server->driver->follow (server, NULL, error) || !replica_instance_read (self, own, error))
    return FALSE;
  if (!own->has_position || !replica_record_is_open (self->record))
    return TRUE;
  if (plan (self, own) == REPLICA_JOIN_FOLLOW)
    return enter_generation (self, server->marker.state, error);
  /* The log may merely end in an incomplete entry, which a restart drops. */
  return own->replayed >= own->position || server->driver->stop (server, error);
}

/* The election proves only that no replica confirmed this log. A client may not have waited for that. */
static gboolean
keep_log (ReplicaInstance *self, const ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;
  const ReplicaBranch *branch = replica_record_find_branch (self->record, server->marker.generation);

  return server->driver->keep_log == NULL || server->driver->keep_log (server, branch->position, own->position, error);
}

gboolean
replica_rejoin_repair (ReplicaInstance *self, const ReplicaReading *own, GError **error)
{
  g_autoptr (GError) problem = NULL;

  if (plan (self, own) != REPLICA_JOIN_REWIND)
    return replica_rejoin_copy (self, REPLICA_DISPOSAL_KEEP, error);
  if (!is_due (self, REPLICA_DISPOSAL_KEEP))
    return TRUE;
  replica_instance_set_status (self, _ ("Rewinding to the history of %s"), self->record->primary);
  replica_health_begin_copy (self);
  if (keep_log (self, own, &problem))
    self->server->driver->rewind (self->server, self->record->primary, &problem);
  else if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
    return replica_rejoin_copy (self, REPLICA_DISPOSAL_KEEP, error);
  return finish (self, problem, error);
}

gboolean
replica_rejoin_copy (ReplicaInstance *self, ReplicaDisposal disposal, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autoptr (GPtrArray) known = NULL;
  gboolean is_loss = replica_election_proves_loss (self->record, &self->server->marker,
                                                   self->server->driver->has_log ? self->sample.own.position : 0);

  if (!is_due (self, disposal))
    return TRUE;
  self->has_failed = !replica_custody_check (self->custody, error);
  if (self->has_failed)
    return FALSE;
  replica_instance_set_status (self, _ ("Copying the database from %s"), self->record->primary);
  replica_health_begin_copy (self);
  known = replica_storage_list_set_aside (self->server);
  self->has_copied = self->server->driver->copy (self->server, self->record->primary, disposal, &problem);
  if (is_loss)
    replica_storage_mark (self->server, known, REPLICA_LEFTOVER_LOST);
  else if (!self->has_data)
    replica_storage_mark (self->server, known, REPLICA_LEFTOVER_EMPTY);
  return finish (self, problem, error) && replica_control_set_flag (self, REPLICA_VERB_REBUILD, FALSE, error)
         && replica_control_set_flag (self, REPLICA_FLAG_DISCARD, FALSE, error);
}
