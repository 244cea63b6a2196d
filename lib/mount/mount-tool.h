/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"
#include "mount-options.h"

G_BEGIN_DECLS

/**
 * MountToolResult:
 * @status: wait status, as of waitpid(2)
 * @reason: the first line the program wrote to standard error, or an empty string
 *
 * How a program ended that ran to its end.
 */
typedef struct
{
  int status;
  char *reason;
} MountToolResult;

ClusterProcess *mount_tool_start (ClusterResource     *resource,
                                  const char *const   *argv,
                                  GError             **error);
gboolean mount_tool_finish       (ClusterProcess      *process,
                                  guint                timeout_ms,
                                  GCancellable        *cancellable,
                                  MountToolResult     *result,
                                  GError             **error);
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
void     mount_tool_result_clear (MountToolResult     *result);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (MountToolResult, mount_tool_result_clear)

G_END_DECLS
