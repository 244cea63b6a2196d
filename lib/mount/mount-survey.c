/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>

#include "cluster-added.h"
#include "cluster-run.h"
#include "mount-survey.h"
#include "mount-table.h"

/* The servers' own tools read the configuration where they can. Only child processes touch the data, because the
 * storage may hang. */

#define TOOL_TIMEOUT_MS 30000
#define LINKS_MAX 40
#define INCLUDES_MAX 64
#define OFF "off?|f|false|no?|0"
#define CUPS_FILES_CONF "/etc/cups/cups-files.conf"
#define KEA_DATA "/var/lib/kea"

static gboolean
is_listed (const char *path, const char *const *directories)
{
  for (guint i = 0; directories != NULL && directories[i] != NULL; i++)
    if (mount_path_is_within (path, directories[i]))
      return TRUE;
  return FALSE;
}

/* Follows symbolic links until the path enters the storage. */
static char *
resolve (const MountSurvey *self, const char *start, const char *path, guint *n_links)
{
  g_auto (GStrv) names = g_strsplit (path, "/", -1);
  char *current = g_strdup (*path == '/' ? "/" : start);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *parent = current, *next = g_canonicalize_filename (names[i], parent);
      gboolean has_arrived = is_listed (next, self->directories) || is_listed (next, self->others);
      g_autofree char *target = has_arrived || *n_links >= LINKS_MAX ? NULL : g_file_read_link (next, NULL);

      *n_links += target != NULL;
      current = target != NULL ? resolve (self, parent, target, n_links) : g_steal_pointer (&next);
    }
  return current;
}

static gboolean
is_inside (const MountSurvey *self, const char *path)
{
  g_autofree char *real = resolve (self, "/", path, &(guint){ 0 });

  return is_listed (real, self->directories);
}

/* Whether a part of the tree @path is in the directories. */
static gboolean
overlaps (const MountSurvey *self, const char *path)
{
  g_autofree char *real = resolve (self, "/", path, &(guint){ 0 });

  for (guint i = 0; self->directories[i] != NULL; i++)
    if (mount_path_is_within (self->directories[i], real))
      return TRUE;
  return is_listed (real, self->directories);
}

/* Returns the first group of the last match of @pattern, or else @fallback. */
static char *
dup_last (const char *text, const char *pattern, const char *fallback)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE | G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  char *value = g_strdup (fallback);

  for (g_regex_match (regex, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_free (value);
      value = g_match_info_fetch (match, 1);
    }
  return value;
}

/* @name is a regular expression. */
static char *
dup_setting (const char *text, const char *name, const char *fallback)
{
  g_autofree char *pattern = g_strdup_printf ("^\\h*(?:%s)\\h*=\\h*'?(.*?)'?\\h*$", name);

  return dup_last (text, pattern, fallback);
}

static gboolean
matches (const char *text, const char *pattern)
{
  g_autofree char *whole = g_strdup_printf ("^(?:%s)$", pattern);

  return text != NULL && g_regex_match_simple (whole, text, G_REGEX_CASELESS | G_REGEX_RAW, 0);
}

static gboolean
setting_matches (const char *text, const char *name, const char *pattern)
{
  g_autofree char *value = dup_setting (text, name, NULL);

  return matches (value, pattern);
}

static gboolean
is_installed (const char *program)
{
  g_autofree char *path = g_find_program_in_path (program);

  return path != NULL;
}

/* Returns NULL if the program is missing or fails. */
static char *
ask (MountSurvey *self, const char *const *argv)
{
  g_autofree char *output = NULL;

  if (!is_installed (argv[0]))
    return NULL;
  output = cluster_run_for_output (&(ClusterRun){ .argv = argv }, TOOL_TIMEOUT_MS, NULL);
  self->is_incomplete |= output == NULL;
  return g_steal_pointer (&output);
}

