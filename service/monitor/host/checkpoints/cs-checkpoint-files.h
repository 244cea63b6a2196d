/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <sys/stat.h>

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/*
 * Reads and writes a file, a symbolic link or a directory tree with the rights of this process, as CS_CHECKPOINT_FILES_TYPE. Links are never followed.
 * Every directory on the path and below it must belong to root or to this process's user, and must not be writable by others. No other user can then
 * redirect an access. All functions wait for the disk.
 */

/* cs-checkpoint-files.c */
gboolean  cs_checkpoint_files_is_ignored (const char *name);
char     *cs_checkpoint_files_look       (const char *path, GError **error);
GVariant *cs_checkpoint_files_read       (const char *path, GError **error);
GVariant *cs_checkpoint_files_read_and_look (const char *path, char **look, GError **error);
GVariant *cs_checkpoint_files_new_empty  (void);
gboolean  cs_checkpoint_files_equal      (GVariant *first, GVariant *second);

/* cs-checkpoint-write.c */
gboolean  cs_checkpoint_files_is_tree    (GVariant *files);
GVariant *cs_checkpoint_files_localize   (const char *path, GVariant *files, GError **error);
gboolean  cs_checkpoint_files_update     (const char *path, GVariant *present, GVariant *files, GError **error);
gboolean  cs_checkpoint_files_write      (const char *path, GVariant *files, GError **error);
char     *cs_checkpoint_files_keep_copy  (const char *path, const char *directory, GError **error);
char     *cs_checkpoint_files_set_aside  (const char *path, GError **error);

/* Shared by these two files and cs-configuration-copy.c. */
gboolean  cs_checkpoint_fail             (GError **error, const char *path, const char *cause);
gboolean  cs_checkpoint_check_directory  (const char *path, const struct stat *info, GError **error);
gboolean  cs_checkpoint_check_parents    (const char *path, gboolean create, GError **error);
char     *cs_checkpoint_name_user        (uid_t uid);
char     *cs_checkpoint_name_group       (gid_t gid);
gboolean  cs_checkpoint_find_owner       (const char *path, const char *owner, const char *group, uid_t *uid, gid_t *gid, GError **error);
gboolean  cs_checkpoint_write_leaf       (const char *path, GVariant *entry, GError **error);

G_END_DECLS
