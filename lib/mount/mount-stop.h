/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-options.h"

G_BEGIN_DECLS

gboolean mount_stop (ClusterResource     *resource,
                     const MountOptions  *options,
                     gboolean             is_final,
                     GError             **error);

G_END_DECLS
