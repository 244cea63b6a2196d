/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"
#include "service-places.h"

/* Follows the symbolic links that leave the configuration or the data. Only the first entries of each tree are seen, so
 * the cost does not grow with the data. */

#define CONFIGURATION_ENTRIES_MAX 1000
#define DATA_ENTRIES_MAX 256
#define LINKED_MAX 64
#define HOPS_MAX 40

static const char *const packaged[] = { "/bin",      "/lib",      "/lib64",     "/sbin", "/usr/bin",
                                        "/usr/lib*", "/usr/sbin", "/usr/share", NULL };

/* Adds the links that @path goes through to @links. Returns its real path, or NULL if it is missing or not entered. */
static char *
walk (ServiceSurvey *survey, const char *path, GPtrArray *links)
{
  g_autofree char *rest = g_canonicalize_filename (path, "/");

  for (guint depth = 1, hops = 0; hops < HOPS_MAX && !service_set_covers (survey->skipped, rest); depth++)
    {
      g_autofree char *part = service_path_cut (rest, depth), *text = g_file_read_link (part, NULL);
      g_autofree char *directory = g_path_get_dirname (part), *next = NULL;

      if (text == NULL && g_str_equal (part, rest))
        return g_file_test (rest, G_FILE_TEST_EXISTS) ? g_steal_pointer (&rest) : NULL;
      if (text == NULL)
        continue;
      service_set_add (links, part);
      next = g_strconcat (text, rest + strlen (part), NULL);
      g_free (rest);
      rest = g_canonicalize_filename (next, directory);
      depth = 0;
      hops++;
    }
  return NULL;
}

/* Returns the real path of @path, or NULL if it is missing or not entered. */
char *
service_inspect_dup_target (ServiceSurvey *survey, const char *path)
{
  g_autoptr (GPtrArray) links = service_set_new ();

  return walk (survey, path, links);
}

/* @path is a working directory or a word of a command. A link on the way, such as "current", selects a release. */
void
service_inspect_start_path (ServiceSurvey *survey, const char *path, gboolean is_code)
{
  g_autoptr (GPtrArray) links = service_set_new ();
  g_autofree char *real = walk (survey, path, links);

  for (guint i = 0; real != NULL && i < links->len; i++)
    if (!service_path_matches (links->pdata[i], packaged) && service_place_may_be_shared (links->pdata[i])
        && !service_place_is_transient (real))
      service_set_add (survey->switches, links->pdata[i]);
  if (real != NULL && is_code)
    service_inspect_add_code (survey, real);
}

/* A service must not choose which of another user's files the cluster copies. Reviews already compare a linked
 * certificate, and recommend a checkpoint for it. */
static gboolean
may_follow (ServiceSurvey *survey, const struct stat *link, const char *target, struct stat *info)
{
  return !service_set_covers (survey->skipped, target) && !service_set_covers (survey->configuration, target)
         && !service_set_covers (survey->data, target) && !service_path_matches (target, packaged)
         && service_place_may_be_shared (target) && !service_place_is_certificate (target) && stat (target, info) == 0
         && (link->st_uid == 0 || link->st_uid == info->st_uid);
}

static void
follow (ServiceSurvey *survey, const char *path, const struct stat *link, gboolean is_in_data)
{
  g_autofree char *text = g_file_read_link (path, NULL), *directory = g_path_get_dirname (path);
  g_autofree char *next = text != NULL ? g_canonicalize_filename (text, directory) : NULL, *target = NULL;
  struct stat info;

  if (next == NULL || service_set_covers (survey->skipped, next) || (target = realpath (path, NULL)) == NULL
      || !may_follow (survey, link, target, &info))
    return;
  if (!g_str_has_prefix (target, "/etc/") && (S_ISDIR (info.st_mode) || (is_in_data && info.st_uid != 0)))
    service_inspect_add_data (survey, target);
  else if ((S_ISREG (info.st_mode) || S_ISDIR (info.st_mode)) && survey->linked->len < LINKED_MAX
           && !g_str_equal (target, "/etc/default"))
    service_set_add_tree (survey->linked, target);
}

/* Breadth first, because an application links its settings near the top. */
static void
search (ServiceSurvey *survey, const char *top, guint limit, gboolean is_in_data)
{
  g_autoptr (GPtrArray) paths = service_set_new ();

  g_ptr_array_add (paths, g_strdup (top));
  for (guint i = 0; i < paths->len; i++)
    {
      const char *path = paths->pdata[i], *name;
      g_autoptr (GDir) directory = NULL;
      struct stat info;

      if (service_set_covers (survey->skipped, path) || lstat (path, &info) != 0)
        continue;
      if (S_ISLNK (info.st_mode))
        follow (survey, path, &info, is_in_data);
      else if (S_ISDIR (info.st_mode) && paths->len < limit)
        directory = g_dir_open (path, 0, NULL);
      while (directory != NULL && paths->len < limit && (name = g_dir_read_name (directory)) != NULL)
        g_ptr_array_add (paths, g_build_filename (path, name, NULL));
    }
}

void
service_inspect_links (ServiceSurvey *survey)
{
  g_autoptr (GPtrArray) searched = service_set_new ();

  for (guint i = 0; i < survey->configuration->len; i++)
    search (survey, survey->configuration->pdata[i], CONFIGURATION_ENTRIES_MAX, FALSE);
  /* A link can add data, and so change the set. */
  for (guint i = 0; i < survey->data->len && searched->len < LINKED_MAX;)
    if (service_set_covers (searched, survey->data->pdata[i]))
      i++;
    else
      {
        g_ptr_array_add (searched, g_strdup (survey->data->pdata[i]));
        search (survey, searched->pdata[searched->len - 1], DATA_ENTRIES_MAX, TRUE);
        i = 0;
      }
}
