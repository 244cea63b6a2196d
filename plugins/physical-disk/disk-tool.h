/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-process.h"

G_BEGIN_DECLS

gboolean disk_tool_run          (ClusterResource    *resource,
                                 const char *const  *argv,
                                 guint               timeout_ms,
                                 GCancellable       *cancellable,
                                 char              **output,
                                 GError            **error);
gboolean disk_tool_read         (ClusterResource    *resource,
                                 const char         *device,
                                 guint               timeout_ms,
                                 GError            **error);
void     disk_tool_pause        (guint               milliseconds,
                                 GCancellable       *cancellable);

G_END_DECLS
