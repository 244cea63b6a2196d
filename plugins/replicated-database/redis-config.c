/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "redis-config.h"
#include "replica-file.h"
#include "site-file.h"

#define INCLUDES_MAX 100
#define RENAMED "rename-command "

typedef struct
{
  GHashTable *site;
  GQueue pending;      /* the lines that are left to read */
  GString *lines;      /* those that were read */
  GStrvBuilder *files; /* including any that cannot be read */
  const char *user;
} Reader;

static char **
read_lines (Reader *reader, const char *path, GError **error)
{
  g_autofree char *text = site_file_read (path, reader->user, NULL, error);

  g_strv_builder_add (reader->files, path);
  return text != NULL ? g_strsplit (text, "\n", -1) : NULL;
}

/* Puts the lines of the matching files in front of those that are left to read. */
static gboolean
include (Reader *reader, const char *pattern, GError **error)
{
  gboolean is_read = TRUE;
  glob_t found = { 0 };

  glob (pattern, GLOB_NOMAGIC, NULL, &found);
  for (gsize i = found.gl_pathc; is_read && i-- > 0;)
    {
      g_autofree char **parts = read_lines (reader, found.gl_pathv[i], error);

      is_read = parts != NULL;
      for (guint j = is_read ? g_strv_length (parts) : 0; j-- > 0;)
        g_queue_push_head (&reader->pending, parts[j]);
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
    g_hash_table_insert (site, redis_config_dup_name (words[0]), g_strdup (words[1]));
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
  return *redis_config_get (site, "dbfilename") == '\0' ? g_strdup ("dbfilename \"\"") : NULL;
}

static void
append_word (GString *text, const char *word)
{
  g_string_append (text, " \"");
  for (const char *c = word; *c != '\0'; c++)
    if (g_ascii_isprint (*c) && *c != '"' && *c != '\\')
      g_string_append_c (text, *c);
    else
      g_string_append_printf (text, "\\x%02x", (guchar) *c);
  g_string_append_c (text, '"');
}

static void
append_setting (GString *text, const char *name, const char *value)
{
  append_word (g_string_append (text, name), value);
  g_string_append_c (text, '\n');
}

gboolean
redis_config_is_user (char **words, const char *name)
{
  return g_strv_length (words) >= 2 && g_ascii_strcasecmp (words[0], "user") == 0 && g_str_equal (words[1], name);
}

/* With aclfile, Redis ignores requirepass and refuses the directive user, which the replication user needs. So the
 * file's lines become such directives. They have no quoting. */
static gboolean
add_acl_file (Reader *reader, GError **error)
{
  const char *name = redis_config_get (reader->site, "aclfile");
  g_autofree char *directory = g_canonicalize_filename (redis_config_get (reader->site, "dir"), "/");
  g_autofree char *path = g_canonicalize_filename (name, directory);
  g_auto (GStrv) lines = *name != '\0' ? read_lines (reader, path, error) : g_new0 (char *, 1);

  for (guint i = 0; lines != NULL && lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (g_strstrip (lines[i]), " ", -1);

      if (*lines[i] == '\0' || *lines[i] == '#' || redis_config_is_user (words, REPLICA_USER))
        continue;
      if (!g_str_equal (words[0], "user"))
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("Line %u of %s does not begin with “user”"), i + 1, path);
          return FALSE;
        }
      g_string_append (reader->lines, "user");
      for (guint j = 1; words[j] != NULL; j++)
        if (*words[j] != '\0')
          append_word (reader->lines, words[j]);
      g_string_append_c (reader->lines, '\n');
    }
  return lines != NULL;
}

static GHashTable *
read_site (const RedisLayout *layout, GStrvBuilder *files, GError **error)
{
  static const char *const defaults[][3] = { { "port", "6379" },
                                             { "save", "3600" },
                                             { "dbfilename", "dump.rdb" },
                                             { "appenddirname", "appendonlydir" },
                                             { "appendfilename", "appendonly.aof" } };
  g_autoptr (GHashTable) site = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GString) lines = g_string_new (NULL);
  Reader reader = { site, G_QUEUE_INIT, lines, files, layout->name };
  g_autofree char *unsupported = NULL;
  gboolean is_read = include (&reader, layout->config, error);
  guint n_includes = 0;

  for (guint i = 0; i < G_N_ELEMENTS (defaults); i++)
    store (site, (char **) defaults[i]);
  while (!g_queue_is_empty (&reader.pending))
    {
      g_autofree char *line = g_queue_pop_head (&reader.pending);
      g_auto (GStrv) words = redis_config_split_line (g_strstrip (line));
      gboolean has_value = g_strv_length (words) >= 2;

      if (!is_read || *line == '\0' || *line == '#' || redis_config_is_user (words, REPLICA_USER))
        continue;
      if (has_value && g_ascii_strcasecmp (words[0], "include") == 0)
        is_read = ++n_includes > INCLUDES_MAX || include (&reader, words[1], error);
      else if (g_ascii_strcasecmp (words[0], "aclfile") != 0)
        g_string_append_printf (lines, "%s\n", line);
      if (has_value)
        store (site, words);
    }
  if (!is_read || !add_acl_file (&reader, error))
    return NULL;
  g_hash_table_insert (site, g_strdup (REDIS_CONFIG_LINES), g_strdup (lines->str));
  unsupported = n_includes > INCLUDES_MAX ? g_strdup ("include") : find_unsupported (site);
  if (unsupported == NULL)
    return g_steal_pointer (&site);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("The cluster cannot replicate Redis with “%s” in %s. Remove that setting"), unsupported,
               layout->config);
  return NULL;
}

