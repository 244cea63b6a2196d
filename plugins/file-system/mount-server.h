/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "mount-options.h"

G_BEGIN_DECLS

gboolean
mount_server_check (ClusterResource *resource, const MountOptions *options, gint64 *excused_until, GError **error);

G_END_DECLS
