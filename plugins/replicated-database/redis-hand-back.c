/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>

#include "redis-hand-back.h"
#include "redis-server.h"
#include "replica-file.h"
#include "site-file.h"
#include "site-network.h"
#include "site-units.h"
#include "tunnel-rules.h"

/* In the data directory, for a server that the distribution's service cannot run. */
#define OWN_FILE "handed-back.conf"
/* The overrides that only a server under the cluster needs. */
#define DROPPED                                                                                                        \
  "^(bind|daemonize|supervised|pidfile|logfile|replicaof|rename-command|shutdown-on-sigint|replica-announce-\\w+|user) "

typedef struct
{
  RedisServer *server;
  GHashTable *site;
  char **files; /* the ACL file is the last */
  GString *settings;
  GString *users;
} Job;

static void
job_clear (Job *job)
{
  g_clear_pointer (&job->site, g_hash_table_unref);
  g_strfreev (job->files);
  g_string_free (job->settings, TRUE);
  g_string_free (job->users, TRUE);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Job, job_clear)

static char *
read_file (ReplicaServer *server, const char *path, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path), *name = g_path_get_basename (path);

  return replica_file_read (directory, name, server->uid, error);
}

/* Whether the distribution's service runs this database, with files that the module may write. */
static gboolean
has_service (const Job *job)
{
  ReplicaServer *server = &job->server->base;
  g_autofree char *directory = realpath (redis_config_get (job->site, "dir"), NULL);

  for (guint i = 0; job->files[i] != NULL; i++)
    {
      g_autofree char *text = read_file (server, job->files[i], NULL);

      if (text == NULL)
        return FALSE;
    }
  return server->unit != NULL && g_strcmp0 (directory, server->directory) == 0;
}

static void
collect_settings (Job *job, const char *info)
{
  RedisServer *self = job->server;
  g_autofree char *overrides = redis_config_format_overrides (
    job->site, &self->base, "", self->client_password, self->password, strstr (info, "aof_enabled:1") != NULL,
    cluster_resource_get_boolean (self->base.resource, "AllowAnonymous"));
  g_autofree char *host = redis_link_get_field (info, "master_host"),
                  *port = redis_link_get_field (info, "master_port");
  g_auto (GStrv) lines = g_strsplit (g_strchomp (overrides), "\n", -1);
  g_auto (GStrv) addresses = site_network_list_addresses (self->base.resource, (const char *const *) self->base.served);
  g_autofree char *list = g_strjoinv (" -", addresses);

  /* With "-", the server also starts without that address. */
  g_string_append_printf (job->settings, "bind -%s\n", list);
  for (guint i = 0; lines[i] != NULL; i++)
    if (!g_regex_match_simple (DROPPED, lines[i], 0, 0))
      g_string_append_printf (job->settings, "%s\n", lines[i]);
  if (*host != '\0')
    g_string_append_printf (job->settings, "replicaof %s %s\n", host, port);
}

/* Redis lists users in the syntax of both kinds of file. With an ACL file, it would ignore requirepass. */
static gboolean
collect_users (Job *job, GError **error)
{
  g_autofree char *users =
    redis_link_list (g_hash_table_lookup (job->server->links, ""),
                     CLUSTER_ARGV (redis_config_get_command (job->server->site, "ACL"), "LIST"), NULL, error);
  g_auto (GStrv) lines = g_strsplit (users != NULL ? users : "", "\n", -1);
  gboolean has_default =
    *redis_config_get (job->site, "aclfile") != '\0'
    || g_regex_match_simple ("^(?i:user)\\s+[\"']?default[\"']?\\s", redis_config_get (job->site, REDIS_CONFIG_LINES),
                             G_REGEX_RAW | G_REGEX_MULTILINE, 0);

  for (guint i = 0; lines[i] != NULL; i++)
    if (g_str_has_prefix (lines[i], "user " REPLICA_USER " ")
        || (has_default && g_str_has_prefix (lines[i], "user default ")))
      g_string_append_printf (job->users, "%s\n", lines[i]);
  return users != NULL;
}

/* Returns @old without the lines that a later line cannot override. */
static GString *
remove_conflicts (const char *old)
{
  g_auto (GStrv) lines = g_strsplit (old, "\n", -1);
  GString *text = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL && (lines[i + 1] != NULL || *lines[i] != '\0'); i++)
    {
      g_auto (GStrv) words = redis_config_split_line (lines[i]);
      g_autofree char *name = redis_config_dup_name (words[0]);

      if (!g_str_equal (name, "replicaof") && !redis_config_is_user (words, REPLICA_USER)
          && !redis_config_is_user (words, "default"))
        g_string_append_printf (text, "%s\n", lines[i]);
    }
  return text;
}

