/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-remark.h"

G_BEGIN_DECLS

GPtrArray *admin_summary_of_quorum   (ClusterClient *client);
GPtrArray *admin_summary_of_networks (ClusterClient *client);

G_END_DECLS
