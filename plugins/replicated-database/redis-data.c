/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "redis-access.h"
#include "redis-data.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "replica-stray.h"

#define INCREMENT_SUFFIX ".incr.aof"

static char *
get_path (ReplicaServer *server, const char *setting)
{
  return g_build_filename (server->directory, redis_config_get (((RedisServer *) server)->site, setting), NULL);
}

/* These two return 0 if there is no such file. */
static guint64
get_snapshot_time (ReplicaServer *server)
{
  g_autofree char *path = get_path (server, "dbfilename");

  return replica_file_get_time (path);
}

static guint64
get_log_time (ReplicaServer *server)
{
  g_autofree char *directory = get_path (server, "appenddirname");
  g_autofree char *single = get_path (server, "appendfilename"); /* before Redis 7 */
  g_autoptr (GPtrArray) names = replica_file_list (directory, "");
  guint64 latest = replica_file_get_time (single);

  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *path = g_build_filename (directory, names->pdata[i], NULL);
      guint64 time = replica_file_get_time (path);

      latest = MAX (latest, time);
    }
  return latest;
}

/* Until its first rewrite is complete, Redis appends to a temporary file that it would not load. */
static gboolean
is_rewriting_first (ReplicaServer *server)
{
  g_autofree char *directory = get_path (server, "appenddirname");
  g_autoptr (GPtrArray) names = replica_file_list (directory, "^temp-.*\\.incr$");

  return names->len > 0;
}

/* Redis goes on writing to a file that was deleted or replaced under it. */
static gboolean
has_lost_log (ReplicaServer *server, const char *info)
{
  g_autofree char *directory = get_path (server, "appenddirname");
  g_autoptr (GPtrArray) names = replica_file_list (directory, "\\.(base|incr)\\.|\\.aof$");
  g_autofree char *written = redis_link_get_field (info, "aof_current_size");
  guint64 size = 0;
  struct stat status;

  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *path = g_build_filename (directory, names->pdata[i], NULL);

      size += stat (path, &status) == 0 ? (guint64) status.st_size : 0;
    }
  return strstr (info, "aof_rewrite_in_progress:0") != NULL && size < g_ascii_strtoull (written, NULL, 10);
}

static gboolean
is_trusted (const ReplicaMarker *marker)
{
  return marker->generation > 0 && marker->state != REPLICA_COPY_RESTORED && marker->state != REPLICA_COPY_DIVERGED;
}

/* Redis loads one of the two, and soon overwrites the other. */
static gboolean
loads_log (ReplicaServer *server)
{
  guint64 log = get_log_time (server), snapshot = get_snapshot_time (server);

  if (log == 0)
    return snapshot == 0 && is_trusted (&server->marker);
  return is_trusted (&server->marker) || log >= snapshot
         || (*server->marker.database == '\0' && redis_config_is_on (((RedisServer *) server)->site, "appendonly"));
}

static gboolean
dispose (ReplicaServer *server, const char *path, const char *suffix, GError **error)
{
  g_autofree char *old = g_strconcat (path, suffix, NULL);

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return TRUE;
  if (suffix == NULL)
    return replica_server_call (server, server->user, CLUSTER_ARGV ("rm", "-rf", "--one-file-system", "--", path),
                                error);
  cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, _ ("The previous data was moved to %s"), old);
  return replica_server_call (server, server->user, CLUSTER_ARGV ("mv", "-T", "--", path, old), error);
}

void
redis_data_examine (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings)
{
  *findings = (ReplicaFindings){
    .is_usable = TRUE,
    .is_restored = redis_data_measure (server) < (marker->stamp != 0 ? marker->extent : 1),
    .is_bare = redis_data_measure (server) == 0 && get_snapshot_time (server) == 0,
    .can_extend = redis_config_is_on (((RedisServer *) server)->site, "appendonly"),
  };
  if (server->process == NULL)
    findings->was_run_outside = replica_stray_exists (server, NULL)
                                || replica_marker_predates (marker, get_snapshot_time (server))
                                || (!findings->is_restored && replica_marker_predates (marker, get_log_time (server)));
}

