/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "replica-custody.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "replica-stray.h"

#define RELEASE_GRACE_MS 2000

struct _ReplicaCustody
{
  ReplicaServer *server;
  guint64 copy;       /* the ID of this node's copy, or 0 if it has none yet */
  guint64 last_stamp; /* the highest that was ever written */
  guint64 disk_stamp; /* of the marker in the data directory */
  gboolean is_loaded; /* the server has read its log, and dropped an incomplete entry at its end */
  int locks[2];       /* atomic; of the directory and the port */
  int is_taken;       /* atomic */
};

static gboolean
read_marker (ReplicaServer *server, const char *directory, ReplicaMarker *marker, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autofree char *text = replica_file_read (directory, REPLICA_MARKER_FILE, server->uid, &problem);

  replica_marker_parse (marker, text != NULL ? text : "");
  if (text != NULL || g_error_matches (problem, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

static gboolean
write_marker (ReplicaServer *server, const char *directory, const ReplicaMarker *marker, GError **error)
{
  g_autofree char *text = replica_marker_format (marker);

  return replica_file_write (directory, REPLICA_MARKER_FILE, text, server->uid, server->gid, error);
}

/* A write that has failed may still have replaced the file. */
static gboolean
check_unchanged (ReplicaCustody *self, GError **error)
{
  ReplicaMarker found;

  if (!read_marker (self->server, self->server->directory, &found, error))
    return FALSE;
  if (found.stamp == self->disk_stamp
      || (found.copy == self->copy && found.stamp > self->disk_stamp && self->disk_stamp != 0))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The files in %s were replaced outside the cluster"),
               self->server->directory);
  return FALSE;
}

/* The duplicate is written last, so a crash never leaves it newer than the marker. */
static gboolean
store (ReplicaCustody *self, ReplicaMarker marker, GError **error)
{
  ReplicaServer *server = self->server;

  marker.copy = self->copy != 0 ? self->copy : (guint64) g_random_int () << 32 | g_random_int () | 1;
  marker.stamp = 0;
  if (!check_unchanged (self, error)
      || (self->copy == 0 && !write_marker (server, server->state_directory, &marker, error)))
    return FALSE;
  self->copy = marker.copy;
  marker.stamp = self->last_stamp = MAX ((guint64) g_get_real_time (), self->last_stamp + 1);
  if (server->driver->measure != NULL && self->is_loaded)
    marker.extent = server->driver->measure (server);
  if (server->driver->seal != NULL)
    marker.seal = server->driver->seal (server, marker.extent);
  g_strlcpy (marker.owner, cluster_resource_get_name (server->resource), sizeof marker.owner);
  if (!write_marker (server, server->directory, &marker, error))
    return FALSE;
  self->disk_stamp = marker.stamp;
  server->marker = marker;
  /* A full system disk must not stop the database. */
  write_marker (server, server->state_directory, &marker, NULL);
  return TRUE;
}

static gboolean
take_lock (ReplicaCustody *self, guint index, const char *subject, GError **error)
{
  const char *name = cluster_resource_get_name (self->server->resource);
  g_autofree char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA1, subject, -1);
  g_autofree char *path = g_strconcat (REPLICA_RUN_DIRECTORY "/", hash, ".lock", NULL);
  g_autofree char *owner = NULL;
  int fd = replica_file_lock (path, name);

  g_atomic_int_set (&self->locks[index], fd);
  if (fd >= 0)
    return TRUE;
  if (errno == EWOULDBLOCK && g_file_get_contents (path, &owner, NULL, NULL))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Resource “%s” already uses %s. Give each database its own data directory and port"), owner,
                 subject);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("Cannot create %s: %s"), path, g_strerror (errno));
  return FALSE;
}

static void
drop_locks (ReplicaCustody *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->locks); i++)
    {
      int fd = g_atomic_int_exchange (&self->locks[i], -1);

      if (fd >= 0)
        close (fd);
    }
}

/* The locks show only the resources that are online. */
static gboolean
check_owner (ReplicaServer *server, const ReplicaMarker *marker, gboolean is_ours, GError **error)
{
  if (replica_stray_has_other_owner (server))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Another resource runs a server in %s. Give each database its own data directory"),
                 server->directory);
  else if (!is_ours && *marker->owner != '\0'
           && !g_str_equal (marker->owner, cluster_resource_get_name (server->resource)))
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ (
        "%s belongs to resource “%s”. Give each database its own data directory. If that resource no longer exists, delete the file %s there"),
      server->directory, marker->owner, REPLICA_MARKER_FILE);
  else
    return TRUE;
  return FALSE;
}

ReplicaCustody *
replica_custody_new (ReplicaServer *server)
{
  ReplicaCustody *self = g_new (ReplicaCustody, 1);

  *self = (ReplicaCustody){ .server = server, .locks = { -1, -1 } };
  return self;
}

void
replica_custody_free (ReplicaCustody *self)
{
  drop_locks (self);
  g_free (self);
}

