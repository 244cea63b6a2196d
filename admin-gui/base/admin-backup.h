/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

ClusterObject *admin_backup_find_type (ClusterClient *client);
ClusterObject *admin_backup_find_resource (ClusterObject *group);
AdminRemark *admin_backup_describe (ClusterObject *group, gboolean with_cause);

G_END_DECLS
