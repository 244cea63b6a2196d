/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "service-member.h"

void service_job_review (const ServiceMember *unit, ClusterReview *review);