char *
redis_config_dup_name (const char *directive)
{
  GString *name = g_string_ascii_down (g_string_new (directive));

  g_string_replace (name, "slave", "replica", 0);
  g_string_replace (name, "primary", "master", 0);
  return g_string_free (name, FALSE);
}

char **
redis_config_split_line (const char *line)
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

GHashTable *
redis_config_read (const RedisLayout *layout, GError **error)
{
  g_autoptr (GStrvBuilder) files = g_strv_builder_new ();

  return read_site (layout, files, error);
}

char **
redis_config_list_files (const RedisLayout *layout)
{
  g_autoptr (GStrvBuilder) files = g_strv_builder_new ();
  G_GNUC_UNUSED g_autoptr (GHashTable) site = read_site (layout, files, NULL);

  return g_strv_builder_end (files);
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

gboolean
redis_config_has_login (GHashTable *site)
{
  return *redis_config_get (site, "requirepass") != '\0'
         || g_regex_match_simple ("^user\\s+\"?default\\b(?!.*\\bon\\b.*nopass)",
                                  redis_config_get (site, REDIS_CONFIG_LINES),
                                  G_REGEX_RAW | G_REGEX_MULTILINE | G_REGEX_CASELESS, 0);
}

/* In protected mode, a server without a password serves only loopback, wherever it listens. */
char **
redis_config_list_bound (GHashTable *site)
{
  g_auto (GStrv) lines = g_strsplit (redis_config_get (site, REDIS_CONFIG_LINES), "\n", -1);
  g_auto (GStrv) last = redis_config_split_line ("bind * ::*");
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  if (!redis_config_has_login (site) && g_ascii_strcasecmp (redis_config_get (site, "protected-mode"), "no") != 0)
    return g_strsplit ("localhost", " ", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = redis_config_split_line (lines[i]);

      if (words[0] == NULL || g_ascii_strcasecmp (words[0], "bind") != 0)
        continue;
      g_strfreev (last);
      last = g_steal_pointer (&words);
    }
  for (guint i = 1; last[i] != NULL; i++)
    {
      const char *name = last[i] + (*last[i] == '-');

      g_strv_builder_add (names, g_str_equal (name, "*") ? "0.0.0.0" : g_str_equal (name, "::*") ? "::" : name);
    }
  return g_strv_builder_end (names);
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

gboolean
redis_config_check_takeover (GHashTable *site, const RedisLayout *layout, GError **error)
{
  const char *directory = redis_config_get (site, "dir");
  g_autofree char *configured = g_path_is_absolute (directory) ? realpath (directory, NULL) : NULL;
  g_autofree char *real = realpath (layout->directory, NULL);
  guint port = (guint) g_ascii_strtoull (redis_config_get (site, "port"), NULL, 10);
  gboolean is_elsewhere = configured != NULL && g_strcmp0 (configured, real) != 0;

  if (replica_file_exists (layout->directory, REPLICA_MARKER_FILE))
    return TRUE;
  if (is_elsewhere && layout->is_stock_directory)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("%s has “dir %s”. Set the property DataDirectory to the same directory"), layout->config,
                 configured);
  else if (is_elsewhere || layout->has_port || port == layout->port)
    return TRUE;
  else if (port == 0)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("%s has “port 0”, but replication needs a port without TLS. To open one, set the property Port (--set=port=)"),
      layout->config);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("%s has “port %u”. Create the group with --set=port=%u, or set Port=%u and OutsideCheck=tcp://:%u"),
                 layout->config, port, port, port, port);
  return FALSE;
}

/* docs/redis.md gives the reason for each setting. */
char *
redis_config_format_overrides (GHashTable *site,
                               ReplicaServer *server,
                               const char *address,
                               const char *password,
                               const char *replication_password,
                               gboolean has_log,
                               gboolean is_anonymous)
{
  g_autofree char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA256, replication_password, -1);
  GString *text = g_string_new (NULL);

  append_setting (text, "dir", server->directory);
  append_setting (text, "masterauth", replication_password);
  append_setting (text, "replica-announce-ip", address);
  append_setting (text, "appendonly", has_log ? "yes" : "no");
  if (*password != '\0')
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
                          server->port, is_anonymous ? "no" : "yes", hash);
  return g_string_free (text, FALSE);
}

gboolean
redis_config_is_login_rule (const char *rule)
{
  return g_regex_match_simple ("^([><#!]|(on|off|nopass|resetpass|reset)$)", rule, G_REGEX_CASELESS | G_REGEX_RAW, 0);
}

/* Redis applies a line for the default user after requirepass, and refuses a second one. CONFIG REWRITE writes such a
 * line, so the site's files cannot simply be included. */
char *
redis_config_format_site (GHashTable *site, const char *password)
{
  g_auto (GStrv) lines = g_strsplit (redis_config_get (site, REDIS_CONFIG_LINES), "\n", -1);
  g_autofree char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA256, password, -1);
  GString *text = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = redis_config_split_line (lines[i]);

      if (*password == '\0' || !redis_config_is_user (words, "default"))
        {
          g_string_append_printf (text, "%s\n", lines[i]);
          continue;
        }
      g_string_append (text, "user default");
      for (guint j = 2; words[j] != NULL; j++)
        if (!redis_config_is_login_rule (words[j]))
          append_word (text, words[j]);
      g_string_append_printf (text, " on resetpass #%s\n", hash);
    }
  return g_string_free (text, FALSE);
}
