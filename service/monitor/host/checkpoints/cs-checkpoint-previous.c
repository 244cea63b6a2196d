/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <ftw.h>
#include <glib/gstdio.h>
#include <string.h>

#include "cluster-lookup.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-previous.h"

/* Each replacement gets a directory .NAME.before-cluster.d/TIME beside the checkpoint, which only this user may enter.
 */

#define KEPT_MAX 10

typedef struct
{
  const char *top; /* of the copy */
  GError *error;
} Keeping;

typedef struct
{
  const char *top; /* of the checkpoint */
  gint64 newest_us;
  char *first; /* (nullable): the path of the first change */
  guint count;
} Dating;

static char *
build_folder (const char *path)
{
  const char *name = strrchr (path, '/') + 1;

  return g_strdup_printf ("%.*s.%s.before-cluster.d", (int) (name - path), path, name);
}

/* Returns the paths of the copies in @folder, oldest first. */
static GPtrArray *
list_copies (const char *folder)
{
  GPtrArray *copies = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GDir) directory = g_dir_open (folder, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (g_pattern_match_simple ("2*-*.*", name))
      g_ptr_array_add (copies, g_build_filename (folder, name, NULL));
  g_ptr_array_sort (copies, cluster_compare_strings);
  return copies;
}

static int
remove_cb (const char *path, const struct stat *info, int type, struct FTW *place)
{
  return g_remove (path);
}

static void
keep_cb (const char *name, GVariant *present, GVariant *wanted, gpointer user_data)
{
  Keeping *keeping = user_data;
  g_autofree char *path = g_build_filename (keeping->top, name, NULL), *parent = g_path_get_dirname (path);
  guint mode = S_IFDIR;

  if (present != NULL)
    g_variant_get_child (present, 1, "u", &mode);
  if (S_ISDIR (mode) || keeping->error != NULL)
    return;
  if (g_mkdir_with_parents (parent, 0700) != 0)
    cs_checkpoint_fail (&keeping->error, parent, g_strerror (errno));
  else
    cs_checkpoint_write_leaf (path, present, &keeping->error);
}

/* Keeps the entries of @present that are about to give way to @wanted, and deletes the oldest copies. */
gboolean
cs_checkpoint_previous_keep (const char *path, GVariant *present, GVariant *wanted, GError **error)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
  g_autofree char *folder = build_folder (path), *time = g_date_time_format (now, "%Y%m%d-%H%M%S.%f");
  g_autofree char *copy = g_build_filename (folder, time, NULL), *top = g_strconcat (copy, strrchr (path, '/'), NULL);
  g_autoptr (GPtrArray) older = NULL;
  Keeping keeping = { top };

  if (!cs_checkpoint_check_parents (folder, TRUE, error))
    return FALSE;
  if (g_mkdir (folder, 0700) != 0 && errno != EEXIST)
    return cs_checkpoint_fail (error, folder, g_strerror (errno));
  if (!cs_checkpoint_check_parents (copy, FALSE, error))
    return FALSE;
  older = list_copies (folder);
  if (g_mkdir (copy, 0700) != 0)
    return cs_checkpoint_fail (error, copy, g_strerror (errno));
  cs_checkpoint_visit_changes (present, wanted, keep_cb, &keeping);
  if (keeping.error != NULL)
    {
      nftw (copy, remove_cb, 16, FTW_DEPTH | FTW_PHYS);
      g_propagate_error (error, keeping.error);
      return FALSE;
    }
  for (guint i = 0; i + KEPT_MAX <= older->len; i++)
    nftw (older->pdata[i], remove_cb, 16, FTW_DEPTH | FTW_PHYS);
  return TRUE;
}

/* Returns the wall time at which the cluster last changed the checkpoint @path on this node, or 0. */
gint64
cs_checkpoint_previous_get_time (const char *path)
{
  g_autofree char *folder = build_folder (path);
  g_autoptr (GPtrArray) copies = list_copies (folder);
  struct stat info;

  if (copies->len == 0 || lstat (copies->pdata[copies->len - 1], &info) != 0)
    return 0;
  return (gint64) info.st_mtim.tv_sec * G_USEC_PER_SEC + info.st_mtim.tv_nsec / 1000;
}

static void
date_cb (const char *name, GVariant *present, GVariant *other, gpointer user_data)
{
  Dating *dating = user_data;
  g_autofree char *path = g_build_filename (dating->top, name, NULL);
  struct stat info;

  if (dating->count++ == 0)
    dating->first = g_strdup (path);
  if (present != NULL && lstat (path, &info) == 0 && !S_ISDIR (info.st_mode))
    dating->newest_us =
      MAX (dating->newest_us, (gint64) info.st_ctim.tv_sec * G_USEC_PER_SEC + info.st_ctim.tv_nsec / 1000);
}

/* Returns the wall time of the newest file at @path in which its version @present differs from @other, or 0. */
gint64
cs_checkpoint_find_last_edit (const char *path, GVariant *present, GVariant *other)
{
  Dating dating = { path, 0 };

  cs_checkpoint_visit_changes (present, other, date_cb, &dating);
  g_free (dating.first);
  return dating.newest_us;
}

/* Adds to the @options of SaveCheckpoint how @present differs from the cluster's version @current (nullable). */
void
cs_checkpoint_describe_save (const char *path, GVariant *present, GVariant *current, GVariantDict *options)
{
  g_autoptr (GVariant) none = cs_checkpoint_files_new_empty ();
  Dating dating = { path, 0 };

  cs_checkpoint_visit_changes (present, current != NULL ? current : none, date_cb, &dating);
  g_variant_dict_insert (options, "edited", "x", dating.newest_us != 0 ? dating.newest_us : g_get_real_time ());
  if (dating.first != NULL)
    g_variant_dict_insert (options, "changes", "(su)", dating.first, current != NULL ? dating.count : 1);
  g_free (dating.first);
}
