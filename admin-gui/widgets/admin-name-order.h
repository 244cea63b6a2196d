/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

int admin_name_order_compare (ClusterObject *one, ClusterObject *other);
GListModel *admin_name_order_sort (GListModel *objects);

G_END_DECLS
