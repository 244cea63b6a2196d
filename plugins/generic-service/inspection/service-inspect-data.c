/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"
#include "service-places.h"

/* Finds the directories with data. No data is read, and only the first entries of a directory are listed, so the
 * cost does not grow with the data. */

#define ENTRIES_MAX 64
#define TOP_ENTRIES_MAX 512

/* Source: the Filesystem Hierarchy Standard. */
static const char *const without_data[] = { "/bin",
                                            "/boot",
                                            "/dev",
                                            "/etc",
                                            "/lib",
                                            "/lib64",
                                            "/proc",
                                            "/run",
                                            "/sbin",
                                            "/sys",
                                            "/tmp",
                                            "/usr/bin",
                                            "/usr/lib*",
                                            "/usr/local/*bin",
                                            "/usr/sbin",
                                            "/usr/share",
                                            "/var/lib/cluster",
                                            "/var/lib/cluster-*",
                                            "/var/lib/containers",
                                            "/var/lock",
                                            "/var/log",
                                            "/var/run",
                                            "/var/tmp",
                                            "*.before-cluster*",
                                            "*.log",
                                            "*.pid",
                                            "*/log",
                                            "*/logs",
                                            NULL };
static const char *const common[] = {
  "/",          "/home",      "/media",     "/mnt",       "/opt",     "/root",         "/srv",
  "/usr",       "/usr/local", "/var",       "/var/cache", "/var/lib", "/var/lib/misc", "/var/lib/private",
  "/var/local", "/var/opt",   "/var/spool", NULL
};
static const char *const published[] = { "/srv", "/var/www", NULL };
static const char *const state[] = { "/var/lib", "/var/mail", "/var/opt", "/var/spool", NULL };

static gboolean
may_be_data (ServiceSurvey *survey, const char *path)
{
  return !service_path_matches (path, without_data) && !g_strv_contains (common, path)
         && !service_set_covers (survey->skipped, path);
}

static GPtrArray *
list_children (const char *path, guint limit)
{
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  GPtrArray *children = service_set_new ();
  const char *name;

  while (directory != NULL && children->len < limit && (name = g_dir_read_name (directory)) != NULL)
    g_ptr_array_add (children, g_build_filename (path, name, NULL));
  return children;
}

/* Adds the directory @path, or the directory of the file @path. A file in a common directory stands for itself. */
void
service_inspect_add_data (ServiceSurvey *survey, const char *path)
{
  g_autofree char *real = may_be_data (survey, path) ? realpath (path, NULL) : NULL, *directory = NULL;

  if (real == NULL || !may_be_data (survey, real))
    return;
  directory = g_file_test (real, G_FILE_TEST_IS_DIR) ? g_strdup (real) : g_path_get_dirname (real);
  service_set_add_tree (survey->data, g_strv_contains (common, directory) ? real : directory);
}

/* Notes that the service runs from the directory @path, or from the directory of the file @path. */
void
service_inspect_add_code (ServiceSurvey *survey, const char *path)
{
  g_autofree char *directory = g_file_test (path, G_FILE_TEST_IS_DIR) ? g_strdup (path) : g_path_get_dirname (path);

  if (may_be_data (survey, directory))
    service_set_add_tree (survey->code, directory);
}

/* Adds the directory of a file that is open for writing. */
void
service_inspect_add_open_file (ServiceSurvey *survey, const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path);
  const char *place = g_str_equal (directory, "/var/log") || g_strv_contains (common, directory) ? path : directory;

  if (service_set_covers (survey->skipped, path) || service_path_is_within (path, "/var/cache"))
    return;
  if (!service_place_is_binary_log (path))
    service_inspect_add_data (survey, path);
  else if (!service_set_covers (survey->data, path))
    {
      service_set_add_tree (survey->data, place);
      service_set_add (survey->kept, place);
    }
}

/* @is_named: the service is known to use @path. It may then write as a user who has no process at the moment. */
static gboolean
is_writable (ServiceSurvey *survey, const char *path, gboolean is_named)
{
  struct stat info;

  if (!may_be_data (survey, path) || stat (path, &info) != 0 || (!S_ISDIR (info.st_mode) && !S_ISREG (info.st_mode)))
    return FALSE;
  if (is_named)
    return info.st_uid != 0 || (info.st_gid != 0 && (info.st_mode & S_IWGRP) != 0) || (info.st_mode & S_IWOTH) != 0;
  return g_hash_table_contains (survey->uids, GUINT_TO_POINTER (info.st_uid));
}

