/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-checkpoint-files.h"

#define PERMISSIONS 07777

gboolean
cs_checkpoint_find_owner (const char *path,
                          const char *owner,
                          const char *group,
                          uid_t *uid,
                          gid_t *gid,
                          GError **error)
{
  char buffer[16384];
  struct passwd user, *found_user = NULL;
  struct group entry, *found_group = NULL;
  guint64 number;

  if (getpwnam_r (owner, &user, buffer, sizeof buffer, &found_user) == 0 && found_user != NULL)
    *uid = user.pw_uid;
  else if (g_ascii_string_to_unsigned (owner, 10, 0, G_MAXUINT32 - 1, &number, NULL))
    *uid = number;
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("%s: its owner, user “%s”, does not exist on this node; create the same users on every node"),
                   path, owner);
      return FALSE;
    }
  if (getgrnam_r (group, &entry, buffer, sizeof buffer, &found_group) == 0 && found_group != NULL)
    *gid = entry.gr_gid;
  else if (g_ascii_string_to_unsigned (group, 10, 0, G_MAXUINT32 - 1, &number, NULL))
    *gid = number;
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _ ("%s: its group “%s” does not exist on this node; create the same groups on every node"), path,
                   group);
      return FALSE;
    }
  return TRUE;
}

static gboolean
write_all (int fd, const guint8 *data, gsize size)
{
  while (size > 0)
    {
      gssize n = write (fd, data, size);

      if (n < 0 && errno != EINTR)
        return FALSE;
      if (n > 0)
        {
          data += n;
          size -= n;
        }
    }
  return TRUE;
}