gboolean
replica_custody_reserve (ReplicaCustody *self, const ReplicaRecord *record, GError **error)
{
  ReplicaServer *server = self->server;
  g_autofree char *port = g_strdup_printf ("TCP port %u", server->port);
  ReplicaMarker found, duplicate;
  gboolean is_ours;

  if (!replica_storage_check_mounted (server, error) || !take_lock (self, 0, server->directory, error)
      || !take_lock (self, 1, port, error) || !read_marker (server, server->directory, &found, error)
      || !read_marker (server, server->state_directory, &duplicate, error)
      || !replica_custody_assess (self, record, &server->marker, error))
    return FALSE;
  is_ours = record != NULL && g_str_equal (server->marker.database, record->database);
  self->copy = duplicate.copy;
  self->disk_stamp = found.stamp;
  self->last_stamp = MAX (found.stamp, duplicate.stamp);
  if (!check_owner (server, &server->marker, is_ours || found.copy == duplicate.copy, error))
    return FALSE;
  /* The evidence may go away with the server that is about to be stopped. */
  return !is_ours || server->marker.state == found.state || store (self, server->marker, error);
}

gboolean
replica_custody_take (ReplicaCustody *self, GError **error)
{
  ReplicaServer *server = self->server;

  if (!replica_stray_stop (server, cluster_resource_get_pending_timeout_ms (server->resource), server->ending, error))
    return FALSE;
  g_atomic_int_set (&self->is_taken, TRUE);
  /* Without this file, the next monitor would not find a server that is left running. */
  if (!replica_file_update (server->state_directory, REPLICA_DIRECTORY_FILE, server->directory, server->uid,
                            server->gid, error)
      || !server->driver->prepare (server, error))
    return FALSE;
  replica_server_examine (server);
  return TRUE;
}

gboolean
replica_custody_release (ReplicaCustody *self, GError **error)
{
  if (g_atomic_int_get (&self->is_taken) && replica_stray_exists (self->server, NULL)
      && !replica_stray_stop (self->server, RELEASE_GRACE_MS, NULL, error))
    return FALSE;
  g_atomic_int_set (&self->is_taken, FALSE);
  drop_locks (self);
  if (self->server->driver->close_network != NULL)
    self->server->driver->close_network (self->server);
  return TRUE;
}

gboolean
replica_custody_has_stray (ReplicaCustody *self)
{
  ReplicaServer *server = self->server;

  if (server->directory == NULL && server->state_directory != NULL)
    server->directory = replica_file_read (server->state_directory, REPLICA_DIRECTORY_FILE, server->uid, NULL);
  return server->directory != NULL && server->process == NULL && replica_stray_exists (server, NULL)
         && !replica_stray_has_other_owner (server)
         && !replica_file_exists (server->state_directory, REPLICA_OCCUPIED_FILE);
}

gboolean
replica_custody_check (ReplicaCustody *self, GError **error)
{
  if (self->server->process != NULL || !replica_stray_exists (self->server, NULL))
    return check_unchanged (self, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("A server that the cluster did not start is running in %s"), self->server->directory);
  return FALSE;
}

gboolean
replica_custody_assess (ReplicaCustody *self, const ReplicaRecord *record, ReplicaMarker *marker, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaFindings findings;
  ReplicaMarker duplicate;

  if (!read_marker (server, server->directory, marker, error)
      || !read_marker (server, server->state_directory, &duplicate, error))
    return FALSE;
  server->driver->examine (server, marker, &findings);
  replica_marker_assess (marker, &duplicate, &findings, record, cluster_resource_get_node_name (server->resource));
  return TRUE;
}

void
replica_custody_accept_changes (ReplicaCustody *self)
{
  ReplicaMarker found;

  read_marker (self->server, self->server->directory, &found, NULL);
  self->disk_stamp = found.stamp;
  replica_server_examine (self->server);
}

gboolean
replica_custody_set_marker (ReplicaCustody *self, const char *database, const ReplicaMarker *marker, GError **error)
{
  ReplicaMarker next = *marker;

  g_strlcpy (next.database, database, sizeof next.database);
  return store (self, next, error);
}

gboolean
replica_custody_mark (ReplicaCustody *self, ReplicaCopyState state, GError **error)
{
  self->server->marker.state = state;
  return store (self, self->server->marker, error);
}

gboolean
replica_custody_stamp (ReplicaCustody *self, gboolean is_closed, GError **error)
{
  ReplicaServer *server = self->server;
  ReplicaCopyState state = server->marker.state;

  /* Files have disappeared under the server. */
  if (state == REPLICA_COPY_INTACT && server->driver->measure != NULL
      && server->driver->measure (server) < server->marker.extent)
    state = REPLICA_COPY_RESTORED;
  server->marker.is_closed = is_closed;
  return *server->marker.database == '\0' || replica_custody_mark (self, state, error);
}

gboolean
replica_custody_note_reading (ReplicaCustody *self, const ReplicaReading *reading, GError **error)
{
  ReplicaMarker *marker = &self->server->marker;

  self->is_loaded |= reading->has_position;
  if (self->server->driver->measure != NULL || !reading->has_position)
    return TRUE;
  if (reading->position < marker->extent && marker->state != REPLICA_COPY_RESTORED)
    return replica_custody_mark (
      self, marker->state == REPLICA_COPY_INTACT ? REPLICA_COPY_RESTORED : REPLICA_COPY_DIVERGED, error);
  marker->extent = MAX (marker->extent, reading->durable);
  return TRUE;
}

void
replica_custody_note_acknowledged (ReplicaCustody *self, guint64 position)
{
  self->server->marker.acknowledged = MAX (self->server->marker.acknowledged, position);
}
