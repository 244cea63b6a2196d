/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"
#include "cluster-shell.h"
#include "replica-instance.h"
#include "replica-reach.h"
#include "replica-storage.h"

static char *
name_state (ReplicaInstance *self)
{
  return g_strconcat ("replication-", cluster_resource_get_name (self->server->resource), NULL);
}

/* A recovery may take any time, and a server that is full still serves the clients that it has. */
static void
note_silence (ReplicaInstance *self, gint64 asked_at, const GError *problem)
{
  gboolean is_starting = !self->has_served && g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
  gboolean is_busy = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_BUSY)
                     && (self->server->outage == NULL || self->server->is_working);

  self->has_served |= problem == NULL;
  if (is_starting)
    self->advanced_at = asked_at;
  if (problem == NULL || is_starting || is_busy)
    self->silent_since = 0;
  else if (self->silent_since == 0)
    self->silent_since = asked_at;
  self->has_failed |= replica_instance_is_overdue (self, self->silent_since);
}

ReplicaInstance *
replica_instance_new (const ReplicaDriver *driver, ClusterResource *resource)
{
  ReplicaInstance *self = g_new0 (ReplicaInstance, 1);

  self->server = replica_server_new (driver, resource);
  self->custody = replica_custody_new (self->server);
  g_mutex_init (&self->status_lock);
  self->node = cluster_resource_get_node_name (resource);
  self->reach = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) replica_reach_free);
  self->routes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) replica_reach_free);
  self->seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->released = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->advanced_at = g_get_monotonic_time ();
  return self;
}

void
replica_instance_free (ReplicaInstance *self)
{
  replica_custody_free (self->custody);
  replica_server_free (self->server);
  g_clear_pointer (&self->record, replica_record_free);
  replica_rule_clear (&self->applied);
  g_hash_table_unref (self->seen);
  g_hash_table_unref (self->released);
  g_hash_table_unref (self->reach);
  g_hash_table_unref (self->routes);
  g_free (self->state);
  g_free (self->status);
  g_free (self->set_aside);
  g_clear_error (&self->sample.unreachable);
  g_mutex_clear (&self->status_lock);
  g_free (self);
}

ReplicaInstance *
replica_instance_renew (ReplicaInstance *old)
{
  ReplicaInstance *self = replica_instance_new (old->server->driver, old->server->resource);

  self->failed_copies = old->failed_copies;
  self->retry_reason = old->retry_reason;
  replica_instance_free (old);
  return self;
}

ReplicaData
replica_instance_classify (ReplicaInstance *self)
{
  return replica_election_classify (self->record, &self->server->marker);
}

gboolean
replica_instance_lacks_data (ReplicaInstance *self)
{
  const ReplicaServer *server = self->server;

  return !self->has_data || !server->findings.is_usable
         || (server->findings.is_bare && server->marker.state == REPLICA_COPY_RESTORED);
}

gboolean
replica_instance_is_overdue (ReplicaInstance *self, gint64 since)
{
  gint64 limit = cluster_resource_get_integer (self->server->resource, "CheckTimeoutMs") * G_TIME_SPAN_MILLISECOND;

  return since != 0 && g_get_monotonic_time () - since >= limit;
}

gboolean
replica_instance_check_running (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;

  if (replica_server_check_running (server, error))
    return TRUE;
  if (!self->is_primary && server->driver->needs_restart != NULL
      && server->driver->needs_restart (server) == REPLICA_RESTART_REQUIRED)
    server->driver->stop (server, NULL);
  else
    self->has_failed = TRUE;
  return FALSE;
}

gboolean
replica_instance_read (ReplicaInstance *self, ReplicaReading *reading, GError **error)
{
  ReplicaServer *server = self->server;
  gint64 asked_at = g_get_monotonic_time ();
  g_autoptr (GError) problem = NULL;

  if (!replica_instance_check_running (self, error))
    return FALSE;
  server->driver->read (server, NULL, reading, &problem);
  note_silence (self, asked_at, problem);
  if (problem != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  self->sample.own = *reading;
  if (reading->is_primary == self->is_primary)
    return replica_custody_note_reading (self->custody, reading, error);
  if (!replica_custody_mark (self->custody, reading->is_primary ? REPLICA_COPY_DIVERGED : REPLICA_COPY_RESTORED,
                             &problem))
    cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, "%s", problem->message);
  g_set_error_literal (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ ("The role of the database server was changed outside the cluster. To change the primary, use: cluster promote"));
  self->has_failed = TRUE;
  return FALSE;
}