static void
add_if_writable (ServiceSurvey *survey, const char *path, gboolean is_named)
{
  g_autoptr (GPtrArray) children = NULL;
  gboolean is_data;

  if (!may_be_data (survey, path) || service_set_covers (survey->data, path))
    return;
  is_data = is_writable (survey, path, is_named);
  children = list_children (path, is_data ? 0 : ENTRIES_MAX);
  for (guint i = 0; i < children->len && !is_data; i++)
    is_data = is_writable (survey, children->pdata[i], is_named);
  if (is_data)
    service_inspect_add_data (survey, path);
}

/* A service without a user of its own can write wherever it is pointed. What a server publishes is data too. */
static void
add_named (ServiceSurvey *survey, const char *path)
{
  if ((g_hash_table_size (survey->uids) == 0 || service_path_matches (path, published)) && may_be_data (survey, path)
      && g_file_test (path, G_FILE_TEST_IS_DIR))
    service_inspect_add_data (survey, path);
  else
    add_if_writable (survey, path, TRUE);
}

static void
search (ServiceSurvey *survey, const char *top)
{
  g_autoptr (GPtrArray) children = NULL;

  if (service_set_covers (survey->skipped, top))
    return;
  children = list_children (top, TOP_ENTRIES_MAX);
  for (guint i = 0; i < children->len; i++)
    if (g_ptr_array_find_with_equal_func (survey->names, strrchr (children->pdata[i], '/') + 1, g_str_equal, NULL)
        || g_ptr_array_find_with_equal_func (survey->shipped, children->pdata[i], g_str_equal, NULL))
      add_named (survey, children->pdata[i]);
    else if (g_hash_table_size (survey->uids) > 0)
      add_if_writable (survey, children->pdata[i], FALSE);
}

/* Users come and go, so /home as a whole is the data. */
static void
search_homes (ServiceSurvey *survey)
{
  g_autofree char *top =
    survey->in_homes->len > 0 && !service_set_covers (survey->skipped, "/home") ? realpath ("/home", NULL) : NULL;
  g_autoptr (GPtrArray) homes =
    top != NULL && !service_set_covers (survey->skipped, top) ? list_children (top, TOP_ENTRIES_MAX) : NULL;

  for (guint i = 0; homes != NULL && i < homes->len; i++)
    for (guint j = 0; j < survey->in_homes->len; j++)
      {
        g_autofree char *path = g_build_filename (homes->pdata[i], survey->in_homes->pdata[j], NULL);

        if (!may_be_data (survey, path) || !g_file_test (path, G_FILE_TEST_EXISTS))
          continue;
        service_set_add_tree (survey->data, top);
        service_set_add (survey->written, path);
        return;
      }
}

void
service_inspect_data (ServiceSurvey *survey)
{
  static const char *const tops[] = { "/var/lib", "/var/spool", "/var/www", "/var/opt", "/srv" };

  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    search (survey, tops[i]);
  for (guint i = 0; i < survey->arguments->len; i++)
    add_named (survey, survey->arguments->pdata[i]);
  for (guint i = 0; i < survey->mentions->len; i++)
    add_named (survey, survey->mentions->pdata[i]);
  search_homes (survey);
}

/* Debian's web servers copy a welcome page into an empty document root, so dpkg does not know that file. */
static gboolean
is_welcome_page (const char *path, goffset size)
{
  static const char *const originals[] = { "/usr/share/apache2/default-site/index.html",
                                           "/usr/share/lighttpd/index.html", "/usr/share/nginx/html/index.html" };
  gboolean is_same = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (originals) && !is_same && g_str_has_prefix (path, "/var/www/html/index."); i++)
    {
      g_autofree char *original = NULL, *page = NULL;
      gsize length = 0;

      is_same = g_file_get_contents (originals[i], &original, &length, NULL) && (goffset) length == size
                && g_file_get_contents (path, &page, NULL, NULL) && g_str_equal (original, page);
    }
  return is_same;
}

/* Whether @directory holds more than empty files and directories. A tree that is too large to tell does. Sets
 * @is_owned if the service's users own some of it. */
