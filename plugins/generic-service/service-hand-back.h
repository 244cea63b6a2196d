/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-hand-back.h"

G_BEGIN_DECLS

ClusterResourceResult service_hand_back (ClusterResource *resource, GVariant *input, GVariant **output, GError **error);

G_END_DECLS
