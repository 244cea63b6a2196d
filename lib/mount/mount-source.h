/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-options.h"

G_BEGIN_DECLS

/**
 * MountSource:
 * @path: what mount(8) is given: a device's path, or Device as it was written
 * @is_block: whether it is a block device of this node
 *
 * What Device means on this node.
 */
typedef struct
{
  char *path;
  gboolean is_block;
} MountSource;

gboolean mount_source_find   (const MountOptions  *options,
                              MountSource         *source,
                              GError             **error);
gboolean mount_source_claim  (const MountSource   *source,
                              GError             **error);
void     mount_source_clear  (MountSource         *source);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (MountSource, mount_source_clear)

G_END_DECLS
