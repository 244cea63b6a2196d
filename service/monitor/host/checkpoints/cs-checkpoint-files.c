/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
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

  /* fnmatch() is slow, and every poll asks for every name. Each pattern needs one of these. */
  if (*name != '.' && strpbrk (name, "~#") == NULL && strstr (name, ".dpkg-") == NULL && strstr (name, ".ucf-") == NULL && strstr (name, ".rpm") == NULL)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (patterns); i++)
    if (fnmatch (patterns[i], name, 0) == 0)
      return TRUE;
  return FALSE;
}

typedef struct
{
  const char *path;
  const char *name; /* below the checkpoint */
  int folder;       /* with @base, the short way to it */
  const char *base;
  struct stat info;
} Entry;

/* Called for each entry, starting with the checkpoint itself. A directory comes before its contents. */
typedef gboolean (*Visit) (const Entry *entry, gpointer user_data, GError **error);

typedef struct
{
  const char *top;
  GString *path; /* of the entry that is visited */
  guint count;
  Visit function;
  gpointer user_data;
} Walk;

static gboolean visit (Walk *walk, int folder, const char *base, GError **error);

static gboolean
visit_contents (Walk         *walk,
                const Entry  *directory,
                GError      **error)
{
  g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  int fd = openat (directory->folder, directory->base, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  DIR *folder = fd >= 0 ? fdopendir (fd) : NULL;
  gsize length = walk->path->len;
  const struct dirent *found;
  gboolean ok;

  while (folder != NULL && (errno = 0, found = readdir (folder)) != NULL)
    if (!g_str_equal (found->d_name, ".") && !g_str_equal (found->d_name, "..") && !cs_checkpoint_files_is_ignored (found->d_name))
      g_ptr_array_add (names, g_strdup (found->d_name));
  ok = errno == 0;
  if (!ok)
    {
      int number = errno;

      g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (number), "%s: %s", directory->path, g_strerror (number));
    }
  g_ptr_array_sort (names, cluster_compare_strings);
  for (guint i = 0; ok && i < names->len; i++)
    {
      g_string_append (g_string_append_c (g_string_truncate (walk->path, length), '/'), names->pdata[i]);
      ok = visit (walk, fd, names->pdata[i], error);
    }
  if (folder != NULL)
    closedir (folder);
  else if (fd >= 0)
    close (fd);
  return ok;
}

static gboolean
visit (Walk        *walk,
       int          folder,
       const char  *base,
       GError     **error)
{
  const char *path = walk->path->str;
  gboolean is_top = folder == AT_FDCWD;
  Entry entry = { path, is_top ? "" : path + strlen (walk->top) + 1, folder, base };
  mode_t mode;

  if (walk->path->len >= PATH_MAX) /* no other node could write it */
    return cs_checkpoint_fail (error, path, g_strerror (ENAMETOOLONG));
  if (fstatat (folder, base, &entry.info, AT_SYMLINK_NOFOLLOW) != 0)
    return (errno == ENOENT && !is_top) || fail_to_find (error, path);
  mode = entry.info.st_mode;
  if (!S_ISREG (mode) && !S_ISDIR (mode) && !S_ISLNK (mode)) /* such as an application's socket */
    return !is_top || cs_checkpoint_fail (error, path, _("a checkpoint must be a regular file or a directory"));
  if (++walk->count > CS_CHECKPOINT_FILES_MAX)
    return cs_checkpoint_fail (error, walk->top, _("the checkpoint has more than the limit of 10,000 files; put larger data on shared storage"));
  if (!is_top && !g_utf8_validate (base, -1, NULL))
    return cs_checkpoint_fail (error, path, _("the name is not valid UTF-8"));
  if ((S_ISDIR (mode) && !cs_checkpoint_check_directory (path, &entry.info, error)) || !walk->function (&entry, walk->user_data, error))
    return FALSE;
  return !S_ISDIR (mode) || visit_contents (walk, &entry, error);
}

static gboolean
visit_all (const char  *top,
           Visit        function,
           gpointer     user_data,
           GError     **error)
{
  g_autoptr(GString) path = g_string_new (top);
  Walk walk = { top, path, 0, function, user_data };

  return cs_checkpoint_check_parents (top, FALSE, error) && visit (&walk, AT_FDCWD, top, error);
}

