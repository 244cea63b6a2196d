/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "mount-options.h"

G_BEGIN_DECLS

void mount_paths_watch (ClusterResource *resource);
gboolean mount_paths_wait (ClusterResource *resource, const MountOptions *options, GError **error);
void mount_paths_fail_queued_io (ClusterResource *resource);
char *mount_paths_find_lost_disk (ClusterResource *resource);

G_END_DECLS
