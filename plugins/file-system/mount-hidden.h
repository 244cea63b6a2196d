/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

GStrv mount_hidden_list (ClusterResource *resource, const char *mount_point);
gboolean mount_hidden_check (ClusterResource *resource, char **paths, GError **error);

G_END_DECLS
