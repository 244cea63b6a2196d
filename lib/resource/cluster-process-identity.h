/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <sys/types.h>

G_BEGIN_DECLS

gboolean cluster_process_read_variable (pid_t       pid,
                                        const char *name,
                                        char       *value,
                                        gsize       size);

G_END_DECLS
