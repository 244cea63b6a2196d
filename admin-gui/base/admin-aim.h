/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

void  admin_aim_mark_demo (ClusterClient *client);
char *admin_aim_commands  (ClusterClient *client,
                           char          *commands);

G_END_DECLS
