/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Changes of the role. The functions take the instance's lock, and rounds must go on while they run. */

/* Makes DRBD the primary, and records this node as the writer. */
gboolean volume_role_take (VolumeInstance *self, GError **error);
ClusterResourceResult volume_role_promote (VolumeInstance *self, GError **error);
gboolean volume_role_demote (VolumeInstance *self, GError **error);
/* From any role. It needs no quorum. */
gboolean volume_role_stop (VolumeInstance *self, gboolean is_graceful, GError **error);

G_END_DECLS
