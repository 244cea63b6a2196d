/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "replica-ballot.h"
#include "replica-control.h"
#include "replica-follower.h"

/* A replica that gets nothing from a running primary for this many ReplicaTimeoutMs is copied again. */
#define STALLED_TIMEOUTS 30

static gboolean
adopt_generation (ReplicaInstance *self, GError **error)
{
  self->advanced_at = g_get_monotonic_time ();
  return replica_server_write_marker (self->server, self->record->database, self->record->generation, error);
}

/* The server must not connect to a new primary before its log is known to be a prefix of the primary's. Otherwise it
 * could confirm positions that hold different commits. */
static gboolean
try_to_join (ReplicaInstance *self, ReplicaReading *own, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaData data = replica_instance_classify (self);

  if (server->driver->rewind == NULL && data >= REPLICA_DATA_OLD && replica_record_is_open (self->record))
    return adopt_generation (self, error);
  if (!server->driver->follow (server, NULL, error) || !replica_instance_read (self, own, error))
    return FALSE;
  if (own->has_position && replica_election_may_follow (self->record, data, own->position))
    return adopt_generation (self, error);
  /* The log may merely end in an incomplete record, which a restart drops much faster than a rewind. */
  if (own->has_position && !own->is_applied && data == REPLICA_DATA_PREVIOUS && replica_record_is_open (self->record))
    return server->driver->stop (server, error);
  return TRUE;
}

static void
withdraw (ReplicaInstance *self)
{
  replica_instance_set_score (self, REPLICA_SCORE_NONE);
  replica_instance_set_state (self, REPLICA_STATE_JOINING);
}

/* A switchover needs the score of its target to last through the short time without a primary. */
static void
withdraw_if_overdue (ReplicaInstance *self)
{
  if (self->healthy_at == 0 || g_get_monotonic_time () > replica_server_get_deadline (self->server, self->healthy_at))
    withdraw (self);
}

static gboolean
copy (ReplicaInstance *self, gboolean keep, GError **error)
{
  ReplicaServer *server = self->server;

  withdraw (self);
  replica_instance_set_status (self, _("Copying the database from %s"), self->record->primary);
  /* The copy must contain every commit that the old data has confirmed, so that data confirms nothing more. */
  if (server->process != NULL && !server->driver->follow (server, NULL, error))
    return FALSE;
  if (!server->driver->copy (server, self->record->primary, keep, error))
    {
      /* Each attempt loads the primary. */
      replica_server_pause (server, 1000, NULL);
      return FALSE;
    }
  self->has_data = TRUE;
  return adopt_generation (self, error) && replica_control_withdraw (self, REPLICA_VERB_REBUILD, error);
}

static gboolean
rewind_data (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;

  withdraw (self);
  replica_instance_set_status (self, _("Rewinding to the history of %s"), self->record->primary);
  return server->driver->rewind (server, self->record->primary, error) && adopt_generation (self, error);
}

static gboolean
is_stranded (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary)
{
  ReplicaServer *server = self->server;
  gint64 now = g_get_monotonic_time ();

  if (!own->has_position || own->position != self->position || own->position == primary->position)
    self->advanced_at = now;
  self->position = own->position;
  if (server->driver->is_stranded == NULL || now - self->advanced_at < G_TIME_SPAN_SECOND)
    return FALSE;
  return server->driver->is_stranded (server, self->record->primary, own->position)
         || (!own->is_streaming
             && now - self->advanced_at > STALLED_TIMEOUTS * replica_server_get_deadline (server, 0));
}

static void
report_streaming (ReplicaInstance *self, const ReplicaReading *own)
{
  if (!own->is_streaming)
    {
      withdraw_if_overdue (self);
      replica_instance_set_status (self, _("Connecting to %s"), self->record->primary);
      return;
    }
  self->healthy_at = g_get_monotonic_time ();
  self->is_settled = TRUE;
  replica_instance_set_score (self, REPLICA_SCORE_READY);
  replica_instance_set_state (self, REPLICA_STATE_REPLICA);
  replica_instance_set_status (self, _("Streaming from %s"), self->record->primary);
}

/* The node that the record names may have been evicted. */
static gboolean
can_follow (ReplicaInstance *self)
{
  const ReplicaRecord *record = self->record;
  g_autofree char *address = record != NULL ? replica_server_dup_address (self->server, record->primary, NULL) : NULL;

  return address != NULL && replica_record_is_open (record) && !g_str_equal (record->primary, self->node);
}

static gboolean
read_primary (ReplicaInstance *self, ReplicaReading *reading)
{
  return self->server->driver->read (self->server, self->record->primary, reading, NULL) && reading->is_primary;
}

