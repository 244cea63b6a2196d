/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "compat-attribute.h"

/* RUN_DIR/node-attributes/NODE/NAME holds a value: a file each, replaced as a whole, so that no lock is needed and all are gone with the next boot,
 * as node attributes of lifetime `reboot` are. */

static char *
build_folder (const char *run_dir,
              const char *node)
{
  g_autofree char *escaped = g_uri_escape_string (node, NULL, FALSE);

  return g_build_filename (run_dir != NULL && *run_dir != '\0' ? run_dir : CLUSTER_RUN_DIR, "node-attributes", escaped, NULL);
}

static char *
build_path (const char *run_dir,
            const char *node,
            const char *name)
{
  g_autofree char *folder = build_folder (run_dir, node);
  g_autofree char *escaped = g_uri_escape_string (name, NULL, FALSE);
  /* '.' is not escaped, and a name such as '..' must stay in its folder. */
  g_autofree char *file = g_strconcat ("=", escaped, NULL);

  return g_build_filename (folder, file, NULL);
}

/**
 * compat_attribute_set:
 * @run_dir: (nullable): the run directory
 * @node: a node's name
 * @name: the attribute
 * @value: (nullable): its value; %NULL: it is removed
 * @error: from the file system
 *
 * Returns: whether it is so now
 */
gboolean
compat_attribute_set (const char  *run_dir,
                      const char  *node,
                      const char  *name,
                      const char  *value,
                      GError     **error)
{
  g_autofree char *folder = build_folder (run_dir, node);
  g_autofree char *path = build_path (run_dir, node, name);

  if (value == NULL)
    {
      if (unlink (path) == 0 || errno == ENOENT)
        return TRUE;
      g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (errno), _("cannot remove %s: %s"), path, g_strerror (errno));
      return FALSE;
    }
  g_mkdir_with_parents (folder, 0755);
  return g_file_set_contents_full (path, value, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error);
}

/**
 * compat_attribute_get:
 * @run_dir: (nullable): the run directory
 * @node: a node's name
 * @name: the attribute
 *
 * Returns: (transfer full) (nullable): its value; %NULL when it is not set
 */
char *
compat_attribute_get (const char *run_dir,
                      const char *node,
                      const char *name)
{
  g_autofree char *path = build_path (run_dir, node, name);
  char *value = NULL;

  return g_file_get_contents (path, &value, NULL, NULL) ? value : NULL;
}
