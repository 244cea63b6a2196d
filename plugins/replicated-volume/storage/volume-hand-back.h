/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-site.h"

G_BEGIN_DECLS

/* The verb "hand-back", apart from DRBD. From the next boot on, the primary mounts its logical volume directly. */
ClusterResourceResult
volume_hand_back (const VolumeSite *site, gboolean is_primary, GVariant *input, GVariant **output, GError **error);
/* Undoes that, for a volume that the cluster has taken over again. */
void volume_hand_back_revoke (const VolumeSite *site);

G_END_DECLS
