/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"

G_BEGIN_DECLS

GSource *cluster_process_source_new (ClusterProcess *process);
void cluster_process_source_attach (GSource *source);

G_END_DECLS
