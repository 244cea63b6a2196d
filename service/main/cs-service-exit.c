/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-freeze.h"
#include "cs-service-private.h"

/* Ends the service after the other nodes have been told. */

#define TAKE_LEAVE_MS 2000
#define LAST_WORDS_MS 200
#define VOTE_US (3 * G_TIME_SPAN_SECOND)
#define VOTE_STEP_MS 100

static gboolean
end_cb (gpointer user_data)
{
  CsService *self = user_data;

  if (self->cluster != NULL && cs_database_is_handing_over (self->database)) /* which ends with its candidacy */
    return G_SOURCE_CONTINUE;
  self->end_id = 0;
  g_signal_emit_by_name (self, "ended", self->exit_status);
  return G_SOURCE_REMOVE;
}

/*
 * Emits `ended` when the others know what this node knows: whoever leads tells them with its last words. Else the other
 * one of two would not know that this one left in order, and cut it off.
 */
void
cs_service_finish (CsService *self, int status)
{
  self->exit_status = status;
  if (self->cluster != NULL && cs_database_leads (self->database))
    {
      cs_database_hand_over (self->database);
      cs_database_resign (self->database);
    }
  if (self->end_id == 0)
    self->end_id = g_timeout_add (self->cluster != NULL ? LAST_WORDS_MS : 0, end_cb, self);
}

static gboolean
keep_voting_cb (gpointer user_data)
{
  CsService *self = user_data;

  if (cs_freeze_needs_vote (self->engine) && g_get_monotonic_time () < self->leaving_until_us)
    return G_SOURCE_CONTINUE;
  self->end_id = 0;
  cs_service_finish (self, self->exit_status);
  return G_SOURCE_REMOVE;
}

static void
took_leave (guint64 index, const GError *error, gpointer user_data)
{
  g_autoptr (CsService) self = user_data;

  if (error != NULL)
    g_message ("The other nodes were not told that the cluster service is stopping: %s", error->message);
  self->leaving_until_us = g_get_monotonic_time () + VOTE_US;
  if (error == NULL && self->end_id == 0 && cs_freeze_needs_vote (self->engine))
    self->end_id = g_timeout_add (VOTE_STEP_MS, keep_voting_cb, self);
  else
    cs_service_finish (self, self->exit_status);
}

/**
 * cs_service_end:
 * @self: a service
 *
 * Leaves every resource running, tells the other nodes so, for which it waits two seconds at most, then emits `ended`.
 * It stays up to three seconds longer while another node needs its vote to do the same.
 */
void
cs_service_end (CsService *self)
{
  CsClock now = cs_service_read_clock ();
  CsTransaction *change = self->is_running ? cs_engine_take_leave (self->engine, &now) : NULL;

  if (self->is_running)
    cs_service_schedule (self); /* what was gathered is recorded yet */
  if (change != NULL)
    cs_database_submit (self->database, change, TAKE_LEAVE_MS, took_leave, g_object_ref (self));
  else
    cs_service_finish (self, self->exit_status);
}
