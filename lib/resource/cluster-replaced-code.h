/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A line of /proc/PID/maps with code from a deleted file. */
#define CLUSTER_DELETED_CODE "^\\S+ ..x. \\S+ \\S+ \\S+ +(/.*) \\(deleted\\)$"

/* Returns the first program or library in @maps that has been replaced, or NULL. @is_ignored may be NULL.
 *
 * The next version of a library may have another file name. Outside the system's directories, a file that is simply
 * gone was a temporary one. */
static inline char *
cluster_replaced_code_find (const char *maps, gboolean (*is_ignored) (const char *path))
{
  g_autoptr (GRegex) regex = g_regex_new (CLUSTER_DELETED_CODE, G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (regex, maps, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *path = g_match_info_fetch (match, 1);

      if ((g_str_has_prefix (path, "/usr/") || g_str_has_prefix (path, "/lib/")
           || g_file_test (path, G_FILE_TEST_IS_REGULAR))
          && (is_ignored == NULL || !is_ignored (path)))
        return g_steal_pointer (&path);
    }
  return NULL;
}
