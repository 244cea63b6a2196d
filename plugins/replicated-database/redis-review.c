/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-text-order.h"
#include "redis-driver.h"
#include "redis-review.h"
#include "redis-server.h"
#include "replica-file.h"

/* Redis has no option that only tests a file. It stops at the first invalid line, so the test adds one at the end. */
#define LAST_LINE "port end-of-test"
/* Redis acts on the first two while it reads them. The cluster overrides all of them. */
#define NODE_SETTINGS                                                                                                  \
  "dir|logfile|bind|pidfile|replicaof|slaveof|(?:master|primary)(?:auth|user)|(?:replica|slave)-announce-(?:ip|port)"
#define DIGEST_LENGTH 8
#define NODE_LINES "^\\s*#?\\s*(" NODE_SETTINGS "|(?:replica|slave)-priority)\\s"

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ReplicaServer, replica_server_free)

/* The error names only the directive, because its value may be a secret. */
static gboolean
test_lines (ReplicaServer *server, const char *text, GError **error)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  g_autoptr (GRegex) skipped = g_regex_new (NODE_LINES, G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);
  const RedisLayout *layout = ((RedisServer *) server)->layout;
  g_autoptr (GString) input = g_string_new (NULL);
  g_autoptr (GError) problem = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    if (!g_regex_match (skipped, lines[i], 0, NULL))
      g_string_append_printf (input, "%s\n", lines[i]);
  g_string_append (input, LAST_LINE "\n");
  g_free (replica_server_run (server, server->user, CLUSTER_ARGV (layout->program, "-"), input->str, &problem));
  for (guint i = 0; problem != NULL && lines[i] != NULL; i++)
    {
      g_autofree char *quoted = g_strdup_printf (">>> '%s' ", lines[i]);
      const char *found = strstr (problem->message, quoted);

      if (found == NULL)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("Redis rejects “%.*s” in %s or a file that it names: %s"), (int) strcspn (lines[i], " \t"),
                   lines[i], layout->config, found + strlen (quoted));
      return FALSE;
    }
  return TRUE;
}

/* Maps each directive, or "user NAME", to the arguments of its lines. Of most directives, only the last line counts. */
static GHashTable *
index_lines (const char *text)
{
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_strfreev);
  const char *const *lists = CLUSTER_ARGV ("save", "client-output-buffer-limit", "rename-command", "loadmodule");
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = redis_config_split_line (lines[i]);
      g_autoptr (GStrvBuilder) all = g_strv_builder_new ();
      g_autofree char *name = g_strv_length (words) > 1 ? g_ascii_strdown (words[0], -1) : NULL;
      gboolean is_user = g_strcmp0 (name, "user") == 0;

      if (name == NULL)
        continue;
      if (g_strv_contains (lists, name) && g_hash_table_contains (index, name) && *words[1] != '\0')
        g_strv_builder_addv (all, g_hash_table_lookup (index, name));
      g_strv_builder_addv (all, (const char **) words + 1 + is_user);
      g_hash_table_insert (index, is_user ? g_strconcat ("user ", words[1], NULL) : g_steal_pointer (&name),
                           g_strv_builder_end (all));
    }
  return index;
}

/* The property Password changes only with a restart. */
static gboolean
set_user (RedisServer *self, const char *name, const char *const *rules, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  gboolean keeps_password = g_str_equal (name, "default") && *self->client_password != '\0';
  g_auto (GStrv) words = NULL;

  g_strv_builder_add_many (builder, "ACL", rules != NULL ? "SETUSER" : "DELUSER", name, NULL);
  if (rules != NULL && keeps_password)
    g_strv_builder_add_many (builder, "resetkeys", "resetchannels", "clearselectors", "-@all", NULL);
  else if (rules != NULL)
    g_strv_builder_add (builder, "reset");
  for (guint i = 0; rules != NULL && rules[i] != NULL; i++)
    if (!keeps_password || !redis_config_is_login_rule (rules[i]))
      g_strv_builder_add (builder, rules[i]);
  words = g_strv_builder_end (builder);
  return redis_server_send (self, (const char *const *) words, error);
}

