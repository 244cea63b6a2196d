/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-checkpoint-files.h"
#include "cs-configuration-copy.h"
#include "cs-file-notes.h"

/*
 * Copies single files, links and directories between nodes, as entries of CS_CHECKPOINT_FILES_TYPE with absolute names.
 * Unlike a checkpoint, such a directory may belong to the application's user, who could swap it for a link at any
 * moment. So each access goes through a descriptor of the parent, which is opened without following any link.
 */

#define TOTAL_MAX ((gsize) 8 * 1024 * 1024)

typedef struct
{
  int fd;
  char *path; /* of the entry, through @fd */
} Place;

static void
place_clear (Place *self)
{
  if (self->fd >= 0)
    close (self->fd);
  g_free (self->path);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Place, place_clear)

static gboolean
fail (GError **error, const char *path)
{
  int number = errno;

  cs_checkpoint_fail (error, path, g_strerror (number));
  if (error != NULL && (number == ENOENT || number == ENOTDIR))
    (*error)->code = CLUSTER_ERROR_NOT_FOUND;
  return FALSE;
}

/* With @create, missing parents are created. */
static gboolean
place_open (Place *self, const char *path, gboolean create, GError **error)
{
  g_auto (GStrv) names = g_strsplit (path + 1, "/", -1);
  guint last = g_strv_length (names) - 1;

  self->fd = open ("/", O_PATH | O_CLOEXEC);
  for (guint i = 0; i < last && self->fd >= 0; i++)
    {
      int parent = self->fd;

      if (create)
        mkdirat (parent, names[i], 0755);
      self->fd = openat (parent, names[i], O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
      if (self->fd < 0 && errno == ENOTDIR && create)
        cs_checkpoint_fail (error, path, _ ("a part of this path is a symbolic link or a file, and is not followed"));
      else if (self->fd < 0)
        fail (error, path);
      close (parent);
    }
  self->path = g_strdup_printf ("/proc/self/fd/%d/%s", self->fd, names[last]);
  return self->fd >= 0 || (error != NULL && *error == NULL && fail (error, path));
}

/* Returns one entry. The error is CLUSTER_ERROR_NOT_FOUND if nothing is there. */
GVariant *
cs_configuration_copy_read_entry (const char *path, GError **error)
{
  g_auto (Place) place = { -1 };
  g_autoptr (GBytes) content = NULL;
  g_autofree char *owner = NULL, *group = NULL;
  struct stat info;
  char *target;

  if (!place_open (&place, path, FALSE, error) || (lstat (place.path, &info) != 0 && !fail (error, path)))
    return NULL;
  if (S_ISDIR (info.st_mode))
    content = g_bytes_new (NULL, 0);
  else if (!S_ISLNK (info.st_mode))
    content = cs_configuration_files_read (place.path, TOTAL_MAX);
  else if ((target = g_file_read_link (place.path, NULL)) != NULL)
    content = g_bytes_new_take (target, strlen (target));
  if (content == NULL)
    {
      cs_checkpoint_fail (error, path, _ ("the file cannot be read, or is larger than 8 MiB"));
      return NULL;
    }
  owner = cs_checkpoint_name_user (info.st_uid);
  group = cs_checkpoint_name_group (info.st_gid);
  return g_variant_ref_sink (g_variant_new ("(suss@ay)", path, info.st_mode, owner, group,
                                            g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, content, TRUE)));
}

/* Returns the entries of those @paths that @list covers. */
GVariant *
cs_configuration_copy_read (const CsConfigurationFiles *list, const char *const *paths, GError **error)
{
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  gsize total = 0;

  for (guint i = 0; paths[i] != NULL; i++)
    {
      g_autoptr (GVariant) entry = NULL;

      if (!cs_configuration_files_covers (list, paths[i]))
        continue;
      entry = cs_configuration_copy_read_entry (paths[i], error);
      if (entry == NULL)
        return NULL;
      total += g_variant_get_size (entry);
      if (total > TOTAL_MAX)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                               _ ("the files that differ are larger than 8 MiB in total; copy them with rsync"));
          return NULL;
        }
      g_variant_builder_add_value (&files, entry);
    }
  return g_variant_ref_sink (g_variant_builder_end (&files));
}

/* One change on this node. Either entry is NULL if nothing is there. */
typedef struct
{
  const char *path;
  GVariant *before;
  GVariant *after;
} Change;

static void
clear_change (gpointer data)
{
  g_clear_pointer (&((Change *) data)->before, g_variant_unref);
  g_clear_pointer (&((Change *) data)->after, g_variant_unref);
}

static gboolean
is_directory (GVariant *entry)
{
  guint mode = 0;

  if (entry != NULL)
    g_variant_get_child (entry, 1, "u", &mode);
  return S_ISDIR (mode);
}

