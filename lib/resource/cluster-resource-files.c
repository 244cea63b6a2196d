/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cluster-resource-files.h"

/* A reply must stay small enough for the bus, and for who reads it. */
#define MAX_FILES 2000

typedef struct
{
  char *name;
  gboolean is_directory;
  struct stat info;
  int error_number; /* 0, or why nothing is known of it */
} File;

static void
file_free (gpointer data)
{
  File *file = data;

  g_free (file->name);
  g_free (file);
}

/* Directories first */
static int
compare (gconstpointer a,
         gconstpointer b)
{
  const File *first = *(File *const *) a, *second = *(File *const *) b;

  if (first->is_directory != second->is_directory)
    return first->is_directory ? -1 : 1;
  return strcmp (first->name, second->name);
}

/* Nothing is opened, and nothing mounted by looking at it. */
static File *
look_at (int         directory,
         const char *name)
{
  File *file = g_new0 (File, 1);

  file->name = g_strdup (name);
  if (fstatat (directory, name, &file->info, AT_NO_AUTOMOUNT) < 0)
    file->error_number = errno;
  else
    file->is_directory = S_ISDIR (file->info.st_mode);
  return file;
}

/* Each user is looked up once: that may be a question to a server. */
static const char *
find_owner (GHashTable *owners,
            uid_t       user)
{
  const char *known = g_hash_table_lookup (owners, GUINT_TO_POINTER (user));
  g_autofree char *buffer = NULL;
  struct passwd entry, *found = NULL;
  char *name;

  if (known != NULL)
    return known;
  buffer = g_malloc (16 * 1024);
  name = getpwuid_r (user, &entry, buffer, 16 * 1024, &found) == 0 && found != NULL ? g_strdup (found->pw_name) : g_strdup_printf ("%u", user);
  g_hash_table_insert (owners, GUINT_TO_POINTER (user), name);
  return name;
}

static void
add_file (GVariantBuilder *files,
          GHashTable      *owners,
          const File      *file)
{
  g_autofree char *name = g_filename_display_name (file->name);

  g_variant_builder_open (files, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (files, "{sv}", "name", g_variant_new_string (name));
  g_variant_builder_add (files, "{sv}", "kind", g_variant_new_string (file->is_directory ? "directory" : S_ISREG (file->info.st_mode) ? "file" : "other"));
  if (file->error_number != 0)
    g_variant_builder_add (files, "{sv}", "problem", g_variant_new_string (g_strerror (file->error_number)));
  else if (!g_utf8_validate (file->name, -1, NULL))
    g_variant_builder_add (files, "{sv}", "problem", g_variant_new_string (_("the name is not valid UTF-8")));
  if (file->error_number == 0)
    {
      g_variant_builder_add (files, "{sv}", "mode", g_variant_new_uint32 (file->info.st_mode & 07777));
      g_variant_builder_add (files, "{sv}", "owner", g_variant_new_string (find_owner (owners, file->info.st_uid)));
      g_variant_builder_add (files, "{sv}", "size", g_variant_new_uint64 ((guint64) file->info.st_size));
    }
  g_variant_builder_close (files);
}

static GPtrArray *
read_directory (DIR      *directory,
                gboolean *is_cut)
{
  GPtrArray *found = g_ptr_array_new_with_free_func (file_free);
  const struct dirent *entry;

  *is_cut = FALSE;
  while (!*is_cut && (entry = readdir (directory)) != NULL)
    {
      if (g_str_equal (entry->d_name, ".") || g_str_equal (entry->d_name, ".."))
        continue;
      *is_cut = found->len == MAX_FILES;
      if (!*is_cut)
        g_ptr_array_add (found, look_at (dirfd (directory), entry->d_name));
    }
  g_ptr_array_sort (found, compare);
  return found;
}

/**
 * cluster_resource_list_files:
 * @input: `directory` (s): an absolute path
 * @output: (out): `files` (aa{sv}), directories first, each with `name`, `kind` (`directory`, `file` or `other`),
 *   `mode`, `owner`, `size` and, if it cannot be used, `problem`; `cut` (b) if the list is truncated
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT if the path is not absolute; %CLUSTER_ERROR_FAILED if the directory
 *   cannot be read
 *
 * Implements the control command `browse` of a resource type, which lets users choose a file on this node. It
 * returns names and permissions but no contents, and runs with the privileges of the resource monitor. For this
 * reason, the service requires org.cluster.configure for `browse`, which already allows running any program.
 *
 * Returns: %CLUSTER_RESOURCE_DONE or %CLUSTER_RESOURCE_FAILED
 */
ClusterResourceResult
cluster_resource_list_files (GVariant  *input,
                             GVariant **output,
                             GError   **error)
{
  g_auto(GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GHashTable) owners = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr(GPtrArray) found = NULL;
  const char *path = "";
  gboolean is_cut;
  DIR *directory;

  g_variant_lookup (input, "directory", "&s", &path);
  if (!g_path_is_absolute (path))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%.256s' is not an absolute path"), path);
      return CLUSTER_RESOURCE_FAILED;
    }
  directory = opendir (path);
  if (directory == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot read directory '%.256s' on this node: %s"), path, g_strerror (errno));
      return CLUSTER_RESOURCE_FAILED;
    }
  found = read_directory (directory, &is_cut);
  closedir (directory);
  for (guint i = 0; i < found->len; i++)
    add_file (&files, owners, found->pdata[i]);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'files': <%*>, 'cut': <%b>}", g_variant_builder_end (&files), is_cut));
  return CLUSTER_RESOURCE_DONE;
}
