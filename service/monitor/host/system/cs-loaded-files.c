/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>

#include "cs-loaded-files.h"
#include "cs-stamp.h"

/* A file that is older than the load has the loaded contents. A newer one counts as changed, unless its contents are
 * known to be the loaded ones. So a `touch`, or an edit that was undone, is no change. */

/* A time that is derived from the uptime is not the same twice. */
#define SAME_LOAD_US (20 * G_TIME_SPAN_MILLISECOND)

typedef struct
{
  GBytes *digest;    /* (nullable): the file cannot be read */
  gint64 changed_us; /* its time when it last had this digest */
} Loaded;

struct _CsLoadedFiles
{
  gint64 loaded_us;
  GHashTable *files; /* path → Loaded */
};

static void
loaded_free (gpointer data)
{
  g_clear_pointer (&((Loaded *) data)->digest, g_bytes_unref);
  g_free (data);
}

static gint64
get_change_us (const struct stat *info)
{
  return (gint64) info->st_ctim.tv_sec * G_USEC_PER_SEC + info->st_ctim.tv_nsec / 1000;
}

/* Returns when the regular file @path, or the link that leads to it, has changed. 0 if there is no such file. */
static gint64
read_change_us (const char *path)
{
  struct stat own, target;

  if (lstat (path, &own) != 0 || stat (path, &target) != 0 || !S_ISREG (target.st_mode))
    return 0;
  return MAX (get_change_us (&own), get_change_us (&target));
}

static void
add_change (CsUnloaded *unloaded, const char *path, gint64 changed_us)
{
  unloaded->count++;
  if (unloaded->path != NULL && unloaded->since_us <= changed_us)
    return;
  g_free (unloaded->path);
  unloaded->path = g_utf8_make_valid (path, -1);
  unloaded->since_us = changed_us;
}

/* A time in the future only shows that the clock was set back. */
static void
compare_file (CsLoadedFiles *self, const char *path, gint64 changed_us, CsUnloaded *unloaded)
{
  Loaded *loaded = g_hash_table_lookup (self->files, path);
  gboolean is_old = changed_us <= self->loaded_us || changed_us > g_get_real_time ();
  g_autoptr (GBytes) digest = NULL;

  if (loaded != NULL && loaded->changed_us == changed_us)
    return;
  if (loaded != NULL || is_old)
    digest = cs_stamp_hash_file (path);
  if (loaded == NULL && is_old)
    {
      loaded = g_new (Loaded, 1);
      *loaded = (Loaded){ g_steal_pointer (&digest), changed_us };
      g_hash_table_insert (self->files, g_strdup (path), loaded);
    }
  else if (digest != NULL && loaded->digest != NULL && g_bytes_equal (digest, loaded->digest))
    loaded->changed_us = changed_us;
  else
    add_change (unloaded, path, changed_us);
}

static void
find_removed (CsLoadedFiles *self, GHashTable *seen, CsUnloaded *unloaded)
{
  GHashTableIter iter;
  gpointer path;

  for (g_hash_table_iter_init (&iter, self->files); g_hash_table_iter_next (&iter, &path, NULL);)
    {
      g_autofree char *parent = g_path_get_dirname (path);
      struct stat info;

      if (g_hash_table_contains (seen, path))
        continue;
      if (stat (path, &info) != 0 && errno == ENOENT)
        add_change (unloaded, path, stat (parent, &info) == 0 ? get_change_us (&info) : self->loaded_us);
    }
}

CsLoadedFiles *
cs_loaded_files_new (void)
{
  CsLoadedFiles *self = g_new0 (CsLoadedFiles, 1);

  self->files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, loaded_free);
  return self;
}

void
cs_loaded_files_free (CsLoadedFiles *self)
{
  g_hash_table_unref (self->files);
  g_free (self);
}

/* Adds to @unloaded the changes of @paths since the wall time @loaded_us, at which the server last read them. Blocks.
 */
void
cs_loaded_files_compare (CsLoadedFiles *self, const GPtrArray *paths, gint64 loaded_us, CsUnloaded *unloaded)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  if (loaded_us > self->loaded_us + SAME_LOAD_US || self->loaded_us > g_get_real_time ())
    g_hash_table_remove_all (self->files);
  if (g_hash_table_size (self->files) == 0 || loaded_us > self->loaded_us)
    self->loaded_us = loaded_us;
  for (guint i = 0; i < paths->len; i++)
    {
      gint64 changed_us = read_change_us (paths->pdata[i]);

      if (changed_us != 0 && g_hash_table_add (seen, paths->pdata[i]))
        compare_file (self, paths->pdata[i], changed_us, unloaded);
    }
  find_removed (self, seen, unloaded);
}
