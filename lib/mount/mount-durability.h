/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib/gi18n-lib.h>

#include "cluster-review.h"

G_BEGIN_DECLS

/* Makes what the servers on a file system acknowledge survive a failover. @root is where the resource has mounted
 * it, and @guard is as for mount_binlog_bind(). All functions block. docs/storage.md describes the behavior. */

/* clang-format off */
#define MOUNT_DURABILITY_PROPERTY \
  { "SyncWrites", "s", "'auto'", 0, 0, "auto|yes|no", NULL, 0, \
    N_("Make every write wait for the disk: if a known server needs it (auto), always (yes) or never (no)") }
/* clang-format on */

typedef enum
{
  MOUNT_DURABILITY_UNKNOWN,
  MOUNT_DURABILITY_KEPT,
  MOUNT_DURABILITY_LACKING,
} MountDurability;

/* Before the servers start. A failure is logged, and the reviews report it. */
void mount_durability_start (ClusterResource *resource, const char *root, const char *guard);
/* Likewise, after another resource has made @path available to a server. */
void mount_durability_extend (ClusterResource *resource, const char *path);
/* Follows the servers' configuration, and reports what can be lost. @root is NULL if nothing is mounted here. */
MountDurability
mount_durability_review (ClusterResource *resource, const char *root, const char *guard, ClusterReview *review);
/* After the unmount, or before a hand-back. */
void mount_durability_end (ClusterResource *resource, const char *root);

G_END_DECLS
