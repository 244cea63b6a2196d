/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

char *admin_maintenance_describe (ClusterObject *object);

G_END_DECLS
