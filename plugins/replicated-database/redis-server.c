/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "redis-server.h"
#include "replica-file.h"
#include "site-confinement.h"
#include "site-network.h"
#include "site-units.h"

#define POLL_MS 20
#define SAVE_TIMEOUT_S 600

static RedisLink *
connect_to (RedisServer *self, const char *node, GCancellable *cancellable, GError **error)
{
  guint timeout_s = (node != NULL ? REPLICA_PEER_TIMEOUT_MS : REPLICA_LOCAL_TIMEOUT_MS) / 1000;
  g_autofree char *address =
    node != NULL ? redis_tunnel_dup_address (&self->tunnel, &self->base, node, error) : g_strdup ("127.0.0.1");
  g_autoptr (RedisLink) link =
    address != NULL ? redis_link_open (address, self->base.port, timeout_s, cancellable, error) : NULL;
  g_autofree char *reply =
    link != NULL ? redis_link_call (link, CLUSTER_ARGV ("AUTH", REPLICA_USER, self->password), cancellable, error)
                 : NULL;

  return reply != NULL ? g_steal_pointer (&link) : NULL;
}

/* systemd removes the distribution's directory in /run when its service stops. */
static void
make_socket_directory (RedisServer *self)
{
  g_autofree char *directory = g_path_get_dirname (redis_config_get (self->site, "unixsocket"));

  if (g_regex_match_simple ("^(/var)?/run/(redis|valkey)[^/]*$", directory, G_REGEX_RAW, 0)
      && mkdir (directory, 0755) == 0 && chown (directory, self->base.uid, self->base.gid) == 0)
    chmod (directory, 02755);
}

/* Files that cannot be read must not be taken for lost. */
static gboolean
check_owner (RedisServer *self, GError **error)
{
  g_autofree char *path = g_build_filename (self->base.directory, redis_config_get (self->site, "appenddirname"), NULL);
  struct stat status;

  if (stat (path, &status) != 0 || status.st_uid == self->base.uid)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("The data directory %s does not belong to user “%s”. Mount its file system, or change its owner"),
               path, self->base.user);
  return FALSE;
}

char *
redis_server_call (RedisServer *self, const char *node, const char *const *words, GError **error)
{
  GCancellable *cancellable = node != NULL ? self->base.hurry : self->base.ending;
  const char *key = node != NULL ? node : "";
  RedisLink *link = g_hash_table_lookup (self->links, key);
  g_autofree const char **renamed = g_memdup2 (words, (g_strv_length ((char **) words) + 1) * sizeof *words);
  char *reply;

  renamed[0] = redis_config_get_command (self->site, words[0]);
  if (link == NULL)
    {
      link = connect_to (self, node, cancellable, error);
      if (link == NULL)
        return NULL;
      g_hash_table_insert (self->links, g_strdup (key), link);
    }
  reply = redis_link_call (link, renamed, cancellable, error);
  if (reply == NULL)
    g_hash_table_remove (self->links, key);
  return reply;
}

gboolean
redis_server_send (RedisServer *self, const char *const *words, GError **error)
{
  g_autofree char *reply = redis_server_call (self, NULL, words, error);

  return reply != NULL;
}

gboolean
redis_server_await (RedisServer *self, const char *name, const char *value, GError **error)
{
  do
    {
      g_autofree char *info = redis_server_call (self, NULL, CLUSTER_ARGV ("INFO"), NULL);
      g_autofree char *field = info != NULL ? redis_link_get_field (info, name) : NULL;

      if (g_strcmp0 (field, value) == 0)
        return TRUE;
    }
  while (replica_server_pause (&self->base, POLL_MS, error));
  return FALSE;
}

