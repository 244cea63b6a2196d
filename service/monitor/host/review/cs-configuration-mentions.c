/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fnmatch.h>
#include <glib-object.h>
#include <stdlib.h>
#include <string.h>

#include "cs-configuration-mentions.h"

/* Finds the certificates, keys and included files that a configuration names outside its declared paths. They are
 * chosen by their names, so that logs, sockets and data are left out. */

#define MENTIONS_MAX 200
#define BLANKS " \t\r\"';:,=()[]<>"

static const char *const certificates[] = { "*.pem", "*.crt", "*.cer", "*.key", "*.p12", "*.pfx", "*.jks", NULL };
static const char *const settings[] = { "*.conf", "*.cnf", "*.cfg", "*.map", "*.lst", "*.acl", "*htpasswd*", NULL };

/* These belong to the machine or to a package. Servers write the settings below /var themselves. */
static const char *const local[] = { "*snakeoil*",
                                     "*/ca-certificates.crt",
                                     "*/resolv.conf",
                                     "*/debian.cnf",
                                     "*/cluster-server.conf",
                                     "/usr/share/*",
                                     "/usr/lib/*",
                                     "/lib/*",
                                     "/run/*",
                                     "/var/*.conf",
                                     "/etc/ssl/certs",
                                     "/etc/ssl/private",
                                     NULL };

static gboolean
matches (const char *const *patterns, const char *path)
{
  for (guint i = 0; patterns[i] != NULL; i++)
    if (fnmatch (patterns[i], path, 0) == 0)
      return TRUE;
  return FALSE;
}

static gboolean
is_compared (const char *path)
{
  return matches (certificates, path) || matches (settings, path);
}

static void
add_word (GHashTable *paths, const char *start, gsize length)
{
  g_autofree char *word = g_strndup (start, length), *path = g_canonicalize_filename (word, "/");

  if (strpbrk (path, "*$%") != NULL || matches (local, path) || g_hash_table_size (paths) >= MENTIONS_MAX)
    return;
  if (is_compared (path) || (g_str_has_prefix (path, "/etc/") && g_file_test (path, G_FILE_TEST_IS_DIR)))
    g_hash_table_add (paths, g_steal_pointer (&path));
}

/* Adds to the set @paths what @text names outside its comments. */
void
cs_configuration_mentions_scan (GHashTable *paths, const char *text)
{
  for (const char *at = text; *at != '\0';)
    {
      gsize length = strcspn (at, BLANKS "\n");

      if (*at == '#' || (*at == ';' && (at == text || at[-1] == '\n')))
        length = strcspn (at, "\n");
      else if (*at == '/')
        add_word (paths, at, length);
      at += MAX (length, 1);
    }
}

static void
add_file (GTree *files, const char *path, const CsConfigurationFiles *list)
{
  char *target = realpath (path, NULL);

  /* A file in a directory that this user may not enter is not missing. */
  if (target == NULL && errno == EACCES)
    target = strdup (path);
  if (target == NULL ? g_str_has_prefix (path, "/etc/") && !cs_configuration_files_knows (list, path)
                     : !matches (local, target) && !cs_configuration_files_knows (list, target))
    g_tree_replace (files, g_strdup (path), g_strdup (target != NULL ? target : ""));
  free (target);
}

/* A server such as HAProxy loads all certificates of a directory. */
static void
add_directory (GTree *files, const char *path, const CsConfigurationFiles *list)
{
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  const char *name;

  while (directory != NULL && g_tree_nnodes (files) < MENTIONS_MAX && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      if (matches (certificates, child))
        add_file (files, child, list);
    }
}

/* Maps each file that @paths stand for to its path without links, or to "" if it is missing. Outside /etc, a missing
 * file is left out, because it may arrive with another group's disk. */
GTree *
cs_configuration_mentions_resolve (GHashTable *paths, const CsConfigurationFiles *list)
{
  GTree *files = g_tree_new_full ((GCompareDataFunc) (GCallback) strcmp, NULL, g_free, g_free);
  GHashTableIter iter;
  gpointer path;

  for (g_hash_table_iter_init (&iter, paths); g_hash_table_iter_next (&iter, &path, NULL);)
    if (cs_configuration_files_knows (list, path))
      continue;
    else if (is_compared (path))
      add_file (files, path, list);
    else
      add_directory (files, path, list);
  return files;
}

/* Returns the checkpoint that would carry the file @path, which leads to @target. For certbot's links, this is the
 * directory that holds both. */
char *
cs_configuration_mentions_dup_checkpoint (GHashTable *paths, const char *path, const char *target)
{
  g_autofree char *parent = g_path_get_dirname (target);
  gsize shared = 0;
  guint depth = 0;

  /* The server would also load the copies that a checkpoint of one file keeps beside it. */
  if (g_hash_table_contains (paths, parent))
    return g_steal_pointer (&parent);
  for (gsize i = 1; path[i] != '\0' && path[i] == target[i]; i++)
    if (path[i] == '/')
      {
        shared = i;
        depth++;
      }
  return depth < 2 || g_str_equal (path, target) || g_str_has_prefix (path, "/etc/ssl/") ? g_strdup (target)
                                                                                         : g_strndup (path, shared);
}