/* @values is NULL if the line was removed. Returns FALSE if the change needs a restart. */
static gboolean
apply (RedisServer *self, const char *name, const char *const *values, GHashTable *wanted, GHashTable *overrides)
{
  g_autofree char *value = values != NULL ? g_strjoinv (" ", (char **) values) : NULL;
  g_autofree char *alias = redis_config_dup_name (name);

  if (g_str_has_prefix (name, "user "))
    return set_user (self, name + strlen ("user "), values, NULL);
  if ((g_hash_table_contains (overrides, alias) && !g_str_equal (name, "rename-command"))
      || g_str_has_prefix (alias, "min-replicas-")
      || (g_str_equal (name, "requirepass") && g_hash_table_contains (wanted, "user default")))
    return TRUE;
  return value != NULL && redis_server_send (self, CLUSTER_ARGV ("CONFIG", "SET", name, value), NULL);
}

/* Adds to @left the names of the changes that were not applied. @loaded gets a line for each, so that the next reload
 * finds them again. */
static void
apply_changes (RedisServer *self, const char *old_text, GString *loaded, GString *left)
{
  g_autofree char *own =
    redis_config_format_overrides (self->site, &self->base, "", self->client_password, "", TRUE, FALSE);
  g_autoptr (GHashTable) old = index_lines (old_text), wanted = index_lines (loaded->str),
                         overrides = index_lines (own);
  g_autoptr (GList) names =
    g_list_sort (g_list_concat (g_hash_table_get_keys (old), g_hash_table_get_keys (wanted)), (GCompareFunc) strcmp);

  for (GList *item = names; item != NULL; item = item->next)
    {
      const char *const *before = g_hash_table_lookup (old, item->data);
      const char *const *after = g_hash_table_lookup (wanted, item->data);

      if ((item->prev != NULL && g_str_equal (item->prev->data, item->data))
          || (before != NULL && after != NULL && g_strv_equal (before, after)))
        continue;
      if (apply (self, item->data, after, wanted, overrides))
        continue;
      g_string_append_printf (left, "%s%s", left->len > 0 ? ", " : "", (char *) item->data);
      g_string_append_printf (loaded, "%s (unknown)\n", (char *) item->data);
    }
}

/* Each process lists the commands of a user in another order, and the rule "reset" adds the flag sanitize-payload. */
static void
append_user (GString *rules, const char *line)
{
  g_auto (GStrv) words = g_strsplit_set (line, " ()", -1);

  qsort (words, g_strv_length (words), sizeof *words, cluster_text_order);
  for (guint i = 0; words[i] != NULL; i++)
    if (!g_str_equal (words[i], "sanitize-payload"))
      g_string_append_printf (rules, "%s ", words[i]);
  g_string_append_c (rules, '\n');
}

/* The rules have digests of passwords, so the fact needs a @key. */
static void
add_users_fact (RedisLink *link, GHashTable *site, const char *key, ClusterReview *review)
{
  g_autofree char *users =
    redis_link_list (link, CLUSTER_ARGV (redis_config_get_command (site, "ACL"), "LIST"), NULL, NULL);
  g_auto (GStrv) lines = g_strsplit (users != NULL ? users : "", "\n", -1);
  g_autoptr (GString) rules = g_string_new (NULL);
  g_autofree char *digest = NULL;

  if (users == NULL)
    return;
  for (guint i = 0; lines[i] != NULL; i++)
    if (!g_str_has_prefix (lines[i], "user " REPLICA_USER " "))
      append_user (rules, lines[i]);
  digest = g_compute_hmac_for_string (G_CHECKSUM_SHA256, (const guchar *) key, strlen (key), rules->str, -1);
  digest[DIGEST_LENGTH] = '\0';
  cluster_review_add_fact (review, "ACL LIST", digest);
}

static void
add_setting_fact (RedisLink *link, GHashTable *site, const char *setting, ClusterReview *review)
{
  g_autofree char *name = g_strconcat ("CONFIG GET ", setting, NULL);
  g_autofree char *value =
    redis_link_call (link, CLUSTER_ARGV (redis_config_get_command (site, "CONFIG"), "GET", setting), NULL, NULL);

  if (value != NULL)
    cluster_review_add_fact (review, name, value);
}

