/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"

/* Finds the directories with data. No file is opened, and only the first entries of a directory are listed, so the
 * cost does not grow with the data. */

#define ENTRIES_MAX 64
#define TOP_ENTRIES_MAX 512

/* Source: the Filesystem Hierarchy Standard. */
static const char *const without_data[] = { "/bin",       "/boot",
                                            "/dev",       "/etc",
                                            "/lib",       "/lib64",
                                            "/proc",      "/run",
                                            "/sbin",      "/sys",
                                            "/tmp",       "/usr/bin",
                                            "/usr/lib*",  "/usr/local/*bin",
                                            "/usr/sbin",  "/usr/share",
                                            "/var/cache", "/var/lib/containers",
                                            "/var/lock",  "/var/log",
                                            "/var/run",   "/var/tmp",
                                            "*.log",      "*.pid",
                                            "*/log",      "*/logs",
                                            NULL };
static const char *const common[] = { "/",
                                      "/home",
                                      "/media",
                                      "/mnt",
                                      "/opt",
                                      "/root",
                                      "/srv",
                                      "/usr",
                                      "/usr/local",
                                      "/var",
                                      "/var/lib",
                                      "/var/lib/misc",
                                      "/var/lib/private",
                                      "/var/local",
                                      "/var/opt",
                                      "/var/spool",
                                      NULL };

static gboolean
may_be_data (ServiceSurvey *survey, const char *path)
{
  return !service_path_matches (path, without_data) && !g_strv_contains (common, path)
         && !service_set_covers (survey->skipped, path);
}

static GPtrArray *
list_children (const char *path, guint limit)
{
  g_autoptr(GDir) directory = g_dir_open (path, 0, NULL);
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
  g_autoptr(GPtrArray) children = NULL;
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
  static const char *const published[] = { "/srv", "/var/www", NULL };

  if ((g_hash_table_size (survey->uids) == 0 || service_path_matches (path, published)) && may_be_data (survey, path)
      && g_file_test (path, G_FILE_TEST_IS_DIR))
    service_inspect_add_data (survey, path);
  else
    add_if_writable (survey, path, TRUE);
}

static void
search (ServiceSurvey *survey, const char *top)
{
  g_autoptr(GPtrArray) children = NULL;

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
}

/* Whether @directory holds more than empty files and directories. A tree that is too large to tell does. */
gboolean
service_inspect_has_files (const char *directory)
{
  g_autoptr(GPtrArray) paths = service_set_new ();
  struct stat info;

  service_set_add (paths, directory);
  for (guint i = 0; i < paths->len; i++)
    {
      if (lstat (paths->pdata[i], &info) != 0)
        continue;
      if ((S_ISREG (info.st_mode) && info.st_size > 0) || paths->len > TOP_ENTRIES_MAX)
        return TRUE;
      if (S_ISDIR (info.st_mode))
        g_ptr_array_extend_and_steal (paths, list_children (paths->pdata[i], TOP_ENTRIES_MAX));
    }
  return FALSE;
}

/* Returns the existing paths that the service names and that no package usually supplies, such as a document root. */
GVariant *
service_inspect_list_content (ServiceSurvey *survey)
{
  g_autoptr(GPtrArray) content = service_set_new ();
  const GPtrArray *sets[] = { survey->arguments, survey->mentions };

  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    for (guint j = 0; j < sets[i]->len; j++)
      {
        const char *path = sets[i]->pdata[j];

        if ((may_be_data (survey, path) || g_str_has_prefix (path, "/usr/local/"))
            && !service_set_covers (survey->configuration, path) && !g_str_has_prefix (path, "/var/lib/")
            && !g_str_has_prefix (path, "/var/spool/") && g_file_test (path, G_FILE_TEST_EXISTS))
          service_set_add (content, path);
      }
  return service_set_to_variant (content);
}
