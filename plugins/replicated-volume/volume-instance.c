/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-attributes.h"
#include "volume-instance.h"
#include "volume-pool.h"
#include "volume-programs.h"
#include "volume-tool.h"

#define MAX_ATTEMPTS 8

static void
clear (gpointer data)
{
  VolumeInstance *self = data;

  g_free (self->name);
  g_strfreev (self->directories);
  g_object_unref (self->ending);
  g_mutex_clear (&self->lock);
  g_free (self->drbd.name);
  g_free (self->refusal);
  g_free (self->text);
  g_free (self->disk_error);
  g_free (self->connection);
  g_free (self->import_error);
  g_strfreev (self->additions);
  g_clear_object (&self->adding);
  g_cond_clear (&self->added);
  g_free (self->addition_error);
  g_free (self->growth_error);
}

static char *
build_attribute (VolumeInstance *self)
{
  return g_strconcat ("volume.", self->name, NULL);
}

static void
remember (VolumeInstance *self, const VolumeRecord *record, const char *text)
{
  g_free (self->text);
  self->text = g_strdup (text);
  self->view.record = *record;
  self->view.slot = volume_record_find (record, cluster_resource_get_node_name (self->resource));
}

gboolean
volume_instance_check_name (const char *name, GError **error)
{
  return (name != NULL && g_regex_match_simple ("^[A-Za-z0-9][A-Za-z0-9_.-]{0,47}\\z", name, 0, 0))
         || volume_fail (
           error, CLUSTER_ERROR_INVALID_ARGUMENT,
           _ (
             "the name of a volume has up to 48 letters, digits, '_', '.' and '-', and begins with a letter or digit"));
}

VolumeInstance *
volume_instance_new (ClusterResource *resource, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "VolumeName");
  VolumeInstance *self;

  if (!volume_instance_check_name (name, error))
    return NULL;
  self = g_atomic_rc_box_new0 (VolumeInstance);
  self->resource = resource;
  self->name = g_steal_pointer (&name);
  self->directories = cluster_resource_dup_strv (resource, "Directories");
  self->ending = g_cancellable_new ();
  g_mutex_init (&self->lock);
  g_cond_init (&self->added);
  self->drbd.name = g_strconcat ("cluster-", self->name, NULL);
  self->view.slot = VOLUME_NOBODY;
  self->is_in_doubt = self->may_be_mounted = TRUE;
  self->connected_at = self->writable_at = self->untroubled_at = self->redundant_at = g_get_monotonic_time ();
  volume_instance_set_minor (self, volume_programs_find_minor (self->drbd.name));
  return self;
}

VolumeInstance *
volume_instance_ref (VolumeInstance *self)
{
  return g_atomic_rc_box_acquire (self);
}

void
volume_instance_unref (VolumeInstance *self)
{
  g_atomic_rc_box_release_full (self, clear);
}

VolumeSite
volume_instance_get_site (VolumeInstance *self)
{
  return (VolumeSite){
    .resource = self->resource,
    .id = self->name,
    .device = self->device,
    .directories = (const char *const *) self->directories,
    .cancellable = g_cancellable_is_cancelled (self->ending) ? NULL : self->ending,
  };
}

guint64
volume_instance_get_wanted_size (VolumeInstance *self)
{
  g_autofree char *text = cluster_resource_dup_string (self->resource, "Size");
  guint64 size = 0;

  return volume_pool_parse_size (text, &size, NULL) ? size : 0;
}

gboolean
volume_instance_has_node (VolumeInstance *self, ClusterNodeSet set, const char *node)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->resource, set);

  return node != NULL ? g_strv_contains ((const char *const *) nodes, node) : nodes[0] != NULL;
}

gboolean
volume_instance_fetch (VolumeInstance *self, char **text, GError **error)
{
  g_autofree char *attribute = build_attribute (self);

  return cluster_resource_get_attribute (self->resource, CLUSTER_ATTRIBUTE_CLUSTER, attribute, text, error);
}

/* 0 stands for no device, although /dev/drbd0 may exist. */
void
volume_instance_set_minor (VolumeInstance *self, guint minor)
{
  self->drbd.minor = minor;
  if (minor != 0)
    g_snprintf (self->device, sizeof self->device, "/dev/drbd%u", minor);
}

gboolean
volume_instance_observe (VolumeInstance *self, GError **error)
{
  return volume_drbd_observe (&self->drbd, &self->view.state, error);
}

gboolean
volume_instance_act (VolumeInstance *self, VolumeDrbdAction action, GError **error)
{
  gboolean is_done = volume_drbd_act (&self->drbd, action, error);

  if (action == VOLUME_DRBD_CUT)
    self->connect_at = self->n_attempts = 0;
  return volume_instance_observe (self, is_done ? error : NULL) && is_done;
}

gboolean
volume_instance_accept (VolumeInstance *self, const char *text, GError **error)
{
  g_autoptr (GError) problem = NULL;
  VolumeRecord record;

  if (text != NULL && g_strcmp0 (text, self->text) == 0)
    return volume_instance_observe (self, error);
  if (!volume_record_parse (&record, text, &problem))
    return volume_fail (error, problem->code,
                        _ ("%s. To rebuild it from the copies, run: cluster attribute delete volume.%s"),
                        problem->message, self->name);
  remember (self, &record, text);
  return volume_instance_observe (self, error);
}

gboolean
volume_instance_change (VolumeInstance *self, VolumeStep step, gpointer data, GError **error)
{
  /* The record that is known is usually the latest, and a write fails if it is not. */
  if (!self->is_in_doubt && volume_instance_observe (self, NULL) && step (self, data, NULL))
    return TRUE;
  for (guint attempt = 1;; attempt++)
    {
      g_autoptr (GError) problem = NULL;
      g_autofree char *text = NULL;

      if (volume_instance_fetch (self, &text, &problem) && volume_instance_accept (self, text, &problem)
          && step (self, data, &problem))
        return TRUE;
      if (attempt == MAX_ATTEMPTS || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
    }
}

gboolean
volume_instance_write (VolumeInstance *self, const VolumeRecord *next, GError **error)
{
  g_autofree char *attribute = build_attribute (self);
  g_autofree char *text = NULL;
  VolumeRecord record = *next;

  record.generation = self->view.record.generation + 1;
  text = volume_record_format (&record);
  self->is_in_doubt = !cluster_resource_replace_attribute (self->resource, attribute, self->text, text, error);
  g_atomic_int_inc (&self->n_writes);
  if (self->is_in_doubt)
    return FALSE;
  if (record.current != self->view.record.current && record.current == VOLUME_BOTH)
    cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, _ ("Both copies are current"));
  else if (record.current != self->view.record.current && record.current != 0)
    cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, _ ("Only the copy on %s is current"),
                          record.slots[record.current >> 1].node);
  remember (self, &record, text);
  return TRUE;
}

void
volume_instance_keep_error (VolumeInstance *self, char **member, const GError *error)
{
  if (error != NULL && g_strcmp0 (*member, error->message) != 0)
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", error->message);
  g_free (*member);
  *member = error != NULL ? g_strdup (error->message) : NULL;
}