static gboolean
write_directory (const Place *place, const char *path, GVariant *entry, GError **error)
{
  const char *owner, *group;
  gboolean is_done;
  guint mode;
  uid_t uid;
  gid_t gid;
  int fd;

  g_variant_get (entry, "(&su&s&s@ay)", NULL, &mode, &owner, &group, NULL);
  if (!cs_checkpoint_find_owner (path, owner, group, &uid, &gid, error))
    return FALSE;
  if (mkdir (place->path, 0700) != 0 && errno != EEXIST)
    return fail (error, path);
  fd = open (place->path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  is_done = (fd >= 0 && fchown (fd, uid, gid) == 0 && fchmod (fd, mode & 07777) == 0) || fail (error, path);
  if (fd >= 0)
    close (fd);
  return is_done;
}

static gboolean
write_entry (const char *path, GVariant *entry, GError **error)
{
  g_auto (Place) place = { -1 };
  g_autoptr (GError) problem = NULL;

  if (!place_open (&place, path, TRUE, error))
    return FALSE;
  if (is_directory (entry))
    return write_directory (&place, path, entry, error);
  if (cs_checkpoint_write_leaf (place.path, entry, &problem))
    return TRUE;
  return cs_checkpoint_fail (error, path, strstr (problem->message, ": ") + 2);
}

static gboolean
remove_entry (const char *path, GError **error)
{
  g_auto (Place) place = { -1 };

  if (!place_open (&place, path, FALSE, error))
    return FALSE;
  if (g_remove (place.path) == 0)
    return TRUE;
  if (errno != ENOTEMPTY)
    return fail (error, path);
  return cs_checkpoint_fail (error, path,
                             _ ("the directory still has files that are not compared; remove it yourself"));
}

/* Returns the directory of the copies, which is "" if no file is replaced. */
static char *
keep_copies (GArray *changes, const char *backups, GError **error)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *time = g_date_time_format (now, "%Y%m%d-%H%M%S");
  g_autofree char *directory = g_strdup_printf ("%s/%s-XXXXXX", backups, time);
  gboolean exists = FALSE;

  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);
      g_autofree char *copy = NULL;

      if (change->before == NULL || is_directory (change->before))
        continue;
      if (!exists && (g_mkdir_with_parents (backups, 0700) != 0 || g_mkdtemp (directory) == NULL))
        {
          fail (error, backups);
          return NULL;
        }
      exists = TRUE;
      copy = g_build_filename (directory, change->path, NULL);
      if (!write_entry (copy, change->before, error))
        return NULL;
    }
  return g_strdup (exists ? directory : "");
}

static GVariant *
find_entry (GVariant *files, const char *path)
{
  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      const char *name;

      g_variant_get_child (files, i, "(&su&s&s@ay)", &name, NULL, NULL, NULL, NULL);
      if (g_str_equal (name, path))
        return g_variant_get_child_value (files, i);
    }
  return NULL;
}

/* Returns NULL unless @entry (nullable) is a regular file. */
static GBytes *
dup_content (GVariant *entry)
{
  g_autoptr (GVariant) data = NULL;
  guint mode = 0;

  if (entry != NULL)
    g_variant_get (entry, "(&su&s&s@ay)", NULL, &mode, NULL, NULL, &data);
  return S_ISREG (mode) ? g_variant_get_data_as_bytes (data) : NULL;
}

/* This node's own settings survive, even if the source lacks their file. */
static void
keep_node_lines (const CsConfigurationFiles *list, Change *change)
{
  g_autoptr (GBytes) own = dup_content (change->before), incoming = dup_content (change->after);
  g_autoptr (GBytes) merged = cs_configuration_files_merge (list, incoming, own);
  const char *owner, *group;
  GVariant *entry;
  guint mode;

  if (merged == NULL || (own == NULL && change->before != NULL)
      || (incoming == NULL && (change->after != NULL || g_bytes_get_size (merged) == 0)))
    return;
  g_variant_get (incoming != NULL ? change->after : change->before, "(&su&s&s@ay)", NULL, &mode, &owner, &group, NULL);
  entry = g_variant_new ("(suss@ay)", change->path, mode, owner, group,
                         g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, merged, TRUE));
  g_clear_pointer (&change->after, g_variant_unref);
  change->after = g_variant_ref_sink (entry);
}

/* Reads what is there, and fails before any change if an owner does not exist here. */
static gboolean
prepare (Change *change, GError **error)
{
  g_autoptr (GError) problem = NULL;
  const char *owner, *group;
  uid_t uid;
  gid_t gid;

  change->before = cs_configuration_copy_read_entry (change->path, &problem);
  if (problem != NULL && problem->code != CLUSTER_ERROR_NOT_FOUND)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (change->after == NULL)
    return TRUE;
  g_variant_get (change->after, "(&su&s&s@ay)", NULL, NULL, &owner, &group, NULL);
  return cs_checkpoint_find_owner (change->path, owner, group, &uid, &gid, error);
}

