/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "volume-copy.h"
#include "volume-files.h"
#include "volume-import.h"
#include "volume-pool.h"
#include "volume-role.h"
#include "volume-tool.h"

static gboolean
check_promotable (VolumeInstance *self, GError **error)
{
  if (g_cancellable_set_error_if_cancelled (self->ending, error))
    return FALSE;
  return volume_rules_may_promote (&self->view)
         || volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                         _ ("This node's copy of the volume may lack the latest writes"));
}

/* Beside a secondary, DRBD itself keeps out a second primary. Otherwise the old primary may still run, and this change
 * of the record competes with the one that would let it resume. */
static gboolean
claim (VolumeInstance *self, gpointer data, GError **error)
{
  const VolumeView *view = &self->view;
  const VolumeState *state = &view->state;
  VolumeRecord next = view->record;

  if (!check_promotable (self, error))
    return FALSE;
  if (!state->is_primary && state->link >= VOLUME_LINK_CONNECTED && !state->is_peer_primary
      && state->disk == VOLUME_DISK_UP_TO_DATE)
    volume_instance_act (self, VOLUME_DRBD_PROMOTE, NULL);
  if ((!state->is_primary && !volume_instance_act (self, VOLUME_DRBD_CUT, error)) || !check_promotable (self, error))
    return FALSE;
  next.writer = view->slot;
  next.is_sealed = !state->is_primary;
  next.capacity = next.capacity != 0 && next.is_ready ? next.capacity : state->capacity;
  if (!volume_rules_may_admit (view))
    next.current = VOLUME_ONLY (view->slot);
  return volume_instance_write (self, &next, error)
         && (state->is_primary || volume_instance_act (self, VOLUME_DRBD_PROMOTE_ALONE, error));
}

static gboolean
record_import (VolumeInstance *self, gpointer data, GError **error)
{
  VolumeRecord next = self->view.record;

  next.is_ready = TRUE;
  return check_promotable (self, error) && volume_instance_write (self, &next, error);
}

static gboolean
finish_import (VolumeInstance *self, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);
  g_autoptr (GError) problem = NULL;
  gboolean is_done = volume_import_run (&site, TRUE, NULL, NULL, &problem);
  VOLUME_LOCK (self);

  if (is_done && volume_instance_change (self, record_import, NULL, &problem))
    return TRUE;
  volume_instance_keep_error (self, &self->import_error, problem);
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

gboolean
volume_role_take (VolumeInstance *self, GError **error)
{
  VOLUME_LOCK (self);

  if (volume_instance_change (self, claim, NULL, error))
    return TRUE;
  if (self->view.state.is_primary)
    volume_copy_demote (self, NULL);
  return FALSE;
}

ClusterResourceResult
volume_role_promote (VolumeInstance *self, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);
  gboolean is_ready, is_imported, is_early;

  g_mutex_lock (&self->lock);
  is_early = !self->view.record.is_ready && !self->is_copied;
  g_mutex_unlock (&self->lock);
  if (is_early)
    volume_fail (error, CLUSTER_ERROR_NOT_READY, _ ("The volume is still being created"));
  if (is_early || !volume_role_take (self, error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  g_mutex_lock (&self->lock);
  is_imported = self->is_imported;
  is_ready = self->view.record.is_ready || is_imported;
  g_mutex_unlock (&self->lock);
  if (!is_ready && !finish_import (self, error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (!is_imported && !volume_pool_mark_imported (&site, error))
    return CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->may_be_mounted, TRUE);
  if (g_cancellable_set_error_if_cancelled (self->ending, error) || !volume_files_mount (&site, error))
    return CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->used_percent, volume_files_get_used_percent (&site));
  g_mutex_lock (&self->lock);
  self->is_imported = TRUE;
  g_atomic_int_set (&self->is_serving, TRUE);
  g_mutex_unlock (&self->lock);
  return g_cancellable_set_error_if_cancelled (self->ending, error) ? CLUSTER_RESOURCE_FAILED : CLUSTER_RESOURCE_DONE;
}

/* A copy that went on after the unmount would fill /run. */
static gboolean
unmount (VolumeInstance *self, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);

  g_mutex_lock (&self->lock);
  while (self->adding != NULL)
    {
      g_cancellable_cancel (self->adding);
      g_cond_wait (&self->added, &self->lock);
    }
  g_clear_pointer (&self->additions, g_strfreev);
  g_mutex_unlock (&self->lock);
  return volume_files_unmount (&site, FALSE, error);
}

gboolean
volume_role_demote (VolumeInstance *self, GError **error)
{
  gboolean is_unmounted = unmount (self, error);
  VOLUME_LOCK (self);

  g_atomic_int_set (&self->is_serving, FALSE);
  g_atomic_int_set (&self->may_be_mounted, !is_unmounted);
  return is_unmounted && !g_cancellable_set_error_if_cancelled (self->ending, error)
         && volume_copy_demote (self, error);
}

gboolean
volume_role_stop (VolumeInstance *self, gboolean is_graceful, GError **error)
{
  gboolean is_done, exists;
  VolumeSite site;

  g_cancellable_cancel (self->ending);
  site = volume_instance_get_site (self);
  g_mutex_lock (&self->lock);
  g_atomic_int_set (&self->is_serving, FALSE);
  is_done = volume_copy_abandon (self, error);
  exists = self->view.state.exists;
  g_mutex_unlock (&self->lock);
  if (!is_done || !exists)
    return is_done;
  if (!volume_files_unmount (&site, !is_graceful, error))
    return FALSE;
  g_atomic_int_set (&self->may_be_mounted, FALSE);
  g_mutex_lock (&self->lock);
  is_done = volume_copy_close (self, is_graceful, error);
  g_mutex_unlock (&self->lock);
  return is_done;
}
