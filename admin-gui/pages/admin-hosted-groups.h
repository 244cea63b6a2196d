/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

GListModel *admin_hosted_groups_new (ClusterNode *node);

G_END_DECLS
