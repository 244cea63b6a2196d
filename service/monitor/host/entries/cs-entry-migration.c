/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cs-entry-migration.h"
#include "cs-entry-points.h"

typedef ClusterResourceResult (*Step) (ClusterResource *resource, const ClusterMigration *migration, GError **error);

static ClusterMigration
read_migration (GVariant *config)
{
  ClusterMigration migration = { "", "", "", FALSE };
  const char *node = "";

  g_variant_lookup (config, "Node", "&s", &node);
  g_variant_lookup (config, "MigrationSource", "&s", &migration.source);
  g_variant_lookup (config, "MigrationTarget", "&s", &migration.target);
  g_variant_lookup (config, "MigrationAddress", "&s", &migration.target_address);
  if (*migration.target_address == '\0')
    migration.target_address = migration.target;
  migration.is_source = g_str_equal (node, migration.source);
  return migration;
}

/* Afterwards the result is done, or it is failed and the error is set. */
static void
call_step (CsCall *call, const char *name, Step step)
{
  ClusterResource *resource = call->instance->resource;
  ClusterMigration migration = read_migration (call->input);
  ClusterResourceResult result;

  call->result = CLUSTER_RESOURCE_FAILED;
  if (!cs_entry_open (call)
      || g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), &call->error))
    return;
  cs_call_enter (call, name);
  result = step != NULL ? step (resource, &migration, &call->error) : CLUSTER_RESOURCE_DONE;
  cs_call_leave (call);
  if (result == CLUSTER_RESOURCE_DONE)
    {
      call->result = result;
      g_clear_error (&call->error);
    }
  else if (call->error == NULL)
    g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED,
                 _ ("the module's '%s' call returned %d without an error message"), name, (int) result);
}

/* Checkpoints are restored now, because the copy may have the files open once it has arrived. */
void
cs_entry_migrate_prepare (CsCall *call)
{
  if (!cs_checkpoints_restore (call->instance->checkpoints, &call->error))
    return;
  cs_checkpoints_set_live (call->instance->checkpoints, FALSE);
  call_step (call, "migrate_prepare", call->table->migrate_prepare);
}

/* The files that a departed copy leaves behind must not be saved as checkpoints. */
void
cs_entry_migrate_to (CsCall *call)
{
  cs_checkpoints_set_live (call->instance->checkpoints, FALSE);
  call_step (call, "migrate_to", call->table->migrate_to);
}

void
cs_entry_migrate_from (CsCall *call)
{
  /* After any failure, terminate must deal with a copy that is already there. */
  g_atomic_int_set (&call->instance->resource->was_started, TRUE);
  g_atomic_int_set (&call->instance->is_left, TRUE);
  call_step (call, "migrate_from", call->table->migrate_from);
  cs_checkpoints_set_live (call->instance->checkpoints, call->error == NULL);
}

void
cs_entry_migrate_settle (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;
  ClusterMigration migration = read_migration (call->input);

  if (!cs_entry_open (call))
    return;
  cs_call_enter (call, "migrate_settle");
  call->copy = call->table->migrate_settle (resource, &migration, &call->error);
  cs_call_leave (call);
  if ((guint) call->copy > CLUSTER_COPY_DEPARTED)
    call->copy = CLUSTER_COPY_UNKNOWN;
  if (call->copy == CLUSTER_COPY_DEPARTED && !migration.is_source) /* in an earlier migration */
    call->copy = CLUSTER_COPY_ABSENT;
  if (call->copy == CLUSTER_COPY_RUNNING && cluster_resource_was_started (resource))
    cs_checkpoints_set_live (call->instance->checkpoints, TRUE);
  if (call->copy != CLUSTER_COPY_UNKNOWN)
    g_clear_error (&call->error);
  else if (call->error == NULL)
    g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _ ("the module gave no reason"));
}
