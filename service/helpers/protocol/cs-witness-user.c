/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cs-witness-user.h"

/* Neither end of a connection to a witness server runs as root. */

/* Gives up root for good, after creating @directory (nullable) for the user @name. Other users stay as they are. */
gboolean
cs_witness_user_become (const char *name, const char *directory, GError **error)
{
  const struct passwd *user;

  if (geteuid () != 0)
    return TRUE;
  user = getpwnam (name);
  if (user != NULL
      && (directory == NULL || mkdir (directory, 0700) != 0 || chown (directory, user->pw_uid, user->pw_gid) == 0)
      && setgroups (0, NULL) == 0 && setgid (user->pw_gid) == 0 && setuid (user->pw_uid) == 0)
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, _ ("Cannot switch to the user “%s”: %s"), name,
               user != NULL ? g_strerror (errno) : _ ("no such user"));
  return FALSE;
}