static void
add_unsynced (MountSurvey *self, const char *server)
{
  if (!g_ptr_array_find_with_equal_func (self->unsynced, server, g_str_equal, NULL))
    g_ptr_array_add (self->unsynced, (gpointer) server);
}

static void
add_turned_off (MountSurvey *self, const char *server, const char *remedy)
{
  g_autofree char *message =
    g_strdup_printf (_ ("%s is set to acknowledge writes that a failover can lose; set %s"), server, remedy);

  if (!g_ptr_array_find_with_equal_func (self->turned_off, message, g_str_equal, NULL))
    g_ptr_array_add (self->turned_off, g_steal_pointer (&message));
}

/* With a binary log, crash recovery takes the commits from there. Returns its directory, or NULL. */
static char *
dup_log_directory (const MountSurvey *self, const char *options, const char *data)
{
  g_autofree char *option = dup_last (options, "^--(?:loose.)?((?:skip.|disable.)?log.bin(?:=.*)?)$", "skip");
  const char *value = strchr (option, '=');
  g_autofree char *directory = g_path_get_dirname (value != NULL ? value + 1 : "");

  return matches (option, "log.*") ? resolve (self, data, directory, &(guint){ 0 }) : NULL;
}

/* The file may be missing, so only a program that does not end leaves the survey incomplete. Returns: (nullable) */
static char *
read_with (MountSurvey *self, const char *const *argv)
{
  g_auto (ClusterRunResult) result = { 0 };

  if (cluster_run (&(ClusterRun){ .argv = argv, .accepts_any_status = TRUE }, TOOL_TIMEOUT_MS, &result, NULL))
    return g_steal_pointer (&result.output);
  self->is_incomplete = TRUE;
  return NULL;
}

/* MyISAM writes each statement to its files, and never syncs them. */
static gboolean
uses_myisam (MountSurvey *self, const char *options, const char *data)
{
  g_autofree char *table = NULL;

  if (setting_matches (options, "--default.storage.engine", "myisam"))
    return TRUE;
  table = read_with (self, CLUSTER_ARGV ("find", "-H", data, "-mindepth", "1", "-maxdepth", "2", "-ignore_readdir_race",
                                         "-name", "mysql", "-prune", "-o", "-name", "*.MYD", "-print", "-quit"));
  return table != NULL && *table != '\0';
}

static void
survey_mariadb (MountSurvey *self)
{
  g_autofree char *options = ask (self, CLUSTER_ARGV ("my_print_defaults", "--mysqld"));
  g_autofree char *named = NULL, *data = NULL, *logs = NULL, *doublewrite = NULL;

  if (options == NULL)
    return;
  named = dup_setting (options, "--datadir", "/var/lib/mysql");
  data = resolve (self, "/", named, &(guint){ 0 });
  logs = dup_log_directory (self, options, data);
  if (is_listed (data, self->directories))
    self->data_directory = g_strdup (data);
  if (self->data_directory != NULL && logs != NULL && !is_listed (logs, self->directories)
      && !is_listed (logs, self->others))
    self->log_directory = g_strdup (logs);
  if (logs != NULL && (self->log_directory != NULL || is_listed (logs, self->directories))
      && !setting_matches (options, "--(?:loose.)?sync.binlog", "1"))
    add_unsynced (self, "MariaDB");
  if (self->data_directory == NULL)
    return;
  if (uses_myisam (self, options, data))
    add_unsynced (self, "MariaDB");
  if (setting_matches (options, "--(?:loose.)?innodb.flush.log.at.trx.commit", "0|2"))
    add_turned_off (self, "MariaDB", "innodb_flush_log_at_trx_commit = 1");
  if (setting_matches (options, "--(?:loose.)?innodb.flush.method", "nosync|littlesync"))
    add_turned_off (self, "MariaDB", "innodb_flush_method = O_DIRECT");
  doublewrite = dup_last (options, "^--(?:loose.)?((?:skip.|disable.)?innodb.doublewrite(?:=.*)?)$", NULL);
  if (matches (doublewrite, "(?:skip|disable).*|.*=(?:" OFF ")"))
    add_turned_off (self, "MariaDB", "innodb_doublewrite = ON");
}

