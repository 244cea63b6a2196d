/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"
#include "mount-options.h"

G_BEGIN_DECLS

gboolean mount_tool_mount        (ClusterResource     *resource,
                                  const MountOptions  *options,
                                  const char          *source,
                                  GError             **error);
gboolean mount_tool_unmount      (ClusterResource     *resource,
                                  const MountOptions  *options,
                                  gboolean             is_lazy,
                                  guint                timeout_ms,
                                  GError             **error);
gboolean mount_tool_unmount_copy (ClusterResource     *resource,
                                  pid_t                pid,
                                  const char          *target,
                                  guint                timeout_ms,
                                  GError             **error);
gboolean mount_tool_check        (ClusterResource     *resource,
                                  const MountOptions  *options,
                                  GError             **error);

G_END_DECLS
