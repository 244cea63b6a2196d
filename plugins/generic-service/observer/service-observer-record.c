/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>

#include "service-observer-record.h"
#include "service-places.h"
#include "service-survey.h"

/* An access is judged a little later, when a temporary file is gone or has its final name, and dpkg has listed a new
 * file. The sets hold paths, and a directory ends with a slash. */

#define PENDING_MAX 512
#define PATH_LENGTH_MAX 512
#define SIBLINGS_MAX 512
/* A file that was open for writing has been written if it is no older than this. */
#define RECENT_S 120

typedef struct
{
  GHashTable *pending;
  GHashTable *paths;
  guint limit;
  guint tree_limit; /* more paths in one application's tree become the directory that holds them */
} Accesses;

struct _ServiceRecord
{
  ServicePackages *packages;
  Accesses reads;
  Accesses writes;
};

static void
accesses_init (Accesses *self, GVariant *saved, gsize index, guint limit, guint tree_limit)
{
  g_autofree const char **paths = NULL;

  *self = (Accesses){ g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
                      g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL), limit, tree_limit };
  if (saved != NULL)
    g_variant_get_child (saved, index, "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    if (*paths[i] == '/')
      g_hash_table_add (self->paths, g_strdup (paths[i]));
}

static gboolean
covers (const Accesses *self, const char *path)
{
  g_autofree char *above = g_strdup (path);

  for (char *slash; (slash = strrchr (above, '/')) != NULL; *slash = '\0')
    {
      slash[1] = '\0';
      if (g_hash_table_contains (self->paths, above))
        return TRUE;
    }
  return g_hash_table_contains (self->paths, path);
}

static gboolean
is_gone_cb (gpointer path, gpointer value, gpointer user_data)
{
  return !g_file_test (path, G_FILE_TEST_EXISTS);
}

static gboolean
is_below_cb (gpointer path, gpointer value, gpointer directory)
{
  return g_str_has_prefix (path, directory);
}

/* Returns the deepest directory with @path and all other paths of its tree, or NULL if these are at most @limit. */
static char *
find_crowd (const Accesses *self, const char *path, guint limit)
{
  g_autofree char *tree = service_place_dup_tree (path), *common = g_strdup (path);
  GHashTableIter iter;
  guint count = 1;
  gpointer other;

  for (g_hash_table_iter_init (&iter, self->paths); g_hash_table_iter_next (&iter, &other, NULL);)
    if (service_path_is_within (other, tree))
      {
        gsize length = 0;

        while (common[length] != '\0' && common[length] == ((char *) other)[length])
          length++;
        common[length] = '\0';
        count++;
      }
  if (count <= limit)
    return NULL;
  strrchr (common, '/')[1] = '\0';
  return g_steal_pointer (&common);
}

/* Returns whether @path is news. */
static gboolean
add (Accesses *self, const char *path)
{
  g_autofree char *crowd = NULL;

  if (covers (self, path))
    return FALSE;
  if (g_hash_table_size (self->paths) >= self->limit)
    g_hash_table_foreach_remove (self->paths, is_gone_cb, NULL);
  crowd = find_crowd (self, path, g_hash_table_size (self->paths) < self->limit ? self->tree_limit : 1);
  if (crowd != NULL)
    path = crowd;
  if (g_str_has_suffix (path, "/"))
    g_hash_table_foreach_remove (self->paths, is_below_cb, (gpointer) path);
  return g_hash_table_size (self->paths) < self->limit && g_hash_table_add (self->paths, g_strdup (path));
}

/* Whether @path can be stored and shown, and means itself as a pattern. */
static gboolean
is_plain (const char *path)
{
  return strlen (path) <= PATH_LENGTH_MAX && g_utf8_validate (path, -1, NULL) && strpbrk (path, "*?\n\r\t\x1b") == NULL;
}

static gboolean
is_fresh_data (const char *path)
{
  struct stat info;

  return lstat (path, &info) == 0 && S_ISREG (info.st_mode) && info.st_size > 0
         && info.st_ctime >= g_get_real_time () / G_USEC_PER_SEC - RECENT_S && service_place_may_be_kept (path);
}

