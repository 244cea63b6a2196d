/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "redis-config.h"

#define INCLUDES_MAX 100
#define FILE_SIZE_MAX (16 << 20)
#define RENAMED "rename-command "

/* Splits a line as Redis does: double quotes have C's escapes, and single quotes only escape themselves. */
static char **
split_line (const char *line)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (const char *c = line + strspn (line, " \t\r"); *c != '\0'; c += strspn (c, " \t\r"))
    {
      g_autoptr (GString) word = g_string_new (NULL);
      int quote = *c == '"' || *c == '\'' ? (guchar) *c++ : 0;

      for (; *c != '\0' && (quote != 0 ? *c != quote : strchr (" \t\r", *c) == NULL); c++)
        if (quote == '"' && g_str_has_prefix (c, "\\x") && g_ascii_isxdigit (c[2]) && g_ascii_isxdigit (c[3]))
          {
            g_string_append_c (word, (char) (g_ascii_xdigit_value (c[2]) * 16 + g_ascii_xdigit_value (c[3])));
            c += 3;
          }
        else
          g_string_append_c (word, *c == '\\' && c[1] != '\0' && (quote == '"' || c[1] == quote) ? *++c : *c);
      c += *c != '\0';
      g_strv_builder_add (builder, word->str);
    }
  return g_strv_builder_end (builder);
}

/* The user redis chooses these paths, and the module runs as root. */
static gboolean
read_file (const char *path, char **text, GError **error)
{
  struct stat status;

  if (stat (path, &status) != 0
      || (S_ISREG (status.st_mode) && status.st_size <= FILE_SIZE_MAX
          && (status.st_uid != 0 || (status.st_mode & (S_IRGRP | S_IROTH)) != 0)))
    return g_file_get_contents (path, text, NULL, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _("%s is not a regular file of at most 16 MiB that Redis can read"), path);
  return FALSE;
}

/* Puts the lines of the matching files in front of those that are left to read. */
static gboolean
include (GQueue *lines, const char *pattern, GError **error)
{
  gboolean is_read = TRUE;
  glob_t found = { 0 };

  glob (pattern, GLOB_NOMAGIC, NULL, &found);
  for (gsize i = found.gl_pathc; is_read && i-- > 0;)
    {
      g_autofree char *text = NULL;
      g_autofree char **parts = NULL;

      is_read = read_file (found.gl_pathv[i], &text, error);
      parts = g_strsplit (is_read ? text : "", "\n", -1);
      for (guint j = g_strv_length (parts); j-- > 0;)
        g_queue_push_head (lines, parts[j]);
    }
  globfree (&found);
  return is_read;
}

static void
store (GHashTable *site, char **words)
{
  g_autofree char *command = g_ascii_strup (words[1], -1);

  if (g_ascii_strcasecmp (words[0], "rename-command") == 0 && words[2] != NULL)
    g_hash_table_insert (site, g_strconcat (RENAMED, command, NULL), g_strdup (words[2]));
  else
    g_hash_table_insert (site, g_ascii_strdown (words[0], -1), g_strdup (words[1]));
}

/* The module follows a renamed command, but the replicas themselves do not. */
static char *
find_unsupported (GHashTable *site)
{
  static const char *const own[] = { "ACL", "CLIENT", "CONFIG", "INFO", "REPLICAOF" };
  static const char *const fixed[] = { "AUTH", "PING", "PSYNC", "REPLCONF" };
  static const char *const switches[] = { "cluster-enabled", "tls-replication" };

  for (guint i = 0; i < G_N_ELEMENTS (own); i++)
    if (*redis_config_get_command (site, own[i]) == '\0')
      return g_strconcat (RENAMED, own[i], " \"\"", NULL);
  for (guint i = 0; i < G_N_ELEMENTS (fixed); i++)
    if (redis_config_get_command (site, fixed[i]) != fixed[i])
      return g_strconcat (RENAMED, fixed[i], NULL);
  for (guint i = 0; i < G_N_ELEMENTS (switches); i++)
    if (redis_config_is_on (site, switches[i]))
      return g_strdup (switches[i]);
  if (*redis_config_get (site, "dbfilename") == '\0')
    return g_strdup ("dbfilename \"\"");
  return *redis_config_get (site, "aclfile") != '\0' ? g_strdup ("aclfile") : NULL;
}

static void
append_setting (GString *text, const char *name, const char *value)
{
  g_string_append_printf (text, "%s \"", name);
  for (const char *c = value; *c != '\0'; c++)
    if (g_ascii_isprint (*c) && *c != '"' && *c != '\\')
      g_string_append_c (text, *c);
    else
      g_string_append_printf (text, "\\x%02x", (guchar) *c);
  g_string_append (text, "\"\n");
}

