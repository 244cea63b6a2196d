/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "mount-options.h"

G_BEGIN_DECLS

ClusterResourceResult mount_repair_run (ClusterResource     *resource,
                                        const MountOptions  *options,
                                        const char          *source,
                                        GError             **error);

G_END_DECLS
