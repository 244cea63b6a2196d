/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-chores.h"
#include "volume-files.h"
#include "volume-import.h"
#include "volume-member.h"
#include "volume-pool.h"
#include "volume-role.h"

#define RETRY_INTERVAL (30 * G_TIME_SPAN_SECOND)
#define TOUCH_INTERVAL (20 * G_TIME_SPAN_SECOND)
#define POOL_INTERVAL (15 * G_TIME_SPAN_SECOND)

typedef void (*Chore) (VolumeInstance *self, const VolumeSite *site, guint64 size);

static void
on_progress (guint percent, gpointer data)
{
  VolumeInstance *self = data;

  g_atomic_int_set (&self->import_percent, percent);
}

static void
copy_originals (VolumeInstance *self, const VolumeSite *site, guint64 size)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *pass = cluster_resource_dup_string (self->resource, "FirstPass");
  gboolean is_copied = volume_role_take (self, &error)
                       && (g_strcmp0 (pass, "done") == 0 || volume_import_run (site, FALSE, on_progress, self, &error));
  VOLUME_LOCK (self);

  self->is_copied = is_copied && g_strcmp0 (pass, "only") != 0;
  volume_instance_keep_error (self, &self->import_error, error);
}

static void
on_ending (GCancellable *ending, gpointer adding)
{
  g_cancellable_cancel (adding);
}

/* choose() has created the cancellable, so a demotion waits for this. */
static void
copy_additions (VolumeInstance *self, const VolumeSite *site, guint64 size)
{
  VolumeSite own = *site;
  gulong handler = g_cancellable_connect (self->ending, G_CALLBACK (on_ending), self->adding, NULL);
  g_autoptr (GError) error = NULL;

  own.directories = (const char *const *) self->additions;
  own.cancellable = self->adding;
  volume_import_begin_addition (&own, on_progress, self, &error);
  g_cancellable_disconnect (self->ending, handler);
  g_mutex_lock (&self->lock);
  volume_instance_keep_error (self, &self->addition_error, error);
  self->is_added = TRUE;
  g_clear_object (&self->adding);
  g_cond_broadcast (&self->added);
  g_mutex_unlock (&self->lock);
}

static void
postpone (VolumeInstance *self)
{
  self->chores_at = g_get_monotonic_time () + RETRY_INTERVAL;
  self->failed_size = volume_instance_get_wanted_size (self);
}

static void
mark_imported (VolumeInstance *self, const VolumeSite *site, guint64 size)
{
  gboolean is_marked = volume_pool_mark_imported (site, NULL);
  VOLUME_LOCK (self);

  self->is_imported |= is_marked;
  if (!is_marked)
    postpone (self);
}

static void
extend_copy (VolumeInstance *self, const VolumeSite *site, guint64 size)
{
  g_autoptr (GError) error = NULL;
  gboolean is_extended = volume_pool_extend (site, size, &error);
  VOLUME_LOCK (self);

  volume_instance_keep_error (self, &self->growth_error, error);
  if (is_extended)
    self->size = size;
  else
    postpone (self);
}

static void
grow_file_system (VolumeInstance *self, const VolumeSite *site, guint64 size)
{
  g_autoptr (GError) error = NULL;
  gboolean is_grown = volume_files_grow (site, &error);
  VOLUME_LOCK (self);

  volume_instance_keep_error (self, &self->growth_error, error);
  if (is_grown)
    self->covered = size;
  else
    postpone (self);
}

/* DRBD notices a failed disk only when it uses it, and an idle application may write nothing for days. */
static void
test_disks (VolumeInstance *self, const VolumeSite *site)
{
  volume_files_touch (site);
  self->touch_at = g_get_monotonic_time () + TOUCH_INTERVAL;
}

static void
tend_pool (VolumeInstance *self, const VolumeSite *site)
{
  volume_pool_tend (site);
  self->pool_at = g_get_monotonic_time () + POOL_INTERVAL;
}

static Chore
choose (VolumeInstance *self, guint64 *size)
{
  VOLUME_LOCK (self);
  const VolumeView *view = &self->view;

  *size = volume_instance_get_wanted_size (self);
  if (view->slot == VOLUME_NOBODY || view->state.disk == VOLUME_DISK_NONE || self->is_handed_back
      || g_cancellable_is_cancelled (self->ending)
      || (*size == self->failed_size && g_get_monotonic_time () < self->chores_at))
    return NULL;
  if (!view->record.is_ready)
    return !self->is_imported && !self->is_copied && self->import_error == NULL
               && g_atomic_int_get (&self->import_percent) < 100 && volume_member_is_source (self)
               && volume_rules_may_promote (view)
             ? copy_originals
             : NULL;
  if (!self->is_imported && !view->state.is_primary)
    return mark_imported;
  if (self->additions != NULL && !self->is_added && g_atomic_int_get (&self->is_serving))
    {
      self->adding = g_cancellable_new ();
      return copy_additions;
    }
  if (*size > MAX (self->size, view->record.slots[view->slot].size))
    return extend_copy;
  *size = view->state.capacity;
  if (g_atomic_int_get (&self->is_serving) && *size > MAX (self->covered, view->record.capacity))
    return grow_file_system;
  g_clear_pointer (&self->growth_error, g_free);
  return NULL;
}

/* A failure of the only current disk is left to the application, which may still serve from memory. */
static gboolean
is_test_due (VolumeInstance *self)
{
  VOLUME_LOCK (self);

  return g_atomic_int_get (&self->is_serving) && !g_cancellable_is_cancelled (self->ending)
         && volume_rules_is_in_sync (&self->view) && g_get_monotonic_time () >= self->touch_at;
}

gboolean
volume_chores_run (VolumeInstance *self)
{
  VolumeSite site = volume_instance_get_site (self);
  guint64 size;
  Chore chore = choose (self, &size);

  if (chore != NULL)
    chore (self, &site, size);
  else if (is_test_due (self))
    test_disks (self, &site);
  else if (!g_cancellable_is_cancelled (self->ending) && g_get_monotonic_time () >= self->pool_at)
    tend_pool (self, &site);
  return chore != NULL;
}