/* Creates a file or a link at the unused path @path. On failure, errno is set. */
static gboolean
create (const char *path, guint mode, uid_t uid, gid_t gid, GVariant *content)
{
  gsize size;
  const guint8 *data = g_variant_get_fixed_array (content, &size, 1);
  g_autofree char *target = S_ISLNK (mode) ? g_strndup ((const char *) data, size) : NULL;
  gboolean ok;
  int fd;

  if (S_ISLNK (mode))
    return symlink (target != NULL ? target : "", path) == 0 && lchown (path, uid, gid) == 0;
  fd = open (path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
  if (fd < 0)
    return FALSE;
  ok =
    write_all (fd, data, size) && fchown (fd, uid, gid) == 0 && fchmod (fd, mode & PERMISSIONS) == 0 && fsync (fd) == 0;
  return close (fd) == 0 && ok;
}

/* Fails with a conflict if a file or link at @path is not the entry @before (nullable), which was read a moment ago. */
static gboolean
check_entry (const char *path, GVariant *before, GError **error)
{
  g_autoptr (GVariant) files = NULL, content = NULL, old_content = NULL;
  struct stat info;

  if (lstat (path, &info) != 0 || !(S_ISREG (info.st_mode) || S_ISLNK (info.st_mode)))
    return TRUE;
  files = before != NULL ? cs_checkpoint_files_read (path, NULL) : NULL;
  if (files != NULL)
    {
      g_variant_get_child (files, 0, "(suss@ay)", NULL, NULL, NULL, NULL, &content);
      old_content = g_variant_get_child_value (before, 4);
      if (cs_checkpoint_files_equal (content, old_content))
        return TRUE;
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("%s is being changed; try again"), path);
  return FALSE;
}

/* Replaces @path atomically, unless @is_checked and it is no longer @before. The temporary file is hidden, so that an
 * application's wildcard does not include it. */
static gboolean
write_file (const char *path,
            guint mode,
            uid_t uid,
            gid_t gid,
            GVariant *content,
            gboolean is_checked,
            GVariant *before,
            GError **error)
{
  const char *name = strrchr (path, '/') + 1;
  g_autofree char *new_path = g_strdup_printf ("%.*s.cluster-new-%08x", (int) (name - path), path, g_str_hash (name));
  gboolean ok;

  g_unlink (new_path);
  ok = (create (new_path, mode, uid, gid, content) || cs_checkpoint_fail (error, path, g_strerror (errno)))
       && (!is_checked || check_entry (path, before, error))
       && (rename (new_path, path) == 0 || cs_checkpoint_fail (error, path, g_strerror (errno)));
  if (!ok)
    g_unlink (new_path);
  return ok;
}

static gboolean
write_directory (const char *path, guint mode, uid_t uid, gid_t gid, GError **error)
{
  struct stat info = { .st_mode = mode, .st_uid = uid };

  if (!cs_checkpoint_check_directory (path, &info, error))
    return FALSE;
  if (g_mkdir (path, 0700) != 0 && errno != EEXIST)
    return cs_checkpoint_fail (error, path, g_strerror (errno));
  if (lstat (path, &info) != 0 || !S_ISDIR (info.st_mode))
    return cs_checkpoint_fail (error, path,
                               _ ("cannot restore a directory here because a file of another type is in the way"));
  if (lchown (path, uid, gid) != 0 || g_chmod (path, mode & PERMISSIONS) != 0)
    return cs_checkpoint_fail (error, path, g_strerror (errno));
  return TRUE;
}

/* Writes a file or a link. The caller answers for the directories that lead to @path. */
gboolean
cs_checkpoint_write_leaf (const char *path, GVariant *entry, GError **error)
{
  g_autoptr (GVariant) content = NULL;
  const char *owner, *group;
  guint mode;
  uid_t uid;
  gid_t gid;

  g_variant_get (entry, "(&su&s&s@ay)", NULL, &mode, &owner, &group, &content);
  return cs_checkpoint_find_owner (path, owner, group, &uid, &gid, error)
         && write_file (path, mode, uid, gid, content, FALSE, NULL, error);
}

static gboolean
write_entry (const char *top, GVariant *entry, GVariant *before, GError **error)
{
  g_autofree char *path = NULL;
  g_autoptr (GVariant) content = NULL;
  const char *name, *owner, *group;
  guint mode;
  uid_t uid;
  gid_t gid;

  g_variant_get (entry, "(&su&s&s@ay)", &name, &mode, &owner, &group, &content);
  path = g_build_filename (top, name, NULL);
  if (!cs_checkpoint_check_parents (path, FALSE, error)
      || !cs_checkpoint_find_owner (path, owner, group, &uid, &gid, error))
    return FALSE;
  return S_ISDIR (mode) ? write_directory (path, mode, uid, gid, error)
                        : write_file (path, mode, uid, gid, content, TRUE, before, error);
}

/* Whether every name is unique and lies in a directory that comes earlier in @files. No entry then leads through a
 * link. */
gboolean
cs_checkpoint_files_is_tree (GVariant *files)
{
  g_autoptr (GHashTable) modes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      g_autofree char *name = NULL, *parent = NULL;
      const char *slash, *base;
      guint mode;

      g_variant_get_child (files, i, "(suss@ay)", &name, &mode, NULL, NULL, NULL);
      slash = strrchr (name, '/');
      base = slash != NULL ? slash + 1 : name;
      parent = g_strndup (name, slash != NULL ? slash - name : 0);
      if (i == 0 ? *name != '\0'
                 : (*name == '/' || *base == '\0' || g_str_equal (base, ".") || g_str_equal (base, "..")
                    || !S_ISDIR (GPOINTER_TO_UINT (g_hash_table_lookup (modes, parent)))))
        return FALSE;
      if (!g_hash_table_insert (modes, g_steal_pointer (&name), GUINT_TO_POINTER (mode)))
        return FALSE;
    }
  return TRUE;
}

static gboolean
has_ignored_part (const char *name)
{
  g_autofree char *parts = g_strdup (name);
  char *rest = parts;

  while (rest != NULL)
    if (cs_checkpoint_files_is_ignored (strsep (&rest, "/")))
      return TRUE;
  return FALSE;
}

/* The text is valid until @entry, or the list that holds it, is serialized or freed. */
static const char *
get_text (GVariant *entry, gsize field)
{
  g_autoptr (GVariant) text = g_variant_get_child_value (entry, field);

  return g_variant_get_string (text, NULL);
}

