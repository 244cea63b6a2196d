/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "backup-task.h"

/* The owners, groups and ACL entries of files. An account is user:NAME or group:NAME, and @accounts, @then and @now
 * are as backup_machine_list_accounts() returns them. A set of IDs has the same form, with numbers for names. */

/* Adds the IDs in the tree @path to @ids, which owns its keys. It reads only metadata, and skips what it cannot read.
 */
void backup_owners_scan (BackupTask *task, const char *path, GHashTable *ids);
GHashTable *backup_owners_new_set (void);
/* Returns the sorted accounts that have one of @ids. */
const char **backup_owners_name (BackupTask *task, GHashTable *ids, GVariant *accounts);
/* Returns @accounts with those of @ids and of @names that only a directory service knows. @ids may be NULL. */
GVariant *backup_owners_look_up (BackupTask *task, GVariant *accounts, GHashTable *ids, const char *const *names);
/* Gives each of @ids below @root the ID that its name has in @now instead of @then. If it has none, it gets one that is
 * no account's in @now or @others (nullable), and the task gets a warning. */
gboolean backup_owners_map (BackupTask *task,
                            const char *root,
                            GHashTable *ids,
                            GVariant *then,
                            GVariant *now,
                            GVariant *const *others,
                            GError **error);
/* Does that for this machine, and the backup with @manifest. */
gboolean backup_owners_adopt (BackupTask *task,
                              const char *root,
                              GHashTable *ids,
                              GVariant *manifest,
                              GVariant *const *others,
                              GError **error);
/* Returns the commands, or NULL, for the accounts of each of the @nodes. After them, the first node has @needed, and
 * all have @shared with the same IDs. */
const char **backup_owners_suggest (BackupTask *task,
                                    GVariant *then,
                                    GVariant *const *nodes,
                                    const char *const *needed,
                                    const char *const *shared);
