/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>

#include "cs-package-defaults.h"
#include "cs-stamp.h"

/* Finds the files that nobody has edited since a package installed them. dpkg and ucf record the digests of
 * configuration files. A file that a package's script generates is recognized by its times, which lie in a run of dpkg.
 */

#define MD5_LENGTH 32
#define TIME_LENGTH 19 /* 2025-01-31 23:59:59 */
#define LOGS_KEPT 12   /* by Debian's logrotate */
#define FILE_SIZE_MAX ((gsize) 16 * 1024 * 1024)

typedef struct
{
  gint64 began_us;
  gint64 ended_us;
} Run;

static gint64
to_us (gint64 seconds, gint64 nanoseconds)
{
  return seconds * G_USEC_PER_SEC + nanoseconds / 1000;
}

/* Returns NULL if the file cannot be read. */
static GDataInputStream *
open_lines (const char *path)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GInputStream) stream = G_INPUT_STREAM (g_file_read (file, NULL, NULL));
  g_autoptr (GZlibDecompressor) gzip = NULL;
  g_autoptr (GInputStream) expanded = NULL;

  if (stream == NULL)
    return NULL;
  if (!g_str_has_suffix (path, ".gz"))
    return g_data_input_stream_new (stream);
  gzip = g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP);
  expanded = g_converter_input_stream_new (stream, G_CONVERTER (gzip));
  return g_data_input_stream_new (expanded);
}

static char *
read_line (GDataInputStream *lines)
{
  return lines != NULL ? g_data_input_stream_read_line (lines, NULL, NULL, NULL) : NULL;
}

/* Returns the set of "MD5 PATH". dpkg's lines are " PATH MD5", perhaps with a flag, and ucf's are "MD5  PATH". */
static GHashTable *
read_digests (const char *var)
{
  g_autofree char *status = g_build_filename (var, "lib/dpkg/status", NULL);
  g_autofree char *hashes = g_build_filename (var, "lib/ucf/hashfile", NULL);
  g_autoptr (GDataInputStream) dpkg = open_lines (status), ucf = open_lines (hashes);
  g_autoptr (GRegex) conffile = g_regex_new ("^ (/.+) ([0-9a-f]{32})( [a-z-]+)*$", G_REGEX_RAW, 0, NULL);
  GHashTable *digests = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (char *line; (line = read_line (dpkg)) != NULL; g_free (line))
    if (g_str_has_prefix (line, " /"))
      g_hash_table_add (digests, g_regex_replace (conffile, line, -1, 0, "\\2 \\1", 0, NULL));
  for (char *line; (line = read_line (ucf)) != NULL; g_free (line))
    if (strlen (line) > MD5_LENGTH + 2)
      g_hash_table_add (digests, g_strdup_printf ("%.*s %s", MD5_LENGTH, line, line + MD5_LENGTH + 2));
  return digests;
}

/* Returns the local time at which a line of dpkg's log begins, or 0. */
static gint64
parse_time (const char *line)
{
  g_autoptr (GTimeZone) zone = g_time_zone_new_local ();
  g_autofree char *text = g_strndup (line, TIME_LENGTH);
  g_autoptr (GDateTime) time = g_date_time_new_from_iso8601 (text, zone);

  return time != NULL ? to_us (g_date_time_to_unix (time), 0) : 0;
}

/* A run lasts from its line "startup" to the last line before the next. The log has whole seconds, but its own time
 * tells when the last run ended. */
static void
read_runs (const char *path, GArray *runs)
{
  g_autoptr (GDataInputStream) lines = open_lines (path);
  g_autofree char *last = NULL;
  gint64 began_us = 0;
  struct stat info;

  if (stat (path, &info) != 0)
    return;
  do
    {
      char *line = read_line (lines);

      if (line == NULL || (strlen (line) > TIME_LENGTH && g_str_has_prefix (line + TIME_LENGTH, " startup ")))
        {
          Run run = { began_us, began_us != 0 ? parse_time (last) + G_USEC_PER_SEC : 0 };

          run.ended_us = MIN (run.ended_us, to_us (info.st_mtim.tv_sec, info.st_mtim.tv_nsec));
          g_array_append_val (runs, run);
          began_us = line != NULL ? parse_time (line) : 0;
        }
      g_free (last);
      last = line;
    }
  while (last != NULL);
}

