/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "service-member.h"

G_BEGIN_DECLS

GPtrArray *service_family_read (ClusterResource *resource, const char *unit, GError **error);
ServiceMember *service_family_find (GPtrArray *family, const char *unit);

G_END_DECLS
