/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "admin-extension-path.h"

/* Where extensions come from: one folder of this workstation, never one that a cluster or its user could name or write to. */

/**
 * admin_extension_path_get_folder:
 *
 * Returns: (transfer none): the folder
 */
const char *
admin_extension_path_get_folder (void)
{
#if CLUSTER_TEST_BUILD
  if (g_getenv ("CLUSTER_ADMIN_EXTENSION_DIR") != NULL)
    return g_getenv ("CLUSTER_ADMIN_EXTENSION_DIR");
#endif
  return CLUSTER_ADMIN_EXTENSION_DIR;
}

/**
 * admin_extension_path_make:
 * @name: what a cluster calls a resource type
 *
 * Returns: (transfer full) (nullable): the file of its extension; %NULL: the name is none that a type can have
 */
char *
admin_extension_path_make (const char *name)
{
  if (*name == '\0' || name[strspn (name, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0')
    return NULL;
  return g_strdup_printf ("%s/%s.so", admin_extension_path_get_folder (), name);
}

static gboolean
is_owner_good (uid_t owner)
{
  return owner == 0 || (CLUSTER_TEST_BUILD && owner == geteuid ());
}

static gboolean
check_component (const char  *path,
                 gboolean     is_on_the_way,
                 GError     **error)
{
  struct stat info;

  if (lstat (path, &info) < 0)
    {
      g_set_error (error, G_IO_ERROR, g_io_error_from_errno (errno), _("Cannot access “%s”: %s"), path, g_strerror (errno));
      return FALSE;
    }
  if (!is_owner_good (info.st_uid))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED, _("“%s” is owned by user %u. Change its owner to root."), path, info.st_uid);
      return FALSE;
    }
  /* From a sticky directory of root's, as /tmp, nobody can take away what is another's. */
  if ((info.st_mode & 0022) != 0 && !(is_on_the_way && info.st_uid == 0 && (info.st_mode & S_ISVTX) != 0))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_PERMISSION_DENIED, _("“%s” is writable by users other than its owner. Run: chmod go-w '%s'"), path, path);
      return FALSE;
    }
  return TRUE;
}

/**
 * admin_extension_path_check:
 * @path: a file
 * @error: which part of its path is wrong, and what to do
 *
 * Returns: (transfer full) (nullable): what @path leads to, when nobody but root can change that: the file, its folder and all above
 */
char *
admin_extension_path_check (const char  *path,
                            GError     **error)
{
  char *real = realpath (path, NULL);
  g_autofree char *file = g_strdup (real), *folder = NULL, *above = NULL;

  free (real);
  if (file == NULL)
    {
      g_set_error (error, G_IO_ERROR, g_io_error_from_errno (errno), _("Cannot find “%s”: %s"), path, g_strerror (errno));
      return NULL;
    }
  folder = g_path_get_dirname (file);
  if (!check_component (file, FALSE, error) || !check_component (folder, FALSE, error))
    return NULL;
  for (above = g_path_get_dirname (folder); check_component (above, TRUE, error);)
    {
      char *next = g_path_get_dirname (above);
      gboolean is_root = g_str_equal (next, above);

      g_free (above);
      above = next;
      if (is_root)
        return g_steal_pointer (&file);
    }
  return NULL;
}
