/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-instances.h"

static void
status_free (gpointer data)
{
  CsInstanceStatus *status = data;

  g_clear_pointer (&status->notice, g_variant_unref);
  g_clear_pointer (&status->answers, g_variant_unref);
  g_free (status);
}

static void
run_free (gpointer data)
{
  CsInstanceRun *run = data;

  g_clear_pointer (&run->notice, g_variant_unref);
  g_clear_pointer (&run->transition, g_variant_unref);
  g_hash_table_unref (run->seen);
  g_hash_table_unref (run->answers);
  g_hash_table_unref (run->deliveries);
  g_free (run);
}

static void
delivery_free (gpointer data)
{
  g_free (((CsDelivery *) data)->node);
  g_free (data);
}

CsInstances *
cs_instances_new (void)
{
  CsInstances *self = g_new0 (CsInstances, 1);

  self->statuses = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, status_free);
  self->runs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, run_free);
  self->changed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_instances_free (CsInstances *self)
{
  g_hash_table_unref (self->statuses);
  g_hash_table_unref (self->runs);
  g_hash_table_unref (self->changed);
  g_free (self);
}

/* The resource with this id no longer exists. */
void
cs_instances_forget (CsEngine *self, const char *id)
{
  g_hash_table_remove (self->instances->statuses, id);
  g_hash_table_remove (self->instances->runs, id);
  g_hash_table_remove (self->instances->changed, id);
}

/* Returns the last status that was heard. It may arrive before the log entry that creates the resource. */
CsInstanceStatus *
cs_instances_get_status (CsEngine *self, const char *id)
{
  CsInstanceStatus *status = g_hash_table_lookup (self->instances->statuses, id);

  if (status == NULL)
    {
      status = g_new0 (CsInstanceStatus, 1);
      status->since_us = self->now.steady_us;
      g_hash_table_insert (self->instances->statuses, g_strdup (id), status);
    }
  return status;
}

/* @resource belongs to this node's instance. */
CsInstanceRun *
cs_instances_get_run (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = g_hash_table_lookup (self->instances->runs, resource->id);

  if (run == NULL)
    {
      run = g_new0 (CsInstanceRun, 1);
      run->seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
      run->answers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
      run->deliveries = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, delivery_free);
      run->restarted = cs_model_get_revision (self->model);
      g_hash_table_insert (self->instances->runs, g_strdup (resource->id), run);
    }
  return run;
}

/* Returns the status of an instance's resource if it comes from the service that runs on its node now, or else NULL. */
const CsInstanceStatus *
cs_instances_get_current (CsEngine *self, CsResource *resource)
{
  const CsNode *node = cs_model_get_node (self->model, resource->group->node);
  const CsInstanceStatus *status = cs_instances_get_status (self, resource->id);

  if (node == NULL || status->phase == CS_INSTANCE_UNKNOWN)
    return NULL;
  return node->is_local || (node->is_up && status->incarnation >= node->incarnation) ? status : NULL;
}

/* @status may be NULL. */
gboolean
cs_instance_status_is_running (const CsInstanceStatus *status)
{
  return status != NULL && (status->phase == CS_INSTANCE_RUNNING || status->phase == CS_INSTANCE_LEAVING);
}

gboolean
cs_instance_may_be_primary (CsRole role)
{
  return role == CS_ROLE_PRIMARY || role == CS_ROLE_UNKNOWN;
}

/* Whether @resource belongs to this node's instance of a clone. */
gboolean
cs_instances_is_local (CsEngine *self, const CsResource *resource)
{
  return cs_resource_is_instance (resource)
         && g_str_equal (resource->group->node, cs_model_get_local_node_id (self->model));
}

/* Returns the resource of this node's instance that has the same definition as @part, or NULL. */
CsResource *
cs_instances_get_local (CsEngine *self, CsResource *part)
{
  return cs_resource_get_part (part->definition,
                               cs_clone_get_instance (part->group->clone, cs_model_get_local_node_id (self->model)));
}
