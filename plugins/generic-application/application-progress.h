/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

typedef struct _ApplicationProgress ApplicationProgress;

ApplicationProgress *application_progress_start (ClusterResource     *resource,
                                                 guint                seconds);
void                 application_progress_stop  (ApplicationProgress *self);

G_END_DECLS
