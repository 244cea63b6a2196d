/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

GPtrArray   *admin_problems_list     (ClusterClient *client);
AdminRemark *admin_problems_describe (ClusterObject *object);
gboolean     admin_problems_concern  (ClusterObject *object);

G_END_DECLS
