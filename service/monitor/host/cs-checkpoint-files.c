/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <grp.h>
#include <inttypes.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-checkpoint-files.h"

gboolean
cs_checkpoint_fail (GError     **error,
                    const char  *path,
                    const char  *cause)
{
  g_autofree char *shown = g_utf8_make_valid (path, -1);

  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", shown, cause);
  return FALSE;
}

static gboolean
fail_to_find (GError     **error,
              const char  *path)
{
  int number = errno;

  cs_checkpoint_fail (error, path, g_strerror (number));
  if (error != NULL && number == ENOENT)
    (*error)->code = CLUSTER_ERROR_NOT_FOUND;
  return FALSE;
}

gboolean
cs_checkpoint_check_directory (const char         *path,
                               const struct stat  *info,
                               GError            **error)
{
  if (!S_ISDIR (info->st_mode))
    return cs_checkpoint_fail (error, path, _("this component of the checkpoint path is not a directory; use a path without symbolic links"));
  if ((info->st_uid != 0 && info->st_uid != geteuid ()) || (info->st_mode & 0022) != 0)
    return cs_checkpoint_fail (error, path, _("other users can modify this directory; if it holds configuration, make root its owner and run chmod go-w, but if a service writes its data there, remove the checkpoint and use a shared disk"));
  return TRUE;
}

/* Checks every directory above @path. With @create, missing ones are created. */
gboolean
cs_checkpoint_check_parents (const char  *path,
                             gboolean     create,
                             GError     **error)
{
  for (const char *end = strchr (path + 1, '/'); end != NULL; end = strchr (end + 1, '/'))
    {
      g_autofree char *folder = g_strndup (path, end - path);
      struct stat info;

      if (create && g_mkdir (folder, 0755) != 0 && errno != EEXIST)
        return cs_checkpoint_fail (error, folder, g_strerror (errno));
      if (lstat (folder, &info) != 0)
        return fail_to_find (error, folder);
      if (!cs_checkpoint_check_directory (folder, &info, error))
        return FALSE;
    }
  return TRUE;
}

/* Whether a directory entry is a temporary file or backup of an editor, a package manager, Ansible or certbot, or a copy that the cluster made. */
gboolean
cs_checkpoint_files_is_ignored (const char *name)
{
  static const char *const patterns[] = {
    "*~", "#*#", ".*.sw[a-px]", ".#*", "*.dpkg-*", "*.ucf-*", "*.rpmnew", "*.rpmsave", "*.rpmorig",
    ".ansible_tmp*", ".certbot.lock", ".*.before-cluster*", ".cluster-new-*",
  };

  for (guint i = 0; i < G_N_ELEMENTS (patterns); i++)
    if (fnmatch (patterns[i], name, 0) == 0)
      return TRUE;
  return FALSE;
}

static int
compare_names (gconstpointer a,
               gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

/* Called for each entry, starting with the checkpoint itself. A directory comes before its contents. */
typedef gboolean (*Visit) (const char *path, const char *name, const struct stat *info, gpointer user_data, GError **error);

static gboolean
visit (const char  *top,
       const char  *name,
       guint       *count,
       Visit        function,
       gpointer     user_data,
       GError     **error)
{
  g_autofree char *path = *name != '\0' ? g_build_filename (top, name, NULL) : g_strdup (top);
  g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GDir) folder = NULL;
  const char *entry;
  struct stat info;

  if (lstat (path, &info) != 0)
    return (errno == ENOENT && *name != '\0') || fail_to_find (error, path);
  if (!S_ISREG (info.st_mode) && !S_ISDIR (info.st_mode) && !S_ISLNK (info.st_mode)) /* such as an application's socket */
    return *name != '\0' || cs_checkpoint_fail (error, path, _("a checkpoint must be a regular file or a directory"));
  if (++*count > CS_CHECKPOINT_FILES_MAX)
    return cs_checkpoint_fail (error, top, _("the checkpoint has more than the limit of 10,000 files; put larger data on shared storage"));
  if (!g_utf8_validate (name, -1, NULL))
    return cs_checkpoint_fail (error, path, _("the name is not valid UTF-8"));
  if ((S_ISDIR (info.st_mode) && !cs_checkpoint_check_directory (path, &info, error)) || !function (path, name, &info, user_data, error))
    return FALSE;
  if (!S_ISDIR (info.st_mode))
    return TRUE;
  folder = g_dir_open (path, 0, error);
  while (folder != NULL && (entry = g_dir_read_name (folder)) != NULL)
    if (!cs_checkpoint_files_is_ignored (entry))
      g_ptr_array_add (names, *name != '\0' ? g_build_filename (name, entry, NULL) : g_strdup (entry));
  g_ptr_array_sort (names, compare_names);
  for (guint i = 0; folder != NULL && i < names->len; i++)
    if (!visit (top, names->pdata[i], count, function, user_data, error))
      return FALSE;
  return folder != NULL;
}

static gboolean
note_look (const char         *path,
           const char         *name,
           const struct stat  *info,
           gpointer            user_data,
           GError            **error)
{
  g_string_append_printf (user_data, "%s\n%u %u %u %" PRIu64 " %" PRId64 " %" PRId64 ".%09ld %" PRId64 ".%09ld\n", name, info->st_mode, info->st_uid, info->st_gid,
                          (guint64) info->st_ino, (gint64) info->st_size, (gint64) info->st_mtim.tv_sec, info->st_mtim.tv_nsec, (gint64) info->st_ctim.tv_sec,
                          info->st_ctim.tv_nsec);
  return TRUE;
}