gboolean
replica_instance_start (ReplicaInstance *self, GError **error)
{
  ReplicaServer *server = self->server;

  if (server->process != NULL)
    return TRUE;
  self->has_served = FALSE;
  self->silent_since = 0;
  if (replica_custody_check (self->custody, error) && replica_custody_stamp (self->custody, FALSE, error))
    {
      if (server->driver->start (server, error))
        return TRUE;
      replica_custody_stamp (self->custody, TRUE, NULL);
    }
  self->has_failed = TRUE;
  return FALSE;
}

/* With a ReplicationId, the record survives a rename and a new resource never inherits one. */
char *
replica_instance_name_attribute (ReplicaInstance *self, const char *suffix)
{
  g_autofree char *id = replica_server_dup_id (self->server);

  return g_strconcat ("replication-", id, "-", suffix, NULL);
}

gboolean
replica_instance_fetch_record (ReplicaInstance *self, ReplicaRecord **record, GError **error)
{
  g_autofree char *name = replica_instance_name_attribute (self, "record");
  g_autofree char *text = NULL;

  if (!cluster_resource_get_attribute (self->server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, &text, error))
    return FALSE;
  *record = text != NULL ? replica_record_parse (text) : NULL;
  if (text == NULL || *record != NULL)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _ ("The replication record is invalid, so no replica is promoted. Remove it with: cluster attribute delete %s"),
    name);
  return FALSE;
}

gboolean
replica_instance_fetch_epoch (ReplicaInstance *self, guint64 *epoch, GError **error)
{
  g_autofree char *text = NULL;

  if (!cluster_resource_get_attribute (self->server->resource, CLUSTER_ATTRIBUTE_CLUSTER, "quorum-forced", &text,
                                       error))
    return FALSE;
  *epoch = text != NULL ? MIN (g_ascii_strtoull (text, NULL, 10), G_MAXINT64 / 2) : 0;
  return TRUE;
}

gboolean
replica_instance_load_record (ReplicaInstance *self, GError **error)
{
  ReplicaRecord *record = NULL;

  if (!replica_instance_fetch_record (self, &record, error))
    return FALSE;
  g_clear_pointer (&self->record, replica_record_free);
  self->record = record;
  return TRUE;
}

gboolean
replica_instance_store_record (ReplicaInstance *self, GError **error)
{
  g_autofree char *name = replica_instance_name_attribute (self, "record");
  g_autofree char *text = replica_record_format (self->record);

  if (!cluster_resource_replace_attribute (self->server->resource, name, self->record->replaces, text, error))
    return FALSE;
  g_free (self->record->replaces);
  self->record->replaces = g_steal_pointer (&text);
  return TRUE;
}

void
replica_instance_set_score (ReplicaInstance *self, int score)
{
  ClusterResource *resource = self->server->resource;
  gboolean is_written;

  if (score == self->score)
    return;
  is_written = score == REPLICA_SCORE_NONE
                 ? cluster_resource_clear_promotion_score (resource, NULL, NULL)
                 : cluster_resource_set_promotion_score (resource, NULL, score, CLUSTER_ATTRIBUTE_REBOOT, NULL);
  self->score = is_written ? score : 0;
}

void
replica_instance_set_state (ReplicaInstance *self, const char *state)
{
  g_autofree char *name = name_state (self);

  if (g_strcmp0 (state, self->state) == 0)
    return;
  g_clear_pointer (&self->state, g_free);
  if (cluster_resource_set_attribute (self->server->resource, NULL, name, state, CLUSTER_ATTRIBUTE_REBOOT, NULL))
    self->state = g_strdup (state);
}

void
replica_instance_withdraw (ReplicaInstance *self)
{
  self->is_close = self->is_fresh = self->lag.is_exact = FALSE;
  replica_instance_set_score (self, REPLICA_SCORE_NONE);
  replica_instance_set_state (self, REPLICA_STATE_JOINING);
}

GHashTable *
replica_instance_list_states (ReplicaInstance *self, GError **error)
{
  g_autofree char *name = name_state (self);

  return cluster_resource_list_attribute (self->server->resource, name, error);
}

