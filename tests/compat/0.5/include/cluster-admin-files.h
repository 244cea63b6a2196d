/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster.h>
#include <gtk/gtk.h>

G_BEGIN_DECLS

#pragma GCC visibility push(default)

GtkWidget *cluster_admin_files_new (ClusterResourceType *type,
                                    const char          *title,
                                    const char          *path,
                                    gboolean             is_for_programs);

#pragma GCC visibility pop

G_END_DECLS
