/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-secret.h"
#include "cluster-text-file.h"

#define FILE_BYTES_MAX 4096

/**
 * cluster_secret_decode:
 * @data: the content of a file
 * @length: its length in bytes
 * @had_blanks: (out) (optional): whether spaces or tabs were removed
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it is empty or not text
 *
 * Removes what an editor adds: a byte order mark, carriage returns, and white space at both ends.
 *
 * Returns: (transfer full): the secret, which is not necessarily valid UTF-8
 */
char *
cluster_secret_decode (const char *data, gsize length, gboolean *had_blanks, GError **error)
{
  g_autoptr (GString) lines = cluster_text_convert (data, length, NULL);
  g_autofree char *secret = NULL;

  if (lines == NULL || strlen (lines->str) != lines->len)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("the secret is not text"));
      return NULL;
    }
  g_string_replace (lines, "\r\n", "\n", 0);
  secret = g_strstrip (g_strdup (lines->str));
  if (*secret == '\0')
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("the secret is empty"));
      return NULL;
    }
  if (had_blanks != NULL)
    {
      const char *first = lines->str + strspn (lines->str, "\r\n");

      *had_blanks = g_ascii_isspace (*first) || strpbrk (first + strlen (secret), " \t") != NULL;
    }
  return g_steal_pointer (&secret);
}

static gboolean
check_file (const char *path, GError **error)
{
  struct stat info;

  if (lstat (path, &info) < 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The secret %s cannot be read on this node: %s"),
                 path, g_strerror (errno));
  else if (!S_ISREG (info.st_mode) || info.st_size > FILE_BYTES_MAX)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                 _ ("The secret %s must be a regular file of at most %d bytes"), path, FILE_BYTES_MAX);
  else if (info.st_uid != geteuid () || (info.st_mode & 0077) != 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                 _ ("Other users can access the secret %s, so it is not used. Run: chown %s %s && chmod 600 %s"), path,
                 g_get_user_name (), path, path);
  else
    return TRUE;
  return FALSE;
}

/**
 * cluster_secret_read:
 * @folder: where this node keeps secrets
 * @name: the NAME of `secret:NAME`
 * @error: %CLUSTER_ERROR_INVALID_NAME, %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_NOT_AUTHORIZED,
 * %CLUSTER_ERROR_INVALID_ARGUMENT, or a #GFileError
 *
 * The file must belong to this process's user, and nobody else may have access to it.
 *
 * Returns: (transfer full): the first line of the file
 */
char *
cluster_secret_read (const char *folder, const char *name, GError **error)
{
  g_autofree char *path = g_build_filename (folder, name, NULL), *data = NULL;
  char *secret;
  gsize length;

  if (*name == '\0' || *name == '.' || strchr (name, '/') != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME, _ ("“%s” is not the name of a file in %s"), name,
                   folder);
      return NULL;
    }
  if (!check_file (path, error) || !g_file_get_contents (path, &data, &length, error))
    return NULL;
  secret = cluster_secret_decode (data, length, NULL, error);
  if (secret == NULL)
    {
      g_prefix_error (error, "%s: ", path);
      return NULL;
    }
  secret[strcspn (secret, "\r\n")] = '\0';
  return g_strchomp (secret);
}
