/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "replica-server.h"

/* The driver's prepare_upgrade: removes what would make pg_upgradecluster fail. */
char *postgresql_upgrade_prepare (ReplicaServer *server, GError **error);
