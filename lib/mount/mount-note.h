/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-source.h"

G_BEGIN_DECLS

void     mount_note_write  (ClusterResource   *resource,
                            const MountSource *source);
gboolean mount_note_read   (ClusterResource   *resource,
                            MountSource       *source);
void     mount_note_remove (ClusterResource   *resource);

G_END_DECLS