/* Returns @files as this node would read them after writing them, because a numeric owner may have a name here and an
 * earlier release saved files that are now ignored. That is usually @files itself. Fails if an owner does not exist. */
GVariant *
cs_checkpoint_files_localize (const char *path, GVariant *files, GError **error)
{
  g_autoptr (GPtrArray) local = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  g_autofree char *local_owner = NULL, *local_group = NULL;
  const char *name, *owner, *group, *last_owner = NULL, *last_group = NULL;
  gboolean is_same = TRUE;

  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (files, i), content = NULL;
      guint mode;

      name = get_text (entry, 0);
      owner = get_text (entry, 2);
      group = get_text (entry, 3);
      if (has_ignored_part (name))
        continue;
      if (g_strcmp0 (owner, last_owner) != 0 || g_strcmp0 (group, last_group) != 0)
        {
          g_autofree char *place = g_build_filename (path, name, NULL);
          uid_t uid;
          gid_t gid;

          if (!cs_checkpoint_find_owner (place, last_owner = owner, last_group = group, &uid, &gid, error))
            return NULL;
          g_free (local_owner);
          g_free (local_group);
          local_owner = cs_checkpoint_name_user (uid);
          local_group = cs_checkpoint_name_group (gid);
        }
      if (g_strcmp0 (owner, local_owner) == 0 && g_strcmp0 (group, local_group) == 0)
        {
          g_ptr_array_add (local, g_steal_pointer (&entry));
          continue;
        }
      is_same = FALSE;
      g_variant_get (entry, "(suss@ay)", NULL, &mode, NULL, NULL, &content);
      g_ptr_array_add (local,
                       g_variant_ref_sink (g_variant_new ("(suss@ay)", name, mode, local_owner, local_group, content)));
    }
  if (is_same && local->len == g_variant_n_children (files))
    return g_variant_ref (files);
  return g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE ("(sussay)"), (GVariant **) local->pdata, local->len));
}

/* Returns a table from each name to its entry. */
static GHashTable *
index_entries (GVariant *files)
{
  GHashTable *entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      GVariant *entry = g_variant_get_child_value (files, i);
      char *name;

      g_variant_get_child (entry, 0, "s", &name);
      g_hash_table_insert (entries, name, entry);
    }
  return entries;
}

static gboolean
is_directory (GVariant *entry)
{
  guint mode;

  g_variant_get_child (entry, 1, "u", &mode);
  return S_ISDIR (mode);
}

/* Removes the entries of @present that @wanted lacks. With @is_early, only those that are in the way of an entry. */
static gboolean
remove_entries (const char *top, GVariant *present, GHashTable *wanted, gboolean is_early, GError **error)
{
  for (gsize i = g_variant_n_children (present); i-- > 0;)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (present, i);
      g_autofree char *name = NULL, *path = NULL;
      GVariant *nearest;
      gboolean is_wanted, is_in_the_way;

      g_variant_get_child (entry, 0, "s", &name);
      path = g_build_filename (top, name, NULL);
      is_wanted = g_hash_table_contains (wanted, name);
      while ((nearest = g_hash_table_lookup (wanted, name)) == NULL && *name != '\0')
        *(strrchr (name, '/') != NULL ? strrchr (name, '/') : name) = '\0';
      is_in_the_way = nearest != NULL && is_directory (nearest) != (is_wanted ? is_directory (entry) : TRUE);
      if (is_early ? !is_in_the_way : is_in_the_way || is_wanted)
        continue;
      if (!check_entry (path, entry, error))
        return FALSE;
      /* A directory stays if it holds an ignored file. */
      if (g_remove (path) != 0 && errno != ENOENT && errno != ENOTEMPTY)
        return cs_checkpoint_fail (error, path, g_strerror (errno));
    }
  return TRUE;
}

/* Changes @path from @present, as cs_checkpoint_files_read() has just returned it, to @files. Equal entries are not
 * touched. */