/* The digits are written backward and by hand, because printf() would take as long as the system call. */
static gboolean
note_look (const Entry  *entry,
           gpointer      user_data,
           GError      **error)
{
  const struct stat *info = &entry->info;
  const guint64 numbers[] = { info->st_mode, info->st_uid, info->st_gid, info->st_ino, info->st_size,
                              info->st_mtim.tv_sec, info->st_mtim.tv_nsec, info->st_ctim.tv_sec, info->st_ctim.tv_nsec };
  char text[G_N_ELEMENTS (numbers) * 17], *end = text;

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    {
      *end++ = '\n';
      for (guint64 rest = numbers[i]; rest != 0; rest >>= 4)
        *end++ = "0123456789abcdef"[rest & 15];
    }
  g_string_append_c (g_string_append_len (g_string_append (user_data, entry->name), text, end - text), '\n');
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

  if (!visit_all (path, note_look, text, error))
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
  GString *look;
  gsize size;
  uid_t uid; /* of the previous entry */
  gid_t gid;
  char *owner;
  char *group;
} Reading;

static gboolean
read_content (const Entry  *entry,
              gsize         limit,
              GByteArray   *content,
              GError      **error)
{
  int fd = openat (entry->folder, entry->base, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  guint8 buffer[65536];
  gssize n = fd >= 0 ? 1 : -1;

  while (n > 0 && content->len <= limit)
    {
      n = read (fd, buffer, sizeof buffer);
      if (n > 0)
        g_byte_array_append (content, buffer, n);
    }
  if (n < 0)
    cs_checkpoint_fail (error, entry->path, g_strerror (errno));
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
note_file (const Entry  *entry,
           gpointer      user_data,
           GError      **error)
{
  const char *path = entry->path, *name = entry->name;
  const struct stat *info = &entry->info;
  Reading *reading = user_data;
  g_autoptr(GByteArray) content = g_byte_array_new ();
  g_autoptr(GBytes) bytes = NULL;

  note_look (entry, reading->look, NULL);
  if (reading->owner == NULL || reading->uid != info->st_uid || reading->gid != info->st_gid)
    {
      g_free (reading->owner);
      g_free (reading->group);
      reading->owner = cs_checkpoint_name_user (reading->uid = info->st_uid);
      reading->group = cs_checkpoint_name_group (reading->gid = info->st_gid);
    }
  if ((S_ISREG (info->st_mode) && !read_content (entry, CS_CHECKPOINT_BYTES_MAX, content, error)) || (S_ISLNK (info->st_mode) && !read_link (path, content, error)))
    return FALSE;
  reading->size += content->len + strlen (name) + strlen (reading->owner) + strlen (reading->group) + 32;
  if (reading->size > CS_CHECKPOINT_BYTES_MAX)
    return cs_checkpoint_fail (error, path, _("the checkpoint is larger than the limit of 16 MiB; put larger data on shared storage"));
  /* In a list that is not trusted, GLib checks all earlier entries at each access. */
  bytes = g_byte_array_free_to_bytes (g_steal_pointer (&content));
  g_variant_builder_add (&reading->files, "(suss@ay)", name, info->st_mode, reading->owner, reading->group,
                         g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, bytes, TRUE));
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
  g_autofree char *look = NULL;

  return cs_checkpoint_files_read_and_look (path, &look, error);
}

/* On success, it also sets @look as cs_checkpoint_files_look() would have just before each file was read. */
GVariant *
cs_checkpoint_files_read_and_look (const char  *path,
                                   char       **look,
                                   GError     **error)
{
  Reading reading = { .look = g_string_new (NULL) };
  GVariant *files = NULL;

  g_variant_builder_init (&reading.files, G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  if (visit_all (path, note_file, &reading, error))
    files = g_variant_ref_sink (g_variant_builder_end (&reading.files));
  else
    g_variant_builder_clear (&reading.files);
  if (files != NULL)
    g_variant_get_data (files); /* one block in place of six for each file */
  *look = g_string_free (reading.look, files == NULL);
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
