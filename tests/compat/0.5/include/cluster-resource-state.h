/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

GVariant *
cluster_resource_load_state (ClusterResource *resource, guint64 *revision, gboolean *is_owner, GError **error);
gboolean cluster_resource_save_state (ClusterResource *resource, GVariant *state, guint64 revision, GError **error);

G_END_DECLS
