/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "replica-control.h"
#include "replica-reserve.h"

#define PROPERTY "ExpendableUnloggedTables"
/* After this time, every node knows of the primary's condition. */
#define NOTICE (3 * G_TIME_SPAN_SECOND)

static gboolean
is_expendable (ReplicaInstance *self)
{
  return self->server->driver->keeps_unlogged == NULL
         || cluster_resource_get_boolean (self->server->resource, PROPERTY);
}

static gboolean
is_last_primary (ReplicaInstance *self)
{
  return self->record != NULL && g_str_equal (self->record->primary, self->node);
}

static gboolean
has_successor (ReplicaInstance *self)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->server->resource, CLUSTER_NODES_PROMOTING);

  return nodes[0] != NULL && !g_str_equal (nodes[0], self->node);
}

static gboolean
may_reserve (ReplicaInstance *self)
{
  const ReplicaServer *server = self->server;

  return !self->has_yielded && server->process == NULL && server->findings.is_usable && is_last_primary (self)
         && replica_instance_classify (self) >= REPLICA_DATA_ELECTED && server->marker.state != REPLICA_COPY_RESTORED
         && !is_expendable (self);
}

/* A server that starts as a primary continues its timeline, so it must have all of the log that it ever sent. Returns
 * the end of that log, or 0. */
static guint64
find_end (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;
  guint64 end;

  replica_server_examine (server);
  if (!server->findings.was_writable || server->findings.wants_recovery
      || server->findings.timeline != self->record->timeline || !server->driver->keeps_unlogged (server))
    return 0;
  end = server->driver->find_end (server);
  return end >= MAX (self->record->end, server->marker.extent) ? end : 0;
}

gboolean
replica_reserve_report (ReplicaInstance *self)
{
  ClusterResource *resource = self->server->resource;
  gboolean has_tables = self->is_primary ? self->server->has_unlogged : self->reserved_end != 0;
  gboolean applies = has_tables && !is_expendable (self) && cluster_resource_get_max_instances (resource) > 1;
  g_autofree char *command = applies ? replica_instance_format_setting (self, PROPERTY "=yes") : NULL;
  g_autofree char *message = NULL;

  if (applies)
    message = g_strdup_printf (_ ("The primary has unlogged tables, which are not replicated. Planned moves are "
                                  "refused, and the database is unavailable while its node reboots. "
                                  "To accept that a change of the primary empties them, run: %s"),
                               command);
  if (applies && self->objected_at == 0)
    self->objected_at = g_get_monotonic_time ();
  else if (!applies)
    self->objected_at = 0;
  cluster_resource_set_degraded (resource, "unreplicated-data", message, NULL);
  return applies;
}

/* If the cluster names a successor although it knows of the tables, this node has failed. */
void
replica_reserve_begin (ReplicaInstance *self)
{
  gboolean is_known = self->objected_at != 0 && g_get_monotonic_time () > self->objected_at + NOTICE;

  self->has_yielded = is_known && has_successor (self);
  replica_reserve_update (self);
}

gboolean
replica_reserve_update (ReplicaInstance *self)
{
  gboolean is_reserved;

  if (!may_reserve (self))
    self->reserved_end = 0;
  else if (self->reserved_end == 0)
    self->reserved_end = find_end (self);
  is_reserved = self->reserved_end != 0;
  self->has_yielded = !is_reserved;
  if (is_last_primary (self) && is_reserved != replica_control_has_flag (self, REPLICA_FLAG_RESERVED))
    replica_control_set_flag (self, REPLICA_FLAG_RESERVED, is_reserved, NULL);
  return is_reserved;
}

void
replica_reserve_end (ReplicaInstance *self)
{
  self->has_yielded = TRUE;
}

/* The end is an upper bound. The server has reached the other positions for certain. */
gboolean
replica_reserve_read (ReplicaInstance *self, ReplicaReading *reading)
{
  if (self->reserved_end == 0)
    return FALSE;
  *reading = (ReplicaReading){ .has_position = TRUE,
                               .position = self->reserved_end,
                               .replayed = MAX (self->record->end, self->server->marker.extent),
                               .has_restarted = TRUE };
  g_strlcpy (reading->history, self->record->history, sizeof reading->history);
  return TRUE;
}

gboolean
replica_reserve_check (ReplicaInstance *self, GError **error)
{
  self->has_failed = !replica_custody_check (self->custody, error);
  if (self->has_failed || find_end (self) == self->reserved_end)
    return !self->has_failed;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The files in %s were replaced outside the cluster"),
               self->server->directory);
  self->has_failed = TRUE;
  return FALSE;
}

char *
replica_reserve_find_obstacle (ReplicaInstance *self)
{
  g_autofree char *node = NULL, *command = NULL;

  if (is_expendable (self) || replica_instance_classify (self) < REPLICA_DATA_ELECTED
      || !replica_control_find_flag (self, REPLICA_FLAG_RESERVED, &node, NULL) || node == NULL
      || replica_control_has_flag (self, REPLICA_VERB_FORCE))
    return NULL;
  command = replica_instance_format_setting (self, PROPERTY "=yes");
  return g_strdup_printf (
    _ ("Waiting for %s, because only that node has the contents of the unlogged tables. To accept their loss, run: %s"),
    node, command);
}