/* ACL SETUSER and CONFIG SET change one server and no file, so a failover would undo them. */
static void
add_server_facts (ClusterResource *resource, GHashTable *site, ClusterReview *review)
{
  const char *const *settings = CLUSTER_ARGV ("maxmemory", "maxmemory-policy", "notify-keyspace-events");
  g_autofree char *key = cluster_resource_dup_string (resource, "ReplicationPassword");
  g_autofree char *loaded =
    g_build_filename (REPLICA_RUN_DIRECTORY, cluster_resource_get_id (resource), REDIS_LOADED_FILE, NULL);
  g_autoptr (RedisLink) link = redis_link_open ("127.0.0.1", (guint16) cluster_resource_get_integer (resource, "Port"),
                                                REPLICA_PEER_TIMEOUT_MS / 1000, NULL, NULL);
  g_autofree char *login =
    link != NULL && key != NULL ? redis_link_call (link, CLUSTER_ARGV ("AUTH", REPLICA_USER, key), NULL, NULL) : NULL;

  cluster_review_watch_path (review, loaded);
  if (login == NULL)
    return;
  add_users_fact (link, site, key, review);
  for (guint i = 0; settings[i] != NULL; i++)
    add_setting_fact (link, site, settings[i], review);
}

void
redis_review_run (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (ReplicaServer) server = replica_server_new (&redis_driver, resource);
  const RedisLayout *layout = ((RedisServer *) server)->layout;
  g_autoptr (GHashTable) site = NULL;
  g_autoptr (GError) error = NULL;

  if (cluster_review_may_lack_storage (review) || !g_file_test (layout->config, G_FILE_TEST_EXISTS))
    return;
  site = redis_config_read (layout, &error);
  if (site == NULL || !test_lines (server, redis_config_get (site, REDIS_CONFIG_LINES), &error))
    cluster_review_add_obstacle (review, "%s", error->message);
  if (site != NULL && cluster_review_is_running (review))
    add_server_facts (resource, site, review);
}

/* A sync writes as root, and redis can include any path. So it gets only the files next to ConfigFile. */
GVariant *
redis_review_list_files (ClusterResource *resource)
{
  g_autoptr (RedisLayout) layout = redis_layout_new_for_resource (resource);
  const char *config = layout->config;
  g_autofree char *parent = g_path_get_dirname (config), *directory = g_build_filename (parent, "/", NULL);
  g_auto (GStrv) files = redis_config_list_files (layout);
  gboolean is_own = g_str_has_prefix (directory, "/etc/redis/") || g_str_has_prefix (directory, "/etc/valkey/");
  GVariantBuilder paths, mentions;
  GVariantDict answer;

  g_variant_builder_init (&paths, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&mentions, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_add (&paths, "s", config);
  for (guint i = 0; files[i] != NULL; i++)
    {
      g_autofree char *canonical = g_canonicalize_filename (files[i], "/"), *path = g_utf8_make_valid (canonical, -1);

      g_variant_builder_add (is_own && g_str_has_prefix (path, directory) ? &paths : &mentions, "s", path);
    }
  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert_value (&answer, "paths", g_variant_builder_end (&paths));
  g_variant_dict_insert_value (&answer, "mentions", g_variant_builder_end (&mentions));
  g_variant_dict_insert (&answer, "node-lines", "s", NODE_LINES);
  if (is_own)
    g_variant_dict_insert (&answer, "directory", "s", directory);
  return g_variant_dict_end (&answer);
}

gboolean
redis_review_reload (ClusterResource *resource, GError **error)
{
  g_autoptr (ReplicaServer) server = replica_server_new (&redis_driver, resource);
  RedisServer *self = (RedisServer *) server;
  g_autoptr (GString) left = g_string_new (NULL), loaded = NULL;
  g_autofree char *old = NULL;
  const char *text;

  if (!replica_server_locate (server, error))
    return FALSE;
  text = redis_config_get (self->site, REDIS_CONFIG_LINES);
  old = replica_file_read (server->run_directory, REDIS_LOADED_FILE, server->uid, error);
  if (old == NULL || !test_lines (server, text, error) || !redis_server_send (self, CLUSTER_ARGV ("PING"), error))
    return FALSE;
  loaded = g_string_new (text);
  apply_changes (self, old, loaded, left);
  if (!replica_file_write (server->run_directory, REDIS_LOADED_FILE, loaded->str, server->uid, server->gid, error))
    return FALSE;
  if (left->len == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
               _ ("Redis has taken all changes but these, which need a restart: %s"), left->str);
  return FALSE;
}
