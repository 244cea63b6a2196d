/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-survey.h"
#include "mount-table.h"

G_BEGIN_DECLS

/* Mounts a directory of the storage on the survey's log_directory. With @may_copy, the files of this node are copied
 * there first if the storage has none. @guard (nullable) is the source of an empty mount to put below it. */
gboolean mount_binlog_bind (ClusterResource *resource,
                            const MountSurvey *survey,
                            const char *guard,
                            gboolean may_copy,
                            GError **error);
/* Whether @entry is such a mount of the file system @storage. */
gboolean mount_binlog_is_bind (const MountEntry *entry, const MountEntry *storage);
/* Detaches those of the file system on @root. Does not block. */
void mount_binlog_unbind (const char *root);

G_END_DECLS
