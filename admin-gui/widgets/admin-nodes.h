/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

GListModel *admin_nodes_by_name (ClusterClient *client);

G_END_DECLS
