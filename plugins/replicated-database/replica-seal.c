/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "replica-seal.h"

/* The old primary may write the record at the same moment. */
#define ATTEMPTS 3

/* A server without a log does not wait for its replicas, so only fencing can stop it. */
static gboolean
needs_seal (ReplicaInstance *self)
{
  const ReplicaRecord *record = self->record;

  return self->server->driver->has_log && record != NULL && !record->is_sealed && record->end == 0
         && !g_str_equal (record->primary, self->node);
}

gboolean
replica_seal_place (ReplicaInstance *self, GError **error)
{
  for (guint attempt = 1; replica_instance_load_record (self, error); attempt++)
    {
      g_autoptr (GError) problem = NULL;

      if (!needs_seal (self))
        return TRUE;
      self->record->is_sealed = TRUE;
      if (replica_instance_store_record (self, &problem))
        return TRUE;
      self->record->is_sealed = FALSE;
      if (attempt == ATTEMPTS || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          break;
        }
    }
  return FALSE;
}

gboolean
replica_seal_obey (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;

  if (self->record == NULL || !self->record->is_sealed)
    {
      server->sealed_generation = 0;
      return TRUE;
    }
  /* During its election, a candidate may fetch log from another replica. */
  if (server->sealed_generation == self->record->generation && self->question != NULL)
    return TRUE;
  if (server->process != NULL && !server->driver->follow (server, NULL, NULL))
    return FALSE;
  server->sealed_generation = self->record->generation;
  return TRUE;
}
