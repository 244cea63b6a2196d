/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-attributes.h"
#include "volume-copy.h"
#include "volume-health.h"
#include "volume-link.h"
#include "volume-member.h"
#include "volume-round.h"
#include "volume-tool.h"
#include "volume-users.h"

#define SCORE 100
/* In case somebody has deleted it */
#define SCORE_INTERVAL (30 * G_TIME_SPAN_SECOND)
#define RESIZE_WAIT (60 * G_TIME_SPAN_SECOND)

/* The cluster cannot stop a server whose I/O is suspended, and in maintenance mode it does not try. */
static gboolean
step_down (VolumeInstance *self, const char *reason, GError **error)
{
  VolumeSite site;

  g_cancellable_cancel (self->ending);
  site = volume_instance_get_site (self);
  cluster_resource_signal_failure (self->resource, "%s", reason);
  if (!volume_instance_act (self, VOLUME_DRBD_CUT, error))
    return FALSE;
  return self->view.state.is_suspended ? volume_copy_abandon (self, error) : volume_users_silence (&site, error);
}

static const char *
find_failure (VolumeInstance *self)
{
  const VolumeView *view = &self->view;

  if (volume_rules_is_deposed (view))
    return _ ("The other copy has taken over, so this node must stop using the volume");
  if (view->state.is_primary && view->state.is_suspended && view->state.disk == VOLUME_DISK_NONE)
    return _ ("This node's disk has failed, and it cannot use the other copy");
  if (!view->state.is_primary && g_atomic_int_get (&self->is_serving))
    return _ ("The DRBD device was demoted outside the cluster");
  return NULL;
}

static gboolean
is_idle_writer (const VolumeView *view)
{
  return view->state.is_primary && view->state.link == VOLUME_LINK_CONNECTED && volume_rules_is_in_sync (view)
         && volume_rules_is_current (view);
}

/* DRBD copies the new space, and the peer is not current meanwhile. Returns whether to start that now. */
static gboolean
plan_growth (VolumeInstance *self, VolumeRecord *next)
{
  guint64 room = MIN (next->slots[0].size, next->slots[1].size);

  if (!volume_rules_is_in_sync (&self->view))
    self->resized_for = 0;
  if (!is_idle_writer (&self->view) || room <= self->view.state.capacity)
    return FALSE;
  if (room != self->resized_for || g_get_monotonic_time () < self->resizing_until)
    next->current = VOLUME_ONLY (self->view.slot);
  return room != self->resized_for;
}

/* Returns the request to carry out. An interrupted verification begins again, because its request stays. */
static VolumeRequest
plan_request (VolumeInstance *self, VolumeRecord *next)
{
  const VolumeView *view = &self->view;
  VolumeRequest request = next->request;

  self->is_verifying &= request == VOLUME_REQUEST_VERIFY && volume_rules_is_in_sync (view);
  if (!is_idle_writer (view))
    return VOLUME_REQUEST_NONE;
  if (self->is_verifying)
    next->verified_at = g_get_real_time () / G_USEC_PER_SEC;
  if (self->is_verifying || request == VOLUME_REQUEST_REPAIR)
    next->request = VOLUME_REQUEST_NONE;
  /* DRBD copies marked blocks only after it has connected again. */
  if (next->current != VOLUME_BOTH && view->state.out_of_sync > 0 && g_get_monotonic_time () >= self->resizing_until)
    return VOLUME_REQUEST_REPAIR;
  return self->is_verifying ? VOLUME_REQUEST_NONE : request;
}

