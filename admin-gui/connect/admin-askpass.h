/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

void admin_askpass_listen (void);
void admin_askpass_use (ClusterRemote *remote);

G_END_DECLS
