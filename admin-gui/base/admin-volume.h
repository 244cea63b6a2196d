/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

ClusterResourceType *admin_volume_find_type (ClusterClient *client);
ClusterObject *admin_volume_find (ClusterObject *object);

G_END_DECLS
