/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

ClusterResourceResult service_inspect_run (const char *verb, GVariant *input, GVariant **output, GError **error);

G_END_DECLS
