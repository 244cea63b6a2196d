/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

ClusterResourceResult address_path_check (GVariant *input, GVariant **output, GError **error);
ClusterResourceResult address_path_check_holder (GVariant *input, GVariant **output, GError **error);

G_END_DECLS
