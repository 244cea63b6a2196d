/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

void service_application_prepare_freeze (ClusterResource *resource, GPtrArray *family);
void service_application_review (ClusterResource *resource, GPtrArray *family, ClusterReview *review);
