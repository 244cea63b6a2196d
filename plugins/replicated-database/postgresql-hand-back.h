/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "site-hand-back.h"

/* A SiteHandBackFunc. */
gboolean postgresql_hand_back (ReplicaServer *server, const SiteHandBack *order, GError **error);
