/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

/* Reasons to withhold actions that the state of the cluster would allow. */
typedef enum
{
  ADMIN_STANDING_READ_ONLY = 1 << 0, /* the user may only look */
  ADMIN_STANDING_MINORITY = 1 << 1,  /* other nodes have quorum, or they are still being asked */
} AdminStanding;

gboolean admin_standing_has (ClusterClient *client, AdminStanding standing);
gboolean admin_standing_can_change (ClusterClient *client);
void admin_standing_set (ClusterClient *client, AdminStanding standing, gboolean is_on);

G_END_DECLS
