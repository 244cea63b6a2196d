/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

/* What differs between a cluster at two times, or between two clusters, in words. */
GPtrArray *admin_comparison_make (ClusterClient *before,
                                  ClusterClient *after);

G_END_DECLS
