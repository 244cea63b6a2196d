/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

GPtrArray *service_launch (ClusterResource *resource, const char *unit, gboolean *is_started, GError **error);

G_END_DECLS
