/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "replica-control.h"
#include "replica-upgrade.h"

/* Without a confirmation, a changed property must not replace the database by the empty one of another version. */
static gboolean
find_confirmation (ReplicaInstance *self, gboolean *is_confirmed, GError **error)
{
  static const char *const flags[] = { REPLICA_VERB_UPGRADE, REPLICA_VERB_FORCE };

  *is_confirmed = self->record == NULL;
  for (guint i = 0; i < G_N_ELEMENTS (flags) && !*is_confirmed; i++)
    {
      g_autofree char *other = NULL;

      if (!replica_control_find_flag (self, flags[i], &other, error))
        return FALSE;
      *is_confirmed = other != NULL || replica_control_has_flag (self, flags[i]);
    }
  return TRUE;
}

static gboolean
check_last_primary (ReplicaInstance *self, gboolean is_running, GError **error)
{
  ClusterResource *resource = self->server->resource;

  if (is_running)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _ ("The database is running, so it cannot be upgraded. First run: cluster offline %s"),
                 cluster_resource_get_group_name (resource));
  else if (self->record == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                         _ ("The cluster has never run this database, so its upgrade needs no preparation"));
  else if (!g_str_equal (self->record->primary, self->node))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                 _ ("Only the last primary is known to have every commit. Run this command on %s"),
                 self->record->primary);
  else
    return TRUE;
  return FALSE;
}

/* An upgrade that has failed has opened the data, so the check is not repeated. */
static gboolean
check_complete (ReplicaInstance *self, GError **error)
{
  ReplicaMarker *marker = &self->server->marker;

  if (replica_control_has_flag (self, REPLICA_VERB_UPGRADE))
    return TRUE;
  if (!replica_custody_assess (self->custody, self->record, marker, error))
    return FALSE;
  if (replica_instance_classify (self) == REPLICA_DATA_CURRENT && replica_marker_may_vote (marker))
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
    _ (
      "The data in %s was restored or replaced, so it may lack commits. Start the database once before the upgrade: cluster online %s"),
    self->server->directory, cluster_resource_get_group_name (self->server->resource));
  return FALSE;
}

static char *
prepare (ReplicaInstance *self, gboolean is_running, GError **error)
{
  ReplicaServer *server = self->server;
  g_autofree char *command = NULL;
  gboolean is_upgraded;

  if (!replica_instance_load_record (self, error) || !check_last_primary (self, is_running, error)
      || !server->driver->choose_version (server, FALSE, &is_upgraded, error) || !replica_server_locate (server, error)
      || !check_complete (self, error))
    return NULL;
  command = server->driver->prepare_upgrade (server, error);
  if (command == NULL || !replica_control_set_flag (self, REPLICA_VERB_UPGRADE, TRUE, error))
    return NULL;
  return g_strdup_printf (_ ("%s is ready for the upgrade. Now run: %s"), self->node, command);
}

gboolean
replica_upgrade_locate (ReplicaInstance *self, gboolean *is_upgraded, GError **error)
{
  ReplicaServer *server = self->server;
  gboolean is_confirmed;

  *is_upgraded = FALSE;
  if (server->driver->choose_version != NULL
      && (!find_confirmation (self, &is_confirmed, error)
          || !server->driver->choose_version (server, is_confirmed, is_upgraded, error)))
    return FALSE;
  *is_upgraded = *is_upgraded && replica_control_has_flag (self, REPLICA_VERB_UPGRADE);
  return replica_server_locate (server, error);
}

/* The verb has an instance of its own, because the keeper's belongs to its thread. */
ClusterResourceResult
replica_upgrade_prepare (const ReplicaDriver *driver,
                         ClusterResource *resource,
                         gboolean is_running,
                         GVariant **output,
                         GError **error)
{
  ReplicaInstance *self;
  g_autofree char *message = NULL;

  if (driver->prepare_upgrade == NULL)
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  self = replica_instance_new (driver, resource);
  message = prepare (self, is_running, error);
  replica_instance_free (self);
  if (message == NULL)
    return CLUSTER_RESOURCE_FAILED;
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'message': <%s>}", message));
  return CLUSTER_RESOURCE_DONE;
}