/* The files are named NAME.SEQUENCE.incr.aof. The sequence number and the size of the last one only grow. */
guint64
redis_data_measure (ReplicaServer *server)
{
  g_autofree char *directory = get_path (server, "appenddirname");
  g_autoptr (GPtrArray) names = replica_file_list (directory, "\\.[0-9]+\\.incr\\.aof$");
  g_autoptr (GPtrArray) manifests = replica_file_list (directory, "\\.manifest$");
  guint64 extent = 0;

  for (guint i = 0; manifests->len > 0 && i < names->len; i++)
    {
      g_autofree char *stem = g_strndup (names->pdata[i], strlen (names->pdata[i]) - strlen (INCREMENT_SUFFIX));
      guint64 own = (g_ascii_strtoull (strrchr (stem, '.') + 1, NULL, 10) << 40)
                    + replica_file_get_durable_size (directory, names->pdata[i], server->uid);

      extent = MAX (extent, own);
    }
  return extent;
}

/* The snapshot comes first. */
GPtrArray *
redis_data_list_places (ReplicaServer *server)
{
  GPtrArray *places = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (places, get_path (server, "dbfilename"));
  g_ptr_array_add (places, get_path (server, "appenddirname"));
  g_ptr_array_add (places, get_path (server, "appendfilename"));
  return places;
}

gboolean
redis_data_inspect (ReplicaServer *server, gboolean *has_data, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *info = NULL;

  if (!redis_server_start (self, loads_log (server), error) || !redis_server_await (self, "loading", "0", error)
      || !redis_access_check (self, error))
    return FALSE;
  info = redis_server_call (self, NULL, CLUSTER_ARGV ("INFO", "keyspace"), error);
  *has_data = info == NULL || strstr (info, "keys=") != NULL;
  return info != NULL && redis_server_stop (server, error);
}

gboolean
redis_data_load (ReplicaServer *server, GError **error)
{
  g_autoptr (GPtrArray) places = redis_data_list_places (server);
  g_autofree char *suffix = replica_storage_dup_suffix (server);
  gboolean has_log = loads_log (server);

  for (guint i = 0; !is_trusted (&server->marker) && i < places->len; i++)
    if ((i == 0) == has_log && !dispose (server, places->pdata[i], suffix, error))
      return FALSE;
  return redis_server_start ((RedisServer *) server, has_log, error);
}

/* Redis copies the data itself when it follows the primary. */
gboolean
redis_data_copy (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error)
{
  g_autoptr (GPtrArray) places = redis_data_list_places (server);
  g_autofree char *suffix = disposal != REPLICA_DISPOSAL_DISCARD ? replica_storage_dup_suffix (server) : NULL;
  guint64 size = 0;

  for (guint i = 0; suffix != NULL && i < places->len; i++)
    size += replica_storage_measure (server, places->pdata[i]);
  if (!replica_storage_check_room (server->directory, size, error) || !redis_server_stop (server, error))
    return FALSE;
  for (guint i = 0; i < places->len; i++)
    if (!dispose (server, places->pdata[i], suffix, error))
      return FALSE;
  return TRUE;
}

gboolean
redis_data_check_room (ReplicaServer *server, GError **error)
{
  return replica_storage_check_room (server->directory, 1 << 20, error);
}

/* A primary that restarts can be promoted again only because its append-only file has every write. */
gboolean
redis_data_enable_log (ReplicaServer *server, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *before = redis_server_call (self, NULL, CLUSTER_ARGV ("INFO", "persistence"), error);
  g_autofree char *after = NULL;
  gboolean is_lost = before != NULL && has_lost_log (server, before);

  if (before == NULL || (is_lost && !redis_server_send (self, CLUSTER_ARGV ("BGREWRITEAOF"), error))
      || !redis_server_send (self, CLUSTER_ARGV ("CONFIG", "SET", "appendonly", "yes", "appendfsync", "always"), error))
    return FALSE;
  /* The log of a replica that has just copied the data may still be in the making. */
  if (strstr (before, "aof_enabled:1") != NULL && !is_lost && !is_rewriting_first (server))
    return TRUE;
  if (redis_server_await (self, "aof_rewrite_scheduled", "0", error)
      && redis_server_await (self, "aof_rewrite_in_progress", "0", error))
    after = redis_server_call (self, NULL, CLUSTER_ARGV ("INFO", "persistence"), error);
  if (after == NULL || strstr (after, "aof_last_bgrewrite_status:ok") != NULL)
    return after != NULL;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("Redis cannot write its append-only file in %s"),
               server->directory);
  return FALSE;
}
