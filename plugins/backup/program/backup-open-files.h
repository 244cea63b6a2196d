/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <sys/stat.h>

/* Returns the set of files that a process has open or mapped for both reading and writing. A database of any kind
 * does that, and a program that writes a log or an upload does not. */
GHashTable *backup_open_files_list (void);
gboolean backup_open_files_contain (GHashTable *files, const struct stat *info);