static gboolean
agree (VolumeInstance *self, GError **error)
{
  const VolumeView *view = &self->view;
  VolumeRecord next = view->record;
  gboolean resumes, grows;
  VolumeRequest request;

  volume_member_report (self, &next);
  volume_rules_revise (view, &next);
  grows = plan_growth (self, &next);
  request = plan_request (self, &next);
  resumes = view->state.is_primary && view->state.is_suspended && next.current == VOLUME_ONLY (view->slot);
  if ((resumes || self->is_in_doubt || !volume_record_equal (&next, &view->record))
      && !volume_instance_write (self, &next, error))
    return FALSE;
  /* A handshake must not overlap with the new generation of data that resuming starts. */
  if (resumes)
    return volume_instance_act (self, VOLUME_DRBD_CUT, error)
           && (view->state.disk == VOLUME_DISK_NONE || volume_instance_act (self, VOLUME_DRBD_RESUME, error));
  if (grows)
    {
      if (!volume_instance_act (self, VOLUME_DRBD_RESIZE, error))
        return FALSE;
      self->resized_for = MIN (next.slots[0].size, next.slots[1].size);
      self->resizing_until = g_get_monotonic_time () + RESIZE_WAIT;
      return TRUE;
    }
  if (request != VOLUME_REQUEST_VERIFY)
    return request == VOLUME_REQUEST_NONE || volume_instance_act (self, VOLUME_DRBD_CUT, error);
  self->is_verifying = volume_instance_act (self, VOLUME_DRBD_VERIFY, error);
  return self->is_verifying;
}

static gboolean
follow_record (VolumeInstance *self, const char *text, GError **error)
{
  const char *failure;

  if (!volume_instance_accept (self, text, error) || !volume_member_join (self, error))
    return FALSE;
  failure = find_failure (self);
  if (failure != NULL)
    return step_down (self, failure, error);
  if (self->view.slot != VOLUME_NOBODY)
    return volume_copy_tend (self, error) && agree (self, error) && volume_link_tend (self, error);
  return volume_copy_close (self, TRUE, error)
         && volume_fail (
           error, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
           _ ("The volume '%s' has its copies on %s and %s. To move one to this node, use: cluster volume replace"),
           self->name, self->view.record.slots[0].node, self->view.record.slots[1].node);
}

static void
publish_score (VolumeInstance *self, gboolean has_score)
{
  gint64 now = g_get_monotonic_time ();
  gboolean is_stored;

  if (has_score == self->has_score && now < self->score_at)
    return;
  is_stored = has_score
                ? cluster_resource_set_promotion_score (self->resource, NULL, SCORE, CLUSTER_ATTRIBUTE_REBOOT, NULL)
                : cluster_resource_clear_promotion_score (self->resource, NULL, NULL);
  self->has_score = has_score;
  self->score_at = is_stored ? now + SCORE_INTERVAL : 0;
}

/* A primary without a score is switched over. */
static gboolean
deserves_score (VolumeInstance *self)
{
  const VolumeView *view = &self->view;

  return volume_rules_may_promote (view) && (view->record.is_ready || (self->is_copied && self->import_error == NULL));
}

/* A volume that has data also starts with a failed disk, so that the disk can be replaced. */
static void
judge_start (VolumeInstance *self, const GError *problem)
{
  if (g_atomic_int_get (&self->is_started))
    return;
  if (self->disk_error != NULL && !self->view.record.is_ready)
    self->refusal = g_strdup (self->disk_error);
  else if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_POSSIBLE_OWNER)
           || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE)
           || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    self->refusal = g_strdup (problem->message);
  g_atomic_int_set (&self->is_started, problem == NULL || self->view.state.exists || self->refusal != NULL);
}

/* The record is fetched without the lock, because that can take seconds while the cluster loses a node. */
gboolean
volume_round_run (VolumeInstance *self, GError **error)
{
  int n_writes = g_atomic_int_get (&self->n_writes);
  g_autoptr (GError) problem = NULL;
  g_autofree char *text = NULL;
  gboolean is_read = !g_cancellable_is_cancelled (self->ending) && volume_instance_fetch (self, &text, &problem);
  gboolean has_score;
  VOLUME_LOCK (self);

  if (self->is_handed_back)
    return TRUE;
  if (g_cancellable_is_cancelled (self->ending))
    return volume_copy_abandon (self, error);
  if (n_writes != g_atomic_int_get (&self->n_writes))
    return volume_fail (error, CLUSTER_ERROR_CONFLICT, _ ("The volume's record has changed"));
  if (is_read)
    follow_record (self, text, &problem);
  else
    volume_instance_observe (self, NULL);
  volume_health_publish (self, problem);
  judge_start (self, problem);
  has_score = deserves_score (self);
  is_read &= self->view.record.current != 0 || !self->view.state.is_primary;
  g_clear_pointer (&locker, g_mutex_locker_free);
  if (is_read)
    publish_score (self, has_score);
  if (problem == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}