gboolean
cs_checkpoint_files_update (const char *path, GVariant *present, GVariant *files, GError **error)
{
  g_autoptr (GHashTable) old = index_entries (present), wanted = index_entries (files);

  if (!cs_checkpoint_files_is_tree (files))
    return cs_checkpoint_fail (error, path, _ ("invalid file name in the checkpoint"));
  if (!cs_checkpoint_check_parents (path, TRUE, error) || !remove_entries (path, present, wanted, TRUE, error))
    return FALSE;
  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (files, i);
      g_autofree char *name = NULL;
      GVariant *before;

      g_variant_get_child (entry, 0, "s", &name);
      before = g_hash_table_lookup (old, name);
      if ((before == NULL || !cs_checkpoint_files_equal (before, entry)) && !write_entry (path, entry, before, error))
        return FALSE;
    }
  return remove_entries (path, present, wanted, FALSE, error);
}

/* Makes @path equal to @files: contents, owners and permissions. Other entries of a directory are removed. */
gboolean
cs_checkpoint_files_write (const char *path, GVariant *files, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autoptr (GVariant) present = cs_checkpoint_files_read (path, &problem);

  if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    present = cs_checkpoint_files_new_empty ();
  if (present != NULL)
    return cs_checkpoint_files_update (path, present, files, error);
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

static char *
build_first_copy_path (const char *path)
{
  const char *name = strrchr (path, '/') + 1;

  return g_strdup_printf ("%.*s.%s.before-cluster", (int) (name - path), path, name);
}

/* Returns an unused path for a copy of @path; see cs_checkpoint_files_keep_copy(). */
static char *
choose_copy_path (const char *path, const char *directory)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *first = build_first_copy_path (path), *time = g_date_time_format (now, "%Y%m%d-%H%M%S");
  struct stat info;

  if (directory == NULL && lstat (first, &info) != 0)
    return g_steal_pointer (&first);
  for (guint i = 0;; i++)
    {
      g_autofree char *stamp = i == 0 ? g_strdup (time) : g_strdup_printf ("%s.%u", time, i);
      g_autofree char *copy =
        directory != NULL ? g_build_filename (directory, stamp, path, NULL) : g_strconcat (first, "-", stamp, NULL);

      if (lstat (copy, &info) != 0)
        return g_steal_pointer (&copy);
    }
}

/**
 * cs_checkpoint_files_keep_copy:
 * @path: a file, link or directory
 * @directory: (nullable): the copy is DIRECTORY/TIME/PATH, and only this user may enter @directory. With %NULL, it is
 *   `.NAME.before-cluster` or `.NAME.before-cluster-TIME` beside @path, behind the same permissions
 * @error: why no complete copy was made
 *
 * Returns: (nullable): the path of the copy
 */
char *
cs_checkpoint_files_keep_copy (const char *path, const char *directory, GError **error)
{
  g_autoptr (GVariant) files = cs_checkpoint_files_read (path, error);
  g_autofree char *copy = choose_copy_path (path, directory), *first = build_first_copy_path (path);
  g_autofree char *unfinished = g_strconcat (directory != NULL ? copy : first, "~", NULL);

  if (files == NULL || (directory != NULL && !cs_checkpoint_check_parents (directory, TRUE, error))
      || (directory != NULL && !write_directory (directory, S_IFDIR | 0700, geteuid (), getegid (), error))
      || !cs_checkpoint_files_write (unfinished, files, error))
    return NULL;
  if (rename (unfinished, copy) == 0)
    return g_steal_pointer (&copy);
  cs_checkpoint_fail (error, copy, g_strerror (errno));
  return NULL;
}

/* Like cs_checkpoint_files_keep_copy(), but renames @path. This also works for a tree that cannot be read. */
char *
cs_checkpoint_files_set_aside (const char *path, GError **error)
{
  g_autofree char *copy = choose_copy_path (path, NULL);

  if (!cs_checkpoint_check_parents (path, FALSE, error))
    return NULL;
  if (rename (path, copy) == 0)
    return g_steal_pointer (&copy);
  cs_checkpoint_fail (error, path, g_strerror (errno));
  return NULL;
}
