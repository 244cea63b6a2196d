/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "service-compose.h"

void service_compose_review (const ServiceCompose *stack, const ServiceMember *unit, ClusterReview *review);