static void
survey_postgresql (MountSurvey *self, const char *file)
{
  static const char *const names[] = { "fsync", "synchronous_commit", "full_page_writes" };
  g_autofree char *settings = ask (self, CLUSTER_ARGV ("pg_conftool", file, "show", "all"));
  g_autofree char *data = settings != NULL ? dup_setting (settings, "data_directory", NULL) : NULL;
  g_autofree char *altered_file = NULL, *altered = NULL, *all = NULL;

  if (data == NULL || !is_inside (self, data))
    return;
  altered_file = g_build_filename (data, "postgresql.auto.conf", NULL);
  altered = read_with (self, CLUSTER_ARGV ("head", "--bytes=1M", altered_file));
  all = g_strconcat (settings, altered, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *remedy = g_strconcat (names[i], " = on", NULL);

      if (setting_matches (all, names[i], OFF))
        add_turned_off (self, "PostgreSQL", remedy);
    }
}

/* @text is the global section, followed by the share's. Samba syncs only when a client asks for it. */
static void
survey_share (MountSurvey *self, const char *text, gboolean is_homes)
{
  g_autofree char *path = dup_setting (text, "path", is_homes ? "/home" : "");
  char *variable = strchr (path, '%');

  if (*path != '/' || !(setting_matches (text, "read only", "no") || setting_matches (text, "write list", ".+")))
    return;
  if (variable != NULL)
    {
      *variable = '\0';
      strrchr (path, '/')[1] = '\0';
    }
  if (!overlaps (self, path))
    return;
  if (setting_matches (text, "strict sync", "no"))
    add_turned_off (self, "Samba", "strict sync = yes");
  else
    add_unsynced (self, "Samba");
}

static void
survey_samba (MountSurvey *self)
{
  g_autofree char *settings = is_installed ("smbd") && g_file_test ("/etc/samba/smb.conf", G_FILE_TEST_EXISTS)
                                ? ask (self, CLUSTER_ARGV ("testparm", "--suppress-prompt", "--skip-logic-checks"))
                                : NULL;
  g_auto (GStrv) sections = g_strsplit (settings != NULL ? settings : "", "\n[", -1);
  const char *global = "";

  for (guint i = 0; sections[i] != NULL; i++)
    {
      g_autofree char *text = g_strconcat (global, "\n", sections[i], NULL);

      if (g_str_has_prefix (sections[i], "global]"))
        global = sections[i];
      else
        survey_share (self, text, g_ascii_strncasecmp (sections[i], "homes]", strlen ("homes]")) == 0);
    }
}

/* Kea appends each lease to its file, and never syncs that. Its configuration is JSON with comments. */
static void
survey_kea (MountSurvey *self, const char *file)
{
  g_autoptr (GRegex) comments = NULL;
  g_autofree char *text = NULL, *plain = NULL, *database = NULL, *type = NULL, *name = NULL, *path = NULL,
                  *persist = NULL;

  if (!g_file_get_contents (file, &text, NULL, NULL))
    return;
  comments = g_regex_new ("\"(?:[^\"\\\\]|\\\\.)*+\"(*SKIP)(*FAIL)|(?:#|//).*|(?s:/\\*.*?\\*/)", G_REGEX_RAW, 0, NULL);
  plain = g_regex_replace_literal (comments, text, -1, 0, "", 0, NULL);
  database = dup_last (plain != NULL ? plain : text, "\"lease-database\"\\s*:\\s*(\\{[^}]*)", "");
  type = dup_last (database, "\"type\"\\s*:\\s*\"([^\"]*)", "memfile");
  name = dup_last (database, "\"name\"\\s*:\\s*\"([^\"]*)", "leases");
  persist = dup_last (database, "\"persist\"\\s*:\\s*(\\w+)", "true");
  path = g_canonicalize_filename (name, KEA_DATA);
  if (!g_str_equal (type, "memfile") || !is_inside (self, path))
    return;
  if (matches (persist, "false"))
    add_turned_off (self, "Kea", "\"persist\": true");
  else
    add_unsynced (self, "Kea");
}

