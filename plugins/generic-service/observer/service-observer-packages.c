/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>

#include "service-observer-packages.h"

#define STATUS "/var/lib/dpkg/status"
#define INFO "/var/lib/dpkg/info"
#define DIGEST_LENGTH 32
#define CONFFILE_SIZE_MAX ((off_t) 1024 * 1024)

typedef struct
{
  guint64 hash;     /* of the path */
  gint64 installed; /* in seconds. dpkg keeps the time at which a file was built, so a later one shows an edit */
} File;

struct _ServicePackages
{
  GArray *files;         /* File, sorted */
  GHashTable *conffiles; /* path -> MD5 digest. An edit of these survives an upgrade */
  struct timespec changed;
};

/* FNV-1a. With a merged /usr, the kernel and dpkg may spell a path differently. */
static guint64
hash_path (const char *path)
{
  guint64 hash = 0xcbf29ce484222325;

  for (const char *at = g_str_has_prefix (path, "/usr/") ? path + strlen ("/usr") : path; *at != '\0'; at++)
    hash = (hash ^ (guchar) *at) * 0x100000001b3;
  return hash;
}

static int
compare_files (gconstpointer a, gconstpointer b)
{
  guint64 first = ((const File *) a)->hash, second = ((const File *) b)->hash;

  return (first > second) - (first < second);
}

static void
read_list (ServicePackages *self, const char *name)
{
  g_autofree char *path = g_build_filename (INFO, name, NULL), *text = NULL;
  char *rest = NULL;
  struct stat info;

  if (stat (path, &info) != 0 || !g_file_get_contents (path, &text, NULL, NULL))
    return;
  for (char *line = strtok_r (text, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    {
      File file = { hash_path (line), info.st_mtime };

      g_array_append_val (self->files, file);
    }
}

/* The field Conffiles has lines of the form " PATH DIGEST [obsolete]". */
static void
read_conffiles (ServicePackages *self)
{
  g_autofree char *text = NULL;
  gboolean is_in_field = FALSE;
  char *rest = NULL;

  if (!g_file_get_contents (STATUS, &text, NULL, NULL))
    return;
  for (char *line = strtok_r (text, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    {
      const char *end = *line == ' ' ? strchr (line + 1, ' ') : NULL;

      if (*line != ' ')
        is_in_field = g_str_equal (line, "Conffiles:");
      else if (is_in_field && end != NULL)
        g_hash_table_insert (self->conffiles, g_strndup (line + 1, end - line - 1), g_strndup (end + 1, DIGEST_LENGTH));
    }
}

static gboolean
has_digest (const char *path, const struct stat *info, const char *expected)
{
  g_autofree char *text = NULL, *digest = NULL;
  gsize size;

  if (!S_ISREG (info->st_mode) || info->st_size > CONFFILE_SIZE_MAX || !g_file_get_contents (path, &text, &size, NULL))
    return FALSE;
  digest = g_compute_checksum_for_data (G_CHECKSUM_MD5, (const guchar *) text, size);
  return g_str_equal (digest, expected);
}

ServicePackages *
service_packages_new (void)
{
  ServicePackages *self = g_new0 (ServicePackages, 1);

  self->files = g_array_new (FALSE, FALSE, sizeof (File));
  self->conffiles = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  service_packages_renew (self);
  return self;
}

void
service_packages_free (ServicePackages *self)
{
  g_array_unref (self->files);
  g_hash_table_unref (self->conffiles);
  g_free (self);
}

/* Reads dpkg's database again if it has changed. */
void
service_packages_renew (ServicePackages *self)
{
  g_autoptr (GDir) directory = NULL;
  struct stat lists, status;
  const struct timespec *changed;
  const char *name;

  if (stat (INFO, &lists) != 0 || stat (STATUS, &status) != 0)
    return;
  changed = lists.st_mtime > status.st_mtime ? &lists.st_mtim : &status.st_mtim;
  if (changed->tv_sec == self->changed.tv_sec && changed->tv_nsec == self->changed.tv_nsec)
    return;
  self->changed = *changed;
  g_array_set_size (self->files, 0);
  g_hash_table_remove_all (self->conffiles);
  directory = g_dir_open (INFO, 0, NULL);
  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (g_str_has_suffix (name, ".list"))
      read_list (self, name);
  g_array_sort (self->files, compare_files);
  read_conffiles (self);
}

/* Whether @path is as a package has installed it. Without dpkg, that holds for all of /usr except /usr/local. */
gboolean
service_packages_have (ServicePackages *self, const char *path)
{
  const char *digest = g_hash_table_lookup (self->conffiles, path);
  File wanted = { hash_path (path) };
  struct stat info;
  guint index;

  if (self->files->len == 0)
    return g_str_has_prefix (path, "/usr/") && !g_str_has_prefix (path, "/usr/local/");
  if (!g_array_binary_search (self->files, &wanted, compare_files, &index) || lstat (path, &info) != 0)
    return FALSE;
  return digest != NULL ? has_digest (path, &info, digest)
                        : info.st_mtime <= g_array_index (self->files, File, index).installed;
}
