/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

void cs_resource_log_write (ClusterResource *resource,
                            GLogLevelFlags   level,
                            const char      *message);

G_END_DECLS