static GArray *
list_runs (const char *var)
{
  GArray *runs = g_array_new (FALSE, FALSE, sizeof (Run));
  g_autofree char *log = g_build_filename (var, "log/dpkg.log", NULL);

  read_runs (log, runs);
  for (guint i = 1; i <= LOGS_KEPT; i++)
    {
      g_autofree char *older = g_strdup_printf ("%s.%u%s", log, i, i > 1 ? ".gz" : "");

      read_runs (older, runs);
    }
  return runs;
}

static gboolean
is_in_run (const GArray *runs, gint64 seconds, gint64 nanoseconds)
{
  gint64 time_us = to_us (seconds, nanoseconds);

  for (guint i = 0; i < runs->len; i++)
    if (g_array_index (runs, Run, i).began_us <= time_us && time_us <= g_array_index (runs, Run, i).ended_us)
      return TRUE;
  return FALSE;
}

/* A script that only corrects the owner or mode of a file leaves the edits in it. */
static gboolean
is_generated (const GArray *runs, const CsConfigurationFile *file)
{
  struct statx info;

  if (!is_in_run (runs, file->info.st_ctim.tv_sec, file->info.st_ctim.tv_nsec))
    return FALSE;
  return is_in_run (runs, file->info.st_mtim.tv_sec, file->info.st_mtim.tv_nsec)
         || statx (AT_FDCWD, file->path, AT_SYMLINK_NOFOLLOW, STATX_BTIME, &info) != 0
         || (info.stx_mask & STATX_BTIME) == 0 || is_in_run (runs, info.stx_btime.tv_sec, info.stx_btime.tv_nsec);
}

static gboolean
has_known_digest (GHashTable *digests, const CsConfigurationFile *file)
{
  g_autoptr (GBytes) content =
    S_ISREG (file->info.st_mode) ? cs_configuration_files_read (file->path, FILE_SIZE_MAX) : NULL;
  g_autofree char *md5 = content != NULL ? g_compute_checksum_for_bytes (G_CHECKSUM_MD5, content) : NULL;
  g_autofree char *key = md5 != NULL ? g_strconcat (md5, " ", file->path, NULL) : NULL;

  return key != NULL && g_hash_table_contains (digests, key);
}

/* Adds to @stamp what the result depends on, besides the files themselves. */
void
cs_package_defaults_stamp (const char *var, GString *stamp)
{
  g_autofree char *log = g_build_filename (var, "log/dpkg.log", NULL);

  cs_stamp_add_file (stamp, log);
}

/* Returns the set of the compared paths in @list that are a package's defaults. Where no file was edited, all
 * directories count too, whatever their times. Blocks. */
GHashTable *
cs_package_defaults_find (const char *var, const CsConfigurationFiles *list)
{
  GHashTable *paths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) digests = list->n_compared > 0 ? read_digests (var) : NULL;
  g_autoptr (GArray) runs = list->n_compared > 0 ? list_runs (var) : NULL;
  gboolean has_edits = FALSE;

  for (guint i = 0; i < list->files->len && runs != NULL; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (file->is_compared && (is_generated (runs, file) || has_known_digest (digests, file)))
        g_hash_table_add (paths, g_strdup (file->path));
      else
        has_edits |= file->is_compared && !S_ISDIR (file->info.st_mode);
    }
  for (guint i = 0; i < list->files->len && !has_edits; i++)
    if (g_array_index (list->files, CsConfigurationFile, i).is_compared)
      g_hash_table_add (paths, g_strdup (g_array_index (list->files, CsConfigurationFile, i).path));
  return paths;
}
