/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "cluster-review.h"

G_BEGIN_DECLS

ClusterResourceResult service_guard_run (GVariant *input, GVariant **output, GError **error);
void service_guard_review (ClusterReview *review);

G_END_DECLS
