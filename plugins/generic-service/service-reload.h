/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "service-member.h"

G_BEGIN_DECLS

ClusterResourceResult service_reload_control (ClusterResource *resource,
                                              const char *verb,
                                              GVariant *input,
                                              GVariant **output,
                                              GError **error);
void service_reload_review (const ServiceMember *unit, ClusterReview *review);

G_END_DECLS
