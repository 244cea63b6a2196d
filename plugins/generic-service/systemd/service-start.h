/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

void     service_start_note     (ClusterResource *resource,
                                 const char      *path);
gboolean service_start_is_known (ClusterResource *resource,
                                 const char      *invocation);
gboolean service_start_is_foreign (ClusterResource *resource,
                                   const char      *invocation);
void     service_start_forget   (ClusterResource *resource);
void service_start_note_process (ClusterResource *resource, GPtrArray *units);

G_END_DECLS
