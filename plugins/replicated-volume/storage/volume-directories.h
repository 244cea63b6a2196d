/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The source of the only mounts that a standby may have below a directory; see volume-locks.c. */
#define VOLUME_MAILDROP_SOURCE "cluster-standby"

/* An entry of the property Directories */
typedef struct
{
  char *key;  /* its name on the volume: the configured path, URI-escaped */
  char *path; /* where that path leads on this node; it may not exist */
} VolumeDirectory;

/* The checks that hold on every node */
gboolean volume_directories_validate (const char *const *directories, GError **error);
/* Follows the symbolic links in @directory. */
char *volume_directories_locate (const char *directory, GError **error);
/* Returns a VolumeDirectory for each of @directories that is not inside another. */
GPtrArray *volume_directories_resolve (const char *const *directories, GError **error);
/* Lets each VolumeDirectory lead to its entry in the a{ss} @sources, such as restored files, unless that is NULL or
 * empty. */
gboolean volume_directories_redirect (GPtrArray *directories, GVariant *sources, GError **error);
/* Whether @directories (nullable) name @directory, a part of it, or a directory above it. */
gboolean volume_directories_overlap (const char *const *directories, const char *directory);
/* Whether nothing is mounted below @path, where the volume would hide it. */
gboolean volume_directories_check_plain (const char *path, GError **error);

G_END_DECLS
