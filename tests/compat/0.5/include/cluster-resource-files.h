/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

ClusterResourceResult cluster_resource_list_files (GVariant  *input,
                                                   GVariant **output,
                                                   GError   **error);

G_END_DECLS
