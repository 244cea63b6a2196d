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

/* A service must not choose which of another user's files the cluster copies. Reviews already compare a linked
 * certificate, and recommend a checkpoint for it. */
static gboolean
may_follow (ServiceSurvey *survey, const struct stat *link, const char *target, struct stat *info)
{
  static const char *const packaged[] = { "/usr/bin", "/usr/lib*", "/usr/sbin", "/usr/share", NULL };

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
