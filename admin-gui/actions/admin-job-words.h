/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

gboolean  admin_job_is_running (ClusterJob *job);
char     *admin_job_dup_title  (ClusterJob *job);
char     *admin_job_dup_phase  (ClusterJob *job);

G_END_DECLS