/* New files come first, so that a failure halfway leaves the application with too many files rather than too few. */
static gboolean
apply (GArray *changes, GError **error)
{
  gboolean must_make_room = FALSE;

  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);

      must_make_room |= change->before != NULL && change->after != NULL
                        && is_directory (change->before) != is_directory (change->after);
    }
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < changes->len; i++)
      {
        gboolean is_removing = (pass == 0) == must_make_room;
        const Change *change = &g_array_index (changes, Change, is_removing ? changes->len - 1 - i : i);
        gboolean must_go = change->before != NULL
                           && (change->after == NULL || is_directory (change->before) != is_directory (change->after));

        if (is_removing ? must_go && !remove_entry (change->path, error)
                        : change->after != NULL && !write_entry (change->path, change->after, error))
          return FALSE;
      }
  return TRUE;
}

/* Adds the time at which @path was edited to the a{sx} @times. */
static void
add_time (GVariantBuilder *times, const char *path)
{
  struct stat info;

  if (lstat (path, &info) == 0)
    g_variant_builder_add (times, "{sx}", path, cs_file_notes_get_edit_ms (&info));
}

/* Returns the input that reverses @changes, or NULL if it would be too large. */
static GVariant *
build_undo (GArray *changes)
{
  g_auto (GVariantBuilder) paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sb)"));
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_auto (GVariantBuilder) times = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{sx}"));
  gsize total = 0;

  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);
      g_autofree char *parent = g_path_get_dirname (change->path);

      g_variant_builder_add (&paths, "(sb)", change->path, change->before != NULL);
      add_time (&times, parent);
      if (change->before == NULL)
        continue;
      add_time (&times, change->path);
      g_variant_builder_add_value (&files, change->before);
      total += g_variant_get_size (change->before);
    }
  if (total > TOTAL_MAX)
    return NULL;
  return g_variant_ref_sink (g_variant_new_parsed ("{'paths': %v, 'files': %v, 'times': %v}",
                                                   g_variant_builder_end (&paths), g_variant_builder_end (&files),
                                                   g_variant_builder_end (&times)));
}

static void
restore_times (const CsConfigurationFiles *list, GVariant *input)
{
  g_autoptr (GVariantIter) iter = NULL;
  const char *path;
  gint64 edited_ms;

  g_variant_lookup (input, "times", "a{sx}", &iter);
  while (iter != NULL && g_variant_iter_next (iter, "{&sx}", &path, &edited_ms))
    {
      g_auto (Place) place = { -1 };

      if (cs_configuration_files_covers (list, path) && place_open (&place, path, FALSE, NULL))
        cs_file_notes_backdate (place.path, edited_ms);
    }
}

/*
 * @input has `paths` (a(sb): sorted, with whether the source has each) and `files` (the source's entries). Copies of
 * the replaced files go below @backups. Returns an a{sv} with `kept` (s), `skipped` (as), and `undo` (a{sv}), which
 * is the input that restores the previous files unless they are too large.
 */
GVariant *
cs_configuration_copy_write (const CsConfigurationFiles *list, GVariant *input, const char *backups, GError **error)
{
  g_autoptr (GVariant) paths = g_variant_lookup_value (input, "paths", G_VARIANT_TYPE ("a(sb)"));
  g_autoptr (GVariant) files = g_variant_lookup_value (input, "files", G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_autoptr (GArray) changes = g_array_new (FALSE, TRUE, sizeof (Change));
  g_auto (GVariantBuilder) skipped = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_auto (GVariantDict) output = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) undo = NULL;
  g_autofree char *kept = NULL;

  g_array_set_clear_func (changes, clear_change);
  for (gsize i = 0; paths != NULL && files != NULL && i < g_variant_n_children (paths); i++)
    {
      Change change = { 0 };
      gboolean is_wanted;

      g_variant_get_child (paths, i, "(&sb)", &change.path, &is_wanted);
      change.after = is_wanted ? find_entry (files, change.path) : NULL;
      if (!cs_configuration_files_covers (list, change.path) || (is_wanted && change.after == NULL))
        {
          g_variant_builder_add (&skipped, "s", change.path);
          clear_change (&change);
          continue;
        }
      g_array_append_val (changes, change);
      if (!prepare (&g_array_index (changes, Change, changes->len - 1), error))
        return NULL;
      keep_node_lines (list, &g_array_index (changes, Change, changes->len - 1));
    }
  kept = keep_copies (changes, backups, error);
  undo = build_undo (changes);
  if (kept != NULL && apply (changes, error))
    {
      restore_times (list, input);
      g_variant_dict_insert (&output, "kept", "s", kept);
      g_variant_dict_insert_value (&output, "skipped", g_variant_builder_end (&skipped));
      if (undo != NULL)
        g_variant_dict_insert_value (&output, "undo", undo);
      return g_variant_ref_sink (g_variant_dict_end (&output));
    }
  if (kept != NULL && *kept != '\0')
    g_prefix_error (error, _ ("stopped halfway, with the previous files in %s: "), kept);
  return NULL;
}
