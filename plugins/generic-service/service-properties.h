/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

extern const ClusterPropertySpec service_properties[];

GPtrArray *service_properties_read_unit (ClusterResource *resource, GError **error);

G_END_DECLS
