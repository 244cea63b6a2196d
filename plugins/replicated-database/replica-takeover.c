/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "replica-control.h"
#include "replica-file.h"
#include "replica-takeover.h"

static gboolean
is_replica (const ReplicaFindings *findings)
{
  return findings->system != 0 && !findings->was_writable && !findings->wants_recovery;
}

static gboolean
is_covered (GHashTable *origins, const char *history, guint64 end)
{
  g_autoptr (GList) values = g_hash_table_get_values (origins);

  for (GList *item = values; item != NULL; item = item->next)
    if (g_str_has_prefix (item->data, history)
        && g_ascii_strtoull ((char *) item->data + strlen (history), NULL, 10) >= end)
      return TRUE;
  return FALSE;
}

/* The plan of the first start names the servers that it takes over. Nobody has seen one for a later node.
 * The finding is kept, because a server without persistence is empty after its next start. */
static gboolean
is_occupied (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;

  if (self->record == NULL || g_str_equal (server->marker.database, self->record->database)
      || replica_file_exists (server->state_directory, REPLICA_DIRECTORY_FILE)
      || replica_control_has_flag (self, REPLICA_VERB_REBUILD))
    return FALSE;
  replica_server_examine (server);
  return !replica_takeover_is_former_replica (self)
         && (replica_file_exists (server->state_directory, REPLICA_OCCUPIED_FILE)
             || server->driver->is_occupied (server));
}

/* A former primary publishes how far its history goes. */
void
replica_takeover_publish (ReplicaInstance *self)
{
  ReplicaServer *server = self->server;
  const ReplicaFindings *findings = &server->findings;
  guint64 end =
    findings->system != 0 && (self->has_data || is_replica (findings)) ? server->driver->find_end (server) : 0;
  g_autofree char *name = replica_instance_name_attribute (self, "origin");
  g_autofree char *history = g_strdup_printf ("%" PRIu64 "/%" PRIu64 "/", findings->system, findings->timeline);
  g_autofree char *origin = end != 0 && findings->was_writable ? g_strdup_printf ("%s%" PRIu64, history, end) : NULL;
  g_autoptr (GHashTable) origins = NULL;

  cluster_resource_set_attribute (server->resource, NULL, name, origin, CLUSTER_ATTRIBUTE_PRIVATE, NULL);
  if (is_replica (findings))
    {
      origins = cluster_resource_list_attribute (server->resource, name, NULL);
      self->has_data = end == 0 || origins == NULL || !is_covered (origins, history, end);
    }
  replica_instance_set_state (self, self->has_data ? REPLICA_STATE_DATA : REPLICA_STATE_EMPTY);
}

gboolean
replica_takeover_is_former_replica (ReplicaInstance *self)
{
  return is_replica (&self->server->findings) && self->server->findings.system == self->record->system;
}

gboolean
replica_takeover_check_vacant (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;
  g_autofree char *leave = NULL, *rebuild = NULL;

  if (server->driver->is_occupied == NULL)
    return TRUE;
  if (!is_occupied (self))
    return replica_file_remove (server->state_directory, REPLICA_OCCUPIED_FILE, server->uid, error);
  replica_server_note (server, REPLICA_OCCUPIED_FILE, "");
  leave = replica_instance_format_removal (self);
  rebuild = replica_instance_format_command (self, REPLICA_VERB_REBUILD);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
               _ ("%s has a database of its own in %s, which is left as it is, so it has no replica. To stop that "
                  "database and set its data aside, use “%s”. To keep it, run: %s"),
               self->node, server->directory, rebuild, leave);
  return FALSE;
}