/* A file that is gone may have been renamed. */
static gboolean
has_fresh_data (const char *directory)
{
  g_autoptr (GDir) entries = g_dir_open (directory, 0, NULL);
  const char *name;

  for (guint i = 0; entries != NULL && (name = g_dir_read_name (entries)) != NULL; i++)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      if (is_fresh_data (path) || (i == SIBLINGS_MAX && service_place_may_be_kept (directory)))
        return TRUE;
    }
  return FALSE;
}

/* @searched: the directories that were listed already */
static gboolean
settle_write (ServiceRecord *self, const char *path, GHashTable *searched)
{
  g_autofree char *tree = service_place_dup_tree (path), *directory = g_path_get_dirname (path), *entry = NULL;

  if (covers (&self->writes, path) || !is_plain (tree))
    return FALSE;
  if (g_str_equal (tree, path))
    return is_fresh_data (path) && add (&self->writes, path);
  if (g_file_test (path, G_FILE_TEST_EXISTS)
        ? !is_fresh_data (path)
        : !g_hash_table_add (searched, g_strdup (directory)) || !has_fresh_data (directory))
    return FALSE;
  entry = g_strconcat (is_plain (directory) ? directory : tree, "/", NULL);
  return add (&self->writes, entry);
}

static gboolean
settle_read (ServiceRecord *self, const char *path)
{
  struct stat info;

  return !covers (&self->writes, path) && is_plain (path) && lstat (path, &info) == 0 && S_ISREG (info.st_mode)
         && !service_packages_have (self->packages, path) && add (&self->reads, path);
}

static GVariant *
list_paths (const Accesses *self)
{
  g_autoptr (GPtrArray) paths = service_set_new ();
  GHashTableIter iter;
  gpointer path;

  for (g_hash_table_iter_init (&iter, self->paths); g_hash_table_iter_next (&iter, &path, NULL);)
    g_ptr_array_add (paths, g_strdup (path));
  return service_set_to_variant (paths);
}

/* @saved: (nullable): an earlier result of service_record_settle() */
ServiceRecord *
service_record_new (ServicePackages *packages, GVariant *saved)
{
  ServiceRecord *self = g_new (ServiceRecord, 1);

  self->packages = packages;
  accesses_init (&self->reads, saved, 0, 256, 100);
  accesses_init (&self->writes, saved, 1, 64, 8);
  return self;
}

void
service_record_free (ServiceRecord *self)
{
  g_hash_table_unref (self->reads.pending);
  g_hash_table_unref (self->reads.paths);
  g_hash_table_unref (self->writes.pending);
  g_hash_table_unref (self->writes.paths);
  g_free (self);
}

void
service_record_note (ServiceRecord *self, const char *path, gboolean is_write)
{
  Accesses *accesses = is_write ? &self->writes : &self->reads;

  if (g_hash_table_size (accesses->pending) >= PENDING_MAX || g_hash_table_contains (accesses->pending, path)
      || covers (accesses, path))
    return;
  if (is_write ? !service_place_is_transient (path)
               : !service_packages_have (self->packages, path) && service_place_may_be_shared (path))
    g_hash_table_add (accesses->pending, g_strdup (path));
}

/* Judges the accesses since the last call. Returns a floating SERVICE_OBSERVER_RECORD_TYPE, or NULL without news. */
GVariant *
service_record_settle (ServiceRecord *self)
{
  g_autoptr (GHashTable) searched = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean has_news = FALSE;
  GHashTableIter iter;
  gpointer path;

  for (g_hash_table_iter_init (&iter, self->writes.pending); g_hash_table_iter_next (&iter, &path, NULL);)
    has_news |= settle_write (self, path, searched);
  if (g_hash_table_size (self->reads.pending) > 0)
    service_packages_renew (self->packages);
  for (g_hash_table_iter_init (&iter, self->reads.pending); g_hash_table_iter_next (&iter, &path, NULL);)
    has_news |= settle_read (self, path);
  g_hash_table_remove_all (self->writes.pending);
  g_hash_table_remove_all (self->reads.pending);
  return has_news ? g_variant_new ("(@as@as)", list_paths (&self->reads), list_paths (&self->writes)) : NULL;
}
