/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <sys/stat.h>

G_BEGIN_DECLS

/* A stamp is a text that changes when one of the files that were added to it changes. */

void cs_stamp_add_info (GString *stamp, const char *path, const struct stat *info);
void cs_stamp_add_file (GString *stamp, const char *path);
gboolean cs_stamp_renew (char **last, const GString *stamp);
GBytes *cs_stamp_hash_file (const char *path);

G_END_DECLS
