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
#include "cs-configuration-entry.h"
#include "cs-configuration-files.h"
#include "cs-file-notes.h"

/*
 * Reads and writes single files, links and directories, as entries of CS_CHECKPOINT_FILES_TYPE with absolute names.
 * Unlike a checkpoint, such a directory may belong to the application's user, who could swap it for a link at any
 * moment. So each access goes through a descriptor of the parent, which is opened without following any link.
 */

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
  g_autofree char *real = cs_configuration_files_decode (path);
  g_auto (GStrv) names = g_strsplit (real + 1, "/", -1);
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
cs_configuration_entry_read (const char *path, GError **error)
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
    content = cs_configuration_files_read (place.path, CS_CONFIGURATION_COPY_MAX);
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

gboolean
cs_configuration_entry_is_directory (GVariant *entry)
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

gboolean
cs_configuration_entry_write (const char *path, GVariant *entry, GError **error)
{
  g_auto (Place) place = { -1 };
  g_autoptr (GError) problem = NULL;
  g_autoptr (GString) shown = NULL;

  if (!place_open (&place, path, TRUE, error))
    return FALSE;
  if (cs_configuration_entry_is_directory (entry))
    return write_directory (&place, path, entry, error);
  if (cs_checkpoint_write_leaf (place.path, entry, &problem))
    return TRUE;
  shown = g_string_new (problem->message);
  g_string_replace (shown, place.path, path, 1);
  g_set_error_literal (error, problem->domain, problem->code, shown->str);
  return FALSE;
}

gboolean
cs_configuration_entry_remove (const char *path, GError **error)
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

/* Returns when @path was last edited, or 0. */
gint64
cs_configuration_entry_get_edit_ms (const char *path)
{
  g_auto (Place) place = { -1 };
  struct stat info;

  return place_open (&place, path, FALSE, NULL) && lstat (place.path, &info) == 0 ? cs_file_notes_get_edit_ms (&info)
                                                                                  : 0;
}

void
cs_configuration_entry_backdate (const char *path, gint64 edited_ms)
{
  g_auto (Place) place = { -1 };

  if (place_open (&place, path, FALSE, NULL))
    cs_file_notes_backdate (place.path, edited_ms);
}