/* CUPS never syncs a document. It writes the job itself only after DirtyCleanInterval. */
static void
survey_cups (MountSurvey *self)
{
  g_autofree char *files = NULL, *text = NULL, *spool = NULL, *interval = NULL;
  g_autoptr (GString) own = NULL;

  g_file_get_contents (CUPS_FILES_CONF, &files, NULL, NULL);
  spool = dup_last (files != NULL ? files : "", "^\\h*RequestRoot\\h+(.*?)\\h*(?:#.*)?$", "/var/spool/cups");
  if (!is_inside (self, spool) || !g_file_get_contents (MOUNT_CUPSD_CONF, &text, NULL, NULL))
    return;
  own = g_string_new (text);
  g_string_replace (own, CLUSTER_ADDED_CUPS_LINE, "", 0);
  interval = dup_last (own->str, "^\\h*DirtyCleanInterval\\h+([^\\s#]+)", NULL);
  self->delays_jobs = interval == NULL;
  if (interval == NULL || matches (interval, "0+[smhdw]?"))
    add_unsynced (self, "CUPS");
  else
    add_turned_off (self, "CUPS", "DirtyCleanInterval 0");
}

/* Appends the files that match @pattern, with those that they include. */
static void
read_redis_files (const char *pattern, GString *text, guint *n_files)
{
  glob_t files = { 0 };

  glob (pattern, 0, NULL, &files);
  for (gsize i = 0; i < files.gl_pathc && ++*n_files <= INCLUDES_MAX; i++)
    {
      g_autofree char *contents = NULL;
      g_auto (GStrv) lines =
        g_strsplit (g_file_get_contents (files.gl_pathv[i], &contents, NULL, NULL) ? contents : "", "\n", -1);

      for (guint j = 0; lines[j] != NULL; j++)
        {
          g_auto (GStrv) words = NULL;

          if (!g_shell_parse_argv (g_strstrip (lines[j]), NULL, &words, NULL) || words[1] == NULL)
            continue;
          if (g_ascii_strcasecmp (words[0], "include") == 0)
            read_redis_files (words[1], text, n_files);
          else
            g_string_append_printf (text, "%s=%s\n", words[0], words[1]);
        }
    }
  globfree (&files);
}

/* No mount option helps a server that writes only snapshots. It would start empty after an edit of appendonly. */
static void
survey_redis (MountSurvey *self, const char *file)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *data = NULL;

  read_redis_files (file, text, &(guint){ 0 });
  data = dup_setting (text->str, "dir", "/");
  if (setting_matches (text->str, "sentinel", ".*") || !is_inside (self, data)
      || (setting_matches (text->str, "appendonly", "yes") && setting_matches (text->str, "appendfsync", "always")
          && !setting_matches (text->str, "no-appendfsync-on-rewrite", "yes")))
    return;
  g_ptr_array_add (self->turned_off,
                   g_strdup_printf (_ ("with %s, Redis acknowledges writes that a failover can lose. Do not edit that "
                                       "file; in redis-cli, run '%s' and, when the log is written, '%s'"),
                                    file, "CONFIG SET appendonly yes appendfsync always no-appendfsync-on-rewrite no",
                                    "CONFIG REWRITE"));
}

static void
survey_each (MountSurvey *self, const char *pattern, void (*survey) (MountSurvey *self, const char *file))
{
  glob_t files = { 0 };

  glob (pattern, 0, NULL, &files);
  for (gsize i = 0; i < files.gl_pathc; i++)
    survey (self, files.gl_pathv[i]);
  globfree (&files);
}

