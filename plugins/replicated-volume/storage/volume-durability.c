/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>

#include "mount-table.h"
#include "volume-durability.h"
#include "volume-tool.h"

/* The servers' own tools read the configuration. None of them needs the data, so a standby is reviewed too. */

#define TOOL_TIMEOUT_MS 20000
#define OFF "off?|f|false|no?|0"

static gboolean
is_inside (const char *path, const char *const *directories)
{
  for (guint i = 0; directories[i] != NULL; i++)
    {
      g_autofree char *directory = g_canonicalize_filename (directories[i], "/");

      if (mount_path_is_within (path, directory))
        return TRUE;
    }
  return FALSE;
}

/* Returns the last value of the setting whose name matches the regular expression @name, or else @fallback. */
static char *
dup_setting (const char *text, const char *name, const char *fallback)
{
  g_autofree char *pattern = g_strdup_printf ("^\\h*(?:%s)\\h*=\\h*'?(.*?)'?\\h*$", name);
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

static void
warn (ClusterReview *review, const char *server, const char *remedy)
{
  cluster_review_add_warning (
    review, _ ("%s acknowledges writes before they are synced, so a failover can lose them; set %s"), server, remedy);
}

static void
review_mariadb (const char *const *directories, ClusterReview *review)
{
  g_autofree char *options = NULL, *data = NULL, *flush = NULL, *method = NULL;

  if (!volume_tool_run (VOLUME_ARGV ("my_print_defaults", "--mysqld"), TOOL_TIMEOUT_MS, &options, NULL))
    return;
  data = dup_setting (options, "--datadir", "/var/lib/mysql");
  flush = dup_setting (options, "--(?:loose.)?innodb.flush.log.at.trx.commit", "1");
  method = dup_setting (options, "--(?:loose.)?innodb.flush.method", "");
  if (!is_inside (data, directories))
    return;
  if (g_str_equal (flush, "0") || g_str_equal (flush, "2"))
    warn (review, "MariaDB", "innodb_flush_log_at_trx_commit = 1");
  if (g_ascii_strcasecmp (method, "nosync") == 0)
    warn (review, "MariaDB", "innodb_flush_method = O_DIRECT");
}

static void
review_postgresql (const char *file, const char *const *directories, ClusterReview *review)
{
  static const char *const names[] = { "fsync", "synchronous_commit" };
  g_autofree char *settings = NULL, *data = NULL, *altered_file = NULL, *altered = NULL, *all = NULL;

  if (!volume_tool_run (VOLUME_ARGV ("pg_conftool", file, "show", "all"), TOOL_TIMEOUT_MS, &settings, NULL))
    return;
  data = dup_setting (settings, "data_directory", "");
  if (!is_inside (data, directories))
    return;
  /* ALTER SYSTEM writes to the volume, which may be suspended. */
  altered_file = g_build_filename (data, "postgresql.auto.conf", NULL);
  volume_tool_run (VOLUME_ARGV ("head", "--bytes=1M", altered_file), TOOL_TIMEOUT_MS, &altered, NULL);
  all = g_strconcat (settings, altered, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *value = dup_setting (all, names[i], "on"), *remedy = g_strconcat (names[i], " = on", NULL);

      if (g_regex_match_simple ("^(" OFF ")$", value, G_REGEX_CASELESS | G_REGEX_RAW, 0))
        warn (review, "PostgreSQL", remedy);
    }
}

static void
review_samba (const char *const *directories, ClusterReview *review)
{
  g_autofree char *settings = NULL, *fallback = NULL;
  g_auto (GStrv) sections = NULL;

  if (!volume_tool_run (VOLUME_ARGV ("testparm", "--suppress-prompt", "--skip-logic-checks"), TOOL_TIMEOUT_MS,
                        &settings, NULL))
    return;
  sections = g_strsplit (settings, "\n[", -1);
  for (guint i = 0; sections[i] != NULL; i++)
    {
      g_autofree char *path = dup_setting (sections[i], "path", "");
      g_autofree char *strict = dup_setting (sections[i], "strict sync", fallback);

      if (fallback == NULL && g_str_has_prefix (sections[i], "global]"))
        fallback = g_steal_pointer (&strict);
      else if (is_inside (path, directories) && g_strcmp0 (strict, "No") == 0)
        {
          warn (review, "Samba", "strict sync = yes");
          return;
        }
    }
}

void
volume_durability_review (const char *const *directories, ClusterReview *review)
{
  glob_t files = { 0 };

  review_mariadb (directories, review);
  glob ("/etc/postgresql/*/*/postgresql.conf", 0, NULL, &files);
  for (gsize i = 0; i < files.gl_pathc; i++)
    review_postgresql (files.gl_pathv[i], directories, review);
  globfree (&files);
  review_samba (directories, review);
}
