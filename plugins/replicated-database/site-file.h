/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's configuration files. The server's user chooses their paths, so the module opens them with that
 * user's rights. */

#include <glib.h>
#include <sys/stat.h>

/* Returns the text of a regular file. Links are followed. @status may be NULL. */
char *site_file_read (const char *path, const char *user, struct stat *status, GError **error);
void site_file_make_directory (const char *path, const char *user);
/* Sets the owner and mode of a regular file in a directory that belongs to @uid. */
void site_file_set_rights (const char *path, uid_t uid, const struct stat *wanted);