MountSurvey *
mount_survey_new (const char *const *directories, const char *const *others, gboolean is_thorough)
{
  MountSurvey *self = g_new0 (MountSurvey, 1);

  self->directories = directories;
  self->others = others;
  self->unsynced = g_ptr_array_new_null_terminated (1, NULL, TRUE);
  self->turned_off = g_ptr_array_new_with_free_func (g_free);
  survey_mariadb (self);
  survey_samba (self);
  survey_kea (self, "/etc/kea/kea-dhcp4.conf");
  survey_kea (self, "/etc/kea/kea-dhcp6.conf");
  survey_cups (self);
  if (!is_thorough)
    return self;
  survey_each (self, "/etc/postgresql/*/*/postgresql.conf", survey_postgresql);
  survey_each (self, "/etc/redis/redis*.conf", survey_redis);
  return self;
}

void
mount_survey_free (MountSurvey *self)
{
  g_ptr_array_unref (self->unsynced);
  g_ptr_array_unref (self->turned_off);
  g_free (self->data_directory);
  g_free (self->log_directory);
  g_free (self);
}

char *
mount_survey_join_unsynced (const MountSurvey *self)
{
  return g_strjoinv (", ", (char **) self->unsynced->pdata);
}

void
mount_survey_watch (ClusterReview *review)
{
  static const char *const paths[] = { "/etc/mysql/*",  "/etc/mysql/conf.d/*", "/etc/mysql/mariadb.conf.d/*",
                                       "/etc/samba/*",  "/etc/kea/*",          MOUNT_CUPSD_CONF,
                                       CUPS_FILES_CONF, "/etc/redis/*" };

  for (gsize i = 0; i < G_N_ELEMENTS (paths); i++)
    cluster_review_watch_path (review, paths[i]);
}

static void
add_text (GVariantBuilder *texts, char *text)
{
  g_variant_builder_add_value (texts, g_variant_new_take_string (g_utf8_make_valid (text, -1)));
  g_free (text);
}

GVariant *
mount_survey_plan (const char *const *directories, GVariant *properties)
{
  g_autoptr (MountSurvey) self = mount_survey_new (directories, NULL, TRUE);
  g_autofree char *servers = mount_survey_join_unsynced (self);
  GVariantBuilder notes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY),
                  warnings = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree char *logs = g_utf8_make_valid (self->log_directory != NULL ? self->log_directory : "", -1);
  const char *policy = "auto";

  g_variant_lookup (properties, "SyncWrites", "&s", &policy);
  if (*servers != '\0' && g_str_equal (policy, "no"))
    add_text (&warnings,
              g_strdup_printf (_ ("With SyncWrites=no, a failover can lose the last writes of %s"), servers));
  else if (*servers != '\0')
    add_text (&notes, g_strdup_printf (_ ("Make every write to the storage wait for the disk, so that a failover loses "
                                          "none of %s. Writing becomes slower, most of all in small pieces; "
                                          "SyncWrites=no turns this off"),
                                       servers));
  if (self->delays_jobs && !g_str_equal (policy, "no"))
    add_text (&notes, g_strdup (_ ("Add 'DirtyCleanInterval 0' to cupsd.conf on the node that has the spool. It takes "
                                   "effect when CUPS next starts")));
  if (*logs != '\0')
    add_text (&notes,
              g_strdup_printf (_ ("Move MariaDB's binary log in %s to the storage when the group starts"), logs));
  for (guint i = 0; i < self->turned_off->len; i++)
    add_text (&warnings, g_strdup (self->turned_off->pdata[i]));
  return g_variant_ref_sink (g_variant_new_parsed ("{'notes': %v, 'warnings': %v, 'log-directory': <%s>}",
                                                   g_variant_builder_end (&notes), g_variant_builder_end (&warnings),
                                                   logs));
}