GHashTable *
redis_config_read (const char *path, GError **error)
{
  static const char *const defaults[] = { "port 6379", "save 3600", "dbfilename dump.rdb",
                                          "appenddirname appendonlydir", "appendfilename appendonly.aof" };
  g_autoptr (GHashTable) site = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *unsupported = NULL;
  GQueue lines = G_QUEUE_INIT;
  gboolean is_read = include (&lines, path, error);
  guint n_includes = 0;

  for (guint i = 0; i < G_N_ELEMENTS (defaults); i++)
    g_queue_push_head (&lines, g_strdup (defaults[i]));
  while (!g_queue_is_empty (&lines))
    {
      g_autofree char *line = g_queue_pop_head (&lines);
      g_auto (GStrv) words = split_line (line);

      if (!is_read || g_strv_length (words) < 2 || *words[0] == '#')
        continue;
      if (g_ascii_strcasecmp (words[0], "include") != 0)
        store (site, words);
      else if (++n_includes <= INCLUDES_MAX)
        is_read = include (&lines, words[1], error);
    }
  unsupported = n_includes > INCLUDES_MAX ? g_strdup ("include") : find_unsupported (site);
  if (is_read && unsupported != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("The cluster cannot replicate Redis with “%s” in %s. Remove that setting"), unsupported, path);
  return is_read && unsupported == NULL ? g_steal_pointer (&site) : NULL;
}

const char *
redis_config_get (GHashTable *site, const char *name)
{
  const char *value = g_hash_table_lookup (site, name);

  return value != NULL ? value : "";
}

gboolean
redis_config_is_on (GHashTable *site, const char *name)
{
  return g_ascii_strcasecmp (redis_config_get (site, name), "yes") == 0;
}

const char *
redis_config_get_command (GHashTable *site, const char *command)
{
  g_autofree char *key = g_strconcat (RENAMED, command, NULL);
  const char *renamed = g_hash_table_lookup (site, key);

  return renamed != NULL ? renamed : command;
}

gboolean
redis_config_is_own (GHashTable *site, ReplicaServer *server)
{
  g_autofree char *directory = realpath (redis_config_get (site, "dir"), NULL);

  return g_ascii_strtoull (redis_config_get (site, "port"), NULL, 10) == server->port
         || g_strcmp0 (directory, server->directory) == 0;
}

/* docs/redis.md gives the reason for each setting. */
char *
redis_config_format (GHashTable *site,
                     ReplicaServer *server,
                     const char *address,
                     const char *replication_password,
                     gboolean has_log)
{
  g_autofree char *own_config = cluster_resource_dup_string (server->resource, "ConfigFile");
  g_autofree char *password = cluster_resource_dup_string (server->resource, "Password");
  g_autofree char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA256, replication_password, -1);
  GString *text = g_string_new (NULL);

  append_setting (text, "include", own_config);
  append_setting (text, "dir", server->directory);
  append_setting (text, "masterauth", replication_password);
  append_setting (text, "replica-announce-ip", address);
  append_setting (text, "appendonly", has_log ? "yes" : "no");
  if (password != NULL && *password != '\0')
    append_setting (text, "requirepass", password);
  if (!g_hash_table_contains (site, RENAMED "FAILOVER"))
    append_setting (text, RENAMED "FAILOVER", "");
  if (!redis_config_is_own (site, server))
    append_setting (text, "unixsocket", "");
  g_string_append_printf (text,
                          "port %u\nbind * -::*\nprotected-mode %s\n"
                          "daemonize no\nsupervised no\npidfile \"\"\nlogfile \"\"\n"
                          "user " REPLICA_USER " on #%s +@admin +@connection +info +script|kill +function|kill\n"
                          "masteruser " REPLICA_USER "\n"
                          "replicaof " REDIS_NOBODY " " REDIS_NOBODY_PORT "\nreplica-read-only yes\n"
                          "replica-announce-port 0\nreplica-ignore-maxmemory yes\n"
                          "repl-diskless-sync-delay 0\nrepl-diskless-load disabled\nrepl-backlog-ttl 0\n"
                          "appendfsync always\nno-appendfsync-on-rewrite no\naof-load-truncated yes\n"
                          "stop-writes-on-bgsave-error no\nshutdown-on-sigint nosave now force\n",
                          server->port,
                          cluster_resource_get_boolean (server->resource, "AllowAnonymous") ? "no" : "yes", hash);
  return g_string_free (text, FALSE);
}