gboolean
redis_server_start (RedisServer *self, gboolean has_log, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *address =
    replica_server_dup_address (server, cluster_resource_get_node_name (server->resource), error);
  /* The files may have been reloaded since the resource started. */
  g_autoptr (GHashTable) current = redis_config_read (self->layout, NULL);
  GHashTable *site = current != NULL ? current : self->site;
  g_autofree char *lines = NULL, *overrides = NULL, *text = NULL;
  g_auto (GStrv) bound = NULL;

  if (address == NULL
      || !replica_file_write (server->run_directory, REDIS_LOADED_FILE, redis_config_get (site, REDIS_CONFIG_LINES),
                              server->uid, server->gid, error))
    return FALSE;
  lines = redis_config_format_site (site, self->client_password);
  overrides = redis_config_format_overrides (site, server, address, self->client_password, self->password, has_log,
                                             cluster_resource_get_boolean (server->resource, "AllowAnonymous"));
  text = g_strconcat (lines, overrides, NULL);
  bound = redis_config_list_bound (site);
  g_strfreev (server->served);
  server->served = site_network_resolve ((const char *const *) bound);
  redis_tunnel_update (&self->tunnel, server);
  self->access_checked_at = 0;
  make_socket_directory (self);
  /* Without a file, CONFIG REWRITE fails instead of saving changes that the next start would drop. */
  return site_confinement_spawn (
    server, (ClusterProcessOptions){ .argv = CLUSTER_ARGV (self->layout->program, "-"), .input = text }, error);
}

gboolean
redis_server_locate (ReplicaServer *server, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  const RedisLayout *layout = self->layout;

  self->links = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) redis_link_free);
  self->password = cluster_resource_dup_string (server->resource, "ReplicationPassword");
  self->client_password = cluster_resource_dup_string (server->resource, "Password");
  if (self->client_password == NULL)
    self->client_password = g_strdup ("");
  self->site = redis_config_read (self->layout, error);
  server->port = layout->port;
  server->directory = g_strdup (layout->directory);
  if (self->site == NULL || !check_owner (self, error))
    return FALSE;
  /* With another port and directory, the distribution's server is another database. */
  if (*layout->unit != '\0' && (!layout->is_stock_unit || redis_config_is_own (self->site, server)))
    server->unit = g_strdup (layout->unit);
  return redis_config_check_takeover (self->site, layout, error)
         && site_units_check_rivals (server, REDIS_RIVALS, NULL, error) && site_confinement_load (server, error);
}

/* A server without persistence would lose everything when it stops. */
gboolean
redis_server_save_stray (ReplicaServer *server, GError **error)
{
  GHashTable *site = ((RedisServer *) server)->site;
  guint16 port = (guint16) g_ascii_strtoull (redis_config_get (site, "port"), NULL, 10);
  g_autoptr (RedisLink) link = NULL;
  g_autofree char *reply = NULL;

  if (redis_config_is_on (site, "appendonly"))
    return TRUE;
  link =
    redis_link_open ("127.0.0.1", redis_config_is_own (site, server) ? port : server->port, SAVE_TIMEOUT_S, NULL, NULL);
  if (link != NULL)
    {
      g_free (redis_link_call (link, CLUSTER_ARGV ("AUTH", redis_config_get (site, "requirepass")), NULL, NULL));
      g_free (redis_link_call (link, CLUSTER_ARGV ("AUTH", ((RedisServer *) server)->client_password), NULL, NULL));
      reply = redis_link_call (link, CLUSTER_ARGV (redis_config_get_command (site, "SAVE")), NULL, NULL);
    }
  if (reply != NULL || *redis_config_get (site, "save") != '\0')
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ (
      "The Redis server in %s keeps its data only in memory, and the cluster cannot save it. Stop it with: %s-cli shutdown save"),
    server->directory, server->user);
  return FALSE;
}

/* The data is in the append-only file or unchanged, so SIGINT is set to take no snapshot. */
gboolean
redis_server_stop (ReplicaServer *server, GError **error)
{
  g_hash_table_remove (((RedisServer *) server)->links, "");
  return replica_server_end (server, SIGINT, error);
}
