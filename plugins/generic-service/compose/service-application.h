/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

void service_application_review (GPtrArray *family, ClusterReview *review);