/**
 * cs_checkpoint_files_look:
 * @path: of a checkpoint
 * @error: it cannot be read
 *
 * Returns: (transfer full) (nullable): a text that is another one when anything in it was changed
 */
char *
cs_checkpoint_files_look (const char  *path,
                          GError     **error)
{
  g_autoptr(GString) text = g_string_new (NULL);
  guint count = 0;

  if (!cs_checkpoint_check_parents (path, FALSE, error) || !visit (path, "", &count, note_look, text, error))
    return NULL;
  return g_string_free (g_steal_pointer (&text), FALSE);
}

char *
cs_checkpoint_name_user (uid_t uid)
{
  char buffer[4096];
  struct passwd entry, *found = NULL;

  return getpwuid_r (uid, &entry, buffer, sizeof buffer, &found) == 0 && found != NULL ? g_strdup (entry.pw_name) : g_strdup_printf ("%u", uid);
}

char *
cs_checkpoint_name_group (gid_t gid)
{
  char buffer[16384];
  struct group entry, *found = NULL;

  return getgrgid_r (gid, &entry, buffer, sizeof buffer, &found) == 0 && found != NULL ? g_strdup (entry.gr_name) : g_strdup_printf ("%u", gid);
}

typedef struct
{
  GVariantBuilder files;
  gsize size;
  uid_t uid; /* of the previous entry */
  gid_t gid;
  char *owner;
  char *group;
} Reading;

static gboolean
read_content (const char  *path,
              gsize        limit,
              GByteArray  *content,
              GError     **error)
{
  int fd = open (path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  guint8 buffer[65536];
  gssize n = fd >= 0 ? 1 : -1;

  while (n > 0 && content->len <= limit)
    {
      n = read (fd, buffer, sizeof buffer);
      if (n > 0)
        g_byte_array_append (content, buffer, n);
    }
  if (n < 0)
    cs_checkpoint_fail (error, path, g_strerror (errno));
  if (fd >= 0)
    close (fd);
  return n >= 0;
}

static gboolean
read_link (const char  *path,
           GByteArray  *content,
           GError     **error)
{
  char target[PATH_MAX];
  gssize n = readlink (path, target, sizeof target);

  if (n < 0)
    return cs_checkpoint_fail (error, path, g_strerror (errno));
  g_byte_array_append (content, (const guint8 *) target, n);
  return TRUE;
}

static gboolean
note_file (const char         *path,
           const char         *name,
           const struct stat  *info,
           gpointer            user_data,
           GError            **error)
{
  Reading *reading = user_data;
  g_autoptr(GByteArray) content = g_byte_array_new ();

  if (reading->owner == NULL || reading->uid != info->st_uid || reading->gid != info->st_gid)
    {
      g_free (reading->owner);
      g_free (reading->group);
      reading->owner = cs_checkpoint_name_user (reading->uid = info->st_uid);
      reading->group = cs_checkpoint_name_group (reading->gid = info->st_gid);
    }
  if ((S_ISREG (info->st_mode) && !read_content (path, CS_CHECKPOINT_BYTES_MAX, content, error)) || (S_ISLNK (info->st_mode) && !read_link (path, content, error)))
    return FALSE;
  reading->size += content->len + strlen (name) + strlen (reading->owner) + strlen (reading->group) + 32;
  if (reading->size > CS_CHECKPOINT_BYTES_MAX)
    return cs_checkpoint_fail (error, path, _("the checkpoint is larger than the limit of 16 MiB; put larger data on shared storage"));
  g_variant_builder_add (&reading->files, "(suss@ay)", name, info->st_mode, reading->owner, reading->group,
                         g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, content->data, content->len, 1));
  return TRUE;
}

/**
 * cs_checkpoint_files_read:
 * @path: of a checkpoint
 * @error: %CLUSTER_ERROR_NOT_FOUND if @path does not exist
 *
 * Returns: (transfer full) (nullable): %CS_CHECKPOINT_FILES_TYPE
 */
GVariant *
cs_checkpoint_files_read (const char  *path,
                          GError     **error)
{
  Reading reading = { .size = 0 };
  GVariant *files = NULL;
  guint count = 0;

  g_variant_builder_init (&reading.files, G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  if (cs_checkpoint_check_parents (path, FALSE, error) && visit (path, "", &count, note_file, &reading, error))
    files = g_variant_ref_sink (g_variant_builder_end (&reading.files));
  else
    g_variant_builder_clear (&reading.files);
  g_free (reading.owner);
  g_free (reading.group);
  return files;
}

/* Returns: (transfer full): the files of a path that does not exist */
GVariant *
cs_checkpoint_files_new_empty (void)
{
  return g_variant_ref_sink (g_variant_new (CS_CHECKPOINT_FILES_TYPE, NULL));
}

/* Compares two lists of files or two entries. g_variant_equal() would print every byte of both. */
gboolean
cs_checkpoint_files_equal (GVariant *first,
                           GVariant *second)
{
  g_autoptr(GBytes) a = g_variant_get_data_as_bytes (first), b = g_variant_get_data_as_bytes (second);

  return g_bytes_equal (a, b);
}