void
replica_instance_set_status (ReplicaInstance *self, const char *format, ...)
{
  g_autofree char *status = NULL;
  va_list arguments;

  va_start (arguments, format);
  status = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  replica_server_show (self->server, "replication", status);
  if (g_strcmp0 (status, self->status) != 0)
    cluster_resource_log (self->server->resource, G_LOG_LEVEL_MESSAGE, "%s", status);
  g_mutex_lock (&self->status_lock);
  g_free (self->status);
  self->status = g_steal_pointer (&status);
  g_mutex_unlock (&self->status_lock);
}

void
replica_instance_report_status (ReplicaInstance *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->status_lock);

  replica_server_report (self->server, self->status != NULL ? self->status : _ ("Examining the data"));
}

/* The sizes are measured only when the list changes. */
static void
show_loss (ReplicaInstance *self, GPtrArray *paths)
{
  g_autofree char *message = NULL;

  for (guint i = 0; i < paths->len && message == NULL; i++)
    if (replica_storage_is_marked (self->server, paths->pdata[i], REPLICA_LEFTOVER_LOST))
      message = g_strdup_printf (
        _ (
          "The database has continued from older data, probably because a machine was restored from a backup. "
          "Commits that were acknowledged after that backup are missing. Recover them from this copy, then delete it: %s"),
        (char *) paths->pdata[i]);
  cluster_resource_set_degraded (self->server->resource, "commits-lost", message, NULL);
}

void
replica_instance_show_set_aside (ReplicaInstance *self)
{
  g_autoptr (GPtrArray) paths = replica_storage_list_set_aside (self->server);
  g_autofree char *list = paths->len > 0 ? g_strjoinv ("\n", (char **) paths->pdata) : NULL;
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *message = NULL;
  gboolean needs_attention = FALSE;

  for (guint i = 0; i < paths->len; i++)
    needs_attention |= replica_storage_needs_attention (self->server, paths->pdata[i])
                       && !replica_storage_is_marked (self->server, paths->pdata[i], REPLICA_LEFTOVER_LOST);
  if (!needs_attention)
    cluster_resource_set_degraded (self->server->resource, "set-aside", NULL, NULL);
  if (g_strcmp0 (list, self->set_aside) == 0)
    return;
  for (guint i = paths->len; i-- > 0;)
    {
      g_autofree char *size = g_format_size (replica_storage_measure (self->server, paths->pdata[i]));

      g_string_append_printf (text, "%s%s (%s)", text->len > 0 ? ", " : "", (char *) paths->pdata[i], size);
    }
  show_loss (self, paths);
  replica_server_show (self->server, "data set aside", text->str);
  if (needs_attention)
    message = g_strdup_printf (
      _ ("Replaced data was set aside and may hold commits that the primary lacks. Check it, then delete it: %s"),
      text->str);
  cluster_resource_set_degraded (self->server->resource, "set-aside", message, NULL);
  g_free (self->set_aside);
  self->set_aside = g_steal_pointer (&list);
}

char *
replica_instance_format_probe (ReplicaInstance *self)
{
  g_autofree char *resource = cluster_shell_quote (cluster_resource_get_name (self->server->resource));

  return g_strconcat ("cluster resource probe ", resource, NULL);
}

char *
replica_instance_format_command (ReplicaInstance *self, const char *verb)
{
  g_autofree char *resource = cluster_shell_quote (cluster_resource_get_name (self->server->resource));
  g_autofree char *node = cluster_shell_quote (self->node);

  return g_strdup_printf ("cluster resource control %s %s node=%s", resource, verb, node);
}

char *
replica_instance_format_setting (ReplicaInstance *self, const char *assignment)
{
  g_autofree char *resource = cluster_shell_quote (cluster_resource_get_name (self->server->resource));

  return g_strdup_printf ("cluster resource set %s %s", resource, assignment);
}

char *
replica_instance_format_removal (ReplicaInstance *self)
{
  g_autofree char *resource = cluster_shell_quote (cluster_resource_get_name (self->server->resource));
  g_autofree char *node = cluster_shell_quote (self->node);

  return g_strdup_printf ("cluster resource remove-owner %s %s", resource, node);
}
