/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

void mount_review (ClusterResource *resource, ClusterReview *review);
/* The type's verb `plan-takeover`. */
ClusterResourceResult mount_review_plan (GVariant *input, GVariant **output, GError **error);

G_END_DECLS