/* @own is NULL if the local server does not run or respond. */
static gboolean
serve_primary (ReplicaInstance *self, const ReplicaReading *own, const ReplicaReading *primary, GError **error)
{
  ReplicaData data = replica_instance_classify (self);
  g_autofree char *command = NULL;

  if (replica_control_is_confirmed (self, REPLICA_VERB_REBUILD) || data == REPLICA_DATA_DIVERGED
      || (data == REPLICA_DATA_FOREIGN && !self->has_data))
    return copy (self, TRUE, error);
  if (data == REPLICA_DATA_FOREIGN)
    {
      command = replica_instance_format_command (self, REPLICA_VERB_REBUILD);
      withdraw (self);
      replica_instance_set_status (self,
                                   _("%s holds other data, so %s does not replicate. To set that data aside, run: %s"),
                                      self->server->directory, self->node, command);
      self->is_settled = TRUE;
      return TRUE;
    }
  if (!self->server->is_usable)
    return copy (self, FALSE, error);
  if (own == NULL)
    return TRUE;
  if (data != REPLICA_DATA_CURRENT)
    return !own->has_position || rewind_data (self, error);
  if (is_stranded (self, own, primary))
    return copy (self, FALSE, error);
  report_streaming (self, own);
  return TRUE;
}

static void
stand_for_election (ReplicaInstance *self, const ReplicaReading *own)
{
  g_auto (ReplicaBallot) ballot = { 0 };
  gboolean was_primary = self->record != NULL && g_str_equal (self->record->primary, self->node);

  self->advanced_at = g_get_monotonic_time ();
  if (self->record == NULL)
    replica_instance_set_state (self, self->has_data ? REPLICA_STATE_DATA : REPLICA_STATE_EMPTY);
  replica_ballot_hold (&ballot, self, own);
  if (g_cancellable_is_cancelled (self->server->hurry))
    return;
  if (ballot.verdict == REPLICA_VERDICT_PROMOTE)
    {
      self->healthy_at = g_get_monotonic_time ();
      replica_instance_set_score (self, was_primary || ballot.is_forced ? REPLICA_SCORE_PRIMARY : REPLICA_SCORE_AHEAD);
      replica_instance_set_status (self, "%s", _("Ready for promotion"));
      return;
    }
  if (ballot.verdict == REPLICA_VERDICT_BEHIND && self->server->driver->can_catch_up)
    replica_instance_set_score (self, REPLICA_SCORE_BEHIND);
  else if (self->record == NULL)
    replica_instance_set_score (self, REPLICA_SCORE_NONE);
  else
    withdraw_if_overdue (self);
  replica_instance_set_status (self, "%s", ballot.reason);
}

gboolean
replica_follower_refresh (ReplicaInstance *self, ReplicaReading *own, gboolean *is_running, GError **error)
{
  ReplicaServer *server = self->server;

  *is_running = FALSE;
  if (!server->is_usable || replica_instance_classify (self) == REPLICA_DATA_FOREIGN)
    return server->process == NULL || server->driver->stop (server, error);
  if (!replica_instance_start (self, error) || !replica_instance_read (self, own, error))
    return FALSE;
  if (replica_instance_classify (self) != REPLICA_DATA_CURRENT && !try_to_join (self, own, error))
    return FALSE;
  *is_running = server->process != NULL;
  return !*is_running || server->driver->maintain (server, FALSE, error);
}

gboolean
replica_follower_step (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaReading own = { 0 }, primary = { 0 };
  g_autoptr (GError) problem = NULL;
  gboolean is_running, has_source;

  if (!replica_instance_load_record (self, error))
    return FALSE;
  has_source = can_follow (self);
  /* The operator may have confirmed a rebuild because the server cannot start. */
  if (has_source && server->process == NULL && replica_control_is_confirmed (self, REPLICA_VERB_REBUILD)
      && read_primary (self, &primary))
    return copy (self, TRUE, error);
  if (replica_follower_refresh (self, &own, &is_running, &problem) && is_running
      && replica_instance_classify (self) == REPLICA_DATA_CURRENT)
    server->driver->follow (server, has_source ? self->record->primary : NULL, &problem);
  if (problem != NULL)
    {
      withdraw_if_overdue (self);
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (has_source && read_primary (self, &primary))
    return serve_primary (self, is_running ? &own : NULL, &primary, error);
  if (!g_cancellable_is_cancelled (server->hurry))
    stand_for_election (self, is_running && own.has_position ? &own : NULL);
  return TRUE;
}
