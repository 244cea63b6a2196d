/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-attributes.h"
#include "volume-copy.h"
#include "volume-hand-back.h"
#include "volume-notes.h"
#include "volume-pool.h"
#include "volume-programs.h"
#include "volume-tool.h"
#include "volume-users.h"

#define RETRY_INTERVAL (15 * G_TIME_SPAN_SECOND)
#define BUSY_WAIT (30 * G_TIME_SPAN_SECOND)
#define BUSY_PAUSE_US 20000

static guint64
read_note (VolumeInstance *self, const char *key)
{
  g_autofree char *text = volume_notes_get (self->name, key);

  return text != NULL ? g_ascii_strtoull (text, NULL, 10) : 0;
}

static gboolean
write_note (VolumeInstance *self, const char *key, guint64 value, GError **error)
{
  g_autofree char *text = value != 0 ? g_strdup_printf ("%" G_GUINT64_FORMAT, value) : NULL;

  return volume_notes_set (self->name, key, text, error);
}

/* Once the copy is disconnected, a primary cannot write without taking it out of the record. */
static gboolean
cut_and_vouch (VolumeInstance *self, GError **error)
{
  if (!volume_instance_act (self, VOLUME_DRBD_CUT, error))
    return FALSE;
  if (volume_rules_is_proven (&self->view))
    write_note (self, "intact", self->view.state.uuid, NULL);
  return TRUE;
}

/* After forced quorum, the record can repeat an old order. */
static gboolean
has_new_order (VolumeInstance *self)
{
  const VolumeView *view = &self->view;

  return volume_record_has_order (&view->record, view->slot)
         && view->record.slots[view->slot].order > read_note (self, "order");
}

/* A blank copy in place of a current one would make the other look up to date. A lost pool file is a failed disk, and
 * only an order replaces it. */
static VolumeBacking *
find_or_create (VolumeInstance *self, guint64 size, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);
  g_autofree char *pool = NULL;

  if (volume_rules_is_current (&self->view))
    return volume_pool_find (&site, error);
  if (!cluster_resource_get_attribute (self->resource, NULL, "volume-pool", &pool, error))
    return NULL;
  if ((pool == NULL || *pool == '\0') && self->view.record.is_ready
      && self->view.record.slots[self->view.slot].size != 0)
    return volume_pool_find (&site, error);
  return volume_pool_provide (&site, pool, size, error);
}

static gboolean
replace_backing (VolumeInstance *self, guint64 size, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);
  g_autofree char *pool = NULL;

  return cluster_resource_get_attribute (self->resource, NULL, "volume-pool", &pool, error)
         && volume_pool_replace (&site, pool, size, error);
}

static gboolean
make_blank (VolumeInstance *self, const VolumeBacking *backing, guint64 size, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);

  if (!volume_pool_extend (&site, size, error) || !volume_programs_create_metadata (&self->drbd, backing, error))
    return FALSE;
  self->size = size;
  return !backing->is_blank || volume_pool_mark_initialized (&site, error);
}

static gboolean
attach (VolumeInstance *self, const VolumeBacking *backing, GError **error)
{
  guint64 intact = read_note (self, "intact");

  self->view.is_intact = FALSE;
  self->is_in_doubt = TRUE;
  self->is_bitmap_sound = FALSE;
  if (!volume_programs_prepare (&self->drbd, backing, error) || !write_note (self, "intact", 0, error)
      || !volume_drbd_attach (&self->drbd, backing->path, backing->metadata_path, error)
      || !volume_instance_observe (self, error))
    return FALSE;
  self->view.is_intact = intact == self->view.state.uuid;
  self->connected_at = g_get_monotonic_time ();
  return TRUE;
}

