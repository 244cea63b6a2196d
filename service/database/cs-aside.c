/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-aside.h"
#include "cs-durable.h"

/* Databases that are not in use any more, and what belongs to them. */

static const char *const endings[] = { "", "-wal", "-shm" };

static char *
make_name (const char *path,
           const char *word)
{
  g_autoptr(GDateTime) now = g_date_time_new_now_utc ();
  g_autofree char *stamp = g_date_time_format (now, "%Y%m%dT%H%M%S");

  return g_strdup_printf ("%s.%s-%s.%06dZ", path, word, stamp, g_date_time_get_microsecond (now));
}

/**
 * cs_aside_keep:
 * @path: of a database that is closed and has no log beside it
 * @error: of the disk
 *
 * Gives a database a second name, `….old-TIME`, so that another one can take its first. Waits for the disk.
 *
 * Returns: (transfer full): that name, or %NULL
 */
char *
cs_aside_keep (const char  *path,
               GError     **error)
{
  g_autofree char *kept = make_name (path, "old");

  if (link (path, kept) == 0)
    return g_steal_pointer (&kept);
  g_set_error (error, G_IO_ERROR, g_io_error_from_errno (errno), "%s: %s", kept, g_strerror (errno));
  return NULL;
}

/**
 * cs_aside_move:
 * @path: of a database that is closed
 * @moved: (out) (nullable): its new name, `….damaged-TIME`; %NULL: there was no such file
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Renames a database that must not be used any more, with its log. Waits for the disk.
 *
 * Returns: whether @path is free now
 */
gboolean
cs_aside_move (const char  *path,
               char       **moved,
               GError     **error)
{
  g_autofree char *directory = g_path_get_dirname (path);
  g_autofree char *base = make_name (path, "damaged");

  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      g_autofree char *from = g_strconcat (path, endings[i], NULL);
      g_autofree char *to = g_strconcat (base, endings[i], NULL);

      if (rename (from, to) != 0 && errno != ENOENT)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _("Cannot move the damaged cluster database %s aside: %s. Move the file manually, then run: systemctl restart clusterd"),
                       from, g_strerror (errno));
          return FALSE;
        }
    }
  *moved = g_file_test (base, G_FILE_TEST_EXISTS) ? g_steal_pointer (&base) : NULL;
  return cs_durable_sync_directory (directory, error);
}

static int
compare_names (gconstpointer a,
               gconstpointer b)
{
  return -g_strcmp0 (*(const char *const *) a, *(const char *const *) b);
}

/**
 * cs_aside_prune:
 * @path: of the database in use
 * @kept: how many to keep
 *
 * Deletes the oldest of those that cs_aside_keep() kept.
 */
void
cs_aside_prune (const char *path,
                guint       kept)
{
  g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *directory = g_path_get_dirname (path);
  g_autofree char *base = g_path_get_basename (path);
  g_autofree char *prefix = g_strconcat (base, ".old-", NULL);
  g_autoptr(GDir) dir = g_dir_open (directory, 0, NULL);
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_prefix (name, prefix))
      g_ptr_array_add (names, g_build_filename (directory, name, NULL));
  g_ptr_array_sort (names, compare_names); /* the newest first */
  for (guint i = kept; i < names->len; i++)
    unlink (names->pdata[i]);
}

/**
 * cs_aside_remove:
 * @path: of a database
 *
 * Deletes it with its log.
 */
void
cs_aside_remove (const char *path)
{
  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      g_autofree char *name = g_strconcat (path, endings[i], NULL);

      unlink (name);
    }
}
