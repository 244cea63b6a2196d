/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

void admin_known_remember (const char *key, ClusterClient *client);
char *admin_known_recall (const char *key, ClusterRemote *remote);

G_END_DECLS