static gboolean
has_files (ServiceSurvey *survey, const char *directory, gboolean *is_owned)
{
  g_autoptr (GPtrArray) paths = service_set_new ();
  gboolean is_filled = FALSE;
  struct stat info;

  service_set_add (paths, directory);
  for (guint i = 0; i < paths->len && !(is_filled && *is_owned); i++)
    {
      if (service_set_covers (survey->skipped, paths->pdata[i]) || lstat (paths->pdata[i], &info) != 0)
        continue;
      is_filled |= (S_ISREG (info.st_mode) && info.st_size > 0 && !is_welcome_page (paths->pdata[i], info.st_size))
                   || paths->len > TOP_ENTRIES_MAX;
      *is_owned |=
        survey->is_stack ? info.st_uid != 0 : g_hash_table_contains (survey->uids, GUINT_TO_POINTER (info.st_uid));
      if (S_ISDIR (info.st_mode) && paths->len <= TOP_ENTRIES_MAX)
        g_ptr_array_extend_and_steal (paths, list_children (paths->pdata[i], TOP_ENTRIES_MAX));
    }
  return is_filled;
}

/* Returns "written" if the service writes the data @path, "named" if it only names it, "doubtful" if it may be a cache
 * or shared, and NULL if it has no files. */
static const char *
rate (ServiceSurvey *survey, const char *path)
{
  gboolean is_written = service_path_matches (path, state);

  for (guint i = 0; i < survey->written->len; i++)
    is_written |=
      service_path_is_within (survey->written->pdata[i], path) && may_be_data (survey, survey->written->pdata[i]);
  for (guint i = 0; i < survey->kept->len; i++)
    is_written |= service_path_is_within (survey->kept->pdata[i], path);
  if (!has_files (survey, path, &is_written))
    return NULL;
  if (service_path_is_within (path, "/var/cache") || !service_inspect_is_on_own_disk (survey, path))
    return "doubtful";
  return is_written ? "written" : "named";
}

static gboolean
may_be_written (ServiceSurvey *survey, const char *path)
{
  g_autofree char *parent = g_path_get_dirname (path);

  for (guint i = 0; i < survey->written->len; i++)
    {
      g_autofree char *directory = g_path_get_dirname (survey->written->pdata[i]);

      if (may_be_data (survey, survey->written->pdata[i]) && may_be_data (survey, directory)
          && service_path_is_within (path, directory))
        return TRUE;
    }
  return service_set_covers (survey->kept, path) || service_set_covers (survey->written, path)
         || service_path_matches (path, state) || is_writable (survey, path, FALSE)
         || is_writable (survey, parent, FALSE);
}

/* Whether @path, which the service reads, is data or published content. A data directory can also hold code. */
gboolean
service_inspect_is_data (ServiceSurvey *survey, const char *path)
{
  for (guint i = 0; i < survey->data->len; i++)
    if (service_path_is_within (path, survey->data->pdata[i]))
      return may_be_written (survey, path)
             || (!service_set_covers (survey->code, path)
                 && (service_path_matches (path, published)
                     || g_strcmp0 (rate (survey, survey->data->pdata[i]), "named") != 0));
  return FALSE;
}

/* Returns the data that has files, with its ratings, as an a{ss}. */
GVariant *
service_inspect_rate_data (ServiceSurvey *survey)
{
  GVariantBuilder filled = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; i < survey->data->len; i++)
    {
      const char *rating = rate (survey, survey->data->pdata[i]);

      if (rating != NULL)
        g_variant_builder_add (&filled, "{ss}", survey->data->pdata[i], rating);
    }
  return g_variant_builder_end (&filled);
}

/* Returns the existing paths that the service names and that no package usually supplies, such as a document root. */
GVariant *
service_inspect_list_content (ServiceSurvey *survey)
{
  static const char *const created[] = { "/var/cache", "/var/lib", "/var/spool", NULL };
  g_autoptr (GPtrArray) content = service_set_new ();
  const GPtrArray *sets[] = { survey->arguments, survey->mentions };

  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    for (guint j = 0; j < sets[i]->len; j++)
      {
        const char *path = sets[i]->pdata[j];

        if ((may_be_data (survey, path) || g_str_has_prefix (path, "/usr/local/"))
            && !service_set_covers (survey->configuration, path) && !service_path_matches (path, created)
            && g_file_test (path, G_FILE_TEST_EXISTS))
          service_set_add (content, path);
      }
  return service_set_to_variant (content);
}
