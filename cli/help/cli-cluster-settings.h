/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-setting.h"

G_BEGIN_DECLS

GPtrArray *cli_cluster_settings_list (void);
char *cli_cluster_settings_describe (const ClusterSetting *setting);

G_END_DECLS