static gboolean
open_copy (VolumeInstance *self, GError **error)
{
  const VolumeRecord *record = &self->view.record;
  const VolumeSlot *slot = &record->slots[self->view.slot];
  guint64 size = MAX (volume_instance_get_wanted_size (self), record->capacity);
  gboolean is_ordered = has_new_order (self), is_leftover;
  VolumeSite site = volume_instance_get_site (self);
  g_autoptr (VolumeBacking) backing = NULL;

  volume_instance_set_minor (self, record->port);
  if (is_ordered && slot->state == VOLUME_COPY_REPLACED
      && (!replace_backing (self, size, error) || !write_note (self, "order", slot->order, error)))
    return FALSE;
  backing = find_or_create (self, size, error);
  if (backing == NULL)
    return FALSE;
  self->is_imported = backing->is_imported;
  is_leftover = !backing->is_imported && !record->is_ready && record->current == 0;
  if ((backing->is_blank || is_ordered || is_leftover) && !make_blank (self, backing, size, error))
    return FALSE;
  if (!write_note (self, "order", slot->order, error) || !attach (self, backing, error))
    return FALSE;
  volume_hand_back_revoke (&site);
  return TRUE;
}

gboolean
volume_copy_tend (VolumeInstance *self, GError **error)
{
  const VolumeState *state = &self->view.state;
  guint64 order = self->view.record.slots[self->view.slot].order;
  g_autoptr (GError) problem = NULL;

  if (state->is_primary)
    return TRUE;
  /* It may work again for a while, which would hide the fault. So it waits for a restart or an order. */
  if (state->exists && state->disk == VOLUME_DISK_NONE && self->disk_error == NULL)
    {
      self->disk_error = g_strdup (_ ("DRBD has detached the disk after an I/O error"));
      self->open_at = G_MAXINT64;
    }
  if (order != self->order)
    self->open_at = 0;
  self->order = order;
  if (state->exists && (state->disk == VOLUME_DISK_NONE || state->is_suspended || has_new_order (self))
      && !volume_copy_close (self, FALSE, error))
    return FALSE;
  if (state->exists || g_get_monotonic_time () < self->open_at)
    return TRUE;
  if (!open_copy (self, &problem))
    self->open_at = g_get_monotonic_time () + RETRY_INTERVAL;
  volume_instance_keep_error (self, &self->disk_error, problem);
  return TRUE;
}

/* Without the detach, resuming would start a new generation of data, which DRBD later calls a split brain. */
gboolean
volume_copy_abandon (VolumeInstance *self, GError **error)
{
  VolumeSite site = volume_instance_get_site (self);

  if (!volume_instance_observe (self, error))
    return FALSE;
  if (!self->view.state.is_suspended)
    return TRUE;
  return cut_and_vouch (self, error) && volume_users_silence (&site, error)
         && volume_instance_act (self, VOLUME_DRBD_DETACH, error)
         && volume_instance_act (self, VOLUME_DRBD_RESUME, error);
}

/* udev opens the device for a moment after each change. */
gboolean
volume_copy_demote (VolumeInstance *self, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + BUSY_WAIT;
  g_autoptr (GError) problem = NULL;

  /* The rules for connecting are stricter for a secondary. */
  if (!volume_instance_observe (self, error)
      || (self->view.state.link == VOLUME_LINK_CONNECTING && !volume_instance_act (self, VOLUME_DRBD_CUT, error)))
    return FALSE;
  while (!volume_instance_act (self, VOLUME_DRBD_DEMOTE, &problem))
    {
      if (problem->code != CLUSTER_ERROR_BUSY || self->view.state.is_suspended || g_get_monotonic_time () > deadline)
        return volume_fail (error, problem->code, "%s", problem->message);
      g_clear_error (&problem);
      g_usleep (BUSY_PAUSE_US);
    }
  return TRUE;
}

gboolean
volume_copy_close (VolumeInstance *self, gboolean is_graceful, GError **error)
{
  const VolumeState *state = &self->view.state;

  if (!volume_copy_abandon (self, error) || (state->is_primary && !volume_copy_demote (self, error)))
    return FALSE;
  if (!state->exists)
    return TRUE;
  if (is_graceful && state->link >= VOLUME_LINK_CONNECTED)
    volume_instance_act (self, VOLUME_DRBD_LEAVE, NULL);
  return cut_and_vouch (self, error) && volume_copy_abandon (self, error)
         && volume_instance_act (self, VOLUME_DRBD_REMOVE, error);
}
