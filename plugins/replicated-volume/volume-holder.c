/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-holder.h"
#include "volume-role.h"

#define STOP_STEP (500 * G_TIME_SPAN_MILLISECOND)

typedef struct
{
  GMutex lock;
  GCond stopped;
  VolumeInstance *instance;
  VolumeKeeper *keeper;
  GThread *stopper;
  gboolean is_stopping; /* the stopper has the keeper */
  gboolean is_graceful;
  GError *stop_error;
} Holder;

static gboolean
acquire (Holder *self, ClusterResource *resource, GError **error)
{
  if (self->instance != NULL)
    return TRUE;
  self->instance = volume_instance_new (resource, error);
  self->keeper = self->instance != NULL ? volume_keeper_new (self->instance, error) : NULL;
  if (self->keeper == NULL)
    g_clear_pointer (&self->instance, volume_instance_unref);
  return self->keeper != NULL;
}

static gpointer
run_stop (gpointer data)
{
  Holder *self = data;
  GError *error = NULL;

  volume_keeper_start (self->keeper);
  if (volume_role_stop (self->instance, self->is_graceful, &error))
    g_clear_pointer (&self->keeper, volume_keeper_free);
  g_mutex_lock (&self->lock);
  if (self->keeper == NULL)
    g_clear_pointer (&self->instance, volume_instance_unref);
  self->stop_error = error;
  self->is_stopping = FALSE;
  g_cond_broadcast (&self->stopped);
  g_mutex_unlock (&self->lock);
  return NULL;
}

/* A slow or hanging disk below a secondary endangers nothing, so it must not get the node reset or fenced. */
static gboolean
is_harmless (VolumeInstance *instance)
{
  return !g_atomic_int_get (&instance->may_be_mounted);
}

gpointer
volume_holder_open (ClusterResource *resource, GError **error)
{
  Holder *self = g_new0 (Holder, 1);

  g_mutex_init (&self->lock);
  g_cond_init (&self->stopped);
  return self;
}

void
volume_holder_close (ClusterResource *resource)
{
  Holder *self = cluster_resource_get_instance (resource);

  g_clear_pointer (&self->stopper, g_thread_join);
  g_clear_pointer (&self->keeper, volume_keeper_free);
  g_clear_pointer (&self->instance, volume_instance_unref);
  g_clear_error (&self->stop_error);
  g_cond_clear (&self->stopped);
  g_mutex_clear (&self->lock);
  g_free (self);
}

VolumeInstance *
volume_holder_ref_instance (ClusterResource *resource)
{
  Holder *self = cluster_resource_get_instance (resource);
  VOLUME_LOCK (self);

  return self->instance != NULL ? volume_instance_ref (self->instance) : NULL;
}

VolumeInstance *
volume_holder_start (ClusterResource *resource, gboolean is_serving, GError **error)
{
  Holder *self = cluster_resource_get_instance (resource);
  VOLUME_LOCK (self);

  if (!acquire (self, resource, error) || g_cancellable_set_error_if_cancelled (self->instance->ending, error))
    return NULL;
  self->instance->is_serving = self->instance->is_imported = self->instance->may_be_mounted = is_serving;
  volume_keeper_start (self->keeper);
  return volume_instance_ref (self->instance);
}

void
volume_holder_wake (ClusterResource *resource)
{
  Holder *self = cluster_resource_get_instance (resource);
  VOLUME_LOCK (self);

  if (!self->is_stopping && self->keeper != NULL)
    volume_keeper_wake (self->keeper);
}

gboolean
volume_holder_stop (ClusterResource *resource, gboolean is_graceful, GError **error)
{
  Holder *self = cluster_resource_get_instance (resource);
  VOLUME_LOCK (self);

  /* With an invalid name, or one that another resource has, nothing was started. */
  if (!acquire (self, resource, NULL))
    return TRUE;
  if (!self->is_stopping)
    {
      g_cancellable_cancel (self->instance->ending);
      g_clear_pointer (&self->stopper, g_thread_join);
      g_clear_error (&self->stop_error);
      self->is_stopping = TRUE;
      self->is_graceful = is_graceful;
      self->stopper = g_thread_new ("volume-stop", run_stop, self);
    }
  while (self->is_stopping)
    {
      g_cond_wait_until (&self->stopped, &self->lock, g_get_monotonic_time () + STOP_STEP);
      if (self->instance == NULL || (!is_graceful && is_harmless (self->instance)))
        return TRUE;
      if (is_graceful && g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error))
        return FALSE;
    }
  if (self->stop_error != NULL)
    g_propagate_error (error, g_error_copy (self->stop_error));
  return self->stop_error == NULL;
}
