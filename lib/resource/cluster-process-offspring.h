/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

void cluster_process_offspring_kill (pid_t leader, gboolean spares_daemons);

G_END_DECLS
