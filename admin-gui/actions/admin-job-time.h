/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

void     admin_job_time_follow    (ClusterClient  *client,
                                   ClusterOutcome *outcome,
                                   gint64          began_us,
                                   guint           expected_ms);
guint64  admin_job_time_get_start (ClusterJob     *job);
char    *admin_job_time_describe  (ClusterJob     *job);

G_END_DECLS
