/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "volume-additions.h"
#include "volume-directories.h"
#include "volume-import.h"
#include "volume-root.h"

/*
 * The files of a directory that is added to the list are on the node where the service ran at that time. Another node
 * has an empty or outdated directory, which must never become the volume's. So the volume remembers that source.
 */

/* Returns an empty string if the file does not exist. */
static char *
read_note (const VolumeSite *site, const char *name)
{
  g_autofree char *file = volume_root_build_path (site, name, NULL);
  char *text = NULL;

  return g_file_get_contents (file, &text, NULL, NULL) ? text : g_strdup ("");
}

/* Overwrites the file in place, which also works on a full file system. */
static gboolean
write_note (const VolumeSite *site, const char *name, const char *text, GError **error)
{
  g_autofree char *file = volume_root_build_path (site, name, NULL);
  int fd = open (file, O_WRONLY | O_CREAT | O_DSYNC | O_CLOEXEC, 0600);
  gboolean is_written = (fd >= 0 && write (fd, text, strlen (text) + 1) > 0) || volume_fail_on_path (error, file);

  if (fd >= 0)
    close (fd);
  return is_written;
}

/* Leaves in @added what this node can import. Returns a line KEY=NODE for each directory that another node has. */
static char *
select_own (const VolumeSite *site, GPtrArray *added, const char *noted, const char *last_node, GError **problem)
{
  g_auto (GStrv) sources = g_strsplit (noted, "\n", -1);
  GString *others = g_string_new (NULL);

  for (guint i = added->len; i-- > 0;)
    {
      const VolumeDirectory *directory = added->pdata[i];
      const char *source = g_environ_getenv (sources, directory->key);

      source = source != NULL ? source : last_node;
      if (volume_root_contains (site, directory->path))
        g_ptr_array_remove_index (added, i);
      else if (*source != '\0' && !g_str_equal (source, cluster_resource_get_node_name (site->resource)))
        {
          g_string_append_printf (others, "%s=%s\n", directory->key, source);
          volume_fail (*problem == NULL ? problem : NULL, CLUSTER_ERROR_INVALID_STATE,
                       _ ("the files of '%s' are on %s; move the group there, or take the directory off the list and "
                          "restart the group"),
                       directory->path, source);
          g_ptr_array_remove_index (added, i);
        }
    }
  return g_string_free (others, FALSE);
}

gboolean
volume_additions_import (const VolumeSite *site, GError **problem, GError **error)
{
  const char *node = cluster_resource_get_node_name (site->resource);
  g_autoptr (GPtrArray) added = volume_directories_resolve (site->directories, problem);
  g_autofree char *last_node = read_note (site, VOLUME_ROOT_LAST_NODE), *noted = read_note (site, VOLUME_ROOT_SOURCES);
  g_autofree char *others = added != NULL ? select_own (site, added, noted, last_node, problem) : NULL;
  /* A full volume still serves. Its last node then stands for the sources. */
  gboolean is_noted =
    others == NULL || g_str_equal (others, noted) || write_note (site, VOLUME_ROOT_SOURCES, others, NULL);

  if (is_noted && !g_str_equal (last_node, node) && !write_note (site, VOLUME_ROOT_LAST_NODE, node, error))
    return FALSE;
  if (added != NULL && added->len > 0)
    volume_import_add (site, added, *problem == NULL ? problem : NULL);
  return TRUE;
}