static gboolean
update_file (const Job *job, const char *path, const char *settings, const char *users, GError **error)
{
  ReplicaServer *server = &job->server->base;
  g_autofree char *directory = g_path_get_dirname (path), *name = g_path_get_basename (path);
  g_autofree char *old = read_file (server, path, error), *backup = g_strconcat (".", name, ".before-hand-back", NULL);
  g_autoptr (GString) text = old != NULL ? remove_conflicts (old) : NULL;
  struct stat status;

  if (old == NULL)
    return FALSE;
  g_string_append (text, settings);
  g_string_append (text, users);
  if (g_str_equal (old, text->str))
    return TRUE;
  /* The settings include passwords. */
  if (*settings != '\0' && stat (path, &status) == 0 && (status.st_mode & S_IROTH) != 0)
    site_file_set_rights (path, server->uid,
                          &(struct stat){ .st_uid = status.st_uid, .st_gid = server->gid, .st_mode = 0640 });
  return replica_file_write (directory, backup, old, server->uid, server->gid, error)
         && replica_file_write (directory, name, text->str, server->uid, server->gid, error);
}

static gboolean
update_site (const Job *job, GError **error)
{
  guint with_users = *redis_config_get (job->site, "aclfile") != '\0' ? g_strv_length (job->files) - 1 : 0;

  for (guint i = 0; job->files[i] != NULL; i++)
    if (!update_file (job, job->files[i], i == 0 ? job->settings->str : "", i == with_users ? job->users->str : "",
                      error))
      return FALSE;
  return TRUE;
}

static gboolean
write_own_file (const Job *job, GError **error)
{
  ReplicaServer *server = &job->server->base;
  g_autoptr (GString) text = remove_conflicts (redis_config_get (job->site, REDIS_CONFIG_LINES));

  g_string_append_printf (text, "%s%sdaemonize no\npidfile \"\"\nlogfile \"\"\n", job->settings->str, job->users->str);
  return replica_file_write (server->directory, OWN_FILE, text->str, server->uid, server->gid, error);
}

static void
describe (const Job *job, const SiteHandBack *order, const char *info)
{
  ReplicaServer *server = &job->server->base;
  g_autofree char *host = redis_link_get_field (info, "master_host");

  if (g_str_equal (host, REDIS_NOBODY))
    site_notes_add (order->notes->warnings, "%s", _ ("The server has no primary, and stays read-only."));
  else if (!order->is_primary)
    site_notes_add (order->notes->notes, _ ("The server stays a replica of %s."), host);
  if (redis_tunnel_is_used (&job->server->tunnel))
    site_notes_add (order->notes->notes, _ ("Replication stays encrypted. At boot, wg-quick@%s starts the tunnel."),
                    TUNNEL_INTERFACE);
  if (has_service (job))
    site_notes_add (order->notes->notes, _ ("The settings are appended to %s."), job->files[0]);
  else
    site_notes_add (
      order->notes->warnings,
      _ ("The server keeps running, but does not start at boot. Give it a unit that runs this as user “%s”: %s %s/%s"),
      server->user, job->server->layout->program, server->directory, OWN_FILE);
}

static gboolean
release (Job *job, const SiteHandBack *order, const char *info, GError **error)
{
  RedisServer *self = job->server;
  const char *copies = order->is_primary && replica_server_has_mode (&self->base, "strict") ? self->copies : "0";

  if (redis_tunnel_is_used (&self->tunnel) && !redis_tunnel_hand_back (&self->tunnel, &self->base, error))
    return FALSE;
  collect_settings (job, info);
  g_string_append_printf (job->settings, "min-replicas-to-write %s\n", copies);
  if (!redis_server_send (self, CLUSTER_ARGV ("CONFIG", "SET", "min-replicas-to-write", copies), error))
    return FALSE;
  if (!has_service (job))
    return write_own_file (job, error);
  return update_site (job, error) && (!order->is_at_boot || site_units_enable (&self->base, error));
}

gboolean
redis_hand_back (ReplicaServer *server, const SiteHandBack *order, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_auto (Job)
    job = { self, redis_config_read (self->layout, error), redis_config_list_files (self->layout),
            g_string_new ("\n# The settings that this server had in Cluster Server\n"), g_string_new (NULL) };
  g_autofree char *info = job.site != NULL ? redis_server_call (self, NULL, CLUSTER_ARGV ("INFO"), error) : NULL;

  if (info == NULL || !collect_users (&job, error))
    return FALSE;
  describe (&job, order, info);
  if (!order->is_plan && !release (&job, order, info, error))
    return FALSE;
  if (has_service (&job))
    site_hand_back_use_unit (server, order);
  return TRUE;
}
