/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "service-member.h"

G_BEGIN_DECLS

void service_claim_add (ClusterResource *resource, const char *unit);
void service_claim_remove (ClusterResource *resource, const char *unit);
gboolean service_claim_covers (ClusterResource *resource, ServiceMember *member);
gboolean service_claim_has_neighbor (ClusterResource *resource, const ServiceMember *unit);

G_END_DECLS
